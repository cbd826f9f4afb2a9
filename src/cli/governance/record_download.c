/* The download of an ended vote's record from a node. SPEC proofs 6. */
#include "cli/governance/record_download.h"

#include "admin/methods/state_methods.h"
#include "admin/proven/proof.h"
#include "admin/proven/recount.h"
#include "admin/proven/recount_signatures.h"
#include "admin/proven/signature_workers.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/json_bounds.h"
#include "base/text.h"
#include "cli/core/epochs.h"
#include "cli/core/input.h"
#include "cli/core/render.h"
#include "cli/remote/remote.h"
#include "governance/hidden/secret.h"
#include "governance/proposals/minutes.h"
#include "governance/voting/closed.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RECORD_BYTES_MAX  (256U << 20)
#define RECORD_VALUES_MAX 16000000U
/* Nearly all values of a record are long hex strings. */
#define VALUE_BYTES_MIN 10U

#define PAUSE_MS 200U
/* The proof of an account is about twenty times as long as its ballot. */
#define NAMED_VOTERS_MAX 50000U
/* The voters' proofs end here, so that the record stays readable. */
#define NAMED_BYTES_MAX	  (RECORD_BYTES_MAX - (16U << 20))
#define SIGNED_DIGITS_MAX (64U << 20)
#define KEYS_PER_VOTER	  (LIMIT_DELEGATION_DEPTH + 4)
#define KEY_DIGITS	  10
#define ARENA_BYTES	  (1U << 20)

/* The records that the download itself decodes come first, so that they are in
 * the first proof. */
static const char LETTERS[] = "Pbkxnlm12RYX";
enum { ROW_PROPOSAL, ROW_CLOSED, ROW_TRUSTEES, ROW_TEXTS_SUMMARY };

struct download {
	struct cli *cli;
	uint32_t number;
	const struct public_key *voter; /* May be NULL. */
	json_t *file;			/* Borrowed. */
	struct arena arena;
	struct proposal proposal;
	struct closed_vote closed; /* zeros if nobody voted */
	struct hidden_vote trustees;
	struct proof_head head; /* of the newest proof */
	json_t *needed; /* Owned; the set of the keys that identify voters */
	size_t signed_digits;
	size_t proof_bytes;
	struct admin_error error;
	uint64_t until_ms; /* deadline shared by several requests, or 0 */
};

/* Wait for data that the node is still fetching. Borrows `params`. */
static enum err ask(struct download *d, const char *method, json_t *params,
		    json_t **result)
{
	const uint64_t until_ms =
		d->until_ms ? d->until_ms
			    : clock_mono_ms() + d->cli->timeout_ms;

	for (;;) {
		const enum err e =
			d->cli->remote
				? remote_ask_raw(d->cli->remote, method, params,
						 result, &d->error)
				: cli_ask(d->cli, method, json_copy(params),
					  result, &d->error);

		if (e != ERR_NOT_READY || clock_mono_ms() >= until_ms)
			return e;
		clock_sleep_ms(PAUSE_MS);
	}
}

static enum err refute(struct download *d, const char *why)
{
	return cli_error_set(&d->error, ERR_CHECK_FAILED, why);
}

static json_t *key_of(char letter, uint32_t number)
{
	return json_sprintf("%02x%08x", (unsigned)letter, number);
}

/* As many entries from `first` on as one request takes. */
static json_t *slice(const json_t *list, size_t first)
{
	json_t *some = json_array();

	for (size_t i = first;
	     i < first + PROOF_KEYS_MAX && i < json_array_size(list); i++)
		json_push(some, json_incref(json_array_get(list, i)));
	return some;
}

/* Append the proofs of the keys to the file. Takes ownership of `keys`. */
static enum err prove(struct download *d, json_t *keys)
{
	enum err e = ERR_OK;

	for (size_t next = 0; !e && next < json_array_size(keys);) {
		json_t *params = cli_params_number(
			"min_height", d->head.certificate.checkpoint.height);
		json_t *proof = NULL;

		json_put(params, "keys", slice(keys, next));
		e = ask(d, "state.proof", params, &proof);
		json_decref(params);
		if (e)
			break;

		const size_t rows =
			json_array_size(json_object_get(proof, "records"));

		d->proof_bytes += json_dumpb(proof, NULL, 0, JSON_COMPACT);
		json_push(json_object_get(d->file, "proofs"), proof);
		if (rows == 0 || proof_read_head(&d->head, proof, NULL))
			e = refute(d, "the node returned an invalid proof");
		next += rows;
	}
	json_decref(keys);
	return e;
}

static struct bytes record_at(struct download *d, size_t row)
{
	const json_t *first =
		json_array_get(json_object_get(d->file, "proofs"), 0);

	arena_reset(&d->arena);
	return proof_bytes(
		&d->arena,
		json_array_get(json_object_get(first, "records"), row),
		"value");
}

static enum err prove_vote(struct download *d)
{
	json_t *keys = json_array();

	json_put(d->file, "proofs", json_array());
	d->proof_bytes = 0;
	for (const char *letter = LETTERS; *letter; letter++)
		json_push(keys, key_of(*letter, d->number));

	const enum err e = prove(d, keys);

	if (e)
		return e;

	struct bytes record = record_at(d, ROW_PROPOSAL);

	if (!record.data ||
	    proposal_record_read(&d->proposal, d->number, record) ||
	    !proposal_was_opened(&d->proposal) ||
	    proposal_needs_ballots(&d->proposal))
		return cli_error_set(&d->error, ERR_NOT_READY,
				     "no certified checkpoint covers the end "
				     "of the vote yet");
	if (tally_voters(&d->proposal.tally) == 0)
		return ERR_OK;
	record = record_at(d, ROW_CLOSED);
	if (!record.data || closed_record_read(&d->closed, record))
		return cli_error_set(&d->error, ERR_NOT_READY,
				     "no certified checkpoint covers the "
				     "closing of the vote yet");
	return ERR_OK;
}

/* The latest checkpoint may be older than the end of the vote. */
static enum err await_end(struct download *d)
{
	enum err e;

	d->until_ms = clock_mono_ms() + d->cli->timeout_ms;
	while ((e = prove_vote(d)) == ERR_NOT_READY &&
	       clock_mono_ms() < d->until_ms)
		clock_sleep_ms(PAUSE_MS);
	d->until_ms = 0;
	return e;
}

static enum err fetch_ballots(struct download *d)
{
	const uint64_t count = (uint64_t)d->closed.ballots + d->closed.carried;
	json_t *params = cli_params_number("proposal", d->number);
	json_t *rows = json_array();
	enum err e = ERR_OK;

	json_put(d->file, "closed", rows);
	while (!e && json_array_size(rows) < count) {
		const size_t before = json_array_size(rows);
		json_t *page = NULL;

		e = ask(d, "state.closed", params, &page);
		json_array_extend(rows, json_object_get(page, "records"));
		json_put(params, "cursor",
			 json_u64(json_get_number(page, "cursor")));
		json_decref(page);
		if (!e && json_array_size(rows) == before)
			e = refute(d, "the node returned too few ballots");
	}
	json_decref(params);
	return e;
}

/* A ballot's key ends with the index of its account. */
static void list_voters(struct download *d, json_t *voters)
{
	const json_t *rows = json_object_get(d->file, "closed");

	for (uint32_t i = 0; i < d->closed.ballots; i++) {
		const char *key = json_get_text(json_array_get(rows, i), "key");

		if (strlen(key) <= KEY_DIGITS)
			continue;

		const uint32_t voter =
			(uint32_t)strtoul(key + KEY_DIGITS, NULL, 16);
		json_auto_t *account = key_of(RECORD_ACCOUNT, voter);

		json_put(d->needed, json_string_value(account), json_true());
		json_push(voters, json_u64(voter));
	}
}

/* The minutes name the members whose votes a delegate carried. */
static enum err list_principals(struct download *d, json_t *voters)
{
	const json_t *proofs = json_object_get(d->file, "proofs");
	const size_t next = json_array_size(proofs);

	if (d->closed.carried == 0)
		return ERR_OK;

	const enum err e =
		prove(d, json_pack("[o]", key_of(RECORD_MINUTES, d->number)));
	const json_t *rows =
		json_object_get(json_array_get(proofs, next), "records");
	const struct bytes record =
		proof_bytes(&d->arena, json_array_get(rows, 0), "value");
	struct minutes *m =
		record.data ? minutes_record_read(record, LIMIT_ACCOUNTS)
			    : NULL;

	for (uint32_t i = 0; m && i < m->proxy_count; i++)
		json_push(voters, json_u64(m->proxies[i].principal));
	free(m);
	return e;
}

static void take_signatures(struct download *d, const json_t *page)
{
	json_t *row = NULL;
	size_t i = 0;

	d->signed_digits += json_dumpb(page, NULL, 0, JSON_COMPACT);
	json_array_foreach (json_object_get(page, "signatures"), i, row) {
		const json_t *keys = json_object_get(row, "keys");

		for (size_t k = 0; k < KEYS_PER_VOTER &&
				   json_is_string(json_array_get(keys, k));
		     k++)
			json_put(d->needed,
				 json_string_value(json_array_get(keys, k)),
				 json_true());
		json_object_del(row, "keys");
		json_array_append(json_object_get(d->file, "signatures"), row);
	}
	json_array_foreach (json_object_get(page, "proposal_ids"), i, row) {
		const struct index_name name =
			index_name(json_get_number(row, "proposal"));

		json_object_set(json_object_get(d->file, "proposal_ids"),
				name.text, json_object_get(row, "id"));
	}
}

static enum err fetch_signatures(struct download *d, const json_t *voters)
{
	json_t *rows = json_array();
	enum err e = ERR_OK;

	json_put(d->file, "signatures", rows);
	json_put(d->file, "proposal_ids", json_object());
	while (!e && json_array_size(rows) < json_array_size(voters) &&
	       d->signed_digits < SIGNED_DIGITS_MAX) {
		const size_t next = json_array_size(rows);
		json_auto_t *params = cli_params_number("proposal", d->number);
		json_auto_t *page = NULL;

		json_put(params, "voters", slice(voters, next));
		e = ask(d, "state.signatures", params, &page);
		take_signatures(d, page);
		if (!e && json_array_size(rows) == next)
			e = refute(d, "the node returned too few voters");
	}
	return e;
}

/* A signature is worthless without the proof of its account. */
static enum err identify_voters(struct download *d)
{
	json_auto_t *voters = json_array();

	if (d->closed.ballots > NAMED_VOTERS_MAX)
		return ERR_OK;
	list_voters(d, voters);

	const enum err e = list_principals(d, voters);

	return e ? e : fetch_signatures(d, voters);
}

static enum err prove_voters(struct download *d)
{
	const size_t other_bytes =
		json_dumpb(d->file, NULL, 0, JSON_COMPACT) - d->proof_bytes;
	json_auto_t *keys = json_array();
	enum err e = ERR_OK;
	struct governance_key index;
	const char *key = NULL;
	json_t *unused = NULL;

	/* The proposer's key is part of the id that the voters signed. */
	json_auto_t *proposer = key_of(RECORD_ACCOUNT, d->proposal.proposer);

	json_object_del(d->needed, json_string_value(proposer));
	json_array_append(keys, proposer);
	if (d->voter) {
		governance_key_public_key(&index, d->voter);
		json_push(keys, json_hex(index.data, index.size));
	}
	json_object_foreach (d->needed, key, unused)
		json_push(keys, json_string(key));
	for (size_t i = 0; !e && i < json_array_size(keys);
	     i += PROOF_KEYS_MAX) {
		e = prove(d, slice(keys, i));
		if (other_bytes + d->proof_bytes > NAMED_BYTES_MAX)
			break;
	}
	return e;
}

static enum err prove_reading(struct download *d)
{
	json_t *keys = json_array();

	if (cli_power_token(d->cli))
		json_push(keys,
			  key_of(RECORD_READING, d->proposal.snapshot_epoch));
	return prove(d, keys);
}

static enum err fetch_parts(struct download *d)
{
	const struct hidden_vote *v = &d->trustees;
	const struct bytes record = record_at(d, ROW_TRUSTEES);

	if (d->proposal.privacy != PRIVACY_SECRET)
		return ERR_OK;
	if (!record.data || hidden_record_read(&d->trustees, record))
		return refute(d, "the node returned no record of the trustees");

	const uint32_t parts = secret_parts(v);
	json_t *params = cli_params_number("proposal", d->number);
	json_t *list = json_array();
	enum err e = ERR_OK;

	json_put(d->file, "parts", list);
	for (uint32_t i = 0; !e && i < secret_complete_steps(v) * parts; i++) {
		json_t *part = NULL;

		json_put(params, "index",
			 json_count(secret_part_index(i / parts, i % parts)));
		e = ask(d, "state.part", params, &part);
		json_push(list, json_string(json_get_text(part, "value")));
		json_decref(part);
	}
	json_decref(params);
	return e;
}

static void copy(json_t *to, const json_t *from, const char *name)
{
	json_t *value = json_object_get(from, name);

	if (json_is_string(value))
		json_put(to, name, json_incref(value));
}

/* Retired texts are not in the state. The node may retire them after `proposal`
 * was read, but they no longer change. */
static void copy_texts(struct download *d, const json_t *proposal)
{
	if (!record_at(d, ROW_TEXTS_SUMMARY).data)
		return;

	json_t *texts = json_object();

	copy(texts, proposal, "title");
	copy(texts, proposal, "description");
	copy(texts, proposal, "actions_layout");
	copy(texts, proposal, "reason");
	json_put(d->file, "texts", texts);
}

static enum err fetch_network(struct download *d)
{
	json_t *params = json_object();
	json_t *network = NULL;
	const enum err e = ask(d, "network.get", params, &network);

	json_put(d->file, "format", json_string(VOTE_RECORD_FORMAT));
	copy(d->file, network, "head");
	copy(d->file, network, "accounts_hash");
	json_decref(network);
	json_decref(params);
	return e;
}

static enum err check_ended(struct download *d, const json_t *proposal)
{
	const char *state = json_get_text(proposal, "state");
	struct err_text text = {""};

	if (json_get_number(proposal, "snapshot_height") == 0)
		(void)err_set(&text, ERR_WRONG_STATE,
			      "proposal %u has no record, because its voting "
			      "has not opened",
			      d->number);
	else if (strcmp(state, "voting") == 0 ||
		 strcmp(state, "decrypting") == 0 ||
		 strcmp(state, "counting") == 0)
		(void)err_set(&text, ERR_WRONG_STATE,
			      "proposal %u has no record yet, because it is in "
			      "the state %s",
			      d->number, state);
	return text.text[0]
		       ? cli_error_set(&d->error, ERR_WRONG_STATE, text.text)
		       : ERR_OK;
}

static enum err fetch(struct download *d)
{
	json_t *params = cli_params_number("proposal", d->number);
	json_t *proposal = NULL;
	enum err e = ask(d, "proposal.get", params, &proposal);

	if (!e)
		e = check_ended(d, proposal);
	if (!e)
		e = fetch_network(d);
	if (!e)
		e = await_end(d);
	if (!e)
		e = fetch_ballots(d);
	if (!e)
		e = fetch_parts(d);
	if (!e)
		e = identify_voters(d);
	if (!e)
		e = prove_voters(d);
	if (!e)
		e = prove_reading(d);
	if (!e)
		copy_texts(d, proposal);
	json_decref(proposal);
	json_decref(params);
	return e;
}

int record_download(struct cli *cli, uint32_t number,
		    const struct public_key *voter, json_t **file)
{
	struct download *d = mem_alloc(sizeof(*d));
	json_t *epochs = NULL;

	d->cli = cli;
	d->number = number;
	d->voter = voter;
	d->needed = json_object();
	d->file = *file = json_object();
	arena_init(&d->arena, ARENA_BYTES);

	const int failed =
		fetch(d) ? cli_fail(cli, &d->error)
			 : epochs_fetch(cli,
					d->head.certificate.checkpoint.epoch,
					&epochs);

	if (epochs)
		json_put(*file, "epochs", epochs);
	arena_fini(&d->arena);
	json_decref(d->needed);
	free(d);
	return failed;
}

void record_show_height(const char *height)
{
	printf("this is true as of the record's height %s; if the server was "
	       "restored since, save the record again\n",
	       show_thousands(height));
}

/* Tiny values would take many times the memory of a genuine record. */
static size_t values_max(size_t bytes)
{
	const size_t most = bytes / VALUE_BYTES_MIN;

	if (most < JSON_BOUNDS_VALUES)
		return JSON_BOUNDS_VALUES;
	return most < RECORD_VALUES_MAX ? most : RECORD_VALUES_MAX;
}

/* Parsing the proofs takes half as long as verifying the signatures, so the
 * signatures are parsed first. A wrong guess of their place only costs time. */
static struct signature_workers *start_early(const char *plain,
					     const struct hash *genesis)
{
	static const char KEY[] = "\"signatures\":";
	const char *found = strstr(plain, KEY);
	const char *value = found ? found + strlen(KEY) : "";

	if (json_bounds_check(cli_bytes(value), values_max(strlen(plain)), "",
			      NULL))
		return NULL;

	json_auto_t *rows = json_loads(value, JSON_DISABLE_EOF_CHECK, NULL);

	return rows ? signature_workers_start(rows, genesis) : NULL;
}

enum err record_read_file(json_t **file, const char *path,
			  struct recount_subject *subject,
			  struct err_text *text)
{
	char *plain = NULL;
	enum err e = input_check(path, text);

	if (!e)
		e = text_read_once(&plain, path, RECORD_BYTES_MAX, NULL, text);
	if (e)
		return e;
	e = json_bounds_check(cli_bytes(plain), values_max(strlen(plain)),
			      text_origin(path), text);
	if (!e && subject)
		subject->workers = start_early(plain, subject->genesis);
	if (!e)
		*file = json_loads(plain, JSON_REJECT_DUPLICATES, NULL);
	free(plain);
	if (e)
		return e;
	if (strcmp(json_get_text(*file, "format"), VOTE_RECORD_FORMAT) == 0)
		return ERR_OK;
	err_set(text, ERR_CHECK_FAILED,
		json_object_get(*file, "receipt")
			? "%s is a receipt, not a vote record"
			: "%s is not a vote record, or is truncated",
		text_origin(path));
	return err_advise(text, ERR_CHECK_FAILED,
			  "save the record on the proposal's page, or with "
			  "`bcai-gov tally NUMBER --save-record FILE`");
}
