/* Anchors: what the main chain keeps of the network, and what that proves. */
#include "cli/chain/anchor.h"

#include "chain/values.h"
#include "cli/core/epochs.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/chain_client.h"
#include "crypto/evm_word.h"
#include "governance/bridge/mainchain.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Status and list ---- */

static void show_anchor(struct cli *cli, const json_t *o)
{
	if (!json_get_number(o, "height")) {
		puts("nothing is anchored yet");
		return;
	}
	printf("height        %s, %s\n",
	       show_thousands(json_get_text(o, "height")),
	       json_get_text(o, "state"));
	printf("checkpoint    %s\n", json_get_text(o, "checkpoint"));
	printf("state root    %s\n", json_get_text(o, "state_root"));
	printf("outcome root  %s\n", json_get_text(o, "outcome_root"));
	if (!json_get_number(o, "block"))
		return;
	printf("on the chain  in block %s, transaction %s\n",
	       show_thousands(json_get_text(o, "block")),
	       json_get_text(o, "tx"));

	json_t *chains = rules_lookup(cli, "chain.status", NULL);

	printf("relayed       by %s for %s\n", json_get_text(o, "relayer"),
	       show_coins(chain_client_main(chains),
			  json_get_text(o, "fee_wei")));
	json_decref(chains);
}

static int cmd_ANCHOR_STATUS(struct cli *cli)
{
	return cli_show(cli, "anchor.status", NULL, show_anchor);
}

const struct cli_command COMMAND_ANCHOR_STATUS = {
	.words = "anchor status",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Show the latest anchor",
	.details = "An anchor records a checkpoint of the network on the main "
		   "chain, or in the node's anchor journal if there is no main "
		   "chain.",
	.output = OUTPUT_OF("anchor"),
	.run = cmd_ANCHOR_STATUS,
};

static const char *root_text(struct cli *cli, const json_t *row)
{
	(void)cli;
	return show_short(json_get_text(row, "state_root"));
}

static void show_anchors(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"HEIGHT", "height", CELL_NUMBER, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"STATE ROOT", "state_root", CELL_TEXT, root_text},
		{"BLOCK", "block", CELL_NUMBER, NULL},
		{"TRANSACTION", "tx", CELL_TEXT, NULL},
	};

	SHOW_ROWS(cli, list, COLUMNS);
}

static int cmd_ANCHOR_LIST(struct cli *cli)
{
	return cli_list(cli, "anchor.list", json_object(), "anchors",
			show_anchors);
}

const struct cli_command COMMAND_ANCHOR_LIST = {
	.words = "anchor list",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "List anchors, newest first",
	.options = CLI_LIST_OPTIONS,
	.list = {RPC_ANCHOR_LIST, "anchors[]"},
	.run = cmd_ANCHOR_LIST,
};

int anchor_find(struct cli *cli, const json_t *anchors, uint64_t *height)
{
	struct err_text text = {""};
	const json_t *row;
	size_t i;

	if (cli->word_count > 0)
		return cli_word_number(cli, 0, height, &text)
			       ? cli_fail_code(cli, ERR_USAGE, text.text)
			       : CLI_EXIT_OK;
	json_array_foreach (anchors, i, row) {
		const char *state = json_get_text(row, "state");

		if (strcmp(state, "confirmed") != 0 &&
		    strcmp(state, "local") != 0)
			continue;
		*height = json_get_number(row, "height");
		return CLI_EXIT_OK;
	}
	return cli_fail_with(cli, ERR_NOT_FOUND,
			     "not found: nothing is anchored yet",
			     "wait for the first anchor; `bcai-gov anchor "
			     "status` shows its progress");
}

/* ---- For who checks it without a node ---- */

static void show_saved(struct cli *cli, const json_t *o)
{
	printf("%s: saved the anchor at height %s with its signatures\n",
	       cli_option(cli, "file"),
	       show_thousands(json_get_text(o, "height")));
}

/* Of a height: the anchor, its checkpoint, and what proves the validators of
 * then. */
static int take_parts(struct cli *cli, json_t *o, const json_t *anchors,
		      uint64_t height)
{
	json_t *status, *checkpoint, *epochs, *row;
	size_t i;
	int failed;

	json_put(o, "height", json_u64(height));
	json_array_foreach (anchors, i, row)
		if (json_get_number(row, "height") == height)
			json_object_set(o, "anchor", row);
	if (!json_object_get(o, "anchor"))
		return cli_fail_with(
			cli, ERR_NOT_FOUND,
			"not found: there is no anchor at this height",
			"`bcai-gov anchor list` shows the anchored heights");
	failed = cli_call(cli, "node.status", NULL, &status);
	if (failed)
		return failed;
	json_object_set(o, "genesis_hash",
			json_object_get(status, "genesis_hash"));
	json_decref(status);
	failed = cli_call(cli, "checkpoint.get",
			  cli_params_number("height", height), &checkpoint);
	if (failed)
		return failed;
	/* The file contains only what `anchor verify` can check. */
	json_array_foreach (json_object_get(checkpoint, "signatures"), i, row)
		json_object_del(row, "node_id_name");
	json_put(o, "checkpoint", checkpoint);
	failed = epochs_fetch(
		cli, (uint32_t)json_get_number(checkpoint, "epoch"), &epochs);
	json_put(o, "epochs", epochs);
	return failed;
}

static int cmd_ANCHOR_GET(struct cli *cli)
{
	json_t *anchors = NULL, *o = json_object();
	uint64_t height = 0;
	int failed = cli_call_pages(cli, "anchor.list", NULL, "anchors", 0,
				    &anchors);

	if (!failed)
		failed = anchor_find(cli, anchors, &height);
	if (!failed)
		failed = take_parts(cli, o, anchors, height);
	json_decref(anchors);
	if (!failed)
		return cli_emit_file(cli, o, show_saved);
	json_decref(o);
	return failed;
}

static const struct cli_field ANCHOR_GET_OUTPUT[] = {
	OUT("height", HEIGHT),
	OUT("genesis_hash", ID),
	OUT_FROM("anchor", "anchor"),
	OUT_FROM("checkpoint", "checkpoint.get"),
	OUT_END,
};

const struct cli_command COMMAND_ANCHOR_GET = {
	.words = "anchor get",
	.group = CLI_GROUP_CHAIN,
	.arguments_max = 1,
	.arguments = "[HEIGHT]",
	.doc = "Fetch an anchor with the proof of who signed it",
	.details = "Without HEIGHT, fetches the latest confirmed anchor. "
		   "\"anchor verify\" can check the saved file offline.",
	.options = CLI_RECEIPT_OPTIONS,
	.output = ANCHOR_GET_OUTPUT,
	.run = cmd_ANCHOR_GET,
};

/* ---- The proof of an outcome ---- */

/* SPEC main-chain 6: the root that a leaf and its proof lead to; false for what
 * is no proof. */
static bool climb(struct hash *root, const struct bytes *leaf,
		  const json_t *proof)
{
	const json_t *row;
	size_t i;

	keccak256(root, leaf->data, leaf->size);
	keccak256(root, root->b, HASH_BYTES);
	json_array_foreach (proof, i, row) {
		struct hash left = *root, right;

		if (i == OUTCOME_PROOF_MAX ||
		    !json_read_data(right.b, HASH_BYTES, row))
			return false;
		if (memcmp(left.b, right.b, HASH_BYTES) < 0)
			keccak256_pair(root, &left, &right);
		else
			keccak256_pair(root, &right, &left);
	}
	return true;
}

bool anchor_proves(const json_t *o, uint64_t proposal, const struct hash *root)
{
	struct bytes leaf;
	struct reader r;
	struct hash top;
	bool holds;

	if (!json_read_bytes(&leaf, json_object_get(o, "payload")))
		return false;
	reader_init(&r, leaf.data, leaf.size);
	holds = word_read_u64(&r) == proposal && !r.bad &&
		climb(&top, &leaf, json_object_get(o, "proof")) &&
		hash_equal(&top, root);
	free((void *)(uintptr_t)leaf.data);
	return holds;
}

static void show_nodes(const json_t *list)
{
	const json_t *node;
	size_t i;

	json_array_foreach (list, i, node)
		printf("%s%s", i ? "," : "", json_string_value(node));
}

/* Last comes what asks the gateway, to be run as it stands. */
static void show_proof(struct cli *cli, const json_t *o)
{
	const json_t *list = json_object_get(o, "proof");
	const char *gateway = json_get_text(o, "gateway");

	(void)cli;
	printf("%s, as anchored at height %s\n\n", json_get_text(o, "state"),
	       show_thousands(json_get_text(o, "height")));
	printf("GovernanceGateway.verifyOutcome(uint64 height, bytes payload, "
	       "bytes32[] proof)\nheight   %s\npayload  %s\nproof    [",
	       json_get_text(o, "height"), json_get_text(o, "payload"));
	show_nodes(list);
	puts("]");
	if (!gateway[0])
		return;
	printf("gateway  %s\n\ncast call %s "
	       "'verifyOutcome(uint64,bytes,bytes32[])(bool)' %s %s '[",
	       gateway, gateway, json_get_text(o, "height"),
	       json_get_text(o, "payload"));
	show_nodes(list);
	puts("]'");
}

static json_t *proof_params(struct cli *cli, struct err_text *text)
{
	uint64_t proposal, height = cli_value(cli, "height", 0);
	json_t *params;

	if (cli_word_number(cli, 0, &proposal, text))
		return NULL;
	params = cli_params_number("proposal", proposal);
	if (height)
		json_put(params, "height", json_u64(height));
	return params;
}

static int cmd_ANCHOR_PROVE(struct cli *cli)
{
	struct err_text text = {""};
	json_t *params = proof_params(cli, &text), *o, *chains = NULL;
	uint64_t proposal = json_get_number(params, "proposal");
	const json_t *chain;
	struct hash root;
	bool holds;
	int failed;

	if (!params)
		return cli_fail_code(cli, ERR_USAGE, text.text);
	failed = cli_call(cli, "outcome.proof", params, &o);
	if (!failed)
		failed = cli_call(cli, "chain.status", NULL, &chains);
	if (failed) {
		json_decref(o);
		return failed;
	}
	if (!json_get_number(o, "height")) {
		json_decref(o);
		json_decref(chains);
		return cli_fail_with(cli, ERR_NOT_READY,
				     "the outcome is not anchored, because the "
				     "network has no main chain",
				     "`bcai-gov chain deploy` sets one up");
	}
	holds = json_get_hash(json_object_get(o, "outcome_root"), &root) &&
		anchor_proves(o, proposal, &root);
	chain = json_object_get(chain_client_main(chains), "contracts");
	if (chain)
		json_object_set(o, "gateway",
				json_object_get(chain, "gateway"));
	json_decref(chains);
	if (holds)
		return cli_emit(cli, o, show_proof);
	json_decref(o);
	return cli_fail_code(
		cli, ERR_CHECK_FAILED,
		"the node's Merkle proof does not match its outcome root");
}

static const struct cli_option PROVE_OPTIONS[] = {
	{"height", "HEIGHT", false,
	 "Prove against the anchor at this height (default: the latest anchor "
	 "on the chain)",
	 VALUE_SERIAL, 0, UINT64_MAX},
	OPTIONS_END};

static const struct cli_field ANCHOR_PROVE_OUTPUT[] = {
	OUT_FROM("", "outcome.proof"),
	OUT("gateway", ADDRESS),
	OUT_END,
};

const struct cli_command COMMAND_ANCHOR_PROVE = {
	.words = "anchor prove",
	.group = CLI_GROUP_CHAIN,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "PROPOSAL",
	.doc = "Print a proof of a proposal's outcome for contracts",
	.details = "Prints the arguments for the gateway's verifyOutcome "
		   "function, and a \"cast call\" command that checks them on "
		   "the main chain.",
	.options = PROVE_OPTIONS,
	.output = ANCHOR_PROVE_OUTPUT,
	.run = cmd_ANCHOR_PROVE,
};
