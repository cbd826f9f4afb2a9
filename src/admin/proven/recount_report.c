#include "admin/proven/recount_report.h"

#include "admin/json/election_json.h"
#include "admin/methods/power_methods.h"
#include "admin/methods/values.h"
#include "admin/proven/internal.h"
#include "admin/proven/proof.h"
#include "admin/proven/recount_influence.h"
#include "admin/proven/recount_signatures.h"
#include "base/arena.h"
#include "proto/codec_tx.h"

#include <stdlib.h>

static void put_person(json_t *o, const char *key_field, const char *name_field,
		       const struct recorded_vote *record, uint32_t index)
{
	struct account_view a;
	const bool is_known =
		index != NO_ACCOUNT && record_account(record->state, &a, index);

	json_put(o, key_field, is_known ? json_key(&a.key) : json_null());
	json_put(o, name_field,
		 is_known
			 ? recorded_name(record->state, record->proposal, index)
			 : json_null());
}

static struct power own_power(const struct ballot_record *b)
{
	return (struct power){b->tokens, power_quadratic(b->tokens),
			      b->reputation};
}

static json_t *own_weight(const struct proposal *p,
			  const struct ballot_record *b)
{
	const struct power own = own_power(b);

	return json_u128(tally_weight(&p->rules, &p->total.power, &own));
}

/* --- Members --- */

static json_t *keys_of(struct proven *s, uint32_t index)
{
	json_t *keys = json_array();
	struct account_view a;

	if (!record_account(s, &a, index))
		return keys;
	json_push(keys, json_key(&a.key));
	for (uint32_t i = 0; i < a.former_count; i++) {
		json_push(keys, json_hex(read_lend(&a.former, PUBLIC_KEY_BYTES),
					 PUBLIC_KEY_BYTES));
		read_varint(&a.former); /* the height */
		read_varint(&a.former); /* the number of proposals */
	}
	return keys;
}

/* By account index, the key that signed the member's ballot or delegation. */
static json_t *signing_keys(const struct verified_vote *v,
			    const struct counted_members *all)
{
	const json_t *rows = json_object_get(v->file, "signatures");
	json_t *keys = json_object();
	struct arena arena;
	struct tx tx;

	arena_init(&arena, (size_t)CODEC_TX_ARENA_BYTES + LIMIT_TX_BYTES);
	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		const json_t *hop =
			json_array_get(json_object_get(row, "delegations"), 0);
		const struct counted_member *m = counted_member(
			all, (uint32_t)json_get_number(row, "voter"));

		if (!m)
			continue;
		arena_reset(&arena);

		const struct bytes raw =
			m->proxy == NO_ACCOUNT
				? proof_bytes(&arena, row, "ballot")
				: proof_bytes(&arena, hop, "tx");
		const struct index_name name = index_name(m->index);

		if (raw.data &&
		    !codec_tx_decode(&tx, &arena,
				     &v->record->state->genesis_hash, raw,
				     NULL))
			json_put(keys, name.text, json_key(&tx.account));
	}
	arena_fini(&arena);
	return keys;
}

static json_t *member_value(const struct recorded_vote *record,
			    const struct counted_member *m,
			    const json_t *signers)
{
	const struct proposal *p = record->proposal;
	const struct index_name name = index_name(m->index);
	json_t *signer = json_object_get(signers, name.text);
	json_t *o = json_object();

	json_put(o, "index", json_count(m->index));
	put_person(o, "account", "name", record, m->index);
	json_put(o, "signing_key", signer ? json_incref(signer) : json_null());
	json_put(o, "by_proxy", json_boolean(m->proxy != NO_ACCOUNT));
	put_person(o, "proxy", "proxy_name", record, m->proxy);
	json_put(o, "weight", own_weight(p, &m->ballot));
	if (m->has_ballot)
		put_delegated(o, p, &m->carried);
	json_put_scale(o, p->conditions.power_scale);
	if (p->privacy != PRIVACY_SECRET) {
		json_put(o, "choice",
			 json_word(recorded_choice_name(m->ballot.choice)));
		election_put_marks(o, m->ballot.marks);
		json_put_flag(o, "spoiled", m->ballot.spoiled);
	}
	json_put(o, "keys", keys_of(record->state, m->index));
	return o;
}

static json_t *member_rows(const struct verified_vote *v,
			   const struct counted_members *all)
{
	json_auto_t *signers = signing_keys(v, all);
	json_t *rows = json_array();

	for (uint32_t i = 0; i < all->count; i++)
		json_push(rows,
			  member_value(v->record, &all->list[i], signers));
	return rows;
}

json_t *report_represented(const struct recorded_vote *record)
{
	const struct counted_members all = counted_members(record);
	json_t *rows = json_array();

	for (uint32_t i = 0; i < all.count; i++) {
		const struct counted_member *m = &all.list[i];

		if (m->proxy == NO_ACCOUNT)
			continue;

		json_t *o = json_object();

		json_put(o, "position", json_count(json_array_size(rows)));
		put_person(o, "principal", "principal_name", record, m->index);
		put_person(o, "holder", "holder_name", record, m->proxy);
		json_push(rows, o);
	}
	free(all.list);
	return rows;
}

/* --- Responses --- */

static json_t *vote_value(const struct recorded_vote *record,
			  const struct counted_member *m)
{
	const struct proposal *p = record->proposal;
	const struct ballot_record *b = &m->ballot;
	json_t *o = json_object();

	put_person(o, "account", "name", record, m->index);
	json_put(o, "choice", json_word(recorded_choice_name(b->choice)));
	json_put(o, "weight", own_weight(p, b));
	json_put_scale(o, p->conditions.power_scale);
	json_put(o, "stake", json_u64(b->tokens));
	json_put(o, "reputation", json_u64(b->reputation));
	json_put(o, "height", json_u64(b->height));
	json_put(o, "position", json_count(b->position));
	json_put(o, "nonce", json_u64(b->nonce));
	json_put(o, "changes", json_count(b->changes));
	json_put(o, "reason", json_text(b->reason.data, b->reason.size));
	json_put(o, "proposal", json_count(p->number));
	put_delegated(o, p, &m->carried);
	election_put_ballot(o, p, b, &m->carried);
	if (m->proxy != NO_ACCOUNT)
		put_person(o, "proxy", "proxy_name", record, m->proxy);
	return o;
}

static int by_position(const void *a, const void *b)
{
	const uint32_t left =
		((const struct counted_member *)a)->ballot.position;
	const uint32_t right =
		((const struct counted_member *)b)->ballot.position;

	return (left > right) - (left < right);
}

static json_t *vote_list(const struct recorded_vote *record)
{
	const struct counted_members all = counted_members(record);
	json_t *rows = json_array();

	qsort(all.list, all.count, sizeof(*all.list), by_position);
	for (uint32_t i = 0; i < all.count; i++)
		if (all.list[i].has_ballot)
			json_push(rows, vote_value(record, &all.list[i]));
	free(all.list);
	return json_pack("{so}", "votes", rows);
}

static json_t *plaintext_list(const struct verified_vote *v)
{
	const json_t *all = json_object_get(v->tally, "plaintexts");

	if (!all)
		return json_string(
			"the record has no decrypted ballots of a "
			"secret vote; `bcai-gov vote list` lists its "
			"ballots");

	json_t *rows = json_array();

	for (size_t i = 0; i < json_array_size(all); i++) {
		json_t *row =
			json_pack("{so}", "proposal",
				  json_count(v->record->proposal->number));

		json_object_update(row, json_array_get(all, i));
		json_push(rows, row);
	}
	return json_pack("{so}", "ballots", rows);
}

static json_t *proxy_list(const struct verified_vote *v)
{
	json_t *rows = report_represented(v->record);
	const uint64_t delegations = json_get_number(
		json_object_get(v->tally, "signatures"), "delegations");

	if (counts_heads(v->record->state) &&
	    json_array_size(rows) >= delegations)
		return json_pack("{so}", "proxies", rows);
	json_decref(rows);
	return json_string("the record does not list the vote's proxies; that "
			   "needs one vote per member and at most 2,000 "
			   "proxies");
}

/* The fields that expect_proposal and expect_election take from a response. */
static json_t *texts_of(const struct verified_vote *v)
{
	json_t *texts = json_object();

	json_object_update(texts, json_object_get(v->file, "texts"));
	return texts;
}

static json_t *proposal_value_of(const struct verified_vote *v,
				 const json_t *params)
{
	const struct recorded_vote *record = v->record;
	const size_t proxies =
		json_array_size(json_object_get(v->tally, "represented"));
	json_auto_t *texts = texts_of(v);

	if (record_numbered(record->state, RECORD_MINUTES,
			    record->proposal->number)
		    .data)
		json_put(texts, "minutes", json_true());

	json_t *o = expect_proposal(record->state, params, texts);

	put_person(o, "proposer", "proposer_name", record,
		   record->proposal->proposer);
	json_put(o, "id", json_hash(&record->proposal->id));
	/* The record of a secret vote has its proxies without the minutes. */
	if (!json_object_get(o, "minutes") && proxies > 0)
		json_put(o, "minutes",
			 json_pack("{so}", "proxies", json_count(proxies)));
	return o;
}

static json_t *election_value_of(const struct verified_vote *v,
				 const json_t *params)
{
	json_auto_t *texts = texts_of(v);

	json_put(texts, "result", json_null());

	json_t *o = expect_election(v->record->state, params, texts);

	if (!o)
		return json_string("the record is not that of an election");
	if (v->decision)
		json_object_set(o, "result",
				json_object_get(v->tally, "result"));
	return o;
}

static json_t *reading_value_of(const json_t *tally)
{
	json_t *reading = json_object_get(tally, "reading");

	return reading ? json_pack("{sO}", "reading", reading)
		       : json_string("the record lacks the token's reading; "
				     "save it again");
}

static json_t *responses_of(const struct verified_vote *v)
{
	struct proven *s = v->record->state;
	json_auto_t *params = json_pack(
		"{so}", "proposal", json_count(v->record->proposal->number));
	json_t *o = json_object();

	json_put(
		o, "network.get",
		json_pack("{so}", "genesis_hash", json_hash(&s->genesis_hash)));
	json_put(o, "registrars.get",
		 json_pack("{sb}", "one_member_one_vote", counts_heads(s)));
	json_put(o, "proposal.get", proposal_value_of(v, params));
	json_put(o, "proposal.proxies", proxy_list(v));
	json_put(o, "tally.get",
		 expect_tally(s, params, json_object_get(v->file, "texts")));
	json_put(o, "election.get", election_value_of(v, params));
	json_put(o, "vote.list", vote_list(v->record));
	json_put(o, "plaintext.list", plaintext_list(v));
	json_put(o, "power.get", reading_value_of(v->tally));
	return o;
}

static json_t *influence_of(const struct verified_vote *v,
			    const struct counted_members *all,
			    const json_t *rows)
{
	bool *doubted = mem_alloc((size_t)all->count + 1);

	for (uint32_t i = 0; i < all->count; i++)
		doubted[i] = json_get_flag(json_array_get(rows, i), "doubted");

	json_t *influence = recount_influence(v, all, doubted);

	free(doubted);
	return influence;
}

void report_fill(struct record_report *report, const struct verified_vote *v)
{
	const struct counted_members all = counted_members(v->record);

	report->token = v->record->state->head->token;
	report->responses = responses_of(v);
	report->members = member_rows(v, &all);
	if (report->compare) {
		report->compare(report->context, report->members);
		report->influence = influence_of(v, &all, report->members);
	}
	free(all.list);
}

void report_fini(struct record_report *report)
{
	json_decref(report->responses);
	json_decref(report->members);
	json_decref(report->influence);
}
