/* Is an anchor what the validators of then have signed? */
#include "cli/chain/anchor.h"

#include "base/arena.h"
#include "base/hex.h"
#include "chain/contracts.h"
#include "cli/core/epochs.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/chain_client.h"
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
	struct checkpoint checkpoint; /* as the node or the file has it */
	struct hash digest;
	bool by_genesis;     /* who validated follows from it */
	bool local;	     /* no chain: a journal */
	const char *file;    /* no node either */
	bool no_outcomes;    /* it is not proven how votes had ended */
	struct hash said[3]; /* there: digest, state root, outcomes */
};

static void say_hash(struct check *c, const char *name, const struct hash *here,
		     const struct hash *there)
{
	char a[HASH_HEX_BYTES], b[HASH_HEX_BYTES];

	hash_hex(a, here);
	hash_hex(b, there);
	if (hash_equal(here, there))
		add_finding(c->findings, name, true, "%s", a);
	else
		add_finding(c->findings, name, false, "%s here, %s there", a,
			    b);
}

/* What a signature by that key adds, once. Without a genesis here that is the
 * node's word. */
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

/* The record that validators signed, and who they were. */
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

/* Hashed anew. */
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

/* What this node has stored of the height. */
static int take_checkpoint(struct check *c)
{
	struct err_text text = {""};
	struct electorate voters;
	json_t *status, *shown;
	int failed = cli_call(c->cli, "node.status", NULL, &status);

	if (failed)
		return failed;
	json_get_hash(json_object_get(status, "genesis_hash"), &c->genesis);
	json_decref(status);
	failed = cli_call(c->cli, "checkpoint.get",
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
	json_decref(shown);
	return failed;
}

/* anchored(uint64) of the gateway, asked without the node's help. */
static enum err ask_gateway(struct check *c, const json_t *chain,
			    struct err_text *text)
{
	const char *gateway = cli_option(c->cli, "gateway");
	struct chain_client *client;
	struct evm_address at;
	struct hash height = {{0}};
	struct bytes answer;
	struct arena arena;
	enum err e;

	if (gateway && !evm_address_parse(&at, gateway))
		return err_set(text, ERR_USAGE,
			       "--gateway takes an address, not \"%.64s\"",
			       gateway);
	if (!gateway &&
	    !evm_address_parse(
		    &at, json_get_text(json_object_get(chain, "contracts"),
				       "gateway")))
		return err_set(text, ERR_NO_MAIN_CHAIN,
			       "the node knows none; --gateway and --endpoint "
			       "name one");
	e = chain_client_open_known(&client, c->cli, chain, text);
	if (e)
		return e;
	for (unsigned i = 0; i < 8; i++)
		height.b[HASH_BYTES - 1 - i] = (uint8_t)(c->height >> 8 * i);
	arena_init(&arena, 4096);
	e = chain_client_read(
		client, &answer, &at,
		chain_encode_call(&arena, "anchored(uint64)", &height, 1),
		text);
	arena_fini(&arena);
	if (!e && answer.size != sizeof(c->said))
		e = err_set(text, ERR_CHAIN_ANSWER, "to anchored(uint64)");
	if (!e)
		memcpy(c->said, answer.data, sizeof(c->said));
	free((void *)(uintptr_t)answer.data);
	chain_client_close(&client);
	return e;
}

/* How the proposals had ended by then, each with its proof. */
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
			continue; /* It ended later, or has not. */
		if (!e && anchor_proves(o, proposal, &c->said[2]))
			good++;
		else
			bad++;
		json_decref(o);
	}
	json_decref(list);
	if (bad)
		add_finding(c->findings, "outcomes", false,
			    "%" PRIu64 " of %" PRIu64
			    " do not lead to that root",
			    bad, good + bad);
	else
		add_finding(c->findings, "outcomes", true,
			    "%s, each with its proof",
			    show_some(good, "proposal"));
	return CLI_EXIT_OK;
}

/* With what was said of it. */
static void compare(struct check *c)
{
	say_hash(c, "checkpoint", &c->digest, &c->said[0]);
	say_hash(c, "state root", &c->checkpoint.state_root, &c->said[1]);
}

static int check_gateway(struct check *c, const json_t *chain)
{
	struct err_text text = {""};
	enum err e = ask_gateway(c, chain, &text);

	if (e)
		return cli_fail_code(c->cli, e, text.text);
	if (hash_is_zero(&c->said[0])) {
		add_finding(c->findings, "anchor", false,
			    "the gateway has none of this height");
		return CLI_EXIT_OK;
	}
	compare(c);
	return c->file ? CLI_EXIT_OK : check_outcomes(c);
}

static void read_said(struct check *c, const json_t *anchor)
{
	json_get_hash(json_object_get(anchor, "checkpoint"), &c->said[0]);
	json_get_hash(json_object_get(anchor, "state_root"), &c->said[1]);
	json_get_hash(json_object_get(anchor, "outcome_root"), &c->said[2]);
}

/* Validators sign the outcome root of a checkpoint, which a journal has; that
 * of a chain is another one, and stands in the gateway alone. */
static void compare_local(struct check *c, bool local)
{
	compare(c);
	if (local)
		say_hash(c, "outcomes", &c->checkpoint.outcome_root,
			 &c->said[2]);
	c->no_outcomes = !local;
}

/* The lines of the journal hang on each other, and one is this anchor. */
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
		cli_note(c->cli, "the journal of anchors is checked only on "
				 "the node's own machine");
	} else if (e) {
		add_finding(c->findings, "journal", false, "%s: %s",
			    error_info(e)->sentence, text.text);
	} else {
		hash_hex(last, &summary.last);
		add_finding(c->findings, "journal", true,
			    "%s, the newest hash is %s",
			    show_some(summary.entries, "anchor"), last);
	}
	json_array_foreach (anchors, i, row)
		if (json_get_number(row, "height") == c->height)
			read_said(c, row);
	compare_local(c, true);
	return CLI_EXIT_OK;
}

/* Who names a place on a chain does not ask for the node's word. */
static bool names_chain(const struct cli *cli)
{
	return cli_option(cli, "gateway") || cli_option(cli, "endpoint");
}

/* Against the main chain, or the node's own journal where there is none. */
static int check_anchor(struct check *c, const json_t *anchors)
{
	const json_t *chain;
	json_t *chains;
	int failed = cli_call(c->cli, "chain.status", NULL, &chains);

	if (failed)
		return failed;
	chain = chain_client_main(chains);
	c->local = !chain && !names_chain(c->cli);
	failed = c->local ? check_journal(c, anchors) : check_gateway(c, chain);
	json_decref(chains);
	return failed;
}

/* Whose word is taken for what is not proven. */
static void tell_sources(const struct cli *cli, const json_t *o)
{
	const char *from = json_get_text(o, "anchor_from");
	const char *height = json_get_text(o, "height");
	bool whole = !json_is_null(
		json_object_get(json_object_get(o, "anchor"), "outcome_root"));

	if (strcmp(json_get_text(o, "validators_from"), "node") == 0)
		printf("\nwho validated then is the node's word: %s has no "
		       "genesis.json of this network, and --genesis names "
		       "none\n",
		       cli->data_dir);
	if (strcmp(from, "journal") == 0)
		puts("\nin this node's own journal, for want of a chain");
	else if (strcmp(from, "file") == 0 && whole)
		puts("\nfor want of a chain a node's own journal has it");
	else if (strcmp(from, "file") == 0)
		printf("\nthat it is on the chain is the word of that file; "
		       "anchored(%s) of the gateway says so, and how votes had "
		       "ended: --gateway and --endpoint ask it\n",
		       height);
	else
		printf("\nanchored(%s) of the gateway\n", height);
}

static void show_verified(struct cli *cli, const json_t *o)
{
	const json_t *said = json_object_get(o, "anchor");

	printf("the anchor of height %s %s\n",
	       show_thousands(json_get_text(o, "height")),
	       json_get_flag(o, "valid") ? "holds ✓" : "does NOT hold ✗");
	show_findings(cli, json_object_get(o, "checks"), 10);
	tell_sources(cli, o);
	printf("  %s\n  %s\n", json_get_text(said, "checkpoint"),
	       json_get_text(said, "state_root"));
	if (json_get_text(said, "outcome_root")[0])
		printf("  %s\n", json_get_text(said, "outcome_root"));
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
	int code;

	json_put(said, "checkpoint", json_hash(&c->said[0]));
	json_put(said, "state_root", json_hash(&c->said[1]));
	json_put(said, "outcome_root",
		 c->no_outcomes ? json_null() : json_hash(&c->said[2]));
	json_put(o, "height", json_u64(c->height));
	json_put(o, "valid", json_boolean(holds));
	json_put(o, "local", json_boolean(c->local));
	json_put(o, "validators_from",
		 json_string(c->by_genesis ? "genesis" : "node"));
	json_put(o, "anchor_from", json_string(anchor_source(c)));
	json_put(o, "anchor", said);
	json_put(o, "checks", c->findings);
	code = cli_emit(c->cli, o, show_verified);
	return holds ? code : CLI_EXIT_CHECK_FAILED;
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
				 "%s is not what anchor get writes, or not all "
				 "of it",
				 word);
}

/* Its validators follow from the genesis, whatever the file says of them. */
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
			    "the anchor is of another network than the "
			    "genesis");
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
	if (e)
		failed = cli_fail_code(c->cli, e, text.text);
	else if (names_chain(c->cli))
		failed = check_gateway(c, NULL);
	else {
		const json_t *said = json_object_get(file, "anchor");

		read_said(c, said);
		compare_local(
			c, strcmp(json_get_text(said, "state"), "local") == 0);
	}
	json_decref(file);
	return failed;
}

/* A height is one, whatever files there are. */
static bool names_file(struct cli *cli)
{
	uint64_t height;

	return cli->word_count > 0 && cli_word_number(cli, 0, &height, NULL);
}

static int verify_stored(struct check *c)
{
	json_t *anchors = NULL;
	int failed = cli_call_pages(c->cli, "anchor.list", NULL, "anchors", 0,
				    &anchors);

	if (!failed)
		failed = anchor_find(c->cli, anchors, &c->height);
	if (!failed)
		failed = take_checkpoint(c);
	if (!failed)
		failed = check_anchor(c, anchors);
	json_decref(anchors);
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
		failed = cli_fail_code(cli, ERR_USAGE,
				       "--epochs goes with a file");
	else
		failed = verify_stored(&c);
	if (!failed)
		return emit_verified(&c);
	json_decref(c.findings);
	return failed;
}

static const struct cli_option ANCHOR_VERIFY_OPTIONS[] = {
	OPTION_ENDPOINT,
	{"gateway", "ADDRESS", false,
	 "the contract where it stands, from somebody you trust; absent: as "
	 "the node says"},
	{"epochs", "FILE", false,
	 "a later receipt or anchor, which proves the validators for this "
	 "file, too"},
	{"genesis", "FILE", false,
	 "the network's genesis; absent: that in the data directory"},
	OPTIONS_END};

const struct cli_command COMMAND_ANCHOR_VERIFY = {
	.words = "anchor verify",
	.group = CLI_GROUP_CHAIN,
	.arguments_max = 1,
	.arguments = "[HEIGHT|FILE|-]",
	.doc = "compare an anchor on the chain with what this node stored, or "
	       "check such a file offline; exit 6 when it does not hold",
	.options = ANCHOR_VERIFY_OPTIONS,
	.run = cmd_ANCHOR_VERIFY,
};
