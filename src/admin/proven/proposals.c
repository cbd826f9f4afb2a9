/* Expected responses for proposals, tallies and ballots. */
#include "admin/proven/internal.h"

#include "admin/methods/power_methods.h"
#include "admin/json/call_json.h"
#include "admin/json/early_end_json.h"
#include "admin/json/election_json.h"
#include "admin/json/review_json.h"
#include "admin/proven/compare.h"
#include "base/arena.h"
#include "base/hex.h"
#include "governance/records/retired.h"

#include <stdlib.h>
#include <string.h>

static struct bytes text_of(const json_t *said, const char *name)
{
	const char *text = json_get_text(said, name);

	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

static bool are_its_texts(const struct proposal *p, struct bytes title,
			  struct bytes description)
{
	struct hash hash;

	proposal_text_hash(&hash, title, description);
	return hash_equal(&hash, &p->text_hash);
}

/* For a record without a value: returns true if it is worth looking for the
 * summary. A client does so once the record is proven absent. A node cannot
 * distinguish an absent record from one that is too long to attach. */
static bool may_be_retired(const struct proven *s, uint8_t kind,
			   const struct proposal *p)
{
	struct governance_key key;

	if (!s->head)
		return p->ended_ms > 0 || p->overridden;
	return records_has(
		s->records,
		retired_key(&key, (struct retired_id){kind, p->number}));
}

/* Read the summary that replaces the texts of an ended proposal. Returns false
 * if there is none. SPEC proofs 3.6. */
static bool read_summary(struct proven *s, struct texts_summary *out,
			 const struct proposal *p)
{
	const struct bytes record =
		record_numbered(s, RECORD_TEXTS_SUMMARY, p->number);

	if (!record.data ||
	    !record_is_read(s, !texts_summary_read(out, record)))
		return false;
	/* The proposal ended between the checkpoints of the two records. */
	s->torn = s->torn || (p->ended_ms == 0 && !p->overridden);
	return true;
}

/* The response does not match the hash of a retired record. It is false, unless
 * it shows a draft that was amended and has ended since; the field then remains
 * unproven. */
static void put_mismatch(json_t *o, const char *name, const json_t *said)
{
	if (!answer_may_be_amended(said))
		json_put(o, name, json_null());
}

static void put_retired_texts(json_t *o, struct proven *s,
			      const struct proposal *p, const json_t *said,
			      bool with_description)
{
	const struct bytes description = text_of(said, "description");
	struct texts_summary summary;

	if (!read_summary(s, &summary, p) || !s->head)
		return;
	json_put(o, "title", json_text(summary.title.data, summary.title.size));
	if (with_description && are_its_texts(p, summary.title, description))
		json_put(o, "description",
			 json_text(description.data, description.size));
	else if (with_description)
		put_mismatch(o, "description", said);
}

/* A long description is not sent a second time in the proof (SPEC proofs
 * 3.1). */
static void put_texts(json_t *o, struct proven *s, const struct proposal *p,
		      const json_t *said, bool with_description)
{
	struct bytes title = text_of(said, "title"),
		     description = text_of(said, "description");

	if (!s->head || !are_its_texts(p, title, description)) {
		struct bytes record =
			record_numbered(s, RECORD_TEXTS, p->number);

		if (!record.data && may_be_retired(s, RECORD_TEXTS, p))
			put_retired_texts(o, s, p, said, with_description);
		if (!record.data || !s->head ||
		    !record_is_read(s, !texts_record_read(&title, &description,
							  record)))
			return;
		s->torn = s->torn || !are_its_texts(p, title, description);
	}
	json_put(o, "title", json_text(title.data, title.size));
	if (with_description)
		json_put(o, "description",
			 json_text(description.data, description.size));
}

/* Returns false, and adds nothing, unless `layout` has the proposal's hash. */
static bool put_layout(json_t *o, struct token_unit token,
		       const struct proposal *p, const struct action_list *list,
		       struct bytes layout)
{
	struct hash hash;

	actions_hash(&hash, list);
	if (!hash_equal(&hash, &p->actions_hash))
		return false;
	json_put(o, "actions", actions_value(list, token));
	json_put(o, "actions_layout", json_hex(layout.data, layout.size));
	return true;
}

static bool is_its_layout(const struct proposal *p, struct bytes layout)
{
	struct hasher h;
	struct hash hash;

	hasher_init(&h, "bcai-gov/actions/1");
	hasher_add(&h, layout.data, layout.size);
	hasher_final(&h, &hash);
	return hash_equal(&hash, &p->actions_hash);
}

/* Take the actions from the response, and verify them by their hash. Returns
 * false if they have that hash but cannot be decoded. */
static bool put_retired_actions(json_t *o, struct token_unit token,
				const struct proposal *p, const json_t *said)
{
	const char *digits = json_get_text(said, "actions_layout");
	const size_t size = strlen(digits) / 2;
	uint8_t *layout = mem_alloc(size + 1);
	struct action room[ACTIONS_MAX];
	struct action_list list;
	bool is_readable = true;

	if (!hex_decode(layout, size, digits, strlen(digits)) ||
	    !is_its_layout(p, (struct bytes){layout, size}))
		put_mismatch(o, "actions_layout", said);
	else
		is_readable = actions_read(&list, room,
					   (struct bytes){layout, size}) &&
			      put_layout(o, token, p, &list,
					 (struct bytes){layout, size});
	free(layout);
	return is_readable;
}

static void put_actions(json_t *o, struct proven *s, const struct proposal *p,
			const json_t *said)
{
	struct action room[ACTIONS_MAX];
	struct action_list list = {NULL, 0};
	struct bytes record = {NULL, 0};

	if (p->action_count > 0)
		record = record_numbered(s, RECORD_ACTIONS, p->number);
	/* Decoding a large election takes the node milliseconds. */
	if (s->enough)
		return;
	if (p->action_count > 0 && !record.data && p->ended_ms > 0) {
		record_is_read(s, put_retired_actions(o, proven_token_unit(s),
						      p, said));
		return;
	}
	if (record.data &&
	    !record_is_read(s, actions_read(&list, room, record)))
		return;
	if (!put_layout(o, proven_token_unit(s), p, &list, record))
		s->torn = true;
}

/* Take the reason for a cancellation from the response, and verify it by its
 * hash. Returns false if the proposal has no retired reason. */
static bool put_retired_reason(json_t *o, struct proven *s,
			       const struct proposal *p, const json_t *said)
{
	const struct bytes stated = text_of(said, "reason");
	struct texts_summary summary;
	struct hash hash;

	if (p->state != STATE_CANCELLED ||
	    !may_be_retired(s, RECORD_REASON, p) ||
	    !read_summary(s, &summary, p) || !summary.has_reason)
		return false;
	cancel_reason_hash(&hash, stated);
	if (hash_equal(&hash, &summary.reason_hash))
		json_put(o, "reason", json_text(stated.data, stated.size));
	/* A response from before the cancellation cannot have the reason. */
	else if (strcmp(json_get_text(said, "state"), "cancelled") == 0)
		json_put(o, "reason", json_null());
	return true;
}

/* The reason for a failed execution is composed by the node and is not
 * proven. */
static void put_reason(json_t *o, struct proven *s, const struct proposal *p,
		       const json_t *said)
{
	struct bytes record = {NULL, 0}, stated;

	if (p->state == STATE_CANCELLED)
		record = record_numbered(s, RECORD_REASON, p->number);
	if (!record.data && put_retired_reason(o, s, p, said))
		return;
	if (record.data &&
	    record_is_read(s, !reason_record_read(&stated, record)))
		json_put(o, "reason", json_text(stated.data, stated.size));
	else if (p->state != STATE_EXECUTION_FAILED)
		json_put(o, "reason",
			 json_word(proposal_reason_text(p->reason)));
}

void expect_contents(json_t *o, struct proven *s, const struct proposal *p,
		     const json_t *said)
{
	put_texts(o, s, p, said, true);
	put_actions(o, s, p, said);
}

void expect_layout(json_t *o, struct proven *s, const struct proposal *p,
		   const json_t *said)
{
	put_actions(o, s, p, said);
	json_object_del(o, "actions");
}

bool proposal_has_contents(const struct proposal *p, const json_t *said)
{
	json_t *o = json_object();
	bool has = are_its_texts(p, text_of(said, "title"),
				 text_of(said, "description"));

	if (p->action_count > 0) {
		put_retired_actions(o, TOKEN_UNIT_UNKNOWN, p, said);
		has = has && json_object_get(o, "actions");
	} else {
		const char *layout = json_get_text(said, "actions_layout");

		has = has && (!*layout || strcmp(layout, "00") == 0);
	}
	json_decref(o);
	return has;
}

static void put_identity(json_t *o, const struct proposal *p)
{
	json_put(o, "proposal", json_count(p->number));
	json_put(o, "type", json_word(proposal_type_name(p->type)));
	json_put(o, "state", json_word(proposal_state_name(p->state)));
}

json_t *expect_heading(struct proven *s, const struct proposal *p,
		       const json_t *said)
{
	json_t *o = json_object();

	put_identity(o, p);
	json_put(o, "id", json_hash(&p->id));
	put_reason(o, s, p, said);
	expect_privacy(o, p, said);
	put_texts(o, s, p, said, false);
	put_actions(o, s, p, said);
	return o;
}

/* The record of a vote lacks the parameters, so they are read only for a claim
 * that the proposal's own record does not prove. */
static void expect_early_end(json_t *o, struct proven *s,
			     const struct proposal *p, const json_t *said)
{
	static const char *const FIELDS[] = {"may_end_early", "ended_early",
					     NULL};

	json_put_early_end(o, p, NULL, NULL);
	if (!json_get_flag(o, "ended_early") &&
	    (json_get_flag(said, "may_end_early") ||
	     json_get_flag(said, "ended_early"))) {
		struct governance_params params = {0};
		struct settings settings = {0};
		struct proposal full = *p;
		const bool has_params = record_params(s, &params, &settings);

		record_thresholds(s, &full);
		if (record_params_supplement(s, &params, &settings) &&
		    has_params)
			json_put_early_end(o, &full, &params, &settings);
	}
	expect_absent(o, said, FIELDS);
}

static void put_course(json_t *o, struct proven *s, const struct proposal *p,
		       const json_t *said)
{
	put_identity(o, p);
	put_reason(o, s, p, said);
	json_put(o, "voting_start_ms", json_time(p->voting_start_ms));
	json_put(o, "voting_end_ms", json_time(p->voting_end_ms));
	json_put(o, "ended_ms", json_time(p->ended_ms));
	json_put(o, "snapshot_height", json_u64(p->snapshot_height));
	expect_early_end(o, s, p, said);
}

/* The optional fields of one set of thresholds. */
static void expect_set(json_t *o, const json_t *said)
{
	expect_absent(json_object_get(o, "choices"),
		      json_object_get(said, "choices"),
		      (const char *const[]){"for", "against", "abstain",
					    "hidden", NULL});
	expect_absent(json_object_get(o, "quorum"),
		      json_object_get(said, "quorum"),
		      (const char *const[]){"counts_against", NULL});
	expect_absent(json_object_get(o, "approval"),
		      json_object_get(said, "approval"),
		      (const char *const[]){"ballots_needed", NULL});
	expect_absent(json_object_get(o, "eligible"),
		      json_object_get(said, "eligible"),
		      (const char *const[]){"members_before_ms",
					    "includes_invitations", NULL});
}

static json_t *tally_of(struct proven *s, const struct proposal *p,
			const json_t *said)
{
	const struct power_sum total =
		proposal_was_opened(p) ? p->total : record_eligible(s);
	json_t *o = tally_value_of(p, &total);

	expect_summary(o, p, said);
	expect_absent(o, said, CALL_FIELDS);
	expect_privacy(o, p, said);
	expect_absent(o, said,
		      (const char *const[]){"fixed_end", "scale", NULL});
	expect_set(o, said);
	expect_absent(o, said, (const char *const[]){"further", NULL});
	for (uint32_t i = 0; i < p->rules.further.count; i++)
		expect_set(json_array_get(json_object_get(o, "further"), i),
			   json_array_get(json_object_get(said, "further"), i));
	return o;
}

static void expect_extension(json_t *o, const struct proposal *p,
			     const json_t *said)
{
	put_extension(o, p);
	expect_absent(o, said,
		      (const char *const[]){"extended_ms", "halted_ms", NULL});
}

/* A result that has waited was queued, so other rows need no record. */
static void expect_review(json_t *o, struct proven *s, const struct proposal *p,
			  const json_t *said, bool is_row)
{
	static const char *const OPTIONAL[] = {
		"appeal_until_ms", "waits_until_ms", "appeal",
		"general_appeal",  "cancelled_by",   NULL};
	struct bytes record = {NULL, 0};
	struct review review;

	if (proposal_is_list_vote(p) && proposal_was_opened(p) &&
	    (!is_row || p->execute_after_ms > 0))
		record = record_numbered(s, RECORD_REVIEW, p->number);
	if (record.data &&
	    record_is_read(s, review_record_read(&review, record))) {
		if (is_row)
			json_put_review_in_row(o, &review, p);
		else
			json_put_review(o, &review, p);
	}
	if (json_object_get(o, "review"))
		expect_absent(json_object_get(o, "review"),
			      json_object_get(said, "review"), OPTIONAL);
	expect_absent(o, said, (const char *const[]){"review", NULL});
}

static json_t *row_of(struct proven *s, const struct proposal *p,
		      const json_t *said)
{
	json_t *o = json_object();
	struct tally_result result;

	tally_evaluate(&result, &p->tally, &p->rules, &p->total.power);
	put_course(o, s, p, said);
	json_put(o, "id", json_hash(&p->id));
	json_put(o, "mechanism", json_word(mechanism_name(p->rules.mechanism)));
	json_put(o, "proposer", current_key(s, p->proposer));
	json_put(o, "submitted_ms", json_time(p->submitted_ms));
	json_put(o, "execute_after_ms", json_time(p->execute_after_ms));
	json_put(o, "expires_ms", json_time(p->expires_ms));
	json_put(o, "deposit", json_u64(p->deposit));
	json_put(o, "turnout_ppm",
		 proposal_was_opened(p) ? json_count(tally_turnout(&result))
					: json_null());
	json_put(o, "action_count", json_count(p->action_count));
	json_put_call(o, p);
	expect_absent(o, said, CALL_FIELDS);
	expect_summary(o, p, said);
	expect_privacy(o, p, said);
	return o;
}

json_t *expect_proposal_row(struct proven *s, const json_t *params,
			    const json_t *said)
{
	struct proposal p;
	json_t *o;

	(void)params;
	if (!record_proposal(s, &p, json_get_number(said, "proposal")))
		return NULL;
	o = row_of(s, &p, said);
	if (p.state == STATE_CANCELLED &&
	    json_get_flag(said, "reason_unavailable"))
		json_put(o, "reason", json_string(UNAVAILABLE_REASON));
	expect_review(o, s, &p, said, true);
	put_texts(o, s, &p, said, false);
	return o;
}

/* A forecast has no proof, so it must never take the place of a tally. */
static void expect_forecast(json_t *o, const struct proposal *p,
			    const json_t *said)
{
	if (p->state != STATE_SUBMITTED)
		expect_absent(o, said, (const char *const[]){"forecast", NULL});
}

/* A reader may sign this id for the text beside it, so it is computed from the
 * text's hashes instead of being taken from the record. SPEC proofs 6.13. */
static void put_id(json_t *o, const struct proven *s, const struct proposal *p)
{
	struct public_key proposer;
	struct hash id;

	if (!s->head ||
	    !json_get_key(json_object_get(o, "proposer_key"), &proposer))
		return;
	proposal_compute_id(&id, &s->genesis_hash, &proposer, p);
	json_put(o, "id", json_hash(&id));
}

json_t *expect_proposal(struct proven *s, const json_t *params,
			const json_t *said)
{
	struct account_view proposer;
	struct proposal p;
	json_t *o;

	if (!record_proposal(s, &p, json_get_number(params, "proposal")))
		return NULL;
	o = row_of(s, &p, said);
	expect_review(o, s, &p, said, false);
	expect_forecast(o, &p, said);
	expect_contents(o, s, &p, said);
	expect_labels(o, &p);
	if (json_object_get(json_object_get(o, "election"), "labels"))
		expect_absent(json_object_get(o, "election"),
			      json_object_get(said, "election"),
			      (const char *const[]){"too_few_elected", NULL});
	if (record_account(s, &proposer, p.proposer))
		json_put(o, "proposer_key",
			 account_key_then(&proposer, p.number));
	else if (s->head)
		json_put(o, "id", json_null());
	put_id(o, s, &p);
	json_put(o, "nonce", json_u64(p.nonce));
	json_put(o, "starts_ms", json_time(p.starts_ms));
	json_put(o, "ends_ms", json_time(p.ends_ms));
	json_put(o, "ratifies", json_ordinal(p.ratifies));
	json_put(o, "appeals", json_appealed_act(&p));
	expect_extension(o, &p, said);
	json_put(o, "vetoes",
		 json_pack("{sbsb}", "cancelled_it",
			   p.state == STATE_CANCELLED &&
				   p.reason == REASON_VETOED,
			   "overridden", p.overridden));
	record_thresholds(s, &p);
	json_put(o, "tally", tally_of(s, &p, json_object_get(said, "tally")));
	expect_minutes(o, s, &p, said);
	expect_trustees(o, s, &p, said);
	return o;
}

json_t *expect_tally(struct proven *s, const json_t *params, const json_t *said)
{
	struct proposal p;
	json_t *o;

	if (!record_proposal(s, &p, json_get_number(params, "proposal")))
		return NULL;
	record_thresholds(s, &p);
	o = tally_of(s, &p, said);
	put_course(o, s, &p, said);
	expect_review(o, s, &p, said, false);
	expect_forecast(o, &p, said);
	expect_extension(o, &p, said);
	put_texts(o, s, &p, said, false);
	expect_trustees(o, s, &p, said);
	return o;
}

/* --- Ballots --- */

struct cast {
	struct proposal proposal;
	struct account_view voter;
	bool is_known; /* false: the vote is closed and was not fetched */
	struct ballot_record ballot;
};

/* SPEC proofs 5. */
static struct bytes vote_record(struct proven *s, struct cast *c,
				const struct governance_key *key)
{
	const uint32_t number = c->proposal.number;
	struct bytes closed = {NULL, 0};
	const json_t *records = NULL;
	struct closed_vote vote;

	if (c->proposal.state != STATE_VOTING)
		closed = record_numbered(s, RECORD_CLOSED, number);
	if (closed.data && s->head &&
	    record_is_read(s, !closed_record_read(&vote, closed)))
		records = s->closed_records(s->context, number, &vote);
	c->is_known = !closed.data || records;
	return closed.data ? records_get(records,
					 (struct bytes){key->data, key->size})
			   : record_at(s, key);
}

/* The ballot fields that all responses share. `of` identifies the proposal and
 * `by` the account. */
static json_t *cast_value(struct proven *s, struct cast *c, const json_t *of,
			  const json_t *by)
{
	const struct ballot_record *b = &c->ballot;
	const bool has_voter =
		record_account_of(s, &c->voter, json_object_get(by, "account"));
	struct governance_key key;
	struct bytes record;
	struct power power;
	json_t *o;

	if (!record_proposal(s, &c->proposal,
			     json_get_number(of, "proposal")) ||
	    !has_voter)
		return NULL;
	governance_key_ballot(&key, c->proposal.number, c->voter.index);
	record = vote_record(s, c, &key);
	if (!c->is_known)
		return json_object();
	if (!record.data ||
	    !record_is_read(s, !ballot_record_read(&c->ballot, record)))
		return NULL;
	power = (struct power){b->tokens, power_quadratic(b->tokens),
			       b->reputation};
	o = json_object();
	json_put(o, "proposal", json_count(c->proposal.number));
	json_put(o, "choice", json_word(recorded_choice_name(b->choice)));
	json_put(o, "weight",
		 json_u128(tally_weight(&c->proposal.rules,
					&c->proposal.total.power, &power)));
	json_put(o, "height", json_u64(b->height));
	json_put(o, "nonce", json_u64(b->nonce));
	json_put(o, "changes", json_count(b->changes));
	json_put(o, "reason", json_text(b->reason.data, b->reason.size));
	return o;
}

/* Like cast_value(), with the voter's key and stake. */
static json_t *ballot_value(struct proven *s, struct cast *c, const json_t *of,
			    const json_t *by)
{
	json_t *o = cast_value(s, c, of, by);

	if (o && c->is_known) {
		json_put(o, "account", json_key(&c->voter.key));
		json_put(o, "stake", json_u64(c->ballot.tokens));
	}
	return o;
}

static void expect_counted(json_t *o, struct proven *s, struct cast *c,
			   const json_t *said)
{
	struct bytes record = {NULL, 0};
	struct governance_key key;
	struct power delegated = {0};

	json_put_scale(o, c->proposal.conditions.power_scale);
	expect_absent(o, said, (const char *const[]){"scale", NULL});
	governance_key_carried(&key, c->proposal.number, c->voter.index);
	if (!power_is_zero(&c->proposal.tally.carried[c->ballot.choice - 1]))
		record = vote_record(s, c, &key);
	if (record.data &&
	    record_is_read(s, !carried_record_read(&delegated, record)))
		put_delegated(o, &c->proposal, &delegated);
	if (!s->unreadable)
		election_put_ballot(o, &c->proposal, &c->ballot, &delegated);
	if (c->ballot.encrypted.size > 0 && c->ballot.signer != c->voter.index)
		json_put(o, "proxy", current_key(s, c->ballot.signer));
	expect_absent(o, said,
		      (const char *const[]){"delegated", "counted", "marks",
					    "spoiled", "proxy", NULL});
}

json_t *expect_ballot(struct proven *s, const json_t *params,
		      const json_t *said)
{
	struct cast c;
	json_t *o = ballot_value(s, &c, params, params);

	if (o && c.is_known)
		expect_counted(o, s, &c, said);
	return o;
}

json_t *expect_vote_row(struct proven *s, const json_t *params,
			const json_t *said)
{
	struct cast c;
	json_t *o = ballot_value(s, &c, params, said);

	if (o && c.is_known) {
		json_put(o, "reputation", json_u64(c.ballot.reputation));
		json_put(o, "position", json_count(c.ballot.position));
		expect_counted(o, s, &c, said);
	}
	return o;
}

json_t *expect_cast_row(struct proven *s, const json_t *params,
			const json_t *said)
{
	struct cast c;
	json_t *o = cast_value(s, &c, said, params);

	if (o) {
		put_identity(o, &c.proposal);
		expect_summary(o, &c.proposal, said);
		put_texts(o, s, &c.proposal, said, false);
	}
	if (o && c.is_known)
		expect_counted(o, s, &c, said);
	return o;
}
