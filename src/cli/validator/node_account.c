#include "cli/validator/node_account.h"

#include "base/hex.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "cli/signing/submission.h"
#include "crypto/chain_keystore.h"
#include "governance/members/wallets.h"
#include "governance/validators/sponsor.h"
#include "base/files.h"

#include <string.h>

/* The way of creating an account that the connected network has. */
enum account_way { BY_TRANSFER, BY_SPONSOR, BY_VALIDATOR };

/* `params` is the result of params.list. */
static enum account_way way_of(const json_t *params)
{
	if (rules_listed_param(params, "power.token"))
		return BY_VALIDATOR;
	return rules_listed_param(params, "members.equal") ? BY_SPONSOR
							   : BY_TRANSFER;
}

/* Build the transaction that creates an account for `node`. */
static int make_payload(struct cli *cli, struct payload *out, bool *needs_proof,
			const struct public_key *node)
{
	enum account_way way;
	json_t *params;
	const int failed = cli_call(cli, "params.list", NULL, &params);

	if (failed)
		return failed;
	way = way_of(params);
	*needs_proof = way == BY_VALIDATOR;
	if (way == BY_TRANSFER)
		*out = (struct payload){
			.kind = PAYLOAD_TRANSFER,
			.transfer = {*node,
				     rules_listed_param(params,
							"account.min_stake")}};
	else
		*out = (struct payload){.kind = PAYLOAD_SPONSOR,
					.sponsor.node = *node};
	json_decref(params);
	return CLI_EXIT_OK;
}

static int find_account(struct cli *cli, bool *exists,
			const struct public_key *node)
{
	struct admin_error error;
	json_t *account;
	const enum err e = cli_ask(cli, "voter.get", id_params_account(node),
				   &account, &error);

	*exists = e == ERR_OK;
	if (*exists)
		json_decref(account);
	return e && e != ERR_UNKNOWN_ACCOUNT ? cli_refused(cli, &error)
					     : CLI_EXIT_OK;
}

static int refuse_without_member(struct cli *cli)
{
	struct admin_error error;

	admin_error_set(&error, ERR_UNKNOWN_ACCOUNT,
			"the node key has no account yet");
	snprintf(error.hint, sizeof(error.hint),
		 "add --as MEMBER, or have a member run \"bcai-gov validator "
		 "sponsor\" with the node's public key");
	return cli_refused(cli, &error);
}

/* Sign the proof with the key of the node in the data directory. */
static int prove(struct cli *cli, struct payload_sponsor *s)
{
	char keys[sizeof(cli->keys)];
	struct secret_key *key = NULL;
	struct hash genesis, digest;
	uint64_t now_ms;
	int failed = cli_network(cli, &genesis, &now_ms);

	memcpy(keys, cli->keys, sizeof(keys));
	if (!failed)
		failed = node_account_sign_as_node(cli);
	if (!failed)
		failed = cli_open_key(cli, cli->signer, &key);
	memcpy(cli->keys, keys, sizeof(keys));
	cli->signer = NULL;
	if (failed)
		return failed;
	sponsor_proof_digest(&digest, &genesis, &s->node);
	failed = cli_sign_digest(cli, &s->proof, key, &digest);
	secret_key_free(&key);
	return failed;
}

static int refuse_without_validator(struct cli *cli,
				    const struct payload_sponsor *s)
{
	char node[2 * PUBLIC_KEY_BYTES + 1], proof[2 * SIGNATURE_BYTES + 1];
	struct admin_error error;

	hex_encode(node, s->node.b, PUBLIC_KEY_BYTES);
	hex_encode(proof, s->proof.b, SIGNATURE_BYTES);
	admin_error_set(&error, ERR_UNKNOWN_ACCOUNT,
			"the node key has no account yet");
	snprintf(
		error.hint, sizeof(error.hint),
		"on a validator, run: bcai-gov validator sponsor %s --proof %s",
		node, proof);
	return cli_refused(cli, &error);
}

int node_account_sign_as_node(struct cli *cli)
{
	cli->signer = "node";
	return file_path(cli->keys, cli->data_dir, "keys")
		       ? cli_fail_code(cli, ERR_IO, cli->data_dir)
		       : CLI_EXIT_OK;
}

int node_account_ensure(struct cli *cli, bool *exists,
			const struct public_key *node)
{
	const bool finalized = cli->finalized;
	struct payload payload;
	bool needs_proof = false;
	json_t *result;
	int failed = find_account(cli, exists, node);

	if (failed || *exists)
		return failed;
	failed = make_payload(cli, &payload, &needs_proof, node);
	if (!failed && needs_proof)
		failed = prove(cli, &payload.sponsor);
	if (failed)
		return failed;
	if (!cli_option(cli, "as"))
		return needs_proof
			       ? refuse_without_validator(cli, &payload.sponsor)
			       : refuse_without_member(cli);
	cli->finalized = true;
	failed = cli_transact(cli, &payload, &result);
	cli->finalized = finalized;
	if (failed)
		return failed;
	json_decref(result);
	*exists = !cli->dry_run;
	if (cli->dry_run)
		cli_note(cli, "warning: the node's own transactions were not "
			      "checked, because they need that account");
	return CLI_EXIT_OK;
}

int node_account_link(struct cli *cli, const struct public_key *node,
		      const struct evm_address *address)
{
	const bool finalized = cli->finalized;
	struct payload payload = {.kind = PAYLOAD_LINK};
	struct evm_key *key = NULL;
	struct hash genesis, digest;
	json_t *result = NULL;
	uint64_t now_ms = 0;
	int failed = cli_network(cli, &genesis, &now_ms);

	if (!failed)
		failed = node_account_sign_as_node(cli);
	if (!failed)
		failed = cli_open_evm_key(cli, CHAIN_KEY_NAME, &key);
	if (failed)
		return failed;
	wallet_link_digest(&digest, &genesis, node, false);
	payload.link.address = *address;
	evm_sign(&payload.link.signature, key, &digest);
	evm_key_free(&key);
	cli->finalized = true;
	failed = cli_transact(cli, &payload, &result);
	cli->finalized = finalized;
	if (!failed)
		submission_add_effect("it only linked the address of this "
				      "node's chain key");
	json_decref(result);
	return failed;
}

int node_account_ensure_link(struct cli *cli, const struct public_key *node)
{
	json_auto_t *status = rules_lookup(cli, "node.status", NULL);
	json_auto_t *chains = rules_lookup(cli, "chain.status", NULL);
	json_auto_t *account =
		rules_lookup(cli, "voter.get", id_params_account(node));
	struct err_text unused;
	struct key_info chain;

	if (cli->dry_run || json_array_size(chains) == 0 || !account ||
	    json_get_text(account, "eth_address")[0] ||
	    strcmp(json_get_text(status, "role"), "validator") == 0 ||
	    keystore_info_evm(&chain, cli->keys, CHAIN_KEY_NAME, &unused) ||
	    chain.token[0])
		return CLI_EXIT_OK;
	return node_account_link(cli, node, &chain.address);
}

int node_account_cause_checkpoint(struct cli *cli,
				  const struct public_key *node)
{
	const bool finalized = cli->finalized;
	struct payload payload = {.kind = PAYLOAD_SET_NAME};
	struct admin_error error;
	json_auto_t *list = NULL;
	json_auto_t *account = NULL;
	json_auto_t *result = NULL;
	int failed = cli_call(cli, "validator.list", json_object(), &list);

	if (failed || cli->dry_run ||
	    json_get_number(list, "checkpoint_height") > 0)
		return failed;

	const enum err e = cli_ask(cli, "voter.get", id_params_account(node),
				   &account, &error);

	if (e)
		return e == ERR_UNKNOWN_ACCOUNT ? CLI_EXIT_OK
						: cli_refused(cli, &error);
	failed = node_account_sign_as_node(cli);
	if (failed)
		return failed;
	cli_note(cli, "a declaration needs a checkpoint, and this new network "
		      "has none; the node first sends a transaction that "
		      "changes nothing");
	payload.set_name.name = cli_bytes(json_get_text(account, "name"));
	cli->finalized = true;
	failed = cli_transact(cli, &payload, &result);
	cli->finalized = finalized;
	return failed;
}

/* Only validators can sponsor here, so the node key signs by default. */
static int take_proof(struct cli *cli, struct payload_sponsor *s)
{
	const char *proof = cli_option(cli, "proof");

	if (!proof ||
	    !hex_decode(s->proof.b, SIGNATURE_BYTES, proof, strlen(proof)))
		return cli_fail_code(cli, ERR_USAGE,
				     "this network needs --proof with the 128 "
				     "hex digits that \"validator declare\" "
				     "prints on the new node");
	return cli_option(cli, "as") ? CLI_EXIT_OK
				     : node_account_sign_as_node(cli);
}

static int cmd_VALIDATOR_SPONSOR(struct cli *cli)
{
	struct payload payload;
	struct public_key node;
	bool exists = false, needs_proof = false;
	int failed = cli_public_key(cli, cli->words[0], &node);

	if (!failed)
		failed = find_account(cli, &exists, &node);
	if (!failed && exists)
		failed = cli_fail_with(
			cli, ERR_KEY_IN_USE, "the key already has an account",
			"continue on the node with \"bcai-gov validator "
			"declare\" or \"validator replace-key\"");
	if (!failed)
		failed = make_payload(cli, &payload, &needs_proof, &node);
	if (!failed && needs_proof)
		failed = take_proof(cli, &payload.sponsor);
	return failed ? failed : cli_transact_show(cli, &payload);
}

static const struct cli_option SPONSOR_OPTIONS[] = {
	{"proof", "HEX", false,
	 "Node key's signature, which \"validator declare\" prints (required "
	 "if voting power comes from a token)"},
	OPTION_AS,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END,
};

const struct cli_command COMMAND_VALIDATOR_SPONSOR = {
	.words = "validator sponsor",
	.group = CLI_GROUP_CONSENSUS,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "PUBKEY",
	.doc = "Create an account for a node key, as a member",
	.details = "A node needs an account to link an EVM address, declare "
		   "itself or replace a validator. With one vote per member, "
		   "the account has no vote, and each member can sponsor 16 "
		   "nodes. If voting power "
		   "comes from a token, run it on a validator, whose node key "
		   "signs. In other "
		   "networks, the command transfers the minimum stake.",
	.options = SPONSOR_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_VALIDATOR_SPONSOR,
};
