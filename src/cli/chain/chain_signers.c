/* The `chain signers` command: the validators' addresses as gateway signers. */
#include "cli/core/cli.h"

#include "cli/core/render.h"
#include "cli/evm/chain_members.h"

static void show(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"VALIDATOR", "node_id", CELL_UNIT, NULL},
		{"ADDRESS", "address", CELL_TEXT, NULL},
		{"WEIGHT", "weight", CELL_NUMBER, NULL},
		{"LINKED", "linked", CELL_FLAG, NULL},
	};
	struct err_text text;
	const json_t *row;
	size_t i;

	SHOW_ROWS_OF(cli, "chain.members:members", list, COLUMNS);
	json_array_foreach (list, i, row)
		if (members_has_waiting_address(cli, row, &text))
			cli_note(cli, "%s", text.text);
}

static int cmd_CHAIN_SIGNERS(struct cli *cli)
{
	json_t *result, *list;
	int failed = cli_call(cli, "chain.members", NULL, &result);

	if (failed)
		return failed;
	list = json_incref(json_object_get(result, "members"));
	json_decref(result);
	return cli_emit(cli, list, show);
}

const struct cli_command COMMAND_CHAIN_SIGNERS = {
	.words = "chain signers",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "List the validators' signing addresses and weights",
	.details = "These are the signers that the network has decided on; "
		   "\"chain doctor\" compares them with a gateway's signers. "
		   "The address of a replaced chain key can wait for the next "
		   "governance epoch, or for up to 30 days after two earlier "
		   "changes. With -o csv, the output is a file "
		   "for --members.",
	.output = OUTPUT_OF("chain.members:members"),
	.run = cmd_CHAIN_SIGNERS,
};
