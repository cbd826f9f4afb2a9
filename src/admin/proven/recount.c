#include "admin/proven/recount.h"

#include "admin/json/marks_json.h"
#include "admin/json/count_json.h"
#include "admin/json/election_json.h"
#include "admin/methods/power_methods.h"
#include "admin/proven/ballot_status.h"
#include "admin/proven/internal.h"
#include "admin/proven/proof.h"
#include "admin/proven/recount_binding.h"
#include "admin/proven/recount_hidden.h"
#include "admin/proven/recount_marks.h"
#include "admin/proven/recount_outcome.h"
#include "admin/proven/recount_relations.h"
#include "admin/proven/recount_report.h"
#include "admin/proven/recount_signatures.h"
#include "admin/proven/signature_workers.h"
#include "base/arena.h"
#include "base/hex.h"
#include "governance/authority/thresholds.h"
#include "governance/records/retired.h"
#include "governance/voting/marked.h"
#include "ledger/treestream.h"

#include <stdlib.h>
#include <string.h>

struct recount {
	struct signature_workers *workers;
	struct proven state;
	bool lacking; /* the file lacks a proof for a required record */
	struct genesis head;
	const struct epoch_proofs *epochs;
	struct electorate validators;
	struct proposal proposal;
	json_t *closed; /* the set of its B and C records */
	struct tally tally;
	json_t *ballots;
	uint32_t own_ballots;
	bool lacks_rules;  /* as in struct recounted_vote */
	bool has_proposer; /* and therefore a verified id */
	uint64_t time_ms;  /* of the first proof */
	struct election_progress progress;
	/* Both are NULL unless an election was counted. */
	struct recount_marks *marks; /* Owned. */
	const struct count_decision *decision;
	struct bulletin *bulletin;
	json_t *verified; /* Owned; NULL in a public vote. */
	const json_t *parts;
	struct anonymous_ballots anonymous;
	struct err_text *text;
};

static enum err refute(struct recount *c, const char *why)
{
	return err_set(c->text, ERR_CHECK_FAILED, "%s", why);
}

static void note_lack(void *context, struct bytes key)
{
	struct recount *c = context;

	/* SPEC proofs 6.3: an account's record only gives it a name. */
	c->lacking |= key.data[0] != RECORD_ACCOUNT;
}

static const struct genesis *lack_genesis(void *context)
{
	(void)context;
	return NULL;
}

/* --- From the genesis hash to the records --- */

static enum err take_network(struct recount *c, const json_t *file)
{
	struct hash hash;
	uint32_t accounts;

	if (!proof_read_network(&c->head, &accounts, &hash, file, c->text) ||
	    epochs_first(&c->validators, &c->head))
		return refute(c, "the genesis in the vote record is invalid");
	if (!hash_equal(&hash, &c->state.genesis_hash))
		return refute(c,
			      "the vote record belongs to a different network");
	return ERR_OK;
}

static enum err take_proof(struct recount *c, const json_t *proof)
{
	const struct hash *genesis = &c->state.genesis_hash;
	struct proof_head head;
	const struct checkpoint *at = &head.certificate.checkpoint;

	if (proof_read_head(&head, proof, c->text) || at->height == 0)
		return refute(c, "a proof has no certificate");
	if (at->height < c->state.height || at->epoch < c->validators.epoch)
		return refute(c, "a proof is older than the preceding proof");
	if (epochs_advance(&c->validators, at->epoch, c->epochs, genesis,
			   c->text))
		return ERR_CHECK_FAILED;
	if (checkpoint_certificate_verify(&head.certificate, &c->validators,
					  genesis, epochs_check_signature,
					  NULL))
		return refute(c, "a certificate is not signed by a quorum of "
				 "the validators");
	if (c->state.height == 0)
		c->time_ms = at->time_ms;
	c->state.height = at->height;
	return proof_take_records(c->state.records, proof, &at->state_root,
				  c->text);
}

static enum err refuse_number(struct recount *c, uint64_t wanted)
{
	uint8_t key[1 + sizeof(uint32_t)];
	const char *hex;
	json_t *unused;
	struct reader r;

	json_object_foreach (c->state.records, hex, unused) {
		if (!hex_decode(key, sizeof(key), hex, strlen(hex)))
			continue;
		reader_init(&r, key, sizeof(key));
		if (read_u8(&r) != RECORD_PROPOSAL)
			continue;

		const uint32_t number = read_u32(&r);

		if (number == wanted)
			break;
		err_set(c->text, ERR_CHECK_FAILED,
			"the vote record is for a different proposal, #%u",
			number);
		return err_advise(
			c->text, ERR_CHECK_FAILED,
			"check the proposal's number and the file name");
	}
	return refute(c, "the vote record lacks a valid proposal");
}

/* SPEC proofs 6.13. Only a vote without a result can have stopped before its
 * planned end. */
static bool has_possible_dates(const struct proposal *p, uint64_t checkpoint_ms)
{
	const uint64_t reached_ms =
		outcome_was_decided(p) ? p->voting_end_ms : p->voting_start_ms;

	return p->voting_start_ms <= p->voting_end_ms &&
	       reached_ms <= checkpoint_ms &&
	       (p->ended_ms == 0 || reached_ms <= p->ended_ms);
}

/* SPEC proofs 6.1: no record is from before the end of the vote. */
static enum err take_proofs(struct recount *c, const json_t *proofs,
			    uint64_t number)
{
	enum err e = take_proof(c, json_array_get(proofs, 0));

	if (e)
		return e;
	if (!record_proposal(&c->state, &c->proposal, number))
		return refuse_number(c, number);
	if (!proposal_was_opened(&c->proposal) ||
	    proposal_needs_ballots(&c->proposal))
		return refute(c, "the vote record is not for a completed vote");
	if (!has_possible_dates(&c->proposal, c->time_ms))
		return refute(c, "the dates of the vote contradict each other "
				 "or the checkpoint");

	json_auto_t *first = json_copy(c->state.records);

	for (size_t i = 1; !e && i < json_array_size(proofs); i++)
		e = take_proof(c, json_array_get(proofs, i));
	/* A later proof must not replace the proposal that was just read. */
	json_object_update(c->state.records, first);
	return e;
}

static bool was_counted(struct recount *c)
{
	return proposal_is_election(&c->proposal) &&
	       !progress_record_read(&c->progress,
				     record_numbered(&c->state, RECORD_PROGRESS,
						     c->proposal.number)) &&
	       c->progress.counted;
}

/* Files from earlier clients do not prove this record. Further sets can only
 * reject a vote, so they are needed only if the first set does not explain a
 * rejection. Those clients cannot read a protected vote. */
static enum err take_thresholds(struct recount *c)
{
	struct proposal *p = &c->proposal;
	struct governance_key key;

	governance_key_vote(&key, RECORD_THRESHOLDS, p->number);

	const struct bytes name = {key.data, key.size};

	if (records_has(c->state.records, name)) {
		record_thresholds(&c->state, p);
		return ERR_OK;
	}
	records_put(c->state.records, name, (struct bytes){NULL, 0});
	c->lacks_rules = thresholds_may_have_record(p);
	if (c->lacks_rules &&
	    (p->conditions.is_protected ||
	     (p->state == STATE_REJECTED && !was_counted(c) &&
	      tally_would_pass(&p->tally, &p->rules, &p->total.power))))
		return refute(c, "the vote record lacks the further thresholds "
				 "(record 1); save it again with this release");
	return ERR_OK;
}

static enum err take_closed(struct recount *c, const json_t *rows)
{
	const struct bytes record =
		record_numbered(&c->state, RECORD_CLOSED, c->proposal.number);
	struct closed_vote vote;
	struct treestream *tree;
	struct hash root;
	bool good;

	if (!record.data && json_array_size(rows) == 0)
		return ERR_OK;
	tree = mem_alloc(sizeof(*tree));
	good = record.data && !closed_record_read(&vote, record) &&
	       proof_take_closed(c->closed, tree, rows);
	treestream_root(tree, &root);
	free(tree);
	if (!good || !hash_equal(&root, &vote.root))
		return refute(c, "the ballots do not match the certified root: "
				 "a ballot was altered, added or removed");
	return ERR_OK;
}

/* --- Counting --- */

static json_t *weight_of(const struct proposal *p, const struct power *power)
{
	return json_u128(tally_weight(&p->rules, &p->total.power, power));
}

static json_t *voter_value(struct recount *c, uint32_t index)
{
	struct account_view a;
	const bool known = record_account(&c->state, &a, index);
	json_t *o = json_object();

	json_put(o, "index", json_count(index));
	json_put(o, "account", known ? json_key(&a.key) : json_null());
	json_put(o, "name", recorded_name(&c->state, &c->proposal, index));
	return o;
}

static bool read_carried(const struct recount *c, struct power *counted,
			 uint32_t index)
{
	const struct proposal *p = &c->proposal;
	struct power carried = {0};
	struct governance_key key;
	struct bytes record;

	governance_key_carried(&key, p->number, index);
	record = records_get(c->closed, (struct bytes){key.data, key.size});
	if (record.data && carried_record_read(&carried, record))
		return false;
	tally_counted(counted, &p->rules, &p->total.power, &carried);
	return true;
}

static bool count_ballot(struct recount *c, uint32_t index, struct bytes record)
{
	struct power own, carried;
	struct ballot_record b;
	json_t *o;

	if (ballot_record_read(&b, record) || !read_carried(c, &carried, index))
		return false;
	/* SPEC proofs 6.13. */
	if (counts_heads(&c->state) && b.tokens != 1)
		return false;
	own = (struct power){b.tokens, power_quadratic(b.tokens), b.reputation};
	tally_add(&c->tally, b.choice, &own);
	c->own_ballots += b.encrypted.size == 0 || b.signer == index;
	power_add(&c->tally.carried[b.choice - 1], &carried);
	o = voter_value(c, index);
	json_put(o, "choice", json_word(recorded_choice_name(b.choice)));
	json_put(o, "weight", weight_of(&c->proposal, &own));
	json_put(o, "delegated", weight_of(&c->proposal, &carried));
	json_put(o, "reason", json_text(b.reason.data, b.reason.size));
	if (b.marks.size > 0)
		json_put(o, "marks", json_marks(b.marks));
	json_put_flag(o, "spoiled", b.spoiled);
	json_put_scale(o, c->proposal.conditions.power_scale);
	json_push(c->ballots, o);
	power_add(&own, &carried);
	return !c->marks || b.marks.size == 0 ||
	       recount_marks_add(c->marks, b.marks, &own);
}

static bool count_record(struct recount *c, const char *hex)
{
	uint8_t key[1 + 2 * sizeof(uint32_t)];
	struct reader r;

	if (!hex_decode(key, sizeof(key), hex, strlen(hex)))
		return false;
	reader_init(&r, key, sizeof(key));

	const uint8_t letter = read_u8(&r);

	if (read_u32(&r) != c->proposal.number)
		return false;
	if (letter == RECORD_CARRIED)
		return true;
	return letter == RECORD_BALLOT &&
	       count_ballot(c, read_u32(&r),
			    records_get(c->closed,
					(struct bytes){key, sizeof(key)}));
}

/* SPEC hidden-votes 4.6. */
static bool count_anonymous(struct recount *c)
{
	const struct power one = {1, power_quadratic(1), 0};

	c->tally.choice[CHOICE_HIDDEN - 1] = (struct power_sum){0};
	for (uint32_t i = 0; i < c->anonymous.count; i++) {
		const struct opened_ballot *b = &c->anonymous.list[i];

		tally_add(&c->tally, b->choice, &one);
		if (c->marks && b->marks.size > 0 &&
		    !recount_marks_add(c->marks, b->marks, &one))
			return false;
	}
	return true;
}

static json_t *anonymous_value(const struct anonymous_ballots *anonymous)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < anonymous->count; i++) {
		const struct opened_ballot *b = &anonymous->list[i];
		json_t *o = json_object();

		json_put(o, "position", json_count(i));
		json_put(o, "choice",
			 json_word(recorded_choice_name(b->choice)));
		if (b->marks.size > 0)
			json_put(o, "marks", json_marks(b->marks));
		json_put_flag(o, "spoiled", b->spoiled);
		json_push(list, o);
	}
	return list;
}

static enum err count(struct recount *c)
{
	const char *key;
	json_t *unused;

	json_object_foreach (c->closed, key, unused) {
		if (!count_record(c, key))
			return refute(
				c,
				"the vote record contains an invalid ballot");
	}
	if (c->anonymous.count > 0 && !count_anonymous(c))
		return refute(c, "the vote record contains an invalid ballot");
	if (!tally_is_same(&c->tally, &c->proposal.tally))
		return refute(
			c, "the ballots do not add up to the certified tally");
	return ERR_OK;
}

/* SPEC proofs 6.6. */
static enum err count_election(struct recount *c, const json_t *contents)
{
	const struct proposal *p = &c->proposal;
	const struct bytes record =
		record_numbered(&c->state, RECORD_PROGRESS, p->number);
	/* Files from earlier releases do not prove this record. */
	const struct bytes terms =
		record_numbered(&c->state, RECORD_COUNT_TERMS, p->number);
	static const struct option_set NOBODY;
	struct governance_key key;
	enum err e;

	if (!record.data || progress_record_read(&c->progress, record))
		return refute(c, "the vote record lacks the election's tie "
				 "order and result");
	if (terms.data && !count_terms_read(&c->progress, &p->id, terms))
		return refute(c, "the tie order does not follow from the block "
				 "that opened voting");
	if (!c->progress.counted &&
	    memcmp(&p->election.winners, &NOBODY, sizeof(NOBODY)) == 0)
		return count(c);
	c->marks = recount_marks_new(p, &c->progress, contents);
	if (!c->marks)
		return refute(c, "the election in the vote record is invalid");
	e = count(c);
	if (!e)
		c->decision = recount_marks_decide(c->marks);
	governance_key_vote(&key, RECORD_COUNT_TERMS, p->number);

	const bool lacks_terms = !records_has(
		c->state.records, (struct bytes){key.data, key.size});

	c->lacks_rules |= lacks_terms;
	if (!e && !c->decision && lacks_terms)
		return refute(c, "the vote record lacks the terms of the "
				 "election's count (record m); save it again "
				 "with a current client");
	if (!e && !c->decision)
		return refute(c, "the marks on the ballots do not give the "
				 "certified result");
	return e;
}

/* A proposal whose texts are in the state has no summary, and a file from an
 * earlier release does not prove that. */
static void rule_out_summary(struct recount *c)
{
	const struct retired_id id = {RECORD_TEXTS_SUMMARY, c->proposal.number};
	struct governance_key key;

	governance_key_texts(&key, id.number);
	if (records_get(c->state.records, (struct bytes){key.data, key.size})
		    .data)
		records_put(c->state.records, retired_key(&key, id),
			    (struct bytes){NULL, 0});
}

/* Files from earlier clients do not prove the review. Its counts depend on the
 * register's history, so they are certified but not recounted. */
static void permit_missing_review(struct recount *c)
{
	struct governance_key key;

	governance_key_vote(&key, RECORD_REVIEW, c->proposal.number);

	const struct bytes name = {key.data, key.size};

	if (!records_has(c->state.records, name))
		records_put(c->state.records, name, (struct bytes){NULL, 0});
}

/* SPEC proofs 6.5. */
static bool texts_match(const struct recount *c, const json_t *texts,
			const json_t *tally)
{
	return (!texts || proposal_has_contents(&c->proposal, texts)) &&
	       (c->proposal.state != STATE_CANCELLED ||
		json_is_string(json_object_get(tally, "reason")));
}

static enum err check_ballots(struct recount *c, const json_t *contents)
{
	const struct proposal *p = &c->proposal;
	const struct hidden_records records = {&c->state, p, c->closed,
					       contents, c->parts};

	if (recount_check_binding(&c->has_proposer, &c->state, p, contents,
				  c->text) ||
	    recount_check_relations(&c->state, p, c->closed, c->text))
		return ERR_CHECK_FAILED;
	if (proposal_is_hidden(p) &&
	    recount_hidden(&c->verified, c->bulletin, &c->anonymous, &records,
			   c->text))
		return ERR_CHECK_FAILED;
	if (proposal_is_election(p) ? count_election(c, contents) : count(c))
		return ERR_CHECK_FAILED;
	return outcome_check(&(struct recounted_vote){p, c->decision,
						      c->own_ballots,
						      c->lacks_rules},
			     c->text);
}

/* SPEC proofs 6: the count does not depend on the reading, so a file may omit
 * it. */
static void put_reading(json_t *o, struct recount *c)
{
	const uint32_t epoch = c->proposal.snapshot_epoch;
	struct governance_key key;
	struct reading reading;

	governance_key_reading(&key, epoch);

	const struct bytes record = records_get(
		c->state.records, (struct bytes){key.data, key.size});

	if (record.data && !reading_record_read(&reading, epoch, record))
		json_put(o, "reading", reading_value(&reading));
}

static enum err conclude(struct recount *c, json_t **out, const json_t *texts)
{
	json_t *params =
		json_pack("{so}", "proposal", json_count(c->proposal.number));
	json_t *o, *contents = json_object();
	enum err e;

	rule_out_summary(c);
	permit_missing_review(c);
	o = expect_tally(&c->state, params, texts);
	expect_contents(contents, &c->state, &c->proposal, texts);
	if (!o || c->lacking || c->state.torn || c->state.unreadable)
		e = refute(c, "the vote record lacks part of the proposal");
	else if (!texts_match(c, texts, o) ||
		 !json_object_get(contents, "actions") ||
		 !json_is_string(json_object_get(contents, "description")))
		e = refute(c, "the texts in the vote record do not match the "
			      "certified proposal");
	else
		e = check_ballots(c, contents);
	json_decref(params);
	if (e) {
		json_decref(contents);
		json_decref(o);
		return e;
	}
	json_put(o, "id", json_hash(&c->proposal.id));
	json_put(o, "checkpoint_height", json_u64(c->state.height));
	json_put(o, "ballots", json_incref(c->ballots));
	json_put(o, "ratifies", json_ordinal(c->proposal.ratifies));
	json_object_update_new(o, contents);
	expect_token(o, &c->state, NULL);
	put_reading(o, c);
	if (c->verified)
		json_put(o, "verified", json_incref(c->verified));
	if (c->anonymous.count > 0)
		json_put(o, "plaintexts", anonymous_value(&c->anonymous));
	json_put(o, "outcome_recomputed",
		 json_boolean(outcome_was_decided(&c->proposal) &&
			      !c->lacks_rules));
	json_put_flag(o, "marks_recounted", c->marks != NULL);
	if (c->marks)
		json_put(o, "result",
			 json_count_result(&c->decision->rules,
					   c->decision->result));
	expect_labels(o, &c->proposal);
	election_put_support(o, &c->progress);
	json_put(o, "binding",
		 json_pack("{sbsb}", "id_verified", c->has_proposer,
			   "lacks_rules", c->lacks_rules));
	json_put(o, "certified",
		 binding_certified_facts(&c->proposal,
					 c->marks ? &c->progress : NULL, o));
	*out = o;
	return ERR_OK;
}

static void describe(const struct recount *c, json_t *tally, const json_t *file,
		     const struct recorded_vote *record,
		     const struct recount_subject *subject)
{
	const struct verified_vote vote = {record,
					   file,
					   tally,
					   &c->anonymous,
					   c->decision ? &c->progress : NULL,
					   c->decision};

	json_put(tally, "represented", report_represented(record));
	if (subject->cast)
		json_put(tally, "statuses",
			 ballot_statuses(subject->cast, record));
	if (subject->report)
		report_fill(subject->report, &vote);
}

/* Frees and nulls *tally after an error. */
static enum err check_voters(struct recount *c, json_t **tally,
			     const json_t *file,
			     const struct recount_subject *subject)
{
	const struct recorded_vote record = {&c->state,	 &c->proposal,
					     c->closed,	 c->ballots,
					     c->time_ms, json_object()};
	const enum err e =
		recount_signatures(*tally, &record, file, c->workers, c->text);

	if (e) {
		json_decref(*tally);
		*tally = NULL;
	} else {
		describe(c, *tally, file, &record, subject);
	}
	json_decref(record.signed_ballots);
	return e;
}

enum err recount_record(json_t **out, struct bulletin *bulletin,
			const json_t *file, const struct epoch_proofs *epochs,
			const struct recount_subject *subject,
			struct err_text *text)
{
	struct recount *c = mem_alloc(sizeof(*c));
	enum err e;

	genesis_init(&c->head);
	c->state = (struct proven){.records = json_object(),
				   .context = c,
				   .want = note_lack,
				   .whole_genesis = lack_genesis,
				   .genesis_hash = *subject->genesis,
				   .head = &c->head};
	c->epochs = epochs;
	c->bulletin = bulletin;
	c->parts = json_object_get(file, "parts");
	c->closed = json_object();
	c->ballots = json_array();
	c->text = text;
	c->workers = subject->workers
			     ? subject->workers
			     : signature_workers_start(
				       json_object_get(file, "signatures"),
				       subject->genesis);
	e = take_network(c, file);
	if (!e)
		e = take_proofs(c, json_object_get(file, "proofs"),
				subject->number);
	if (!e)
		e = take_thresholds(c);
	if (!e)
		e = take_closed(c, json_object_get(file, "closed"));
	if (!e)
		e = conclude(c, out, json_object_get(file, "texts"));
	if (!e)
		e = check_voters(c, out, file, subject);
	if (!subject->workers)
		signature_workers_free(c->workers);
	json_decref(c->state.records);
	json_decref(c->closed);
	json_decref(c->ballots);
	json_decref(c->verified);
	recount_marks_free(c->marks);
	free(c->anonymous.list);
	genesis_fini(&c->head);
	free(c);
	return e;
}
