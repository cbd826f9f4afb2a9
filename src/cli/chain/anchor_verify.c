/* The `anchor verify` command: compares the node's history with every anchor of
 * the gateway, and checks the signatures and outcomes of one anchor. */
#include "cli/chain/anchor.h"

#include "base/arena.h"
#include "base/hex.h"
#include "chain/views.h"
#include "cli/chain/anchor_history.h"
#include "cli/core/epochs.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/core/verdict.h"
#include "cli/evm/anchor_search.h"
#include "cli/evm/chain_config.h"
#include "cli/signing/address_spec.h"
#include "ledger/checkpoint.h"
#include "storage/anchorlog.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct check {
	struct cli *cli;
	json_t *findings;
	uint64_t height;
	struct hash genesis;
	struct checkpoint checkpoint; /* from the node or the file */
	struct hash digest;
	bool by_genesis;  /* validator set proven from the genesis */
	bool local;	  /* no main chain: use the anchor journal */
	const char *file; /* verify this file without a node */
	bool no_outcomes; /* the outcome root is not verified */
	struct gateway_anchor anchor;
	bool has_anchor;     /* `height` was compared with `anchor` */
	const char *history; /* the verdict on all anchors, or NULL */
	struct proof_gap gap;
	struct chain_client *client; /* NULL until the gateway is needed */
	struct anchor_log log;
};

/* Keeps the first cause. `step` completes the proof. */
static void not_proven(struct check *c, const char *cause, const char *step)
{
	if (c->gap.why.text[0])
		return;
	err_set(&c->gap.why, ERR_NOT_PROVEN, "%s", cause);
	c->gap.why.hint = step;
}

static void say_hash(struct check *c, const char *name, const struct hash *here,
		     const struct hash *there)
{
	char a[HASH_HEX_BYTES], b[HASH_HEX_BYTES];

	hash_hex(a, here);
	hash_hex(b, there);
	if (hash_equal(here, there))
		add_finding(c->findings, name, true, "%s", a);
	else
		add_finding(c->findings, name, false,
			    "the checkpoint has %s, but the anchor has %s", a,
			    b);
}

/* Return the weight of a signer, counting each key once. Without a
 * genesis file, the unverified value from the node is used. */
static uint64_t take_weight(struct electorate *voters, const json_t *row,
			    const struct public_key *key)
{
	int i = electorate_find(voters, key);
	uint64_t weight = i < 0 ? 0 : voters->voters[i].weight;

	if (voters->count == 0)
		return json_get_number(row, "weight");
	if (i >= 0)
		voters->voters[i].weight = 0;
	return weight;
}

/* Check that more than two thirds of the weight signed the checkpoint. */
static void check_signatures(struct check *c, const json_t *shown,
			     struct electorate *voters)
{
	const json_t *weight = json_object_get(shown, "weight"), *row;
	uint8_t words[CHECKPOINT_SIGN_BYTES];
	uint64_t good = 0, total = voters->count
					   ? voters->total
					   : json_get_number(weight, "total");
	size_t i;

	checkpoint_sign_bytes(words, &c->digest);
	json_array_foreach (json_object_get(shown, "signatures"), i, row) {
		const char *digits = json_get_text(row, "signature");
		struct signature signature;
		struct public_key key;

		if (json_get_key(json_object_get(row, "node_id"), &key) &&
		    hex_decode(signature.b, SIGNATURE_BYTES, digits,
			       strlen(digits)) &&
		    sign_verify(&key, words, sizeof(words), &signature))
			good += take_weight(voters, row, &key);
	}
	add_finding(c->findings, "signed",
		    (unsigned __int128)good * 3 > (unsigned __int128)total * 2,
		    "by weight %" PRIu64 " of %" PRIu64, good, total);
}

/* Read the checkpoint and recompute its digest. */
static void read_checkpoint(struct check *c, const json_t *shown)
{
	struct checkpoint *own = &c->checkpoint;

	own->epoch = (uint32_t)json_get_number(shown, "epoch");
	own->height = json_get_number(shown, "height");
	own->previous = json_get_number(shown, "previous");
	own->time_ms = json_get_number(shown, "time_ms");
	json_get_hash(json_object_get(shown, "block_hash"), &own->block);
	json_get_hash(json_object_get(shown, "state_root"), &own->state_root);
	json_get_hash(json_object_get(shown, "outcome_root"),
		      &own->outcome_root);
	checkpoint_digest(&c->digest, &c->genesis, own);
}

/* Fetch the node's checkpoint at the height and check its signatures. */
static int take_checkpoint(struct check *c)
{
	struct err_text text = {""};
	struct electorate voters;
	json_t *shown;
	int failed = cli_call(c->cli, "checkpoint.get",
			      cli_params_number("height", c->height), &shown);

	if (failed)
		return failed;
	read_checkpoint(c, shown);
	failed = epochs_prove(c->cli, &voters, c->checkpoint.epoch, &c->genesis,
			      &text);
	c->by_genesis = text.text[0] || voters.count > 0;
	if (text.text[0])
		add_finding(c->findings, "signed", false, "%s", text.text);
	else if (!failed)
		check_signatures(c, shown, &voters);
	/* With --node, the light client has proven the checkpoint. */
	if (!c->by_genesis && !c->cli->remote)
		not_proven(c,
			   "the validator set was taken from the node without "
			   "verification",
			   "pass the network's genesis.json with --genesis");
	json_decref(shown);
	return failed;
}

/* This node's setting for a chain that has no tag "finalized", or 0. */
static uint64_t finality_depth(const struct check *c)
{
	struct config_set *set = config_new();
	const struct config_chain *config = NULL;
	char path[FILE_PATH_BYTES];
	uint64_t depth;

	if (!file_path(path, c->cli->data_dir, "config.yaml"))
		config = chain_config_read(set, path,
					   chain_client_id(c->client));
	depth = config ? config->finality_depth : 0;
	config_free(&set);
	return depth;
}

/* Connect to the gateway directly, not through the node. */
static enum err open_gateway(struct check *c, const json_t *chain,
			     struct err_text *text)
{
	const char *gateway = cli_option(c->cli, "gateway");
	struct evm_address *at = &c->log.gateway;

	if (gateway && !address_spec_parse(at, gateway))
		return address_spec_refuse("--gateway", gateway, text);
	if (!gateway &&
	    !evm_address_parse(
		    at, json_get_text(json_object_get(chain, "contracts"),
				      "gateway")))
		return err_set(text, ERR_NO_MAIN_CHAIN,
			       "no gateway is known; specify it with --gateway "
			       "and --endpoint");
	return chain_client_open_known(&c->client, c->cli, chain, text);
}

static enum err read_anchored(struct check *c, struct err_text *text)
{
	json_t *result;
	enum err e = chain_client_read(
		c->client, &result,
		view_request_anchor(&c->log.gateway, c->height), text);

	if (!e && !view_anchor(&c->anchor, result))
		e = err_set(text, ERR_CHAIN_ANSWER,
			    "unexpected result of anchored(uint64)");
	json_decref(result);
	return e;
}

/* Verify the proof of every proposal that had ended by the anchor's height. */
static int check_outcomes(struct check *c)
{
	uint64_t good = 0, bad = 0;
	json_t *list;
	const json_t *row;
	size_t i;
	int failed = cli_call_pages(c->cli, "proposal.list", json_object(),
				    "proposals", 0, &list);

	if (failed)
		return failed;
	json_array_foreach (list, i, row) {
		uint64_t proposal = json_get_number(row, "proposal");
		json_t *params = cli_params_number("proposal", proposal), *o;
		struct admin_error error;
		enum err e;

		json_put(params, "height", json_u64(c->height));
		e = cli_ask(c->cli, "outcome.proof", params, &o, &error);
		if (e == ERR_NOT_FOUND)
			continue; /* It had not ended at that height. */
		if (!e && anchor_proves(o, proposal, &c->anchor.outcome_root))
			good++;
		else
			bad++;
		json_decref(o);
	}
	json_decref(list);
	if (bad)
		add_finding(c->findings, "outcomes", false,
			    "%" PRIu64 " of %" PRIu64
			    " proofs do not match the anchored outcome root",
			    bad, good + bad);
	else
		add_finding(c->findings, "outcomes", true,
			    "verified the proofs of %s",
			    show_some(good, "proposal"));
	return CLI_EXIT_OK;
}

/* Compare the checkpoint with the anchored values. */
static void compare(struct check *c)
{
	c->has_anchor = true;
	say_hash(c, "checkpoint", &c->digest, &c->anchor.checkpoint);
	say_hash(c, "state root", &c->checkpoint.state_root,
		 &c->anchor.state_root);
}

static int check_gateway(struct check *c)
{
	struct err_text text = {""};
	enum err e = read_anchored(c, &text);

	if (e)
		return cli_fail_code(c->cli, e, text.text);
	if (hash_is_zero(&c->anchor.checkpoint)) {
		add_finding(c->findings, "anchor", false,
			    "the gateway has no anchor at this height");
		return CLI_EXIT_OK;
	}
	if (c->file) {
		compare(c);
		return CLI_EXIT_OK;
	}

	const int failed = take_checkpoint(c);

	if (failed)
		return failed;
	compare(c);
	return check_outcomes(c);
}

static void report_history(struct check *c, const struct anchor_check *all)
{
	struct err_text text = {""};
	const enum anchor_verdict verdict =
		anchor_check_verdict(all, &c->log, &text);
	/* A site could copy the gateway's events into its list of anchors. */
	const bool is_claim = verdict == ANCHORS_MATCH && c->cli->remote;

	c->history =
		anchor_verdict_name(is_claim ? ANCHORS_NOT_PROVEN : verdict);
	if (is_claim)
		not_proven(c,
			   "the site reports every anchor, but cannot prove "
			   "that its history contains the earlier ones",
			   "run the command without --node on a node of your "
			   "own; `bcai-gov join --anchor` sets up an observer");
	else if (verdict == ANCHORS_NONE)
		not_proven(c, text.text,
			   "the first anchor follows the next ended proposal; "
			   "`bcai-gov anchor status` shows its progress");
	else if (verdict == ANCHORS_BEHIND)
		not_proven(c, text.text,
			   "run `bcai-gov wait synced`, and verify again");
	else if (verdict == ANCHORS_NOT_PROVEN)
		not_proven(c, text.text,
			   c->log.incomplete.text[0]
				   ? ANCHOR_LOGS_HINT
				   : "verify again when the node has fetched "
				     "its old anchors from its peers");
	else
		add_finding(c->findings, "history", verdict == ANCHORS_MATCH,
			    "%s", text.text);
	if (all->newest_final.height == 0 ||
	    c->height > all->newest_final.height)
		not_proven(c,
			   "the anchor is not yet finalised on the main chain",
			   "verify again when its block is finalised");
}

/* The gateway's events select the anchors, because the node is the party that
 * is being checked. */
static int check_chain(struct check *c, const json_t *chain)
{
	struct err_text text = {""};
	struct anchor_check all;
	enum err e = c->cli->word_count > 0
			     ? cli_word_number(c->cli, 0, &c->height, &text)
			     : ERR_OK;
	int failed;

	if (!e)
		e = open_gateway(c, chain, &text);
	if (!e) {
		c->log.genesis = c->genesis;
		c->log.finality_depth = finality_depth(c);
		e = anchor_search(&c->log, c->client, c->cli, &text);
	}
	if (e)
		return cli_fail_code(c->cli, e, text.text);
	failed = anchor_history_compare(&all, &c->log, c->cli);
	if (failed)
		return failed;
	report_history(c, &all);
	if (c->cli->word_count == 0) {
		c->height = all.newest_final.height;
		return c->height > 0 ? check_gateway(c) : CLI_EXIT_OK;
	}
	/* The verdict already covers an anchor that the node lacks. */
	for (size_t i = c->log.count; i-- > 0;)
		if (c->log.anchor[i].height == c->height)
			return c->log.anchor[i].is_matched ? check_gateway(c)
							   : CLI_EXIT_OK;
	return check_gateway(c);
}

static void read_said(struct check *c, const json_t *anchor)
{
	json_get_hash(json_object_get(anchor, "checkpoint"),
		      &c->anchor.checkpoint);
	json_get_hash(json_object_get(anchor, "state_root"),
		      &c->anchor.state_root);
	json_get_hash(json_object_get(anchor, "outcome_root"),
		      &c->anchor.outcome_root);
}

/* Validators sign the checkpoint's outcome root, and the anchor journal stores
 * that root. An anchor on a chain has a different outcome root, which only the
 * gateway can confirm. */
static void compare_local(struct check *c, bool local)
{
	compare(c);
	if (local)
		say_hash(c, "outcomes", &c->checkpoint.outcome_root,
			 &c->anchor.outcome_root);
	c->no_outcomes = !local;
}

/* Verify the hash chain of the anchor journal, and compare its entry for this
 * height with the checkpoint. */
static int check_journal(struct check *c, const json_t *anchors)
{
	char path[FILE_PATH_BYTES], last[HASH_HEX_BYTES];
	struct linelog_summary summary;
	struct err_text text = {""};
	const json_t *row;
	size_t i;
	enum err e = file_path(path, c->cli->data_dir, "anchors.log");

	if (!e && !c->cli->remote)
		e = linelog_verify(&summary, path, &ANCHORLOG, &c->genesis,
				   &text);
	if (c->cli->remote) {
		not_proven(c, "the anchor journal was not checked",
			   "run the command on the node's own machine");
	} else if (e) {
		add_finding(c->findings, "journal", false, "%s: %s",
			    error_info(e)->sentence, text.text);
	} else {
		hash_hex(last, &summary.last);
		add_finding(c->findings, "journal", true, "%s, latest hash %s",
			    show_some(summary.entries, "anchor"), last);
	}
	json_array_foreach (anchors, i, row)
		if (json_get_number(row, "height") == c->height)
			read_said(c, row);
	compare_local(c, true);
	return CLI_EXIT_OK;
}

/* With --gateway or --endpoint, always verify against the chain, even if the
 * node reports no main chain. */
static bool names_chain(const struct cli *cli)
{
	return cli_option(cli, "gateway") || cli_option(cli, "endpoint");
}

static int check_local(struct check *c)
{
	json_t *anchors = NULL;
	int failed = cli_call_pages(c->cli, "anchor.list", NULL, "anchors", 0,
				    &anchors);

	if (!failed)
		failed = anchor_find(c->cli, anchors, &c->height);
	if (!failed)
		failed = take_checkpoint(c);
	if (!failed)
		failed = check_journal(c, anchors);
	json_decref(anchors);
	return failed;
}

static void show_source(const json_t *o)
{
	const char *from = json_get_text(o, "anchor_from");
	const json_t *said = json_object_get(o, "anchor");
	const char *outcome_root = json_get_text(said, "outcome_root");

	if (strcmp(from, "journal") == 0)
		puts("\nsource: this node's anchor journal, because there is "
		     "no main chain");
	else if (strcmp(from, "file") == 0 && outcome_root[0])
		puts("\nsource: the file; the anchor is in a node's journal, "
		     "because there is no main chain");
	else if (strcmp(from, "file") == 0)
		puts("\nsource: the file");
	else
		printf("\nsource: anchored(%s) on the gateway\n",
		       json_get_text(o, "height"));
	printf("  %s\n  %s\n", json_get_text(said, "checkpoint"),
	       json_get_text(said, "state_root"));
	if (outcome_root[0])
		printf("  %s\n", outcome_root);
}

static void show_verified(struct cli *cli, const json_t *o)
{
	const json_t *checks = json_object_get(o, "checks");
	const char *history = json_get_text(o, "history");
	const bool has_anchor = json_is_object(json_object_get(o, "anchor"));
	const char *verdict = json_get_flag(o, "valid")	  ? "is valid ✓"
			      : are_findings_good(checks) ? "is not proven"
							  : "is NOT valid ✗";

	if (strcmp(history, "not_anchored") == 0 && are_findings_good(checks))
		puts("not yet anchored");
	else if ((history[0] && strcmp(history, "match") != 0) ||
		 !json_get_number(o, "height"))
		printf("the history %s\n", verdict);
	else
		printf("the anchor at height %s %s\n",
		       show_thousands(json_get_text(o, "height")), verdict);
	show_findings(cli, checks, 10);
	if (has_anchor)
		show_source(o);
}

static const char *anchor_source(const struct check *c)
{
	if (c->local)
		return "journal";
	return c->file && !names_chain(c->cli) ? "file" : "chain";
}

static int emit_verified(struct check *c)
{
	json_t *o = json_object(), *said = json_object();
	bool holds = are_findings_good(c->findings);

	json_put(said, "checkpoint", json_hash(&c->anchor.checkpoint));
	json_put(said, "state_root", json_hash(&c->anchor.state_root));
	json_put(said, "outcome_root",
		 c->no_outcomes ? json_null()
				: json_hash(&c->anchor.outcome_root));
	if (!c->has_anchor) {
		json_decref(said);
		said = json_null();
	}
	json_put(o, "height", c->height ? json_u64(c->height) : json_null());
	json_put(o, "valid", json_boolean(holds && !c->gap.why.text[0]));
	json_put(o, "local", json_boolean(c->local));
	json_put(o, "validators_from",
		 json_string(c->by_genesis ? "genesis" : "node"));
	json_put(o, "anchor_from", json_string(anchor_source(c)));
	json_put(o, "anchor", said);
	json_put(o, "checks", c->findings);
	json_put(o, "history",
		 c->history ? json_string(c->history) : json_null());
	if (holds)
		return verdict_emit(c->cli, o, show_verified, &c->gap);
	(void)cli_emit(c->cli, o, show_verified);
	return CLI_EXIT_CHECK_FAILED;
}

/* ---- Without a node ---- */

static enum err load_file(json_t **out, const char *word, struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err e = input_load(word, &data, &size, text);

	if (e == ERR_NOT_FOUND)
		return err_set(text, ERR_USAGE,
			       "%s is neither a height nor a file", word);
	if (e)
		return e;
	*out = json_loadb((const char *)data, size, 0, NULL);
	free(data);
	return json_is_object(json_object_get(*out, "checkpoint"))
		       ? ERR_OK
		       : err_set(text, ERR_CHECK_FAILED,
				 "%s is incomplete or was not written by "
				 "\"anchor get\"",
				 word);
}

/* The validator set is derived from the genesis and the epoch proofs. The
 * weight stated in the file is ignored. */
static enum err check_file(struct check *c, const json_t *file,
			   struct err_text *text)
{
	const json_t *shown = json_object_get(file, "checkpoint");
	struct epoch_proofs proofs = {NULL, 0};
	struct electorate voters;
	struct hash named;
	enum err e = epochs_founders(c->cli, &voters, &c->genesis, text);

	if (!e &&
	    json_get_hash(json_object_get(file, "genesis_hash"), &named) &&
	    !hash_equal(&named, &c->genesis))
		e = err_set(text, ERR_CHECK_FAILED,
			    "the anchor and the genesis belong to different "
			    "networks");
	if (e)
		return e;
	read_checkpoint(c, shown);
	c->height = c->checkpoint.height;
	c->by_genesis = true;
	e = epochs_take(&proofs, c->cli, file, text);
	if (!e)
		e = epochs_advance(&voters, c->checkpoint.epoch, &proofs,
				   &c->genesis, text);
	epochs_free(&proofs);
	if (!e)
		check_signatures(c, shown, &voters);
	return e;
}

static int verify_file(struct check *c)
{
	struct err_text text = {""};
	json_t *file = NULL;
	enum err e = load_file(&file, c->file, &text);
	int failed = CLI_EXIT_OK;

	if (!e)
		e = check_file(c, file, &text);
	if (!e && names_chain(c->cli))
		e = open_gateway(c, NULL, &text);
	if (e)
		failed = cli_fail_code(c->cli, e, text.text);
	else if (names_chain(c->cli))
		failed = check_gateway(c);
	else {
		const json_t *said = json_object_get(file, "anchor");

		read_said(c, said);
		compare_local(
			c, strcmp(json_get_text(said, "state"), "local") == 0);
		if (c->no_outcomes)
			not_proven(c,
				   "a file cannot show that the anchor and its "
				   "outcome root are on the main chain",
				   "add --gateway and --endpoint");
	}
	json_decref(file);
	return failed;
}

/* A numeric argument is always a height, even if a file has that name. */
static bool names_file(struct cli *cli)
{
	uint64_t height;

	return cli->word_count > 0 && cli_word_number(cli, 0, &height, NULL);
}

/* Check against the main chain or, without one, the node's own journal. */
static int verify_stored(struct check *c)
{
	const json_t *chain;
	json_t *result;
	int failed = cli_call(c->cli, "node.status", NULL, &result);

	if (failed)
		return failed;
	json_get_hash(json_object_get(result, "genesis_hash"), &c->genesis);
	json_decref(result);
	failed = cli_call(c->cli, "chain.status", NULL, &result);
	if (failed)
		return failed;
	chain = chain_client_main(result);
	c->local = !chain && !names_chain(c->cli);
	failed = c->local ? check_local(c) : check_chain(c, chain);
	json_decref(result);
	return failed;
}

static int cmd_ANCHOR_VERIFY(struct cli *cli)
{
	struct check c = {.cli = cli, .findings = json_array()};
	int failed;

	c.file = names_file(cli) ? cli->words[0] : NULL;
	if (c.file)
		failed = verify_file(&c);
	else if (cli_option(cli, "epochs"))
		failed = cli_fail_code(
			cli, ERR_USAGE,
			"--epochs can only be used when verifying a file");
	else
		failed = verify_stored(&c);
	chain_client_close(&c.client);
	anchor_log_fini(&c.log);
	if (!failed)
		return emit_verified(&c);
	json_decref(c.findings);
	return failed;
}

static const struct cli_option ANCHOR_VERIFY_OPTIONS[] = {
	OPTION_ENDPOINT,
	{"gateway", "ADDRESS", false,
	 "Gateway address, obtained from a source that you trust (default: the "
	 "address that the node reports)"},
	{"epochs", "FILE", false,
	 "Later receipt or anchor file whose validator set proofs also cover "
	 "FILE"},
	{"genesis", "FILE", false,
	 "Genesis file of the network (default: genesis.json in the data "
	 "directory)"},
	OPTIONS_END};

static const struct cli_field ANCHOR_VERIFY_OUTPUT[] = {
	OUT("height", HEIGHT),
	OUT_FROM("anchor", "anchor"),
	OUT_GROUP("checks", FINDING_OUTPUT),
	OUT_END,
};

const struct cli_command COMMAND_ANCHOR_VERIFY = {
	.words = "anchor verify",
	.group = CLI_GROUP_CHAIN,
	.arguments_max = 1,
	.arguments = "[HEIGHT|FILE|-]",
	.doc = "Verify the history against the main chain's anchors",
	.details = "Compares every anchor in the gateway's events with the "
		   "node's history. Then verifies the signatures and outcomes "
		   "of the anchor at HEIGHT (default: the newest finalised "
		   "anchor). With a file written by \"anchor get\" (\"-\" for "
		   "standard input), verifies only that anchor, and needs "
		   "--gateway and --endpoint instead of a node. Exits with 6 "
		   "if the history contradicts an anchor, even after a "
		   "recorded gap, or if anything is not proven.",
	.options = ANCHOR_VERIFY_OPTIONS,
	.output = ANCHOR_VERIFY_OUTPUT,
	.run = cmd_ANCHOR_VERIFY,
};
