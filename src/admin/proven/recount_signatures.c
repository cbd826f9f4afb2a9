#include "admin/proven/recount_signatures.h"

#include "admin/methods/ballot_lookup.h"
#include "admin/proven/internal.h"
#include "admin/proven/signature_workers.h"
#include "governance/hidden/form.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CLOCK_MARGIN_MS 3600000U

/* From the best to the worst. A vote has the worst verdict of its parts. */
enum verdict { SIGNED, SIGNED_BY_OTHER_KEY, UNPROVEN, MISMATCH };

struct check {
	const struct recorded_vote *record;
	const json_t *ids;
	struct minutes *minutes; /* Owned; NULL if the file lacks them. */
	struct signature_workers *workers;
	json_t *carried; /* the number of signed delegations, by holder */
	json_t *other_keys;
	json_t *owners;	 /* the account of each key that has passed a check */
	json_t *changed; /* the set of the accounts with an other key */
	uint64_t ballots_with_id;
	uint64_t delegations;
	uint64_t late_votes;
	bool is_late; /* The current row has a late transaction. */
	const char *problem;
};

struct index_name index_name(uint64_t index)
{
	struct index_name name;

	snprintf(name.text, sizeof(name.text), "%" PRIu64, index);
	return name;
}

bool delegation_covers(const struct payload *payload, const struct proposal *p)
{
	const struct payload_delegate *d = &payload->delegate;

	return payload->kind == PAYLOAD_DELEGATE && d->has_target &&
	       (d->expires_ms == 0 || d->expires_ms > p->voting_start_ms) &&
	       (d->kind == DELEGATION_FULL ||
		(d->kind == DELEGATION_CONDITIONAL &&
		 (d->types >> (p->type - 1) & 1U)));
}

uint32_t delegation_hops_max(const struct proposal *p)
{
	return p->privacy == PRIVACY_SECRET ? 1 : p->rules.depth;
}

uint32_t listed_holder(const struct minutes *m, uint32_t member)
{
	for (uint32_t i = 0; m && i < m->proxy_count; i++)
		if (m->proxies[i].principal == member)
			return m->proxies[i].holder;
	return NO_ACCOUNT;
}

static enum verdict mismatch(struct check *c, const char *problem)
{
	c->problem = problem;
	return MISMATCH;
}

static enum verdict worse(enum verdict a, enum verdict b)
{
	return a > b ? a : b;
}

static struct bytes find(const json_t *records,
			 const struct governance_key *key)
{
	return records_get(records, (struct bytes){key->data, key->size});
}

/* NO_ACCOUNT if the field is no account index. */
static uint32_t index_in(const json_t *row, const char *name)
{
	uint64_t index = 0;

	return json_get_u64(json_object_get(row, name), &index) &&
			       index < LIMIT_ACCOUNTS
		       ? (uint32_t)index
		       : NO_ACCOUNT;
}

/* SPEC proofs 6.12. Only admission limits the expiry, so a block can contain
 * such a transaction, which is therefore unproven but no mismatch. */
static bool is_signed_after(const struct tx *tx, uint64_t time_ms)
{
	return tx->valid_until_ms > time_ms &&
	       tx->valid_until_ms - time_ms >
		       LIMIT_VALIDITY_MS + CLOCK_MARGIN_MS;
}

/* --- Keys --- */

static enum verdict find_key(const struct check *c, uint32_t account,
			     const struct public_key *signer)
{
	struct proven *s = c->record->state;
	struct governance_key key;
	struct account_view a;
	struct reader r;
	const bool is_known = record_account(s, &a, account);

	if (is_known && account_has_had_key(&a, signer))
		return public_key_equal(&a.key, signer) ? SIGNED
							: SIGNED_BY_OTHER_KEY;
	if (!s->head->token.source)
		return is_known ? MISMATCH : UNPROVEN;
	if (is_voting_key(s, account, signer))
		return SIGNED;
	/* The state keeps only a token holder's latest keys. */
	governance_key_public_key(&key, signer);

	const struct bytes index = find(s->records, &key);

	reader_init(&r, index.data, index.size);
	return index.data && read_u32(&r) == account ? SIGNED_BY_OTHER_KEY
						     : UNPROVEN;
}

/* A public ballot does not name its account, so a key that two accounts share
 * would let one signature count twice. Takes ownership of `name`. */
static enum verdict claim(struct check *c, json_t *name, uint32_t account,
			  enum verdict v)
{
	json_auto_t *owned = name;
	const char *key = json_string_value(owned);
	const struct index_name index = index_name(account);

	if (v >= UNPROVEN)
		return v;
	if (json_object_get(c->owners, key) &&
	    json_get_number(c->owners, key) != account)
		return MISMATCH;
	json_put(c->owners, key, json_count(account));
	if (v == SIGNED_BY_OTHER_KEY)
		json_put(c->changed, index.text, json_count(account));
	return v;
}

static enum verdict check_key(struct check *c, uint32_t account,
			      const struct public_key *signer)
{
	return claim(c, json_key(signer), account,
		     find_key(c, account, signer));
}

static enum verdict find_pending_key(const struct check *c, uint32_t account,
				     const struct public_key *signer,
				     const json_t *row)
{
	struct governance_key key;
	struct register_act act;
	uint64_t number = 0;

	if (!json_get_u64(json_object_get(row, "act"), &number) ||
	    number > UINT32_MAX)
		return UNPROVEN;
	governance_key_register_act(&key, (uint32_t)number);

	const struct bytes record = find(c->record->state->records, &key);

	if (!record.data || register_act_record_read(&act, record))
		return UNPROVEN;

	const bool is_named = act.kind == REGISTER_REPLACE &&
			      act.member == account &&
			      public_key_equal(&act.new_key, signer);

	register_act_fini(&act);
	return is_named ? SIGNED_BY_OTHER_KEY : MISMATCH;
}

/* --- Ballots --- */

static bool has_right_ids(const struct check *c, const struct payload_vote *v)
{
	const struct proposal *p = c->record->proposal;
	struct hash ids[LIMIT_TX_BALLOTS];
	struct hash hash;

	if (!v->has_ids_hash)
		return true;
	for (uint32_t i = 0; i < v->count; i++) {
		const uint32_t number = v->ballots[i].proposal;
		const struct index_name name = index_name(number);

		ids[i] = p->id;
		if (number != p->number &&
		    !json_get_hash(json_object_get(c->ids, name.text), &ids[i]))
			return false;
	}
	proposal_ids_hash(&hash, ids, v->count);
	return hash_equal(&hash, &v->ids_hash);
}

static bool is_recorded(const struct proposal *p, const struct ballot *b,
			uint32_t voter, const struct ballot_record *held)
{
	struct hidden_field field;

	if (b->proposal != p->number ||
	    (b->has_id && !hash_equal(&b->id, &p->id)) ||
	    !ballot_has_contents(b, held))
		return false;
	if (!hidden_field_read(&field, b->hidden))
		return held->encrypted.size == 0;
	return field.voter == voter &&
	       memcmp(&field.key, &p->vote_key, sizeof(field.key)) == 0;
}

/* Returns the transaction's ballot that `held` records, or NULL. */
static const struct ballot *find_cast(const struct check *c,
				      const struct tx *tx, uint32_t voter,
				      const struct ballot_record *held)
{
	const struct payload_vote *v = &tx->payload.vote;

	if (tx->payload.kind != PAYLOAD_VOTE || tx->nonce != held->nonce)
		return NULL;
	for (uint32_t i = 0; i < v->count; i++)
		if (is_recorded(c->record->proposal, &v->ballots[i], voter,
				held))
			return has_right_ids(c, v) ? &v->ballots[i] : NULL;
	return NULL;
}

/* `mandate` is the verdict on the signer's right to cast this ballot. */
static enum verdict check_ballot(struct check *c, const json_t *row,
				 const struct ballot_record *held,
				 enum verdict mandate)
{
	const uint32_t voter = index_in(row, "voter");
	const struct index_name name = index_name(voter);
	struct tx tx;

	if (!json_object_get(row, "ballot"))
		return worse(mandate, UNPROVEN);
	if (!signature_workers_read(c->workers, &tx, row, "ballot"))
		return mismatch(c, "its ballot has an invalid signature");

	const struct ballot *cast = find_cast(c, &tx, voter, held);

	if (!cast)
		return mismatch(c, "the counted ballot differs from the signed "
				   "ballot");

	enum verdict v =
		check_key(c, ballot_record_signer(held, voter), &tx.account);

	/* A stopped replacement frees its key, so only the ballot is claimed.
	 */
	if (v == MISMATCH && tx.nonce >= PENDING_NONCE_MIN)
		v = find_pending_key(c, voter, &tx.account, row);
	if (tx.nonce >= PENDING_NONCE_MIN)
		v = claim(c, json_hash(&tx.id), voter, v);
	if (v == MISMATCH)
		return mismatch(c, "its ballot is signed with a foreign key");
	if (is_signed_after(&tx, c->record->proposal->voting_end_ms)) {
		c->is_late = true;
		v = UNPROVEN;
	}
	if (v < UNPROVEN && (cast->has_id || tx.payload.vote.has_ids_hash))
		c->ballots_with_id++;
	if (worse(v, mandate) < UNPROVEN)
		json_put(c->record->signed_ballots, name.text,
			 json_pack("{sososb}", "key", json_key(&tx.account),
				   "valid_until_ms",
				   json_u64(tx.valid_until_ms), "is_current",
				   v == SIGNED));
	return worse(v, mandate);
}

/* --- Delegations --- */

static enum verdict check_hop(struct check *c, const json_t *hop,
			      uint32_t target)
{
	struct tx tx;

	if (!signature_workers_read(c->workers, &tx, hop, "tx"))
		return mismatch(c, "a delegation has an invalid signature");
	if (!delegation_covers(&tx.payload, c->record->proposal))
		return mismatch(c, "a delegation does not apply to this vote");

	const enum verdict from =
		check_key(c, index_in(hop, "from"), &tx.account);
	const enum verdict to =
		check_key(c, target, &tx.payload.delegate.target);

	if (worse(from, to) == MISMATCH)
		return mismatch(c, "a delegation is between other accounts");
	if (is_signed_after(&tx, c->record->proposal->voting_start_ms)) {
		c->is_late = true;
		return UNPROVEN;
	}
	return worse(from, to);
}

static enum verdict check_path(struct check *c, const json_t *row,
			       uint32_t holder)
{
	const json_t *path = json_object_get(row, "delegations");
	const size_t hops = json_array_size(path);
	struct ballot_record held;
	enum verdict v = SIGNED;

	if (hops == 0 || holder == NO_ACCOUNT)
		return UNPROVEN;
	if (hops > delegation_hops_max(c->record->proposal) ||
	    index_in(json_array_get(path, 0), "from") != index_in(row, "voter"))
		return mismatch(c, "its delegations do not lead to its proxy");
	for (size_t i = 0; i < hops; i++) {
		const json_t *next = json_array_get(path, i + 1);
		const uint32_t target = next ? index_in(next, "from") : holder;

		if (next && recorded_ballot(&held, c->record, target))
			return mismatch(c, "its delegations pass a voter");
		v = worse(v, check_hop(c, json_array_get(path, i), target));
	}
	c->delegations += v < UNPROVEN;
	return v;
}

static uint64_t carried_by(const struct recorded_vote *record, uint32_t voter)
{
	struct power carried;

	recorded_carried(&carried, record, voter);
	/* Forged amounts must not make the sum overflow to zero. */
	return carried.tokens < LIMIT_ACCOUNTS ? carried.tokens
					       : LIMIT_ACCOUNTS;
}

static enum verdict check_carried(struct check *c, const json_t *row)
{
	const uint32_t holder =
		listed_holder(c->minutes, index_in(row, "voter"));
	const struct index_name name = index_name(holder);
	const uint64_t count = json_get_number(c->carried, name.text) + 1;
	const enum verdict v = check_path(c, row, holder);
	struct ballot_record held;

	if (v >= UNPROVEN)
		return v;
	json_put(c->carried, name.text, json_count(count));
	if (!recorded_ballot(&held, c->record, holder) ||
	    count > carried_by(c->record, holder))
		return mismatch(c, "its vote was not counted for its proxy");
	return v;
}

/* --- The record --- */

static enum verdict check_row(struct check *c, const json_t *row)
{
	const uint32_t voter = index_in(row, "voter");
	struct ballot_record held;

	if (!recorded_ballot(&held, c->record, voter))
		return json_object_get(row, "ballot")
			       ? mismatch(c, "its ballot was not counted")
			       : check_carried(c, row);
	return check_ballot(c, row, &held,
			    ballot_record_signer(&held, voter) == voter
				    ? SIGNED
				    : check_path(c, row, held.signer));
}

/* Names need not be unique, so the account's number stays. */
static enum err report_mismatch(const struct check *c, uint32_t voter,
				struct err_text *text)
{
	json_auto_t *name =
		recorded_name(c->record->state, c->record->proposal, voter);
	const bool is_named = json_is_string(name);

	return err_set(text, ERR_CHECK_FAILED,
		       "the vote of %s%saccount %u%s does not match its "
		       "signatures: %s; if the file may have been edited, save "
		       "the record again",
		       is_named ? json_string_value(name) : "",
		       is_named ? " (" : "", voter, is_named ? ")" : "",
		       c->problem);
}

static enum err check_rows(struct check *c, const json_t *rows,
			   struct err_text *text)
{
	json_auto_t *seen = json_object();

	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		const uint32_t voter = index_in(row, "voter");
		const struct index_name name = index_name(voter);

		if (voter == NO_ACCOUNT || json_object_get(seen, name.text))
			return err_set(text, ERR_CHECK_FAILED,
				       "signature %zu has an invalid or "
				       "repeated voter",
				       i + 1);
		json_put(seen, name.text, json_true());
		c->is_late = false;

		const enum verdict v = check_row(c, row);

		if (v == MISMATCH)
			return report_mismatch(c, voter, text);
		if (v == SIGNED_BY_OTHER_KEY)
			json_push(c->other_keys, json_count(voter));
		c->late_votes += c->is_late;
	}
	return ERR_OK;
}

static uint64_t count_delegated(const struct recorded_vote *record)
{
	struct ballot_record held;
	uint64_t count = 0;

	for (size_t i = 0; i < json_array_size(record->voters); i++) {
		const uint32_t voter =
			index_in(json_array_get(record->voters, i), "index");

		count += carried_by(record, voter) +
			 (recorded_ballot(&held, record, voter) &&
			  ballot_record_signer(&held, voter) != voter);
	}
	return count;
}

/* In a secret vote, a proxy signs a separate ballot for each member. */
static uint64_t most_proxies(const struct recorded_vote *record)
{
	json_auto_t *cast_by = json_object();
	struct ballot_record held;
	uint64_t most = 0;

	for (size_t i = 0; i < json_array_size(record->voters); i++) {
		const uint32_t voter =
			index_in(json_array_get(record->voters, i), "index");
		uint64_t count = carried_by(record, voter);

		if (recorded_ballot(&held, record, voter) &&
		    ballot_record_signer(&held, voter) != voter) {
			const struct index_name name = index_name(held.signer);

			count = json_get_number(cast_by, name.text) + 1;
			json_put(cast_by, name.text, json_count(count));
		}
		most = count > most ? count : most;
	}
	return most;
}

/* A member whose vote a proxy carried has no row among the ballots. */
static json_t *names_of(const struct recorded_vote *record,
			const json_t *voters)
{
	json_t *names = json_array();

	for (size_t i = 0; i < json_array_size(voters); i++) {
		const uint32_t index =
			(uint32_t)json_integer_value(json_array_get(voters, i));

		json_push(names, recorded_name(record->state, record->proposal,
					       index));
	}
	return names;
}

static void put_binding(json_t *binding, const struct check *c)
{
	json_t *changed = json_array();
	const char *key = NULL;
	json_t *index = NULL;

	json_object_foreach (c->changed, key, index) {
		json_t *name =
			recorded_name(c->record->state, c->record->proposal,
				      (uint32_t)json_integer_value(index));

		json_push(changed,
			  json_pack("{sOso}", "index", index, "name", name));
	}
	json_put(binding, "ballots_with_id", json_count(c->ballots_with_id));
	json_put(binding, "late_votes", json_count(c->late_votes));
	json_put(binding, "changed_keys", changed);
}

enum err recount_signatures(json_t *tally, const struct recorded_vote *record,
			    const json_t *file,
			    struct signature_workers *workers,
			    struct err_text *text)
{
	const bool counts_heads =
		record->proposal->rules.mechanism == MECHANISM_HEADS;
	struct check c = {.record = record,
			  .workers = workers,
			  .ids = json_object_get(file, "proposal_ids"),
			  .carried = json_object(),
			  .other_keys = json_array(),
			  .owners = json_object(),
			  .changed = json_object()};
	json_t *o = json_object();
	struct governance_key key;

	governance_key_vote(&key, RECORD_MINUTES, record->proposal->number);

	const struct bytes minutes = find(record->state->records, &key);

	if (minutes.data && counts_heads)
		c.minutes = minutes_record_read(minutes, LIMIT_ACCOUNTS);

	const enum err e =
		check_rows(&c, json_object_get(file, "signatures"), text);

	json_put(o, "ballots", json_count(json_array_size(record->voters)));
	json_put(o, "signed_ballots",
		 json_count(json_object_size(record->signed_ballots)));
	json_put(o, "delegations",
		 json_count(counts_heads ? count_delegated(record) : 0));
	json_put(o, "signed_delegations", json_count(c.delegations));
	json_put(o, "other_keys", c.other_keys);
	json_put(tally, "signatures", o);
	if (json_array_size(c.other_keys) > 0)
		json_put(tally, "other_key_names",
			 names_of(record, c.other_keys));
	put_binding(json_object_get(tally, "binding"), &c);
	if (counts_heads)
		json_put(json_object_get(tally, "certified"), "most_proxies",
			 json_count(most_proxies(record)));
	json_decref(c.owners);
	json_decref(c.changed);
	json_decref(c.carried);
	free(c.minutes);
	return e;
}
