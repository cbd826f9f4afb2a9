/* The `chain prepare` command: the EVM keys of a validator or candidate. */
#include "cli/chain/own_node.h"
#include "cli/core/output.h"

#include <stdio.h>

static void show(struct cli *cli, const json_t *o)
{
	const char *link = "not linked in a dry run";

	if (json_get_flag(o, "linked"))
		link = "linked to this node";
	else if (json_get_flag(o, "lacks_account"))
		link = "linked automatically when this node becomes a "
		       "validator";
	printf("signer      %s, %s\n", json_get_text(o, "signer"), link);
	printf("payer       %s\n\n", json_get_text(o, "payer"));
	printf("Send coins for gas to the payer, and back up the keys in %s.\n",
	       cli->keys);
}

static int cmd_CHAIN_PREPARE(struct cli *cli)
{
	struct own_keys keys;
	const int failed = own_node_create_keys(cli, &keys);

	if (failed)
		return failed;

	json_t *o = json_object();

	json_put(o, "signer", json_address(&keys.signer));
	json_put(o, "payer", json_address(&keys.payer));
	json_put(o, "linked", json_boolean(keys.is_linked));
	json_put_flag(o, "lacks_account", keys.lacks_account);
	return cli_emit(cli, o, show);
}

static const struct cli_field PREPARE_OUTPUT[] = {
	OUT("signer", ADDRESS),
	OUT("payer", ADDRESS),
	OUT_END,
};

const struct cli_command COMMAND_CHAIN_PREPARE = {
	.words = "chain prepare",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Create and link this node's EVM keys",
	.details = "Creates the key \"chain\", which signs anchors and chain "
		   "batches, and the key \"payer\", which pays for gas, unless "
		   "they exist in the data directory. Then links the chain key "
		   "to the node, and prints the address to fund. A candidate "
		   "whose node key has no account yet links the chain key "
		   "later, automatically. --dry-run "
		   "creates the keys, but links nothing.",
	.is_local = true,
	.output = PREPARE_OUTPUT,
	.run = cmd_CHAIN_PREPARE,
};
