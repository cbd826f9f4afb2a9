/* Proofs that a transaction is final: fetched, and checked without a node. */
#include "cli/core/cli.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/json_bounds.h"
#include "cli/core/epochs.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/core/retry.h"
#include "cli/governance/record_source.h"
#include "cli/proof/receipt_record.h"
#include "cli/proof/receipt_texts.h"
#include "cli/proof/tx.h"
#include "cli/signing/ballot_id.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "cli/signing/submission.h"
#include "ledger/receipt.h"
#include "proto/codec_tx.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A receipt without its outcome is not proven. The web app waits as long. */
#define OUTCOME_WAIT_MS 10000u

static void show_saved(struct cli *cli, const json_t *o)
{
	printf("%s: receipt of %s, %zu bytes\n", cli_option(cli, "file"),
	       json_get_text(o, "tx"), strlen(json_get_text(o, "receipt")) / 2);
}

/* A receipt wants a checkpoint above its block: that is waited for. */
static int fetch_receipt(struct cli *cli, json_t *params, json_t **out)
{
	uint64_t until = clock_mono_ms() + cli->timeout_ms;
	struct admin_error error;
	enum err e;

	for (;;) {
		e = cli_ask(cli, "receipt.get", json_copy(params), out, &error);
		if (e)
			submission_explain_missing(&error);
		if (!retry_pause(RETRY_NOT_READY, e, until))
			return e ? cli_fail(cli, &error) : CLI_EXIT_OK;
	}
}

/* Unverified facts from a node's response. */
struct outline {
	uint32_t epoch; /* up to which the validators have to be proven */
	bool lacks_outcome;
};

static struct outline outline_of(const json_t *o)
{
	const char *digits = json_get_text(o, "receipt");
	struct receipt *r = mem_alloc(sizeof(*r));
	struct bytes raw = {NULL, 0};
	struct outline outline = {0};
	struct arena arena;

	arena_init(&arena, INPUT_ARENA_MAX);
	if (!input_from_text((char *)(uintptr_t)digits, strlen(digits),
			     "receipt", &raw, NULL) &&
	    !receipt_read(r, &arena, raw, NULL))
		outline = (struct outline){receipt_epoch(r), !r->has_outcome};
	arena_fini(&arena);
	free((void *)(uintptr_t)raw.data);
	free(r);
	return outline;
}

/* Replace a receipt without an outcome, if a checkpoint follows soon. */
static void await_outcome(struct cli *cli, json_t *params, json_t **o)
{
	const uint64_t until_ms =
		clock_mono_ms() + (cli->timeout_ms < OUTCOME_WAIT_MS
					   ? cli->timeout_ms
					   : OUTCOME_WAIT_MS);
	struct admin_error error;
	json_t *newer;

	while (outline_of(*o).lacks_outcome) {
		if (!retry_pause(RETRY_NOT_READY, ERR_NOT_READY, until_ms)) {
			cli_note(
				cli,
				"this receipt contains the transaction but not "
				"its outcome, so it does not prove that it "
				"succeeded; fetch it again after the next "
				"checkpoint");
			return;
		}
		if (cli_ask(cli, "receipt.get", json_copy(params), &newer,
			    &error))
			continue;
		json_decref(*o);
		*o = newer;
	}
}

static int add_epochs(struct cli *cli, json_t *o)
{
	uint32_t epoch = outline_of(o).epoch;
	json_t *list;
	int failed;

	if (epoch == 0)
		return CLI_EXIT_OK;
	failed = epochs_fetch(cli, epoch, &list);
	json_put(o, "epochs", list);
	return failed;
}

static int cmd_RECEIPT_GET(struct cli *cli)
{
	int failed;
	json_t *params = id_params(cli, ID_TX, cli->words[0], &failed), *o;

	if (!failed)
		failed = fetch_receipt(cli, params, &o);
	if (!failed)
		await_outcome(cli, params, &o);
	json_decref(params);
	if (failed)
		return failed;
	failed = add_epochs(cli, o);
	if (failed) {
		json_decref(o);
		return failed;
	}
	return cli_emit_file(cli, o, show_saved);
}

const struct cli_command COMMAND_RECEIPT_GET = {
	.words = "receipt get",
	.group = CLI_GROUP_PROOF,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "TX",
	.doc = "Fetch the proof that a transaction is finalised",
	.details = "Waits up to --timeout until the node can produce the "
		   "receipt, and up to 10 seconds more for a checkpoint that "
		   "proves "
		   "the outcome. TX may be abbreviated. Check the result with "
		   "\"receipt verify\".",
	.options = CLI_RECEIPT_OPTIONS,
	.output = OUTPUT_OF("receipt.get"),
	.run = cmd_RECEIPT_GET,
};

/* The state of `receipt verify`. The JSON values are owned. */
struct verification {
	struct hash genesis;
	struct receipt_facts facts;
	json_t *proposals; /* that a saved page encloses, or NULL */
	json_t *report;
	struct proof_gap gap;
};

static enum err check_ballots(struct cli *cli, struct verification *v,
			      const struct tx *tx, struct err_text *text)
{
	const struct cast_ballots cast = {&v->facts, &tx->payload.vote,
					  tx->nonce, tx->valid_until_ms};

	/* The network may have refused a ballot because of its id. */
	if (!(v->facts.has_outcome && v->facts.code) &&
	    receipt_texts_check(v->proposals, cast.vote, &v->genesis, text))
		return ERR_CHECK_FAILED;
	if (cli_option(cli, "record"))
		return receipt_record_compare(cli, v->report, &cast,
					      &v->genesis, text);
	if (cli->remote)
		return receipt_node_compare(cli, v->report, &cast, &v->genesis,
					    &v->gap, text);
	return ERR_OK;
}

/* Unknown content is omitted, and is an error only with --id or --record. */
static enum err put_content(struct cli *cli, struct verification *v,
			    struct arena *arena, struct bytes raw,
			    struct err_text *text)
{
	struct tx tx;

	if (codec_tx_decode(&tx, arena, &v->genesis, raw, text))
		return cli_option(cli, "id") || cli_option(cli, "record")
			       ? ERR_CHECK_FAILED
			       : ERR_OK;
	json_put(v->report, "content", tx_value(&tx));

	const enum err e = ballots_check_pins(cli, &tx.payload, text);

	if (e)
		return e;
	if (tx.payload.kind == PAYLOAD_VOTE)
		return check_ballots(cli, v, &tx, text);
	return cli_option(cli, "record")
		       ? err_set(text, ERR_CHECK_FAILED,
				 "the receipt is not for a ballot")
		       : ERR_OK;
}

static json_t *facts_value(const struct receipt_facts *f)
{
	json_t *o = json_object(), *weight = json_object();

	json_put(o, "valid", json_true());
	json_put(o, "tx", json_hash(&f->tx));
	json_put(o, "account", json_key(&f->account));
	json_put(o, "height", json_u64(f->height));
	json_put(o, "time_ms", json_u64(f->time_ms));
	json_put(o, "block", json_hash(&f->block));
	json_put(o, "final_height", json_u64(f->final_height));
	json_put(weight, "signed", json_u64(f->weight));
	json_put(weight, "total", json_u64(f->weight_total));
	json_put(o, "weight", weight);
	json_put(o, "epoch", json_u64(f->epoch));
	json_put(o, "result",
		 f->has_outcome ? json_outcome((uint32_t)f->code)
				: json_null());
	json_put(o, "checkpoint_height",
		 f->has_outcome ? json_u64(f->checkpoint_height) : json_null());
	return o;
}

static void show_facts(struct cli *cli, const json_t *o)
{
	const json_t *weight = json_object_get(o, "weight");
	const json_t *outcome = json_object_get(o, "result");

	printf("the receipt is valid %s\n", show_mark(true));
	printf("transaction  %s\n", json_get_text(o, "tx"));
	printf("signed by    %s\n",
	       show_account(cli, json_get_text(o, "account")));
	printf("in block     height %s, %s\n",
	       show_thousands(json_get_text(o, "height")),
	       show_time(json_get_number(o, "time_ms")));
	printf("finalised    by %s of the validators' weight at height %s\n",
	       show_percent(json_get_text(weight, "signed"),
			    json_get_text(weight, "total")),
	       show_thousands(json_get_text(o, "final_height")));
	if (json_get_number(o, "epoch"))
		printf("validators   of consensus epoch %s, verified from the "
		       "genesis\n",
		       json_get_text(o, "epoch"));
	if (json_is_object(outcome))
		printf("outcome      %s, certified at height %s\n",
		       json_get_text(outcome, "name"),
		       json_get_text(o, "checkpoint_height"));
	else
		printf("outcome      not covered by a checkpoint yet\n");
	tx_show_kind(json_object_get(o, "content"));
	tx_show_ballots(json_object_get(o, "content"));
	receipt_record_show(o);
}

static int emit_facts(struct cli *cli, json_t *o, struct proof_gap *gap)
{
	if (receipt_record_has_failed(o)) {
		json_put(o, "proven", json_false());

		const int failed = cli_emit(cli, o, show_facts);

		return failed ? failed : CLI_EXIT_CHECK_FAILED;
	}
	/* A proven status implies that the ballot was accepted. */
	if (!gap->why.text[0] && !receipt_record_gap(gap, o) &&
	    !json_object_get(o, "ballots") &&
	    json_is_null(json_object_get(o, "result")))
		gap_certified(
			gap,
			"fetch the receipt again with `receipt get` after "
			"the next checkpoint",
			"the receipt does not show whether the "
			"transaction succeeded");
	return verdict_emit(cli, o, show_facts, gap);
}

/* A receipt's file names its transaction in the clear: it must be the one that
 * is proven. */
static enum err check_named(const json_t *file, const struct hash *tx,
			    struct err_text *text)
{
	const json_t *name = json_object_get(file, "tx");
	struct hash named;
	bool good = !name ||
		    (json_get_hash(name, &named) && hash_equal(&named, tx));

	return good ? ERR_OK
		    : err_set(text, ERR_CHECK_FAILED,
			      "the \"tx\" field of the file does not match the "
			      "transaction in the receipt");
}

/* An id in the place of a receipt, whole or not. */
static bool is_id(const char *word)
{
	struct id_part part;

	return !id_part_read(&part, ID_TX, word, NULL) &&
	       access(word, F_OK) != 0;
}

/* Replace a page that the web app saved by the receipt file inside it
 * (src/web/offline/enclosure.js). Other input is unchanged. An error frees
 * *data. The caller owns the page's *proposals. */
static enum err unwrap_page(uint8_t **data, size_t *size, json_t **proposals,
			    struct err_text *text)
{
	static const char SLOT[] = "type=\"application/json\" id=\"enclosed\">";
	const uint8_t *slot = memmem(*data, *size, SLOT, strlen(SLOT));
	json_t *enclosure = NULL;
	struct bytes json;
	const uint8_t *end;

	/* A binary receipt can contain any text. */
	if (!slot || **data != '<')
		return ERR_OK;
	json.data = slot + strlen(SLOT);
	end = memchr(json.data, '<', (size_t)(*data + *size - json.data));
	json.size = end ? (size_t)(end - json.data) : 0;
	if (!json_bounds_check(json, JSON_BOUNDS_VALUES, "the page", NULL))
		enclosure =
			json_loadb((const char *)json.data, json.size, 0, NULL);
	free(*data);
	*data = (uint8_t *)json_dumps(json_object_get(enclosure, "file"), 0);
	*proposals = json_incref(json_object_get(enclosure, "proposals"));
	json_decref(enclosure);
	if (!*data)
		return err_set(text, ERR_MALFORMED,
			       "the page does not contain a complete receipt");
	*size = strlen((const char *)*data);
	return ERR_OK;
}

static int cmd_RECEIPT_VERIFY(struct cli *cli)
{
	struct err_text text = {""};
	struct verification v = {0};
	struct receipt *receipt = mem_alloc(sizeof(*receipt));
	struct epoch_proofs epochs = {NULL, 0};
	struct bytes raw = {NULL, 0};
	json_t *file = NULL;
	struct arena arena;
	uint8_t *data;
	size_t size;
	enum err e = ERR_OK;

	if (is_id(cli->words[0]))
		e = err_set(&text, ERR_USAGE,
			    "expected a receipt, not a transaction id; fetch "
			    "the receipt with receipt get");
	if (!e)
		e = cli_known_network(cli, &v.genesis, &text);
	arena_init(&arena, INPUT_ARENA_MAX);
	if (!e)
		e = input_load(cli->words[0], &data, &size, &text);
	if (!e)
		e = unwrap_page(&data, &size, &v.proposals, &text);
	if (!e) {
		file = json_loadb((const char *)data, size, 0, NULL);
		e = input_unpack_from(cli->words[0], data, size, "receipt",
				      &raw, &text);
	}
	if (!e)
		e = epochs_take(&epochs, cli, file, &text);
	if (!e) {
		e = receipt_read(receipt, &arena, raw, &text);
		if (!e)
			e = receipt_verify(&v.facts, receipt, &epochs,
					   &v.genesis, &text);
		if (!e)
			e = check_named(file, &v.facts.tx, &text);
		if (e)
			e = ERR_CHECK_FAILED;
	}
	if (!e) {
		v.report = facts_value(&v.facts);
		e = put_content(cli, &v, &arena, receipt->tx, &text);
	}
	arena_fini(&arena);
	epochs_free(&epochs);
	free((void *)(uintptr_t)raw.data);
	json_decref(file);
	json_decref(v.proposals);
	free(receipt);
	if (!e)
		return emit_facts(cli, v.report, &v.gap);
	json_decref(v.report);
	return record_fail(cli, e, &text);
}

static const struct cli_option VERIFY_OPTIONS[] = {
	{"record", "FILE", false,
	 "Verify this vote record, and report whether each ballot on its "
	 "proposal was counted, replaced by a later ballot or not counted"},
	OPTION_TRUST_VALIDATORS,
	OPTION_REQUIRE_SIGNATURES,
	{"epochs", "FILE", false,
	 "Take the proofs of validator set changes from this later receipt"},
	{"id", "ID", true,
	 "Require that the ballot is for the proposal with this id; give it "
	 "once for each ballot"},
	OPTION_GENESIS,
	{"genesis-hash", "HASH", false,
	 "Genesis hash of the network (default: the hash of --genesis, or of "
	 "the genesis in the data directory)"},
	OPTIONS_END};

static const struct cli_field RECEIPT_VERIFY_OUTPUT[] = {
	OUT("tx", ID),
	OUT("block", ID),
	OUT("epoch", ID),
	OUT("account", ACCOUNT),
	OUT("height", HEIGHT),
	OUT("final_height", HEIGHT),
	OUT("checkpoint_height", HEIGHT),
	OUT("time_ms", TIME),
	OUT("weight.signed", WEIGHT),
	OUT("weight.total", WEIGHT),
	OUT_FROM("result", "outcome"),
	OUT_GROUP("content", TX_OUTPUT),
	OUT("ballots.proposal", ID),
	OUT("ballots.index", ID),
	OUT("ballots.name", TEXT),
	OUT("ballots.status", TEXT),
	OUT("ballots.explanation", TEXT),
	OUT("signatures.ballots", COUNT),
	OUT("signatures.signed_ballots", COUNT),
	OUT("signatures.delegations", COUNT),
	OUT("signatures.signed_delegations", COUNT),
	OUT("signatures.other_keys", ID),
	OUT("binding.ballots_with_id", COUNT),
	OUT("binding.changed_keys.index", ID),
	OUT("record_height", HEIGHT),
	OUT("node_report", TEXT),
	OUT("error.code", ID),
	OUT_END,
};

const struct cli_command COMMAND_RECEIPT_VERIFY = {
	.words = "receipt verify",
	.group = CLI_GROUP_PROOF,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE|-",
	.doc = "Verify a transaction receipt",
	.details =
		"FILE can also be a receipt page saved by the web app. "
		"Offline, a receipt proves that the transaction was finalised, "
		"and its outcome. With --record or --node, the command also "
		"proves that each ballot was counted or replaced. Exits with 6 "
		"if any of this is false or not proven.",
	.options = VERIFY_OPTIONS,
	.output = RECEIPT_VERIFY_OUTPUT,
	.run = cmd_RECEIPT_VERIFY,
};
