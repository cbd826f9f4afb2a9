#include "cli/proof/receipt_live.h"

#include "admin/proven/internal.h"
#include "admin/proven/proof.h"
#include "admin/proven/recount_signatures.h"
#include "admin/proven/signature_workers.h"
#include "cli/remote/remote.h"
#include "governance/hidden/form.h"

#include <string.h>

#define KEYS_PER_VOTER (LIMIT_DELEGATION_DEPTH + 4)

struct lookup {
	struct remote *remote;
	const struct cast_ballots *cast;
	uint64_t min_height;
	struct admin_error *error;
	struct proven state;
	uint32_t signer; /* NO_ACCOUNT if unknown */

	/* For one proposal. */
	uint32_t number;
	struct proposal proposal;
	json_t *voters; /* Owned; rows with an `index`. */
	json_t *held;	/* Owned; the set of the voters' B records. */
	uint64_t time_ms;
};

/* A missing record only leaves a signature unproven. */
static void ignore_lack(void *context, struct bytes key)
{
	(void)context;
	(void)key;
}

static json_t *hex_of(const struct governance_key *key)
{
	return json_hex(key->data, key->size);
}

/* Takes ownership of `keys`. */
static enum err prove(struct lookup *l, json_t *keys)
{
	const enum err e = remote_prove(l->remote, l->state.records, keys,
					l->min_height, &l->time_ms, l->error);

	json_decref(keys);
	return e;
}

static enum err find_account(struct lookup *l, const struct public_key *owner)
{
	struct governance_key key;
	struct reader r;

	governance_key_public_key(&key, owner);

	const enum err e = prove(l, json_pack("[o]", hex_of(&key)));
	const struct bytes index = record_at(&l->state, &key);

	reader_init(&r, index.data, index.size);
	l->signer = index.data ? read_u32(&r) : NO_ACCOUNT;
	return e;
}

/* No record names a pending key. The node's response is only a hint, because
 * the account's ballot must then have the receipt's random nonce. */
static enum err find_signer(struct lookup *l)
{
	const struct public_key *key = &l->cast->facts->account;
	const enum err e = find_account(l, key);
	struct public_key account;

	if (e || l->signer != NO_ACCOUNT || l->cast->nonce < PENDING_NONCE_MIN)
		return e;

	json_auto_t *member =
		remote_peek(l->remote, "member.get",
			    json_pack("{so}", "pending_key", json_key(key)));

	return json_get_key(json_object_get(member, "account"), &account)
		       ? find_account(l, &account)
		       : ERR_OK;
}

static uint32_t voter_at(const struct lookup *l, size_t i)
{
	return (uint32_t)json_get_number(json_array_get(l->voters, i), "index");
}

/* Returns false if the voter of a ballot is unknown. */
static bool list_voters(struct lookup *l)
{
	const struct payload_vote *vote = l->cast->vote;

	json_array_clear(l->voters);
	for (uint32_t i = 0; i < vote->count; i++) {
		struct hidden_field field;
		const uint32_t voter =
			hidden_field_read(&field, vote->ballots[i].hidden)
				? field.voter
				: l->signer;

		if (vote->ballots[i].proposal != l->number)
			continue;
		if (voter == NO_ACCOUNT)
			return false;
		json_push(l->voters, json_pack("{sosn}", "index",
					       json_count(voter), "name"));
	}
	return true;
}

/* The parameters for the voters from `first` on. */
static json_t *voters_params(const struct lookup *l, size_t first)
{
	json_t *params = cli_params_number("proposal", l->number);
	json_t *list = json_array();

	for (size_t i = first; i < json_array_size(l->voters); i++)
		json_push(list, json_u64(voter_at(l, i)));
	json_put(params, "voters", list);
	return params;
}

/* SPEC proofs 5.1. */
static enum err prove_closed(struct lookup *l, const struct closed_vote *vote)
{
	struct err_text text = {"the node returned no proof of the ballot"};
	struct governance_key key;

	for (size_t next = 0; next < json_array_size(l->voters);) {
		json_auto_t *params = voters_params(l, next);
		json_auto_t *page = NULL;
		const enum err e = remote_ask_raw(l->remote, "state.ballots",
						  params, &page, l->error);
		const json_t *rows = json_object_get(page, "records");

		if (e)
			return e;
		for (size_t i = 0; i < json_array_size(rows); i++) {
			governance_key_ballot(&key, l->number,
					      voter_at(l, next++));
			json_object_set_new(json_array_get(rows, i), "key",
					    hex_of(&key));
		}
		if (json_array_size(rows) == 0 ||
		    proof_take_records(l->held, page, &vote->root, &text))
			return cli_error_set(l->error, ERR_CHECK_FAILED,
					     text.text);
	}
	return ERR_OK;
}

/* The ballots leave the state when the vote closes, so they are read at the
 * same checkpoint as its record b. */
static enum err prove_ballots(struct lookup *l)
{
	json_t *keys = json_array();
	struct governance_key key;
	struct closed_vote closed;

	governance_key_vote(&key, RECORD_PROPOSAL, l->number);
	json_push(keys, hex_of(&key));
	governance_key_vote(&key, RECORD_CLOSED, l->number);
	json_push(keys, hex_of(&key));
	for (size_t i = 0; i < json_array_size(l->voters); i++) {
		governance_key_ballot(&key, l->number, voter_at(l, i));
		json_push(keys, hex_of(&key));
	}

	const enum err e = prove(l, keys);
	const struct bytes record =
		record_numbered(&l->state, RECORD_CLOSED, l->number);

	if (e)
		return e;
	if (!record_proposal(&l->state, &l->proposal, l->number))
		l->proposal = (struct proposal){.number = l->number};
	if (l->state.unreadable ||
	    (record.data && closed_record_read(&closed, record)))
		return cli_error_set(l->error, ERR_DATA_NEWER,
				     "a proven record has an unknown layout");
	json_object_clear(l->held);
	if (record.data)
		return prove_closed(l, &closed);
	json_object_update(l->held, l->state.records);
	return ERR_OK;
}

/* Adds the page's rows to the part of a vote record in `file`, and the records
 * that they need to `keys`. */
static void take_signatures(json_t *file, json_t *keys, const json_t *page)
{
	const json_t *row = NULL;
	size_t i = 0;

	json_array_extend(json_object_get(file, "signatures"),
			  json_object_get(page, "signatures"));
	json_array_foreach (json_object_get(page, "signatures"), i, row) {
		const json_t *needed = json_object_get(row, "keys");

		for (size_t k = 0; i < LIMIT_TX_BALLOTS && k < KEYS_PER_VOTER &&
				   json_is_string(json_array_get(needed, k));
		     k++)
			json_array_append(keys, json_array_get(needed, k));
	}
	json_array_foreach (json_object_get(page, "proposal_ids"), i, row) {
		const struct index_name name =
			index_name(json_get_number(row, "proposal"));

		json_object_set(json_object_get(file, "proposal_ids"),
				name.text, json_object_get(row, "id"));
	}
}

/* A mismatch proves no forgery here, because the ballot may just have changed
 * again. It leaves the replacement unproven. */
static enum err prove_signatures(struct lookup *l,
				 const struct recorded_vote *vote)
{
	json_auto_t *file = json_pack("{s[]s{}}", "signatures", "proposal_ids");
	json_auto_t *counts = json_pack("{s{}s{}}", "binding", "certified");
	json_auto_t *keys = json_array();
	const json_t *rows = json_object_get(file, "signatures");
	struct err_text text = {""};

	while (json_array_size(rows) < json_array_size(l->voters)) {
		const size_t next = json_array_size(rows);
		json_auto_t *params = voters_params(l, next);
		json_auto_t *page = NULL;
		const enum err e = remote_ask_raw(l->remote, "state.signatures",
						  params, &page, l->error);

		if (e)
			return e;
		take_signatures(file, keys, page);
		if (json_array_size(rows) == next)
			break;
	}

	const enum err e = prove(l, json_incref(keys));
	struct signature_workers *workers =
		signature_workers_start(json_object_get(file, "signatures"),
					&vote->state->genesis_hash);

	if (!e && recount_signatures(counts, vote, file, workers, &text))
		json_object_clear(vote->signed_ballots);
	signature_workers_free(workers);
	return e;
}

static bool has_replacement(const json_t *rows)
{
	for (size_t i = 0; i < json_array_size(rows); i++)
		if (strcmp(json_get_text(json_array_get(rows, i), "status"),
			   "replaced") == 0)
			return true;
	return false;
}

static enum err add_statuses(json_t *rows, struct lookup *l)
{
	/* The ledger keeps only a token holder's latest keys, and no pending
	 * key that was stopped. */
	if (!list_voters(l) && (l->state.head->token.source ||
				l->cast->nonce >= PENDING_NONCE_MIN))
		return cli_error_set(l->error, ERR_UNKNOWN_ACCOUNT,
				     "the ledger no longer has the key that "
				     "signed this ballot");

	enum err e = prove_ballots(l);

	if (e)
		return e;

	json_auto_t *signed_ballots = json_object();
	const struct recorded_vote vote = {.state = &l->state,
					   .proposal = &l->proposal,
					   .closed = l->held,
					   .voters = l->voters,
					   .time_ms = l->time_ms,
					   .signed_ballots = signed_ballots,
					   .is_live = true};
	json_auto_t *found = ballot_statuses(l->cast, &vote);

	if (has_replacement(found)) {
		e = prove_signatures(l, &vote);
		json_decref(found);
		found = ballot_statuses(l->cast, &vote);
	}
	json_array_extend(rows, found);
	return e;
}

static bool is_first_on_proposal(const struct payload_vote *vote, uint32_t i)
{
	for (uint32_t k = 0; k < i; k++)
		if (vote->ballots[k].proposal == vote->ballots[i].proposal)
			return false;
	return true;
}

enum err receipt_live_statuses(json_t **rows, struct remote *remote,
			       const struct cast_ballots *cast,
			       const struct hash *genesis, uint64_t min_height,
			       struct admin_error *error)
{
	struct lookup l = {.remote = remote,
			   .cast = cast,
			   .min_height = min_height,
			   .error = error,
			   .state = {.records = json_object(),
				     .want = ignore_lack,
				     .genesis_hash = *genesis},
			   .voters = json_array(),
			   .held = json_object()};
	enum err e = find_signer(&l);

	l.state.head = remote_genesis_head(remote);
	*rows = json_array();
	for (uint32_t i = 0; !e && i < cast->vote->count; i++) {
		l.number = cast->vote->ballots[i].proposal;
		if (is_first_on_proposal(cast->vote, i))
			e = add_statuses(*rows, &l);
	}
	json_decref(l.state.records);
	json_decref(l.voters);
	json_decref(l.held);
	if (e) {
		json_decref(*rows);
		*rows = NULL;
	}
	return e;
}
