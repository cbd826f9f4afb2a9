#include "governance/internal.h"

#include "base/arena.h"
#include "governance/accounts/stake.h"
#include "governance/authority/thresholds.h"
#include "governance/elections/counter.h"
#include "governance/elections/progress.h"
#include "governance/members/records.h"
#include "governance/records/account_record.h"
#include "governance/records/runs.h"
#include "governance/voting/mark_store.h"
#include "governance/voting/marked.h"
#include "governance/offices/offices.h"
#include "governance/hidden/internal.h"
#include "governance/meetings/meetings.h"

#include <stdlib.h>
#include <string.h>

/* Records come in the order of their keys: accounts, ballots, carried,
 * delegations, globals, public keys, proposals, reasons, texts. Ballots wait
 * here for their proposal. */
struct loaded_ballot {
	/* All open ballots wait at once: `pending` holds the position. */
	struct governance_ballot ballot;
	uint64_t tokens;
	uint64_t reputation;
};

/* Separate from the ballot, so that ordinary ballots need no space for it. */
struct loaded_marks {
	size_t offset; /* in mark_bytes */
	uint32_t size;
	uint32_t position;
};

struct loaded_hidden {
	struct hidden_ballot ballot;
	uint32_t position;
};

struct loaded_carried {
	struct power power;
	uint32_t account;
};

struct load {
	struct runs ballots; /* of struct loaded_ballot */
	struct runs carried; /* of struct loaded_carried */
	struct runs marks;   /* of struct loaded_marks */
	struct runs hidden;  /* of struct loaded_hidden */
	struct runs further; /* of struct further_thresholds */
	uint8_t *mark_bytes; /* Owned. */
	size_t mark_bytes_size;
	uint8_t globals[GLOBALS_RECORD_BYTES];
	size_t globals_size;
	bool has_globals;
	bool has_params;
	bool has_settings;
	uint32_t public_keys;
	uint32_t texts;
	uint32_t with_actions; /* proposals that must have that record */
	uint32_t actions;
	uint32_t watches;
	bool has_funnels;
	struct governance_key last;
};

void load_fini(struct governance *g)
{
	if (g->load) {
		runs_fini(&g->load->ballots);
		runs_fini(&g->load->carried);
		runs_fini(&g->load->marks);
		runs_fini(&g->load->hidden);
		runs_fini(&g->load->further);
		free(g->load->mark_bytes);
	}
	free(g->load);
	g->load = NULL;
}

static enum err damaged(struct err_text *text, const char *what)
{
	return err_set(text, ERR_DATA_DAMAGED, "governance state: %s", what);
}

static enum err load_account(struct governance *g, struct reader *key,
			     struct bytes value, struct err_text *text)
{
	uint32_t index = read_u32(key);

	if (!reader_done(key) || index != g->accounts.count ||
	    index == LIMIT_ACCOUNTS)
		return damaged(text, "an account is missing");
	if (account_record_load(&g->accounts, value) != ERR_OK)
		return damaged(text, "an account record is invalid");
	edges_make_room(&g->edges, g->accounts.count);
	return ERR_OK;
}

static void load_marks(struct load *l, uint32_t number,
		       const struct ballot_record *record)
{
	struct loaded_marks *m = runs_add(&l->marks, number, sizeof(*m));

	m->offset = l->mark_bytes_size;
	m->size = (uint32_t)record->marks.size;
	m->position = record->position;
	l->mark_bytes_size += m->size;
	l->mark_bytes = mem_grow(l->mark_bytes, m->offset, l->mark_bytes_size);
	memcpy(l->mark_bytes + m->offset, record->marks.data, m->size);
}

static void load_encrypted(struct load *l, uint32_t number,
			   const struct ballot_record *record)
{
	struct loaded_hidden *h = runs_add(&l->hidden, number, sizeof(*h));

	h->position = record->position;
	h->ballot = (struct hidden_ballot){.tokens = record->tokens,
					   .reputation = record->reputation,
					   .signer = record->signer,
					   .spoiled = record->spoiled};
	memcpy(&h->ballot.encrypted, record->encrypted.data,
	       record->encrypted.size);
}

static enum err load_ballot(struct governance *g, struct reader *key,
			    struct bytes value, struct err_text *text)
{
	struct ballot_record record;
	struct loaded_ballot *b;
	uint32_t number = read_u32(key), account = read_u32(key);

	if (!reader_done(key) || account >= g->accounts.count)
		return damaged(text, "a ballot refers to an unknown account");
	if (ballot_record_read(&record, value) != ERR_OK ||
	    (record.encrypted.size > 0 && record.signer >= g->accounts.count))
		return damaged(text, "a ballot record is invalid");
	b = runs_add(&g->load->ballots, number, sizeof(*b));
	memset(b, 0, sizeof(*b));
	b->ballot.pending = record.position;
	b->tokens = record.tokens;
	b->reputation = record.reputation;
	ballot_set(&b->ballot, account, record.choice, record.changes);
	b->ballot.nonce = record.nonce;
	b->ballot.height = record.height;
	if (record.marks.size > 0)
		load_marks(g->load, number, &record);
	if (record.encrypted.size > 0)
		load_encrypted(g->load, number, &record);
	ballot_enlist(g, account);
	if (g->accounts.list[account].first_vote == 0)
		g->accounts.list[account].first_vote = number;
	return ERR_OK;
}

static enum err load_carried(struct governance *g, struct reader *key,
			     struct bytes value, struct err_text *text)
{
	struct loaded_carried *c;
	uint32_t number = read_u32(key), account = read_u32(key);

	c = runs_add(&g->load->carried, number, sizeof(*c));
	c->account = account;
	if (!reader_done(key) ||
	    carried_record_read(&c->power, value) != ERR_OK)
		return damaged(text,
			       "a record of delegated voting power is invalid");
	return ERR_OK;
}

/* May the account have both, alive? */
static bool clash(const struct edge *a, const struct edge *b)
{
	if (a->kind != b->kind || !edge_is_alive(a) || !edge_is_alive(b))
		return false;
	if (a->kind == DELEGATION_CONDITIONAL)
		return (a->types & b->types) != 0;
	return a->kind == DELEGATION_FULL || a->target == b->target;
}

/* How many a snapshot sees that is the first to see this one. */
static uint32_t count_seen(const struct edges_record *r,
			   const struct edge *first)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < r->count; i++)
		count += r->edge[i].from <= first->from &&
			 first->from < r->edge[i].until;
	return count;
}

static bool are_possible(const struct governance *g, uint32_t principal,
			 const struct edges_record *r)
{
	for (uint32_t i = 0; i < r->count; i++) {
		const struct edge *edge = &r->edge[i];

		if (edge->target == principal ||
		    (edge->target >= g->accounts.count &&
		     edge->target != EDGE_NOBODY) ||
		    count_seen(r, edge) > LIMIT_DELEGATIONS)
			return false;
		for (uint32_t k = 0; k < i; k++)
			if (clash(edge, &r->edge[k]))
				return false;
	}
	return true;
}

static enum err load_edges(struct governance *g, struct reader *key,
			   struct bytes value, struct err_text *text)
{
	struct edges_record record;
	uint32_t account = read_u32(key);

	if (!reader_done(key) || account >= g->accounts.count)
		return damaged(
			text,
			"a delegation record refers to an unknown account");
	if (edges_record_read(&record, value) != ERR_OK)
		return damaged(text, "a delegation record is invalid");
	if (!are_possible(g, account, &record))
		return damaged(text, "the delegations are inconsistent");
	for (uint32_t i = 0; i < record.count; i++) {
		record.edge[i].principal = account;
		edges_add(&g->edges, &record.edge[i]);
	}
	edges_set_serial(&g->edges, account, record.last_serial);
	entrust_do(g, account);
	g->edges.owner[account].change_epoch = record.change_epoch;
	g->edges.owner[account].changes = record.changes;
	return ERR_OK;
}

/* Kept as bytes; load_finish compares them with those of the state read. What
 * cannot be found in other records is taken now: every account is there, and
 * proposals come next. */
static enum err load_globals(struct governance *g, struct reader *key,
			     struct bytes value, struct err_text *text)
{
	struct reader r;

	if (!reader_done(key) ||
	    (value.size != GLOBALS_RECORD_BYTES &&
	     value.size != GLOBALS_RECORD_BYTES - sizeof(g->roll.count)))
		return damaged(text, "the record of global values is invalid");
	memcpy(g->load->globals, value.data, value.size);
	g->load->globals_size = value.size;
	g->load->has_globals = true;
	reader_init(&r, value.data, value.size);
	globals_record_take(&r, g);
	if (!accounts_recount(&g->accounts, &g->stake))
		return damaged(text, "an account is from a future epoch, or "
				     "the account totals exceed their limits");
	if (g->treasury > LIMIT_STAKE_TOTAL - g->stake)
		return damaged(text, "the total stake exceeds its limit");
	g->stake += g->treasury;
	return ERR_OK;
}

static enum err load_supplement(struct governance *g, struct reader *key,
				struct bytes value, struct err_text *text)
{
	if (!reader_done(key) ||
	    !params_supplement_read(&g->params, &g->settings, value))
		return damaged(text, "the parameter supplement is invalid");
	return ERR_OK;
}

static enum err load_params(struct governance *g, struct reader *key,
			    struct bytes value, struct err_text *text)
{
	if (!reader_done(key) ||
	    !params_record_read(&g->params, &g->settings, value) ||
	    governance_params_check(&g->params, NULL))
		return damaged(text, "the parameter record is invalid");
	g->accounts.vote_min_stake =
		governance_param_global(&g->params, PARAM_VOTE_MIN_STAKE);
	g->load->has_params = true;
	return ERR_OK;
}

static enum err load_settings(struct governance *g, struct reader *key,
			      struct bytes value, struct err_text *text)
{
	if (!reader_done(key) || !settings_record_read(&g->settings, value) ||
	    g->settings.awarded_epoch > g->accounts.epoch)
		return damaged(text, "the settings record is invalid");
	g->load->has_settings = true;
	return ERR_OK;
}

static enum err load_public_key(struct governance *g, struct reader *key,
				struct bytes value, struct err_text *text)
{
	struct public_key public_key;
	struct reader r;
	uint32_t index, expected;

	read_copy(key, public_key.b, sizeof(public_key.b));
	reader_init(&r, value.data, value.size);
	index = read_u32(&r);
	if (reader_done(key) && reader_done(&r) &&
	    !accounts_find(&g->accounts, &expected, &public_key) &&
	    power_load_key(g, &public_key, index))
		return ERR_OK;
	if (!reader_done(key) || !reader_done(&r) ||
	    !accounts_find(&g->accounts, &expected, &public_key) ||
	    index != expected)
		return damaged(text, "a public key does not match its account");
	g->load->public_keys++;
	return ERR_OK;
}

static int compare_position(const void *a, const void *b)
{
	const struct loaded_ballot *x = a, *y = b;

	return (x->ballot.pending > y->ballot.pending) -
	       (x->ballot.pending < y->ballot.pending);
}

/* What the ballot says its account had; while the vote is open the register
 * must say the same. */
static bool take_power(const struct governance *g, struct power *out,
		       const struct loaded_ballot *b, const struct proposal *p)
{
	struct power power;

	out->tokens = b->tokens;
	out->quadratic = power_quadratic(b->tokens);
	out->reputation = b->reputation;
	/* power_load_finish checks the ballots of holders. */
	if (p->state != STATE_VOTING || governance_token(g))
		return true;
	return accounts_power_in(&g->accounts, b->ballot.account, p, &power) &&
	       power.tokens == b->tokens && power.reputation == b->reputation;
}

/* Take the proposal's ballots back in the order in which they were cast. */
static bool take_ballots(struct governance *g, struct entry *e,
			 const struct run *run, struct tally *sum)
{
	struct loaded_ballot *list = run->list;

	if (run->count > 0) {
		qsort(list, run->count, sizeof(*list), compare_position);
		ballots_reserve(&e->ballots, run->count);
	}
	for (uint32_t i = 0; i < run->count; i++) {
		const struct governance_ballot *b = &list[i].ballot;
		struct power power;

		if (b->pending != i || !take_power(g, &power, &list[i], &e->p))
			return false;
		ballots_add(&e->ballots, b)->pending = 0;
		voters_add(&e->carry.voters, b->account);
		tally_add(sum, b->choice, &power);
	}
	return true;
}

/* Call after take_ballots, which sorts the ballots and checks their positions.
 */
static void take_marks(struct load *l, struct entry *e,
		       const struct loaded_ballot *ballots)
{
	const struct run run = runs_take(&l->marks, e->p.number);
	const struct loaded_marks *list = run.list;

	for (uint32_t i = 0; i < run.count; i++) {
		const struct loaded_marks *m = &list[i];
		const struct loaded_ballot *b = &ballots[m->position];
		const struct bytes marks = {l->mark_bytes + m->offset, m->size};
		const struct power own = {b->tokens, power_quadratic(b->tokens),
					  b->reputation};

		mark_store_set(&e->ballots.marks, m->position, marks, &own);
	}
	free(run.list);
}

/* Call after take_ballots. Either all ballots of a vote are encrypted, or none.
 */
static bool take_encrypted(struct load *l, struct entry *e)
{
	const struct run run = runs_take(&l->hidden, e->p.number);
	const struct loaded_hidden *list = run.list;
	const bool fits =
		run.count == (proposal_is_hidden(&e->p) ? e->ballots.count : 0);

	if (fits && run.count > 0)
		e->ballots.hidden = mem_grow(
			NULL, 0, run.count * sizeof(*e->ballots.hidden));
	for (uint32_t i = 0; fits && i < run.count; i++)
		e->ballots.hidden[list[i].position] = list[i].ballot;
	free(run.list);
	return fits;
}

/* Only who voted carries. */
static bool take_carried(struct entry *e, const struct run *run,
			 struct tally *sum)
{
	static const struct power nothing = {0};
	const struct loaded_carried *list = run->list;

	for (uint32_t i = 0; i < run->count; i++) {
		const struct loaded_carried *c = &list[i];
		const struct governance_ballot *ballot =
			ballots_find(&e->ballots, c->account);
		struct carried *held;

		if (!ballot)
			return false;
		held = carry_add(&e->carry, c->account);
		held->power = c->power;
		carrier_changed(e, held);
		tally_carry(sum, &e->p.rules, &e->p.total.power,
			    (enum choice)ballot->choice, &nothing, &c->power);
	}
	return true;
}

/* Nobody voted with power that the snapshot did not have. */
static bool is_part_of(const struct governance *g, const struct tally *t,
		       const struct power_sum *total)
{
	struct power_sum cast = {0};

	for (size_t i = 0; i < RECORDED_CHOICES; i++) {
		power_add(&cast.power, &t->choice[i].power);
		cast.voters += t->choice[i].voters;
	}
	if (governance_token(g))
		return cast.power.tokens <= total->power.tokens;
	return cast.power.tokens <= total->power.tokens &&
	       cast.power.quadratic <= total->power.quadratic &&
	       cast.power.reputation <= total->power.reputation &&
	       cast.voters <= total->voters;
}

/* Its tally has voters whose ballots are not here. closed_are_whole sees to it
 * that the record which says why has come. */
static bool seems_closed(const struct entry *e)
{
	return tally_voters(&e->p.tally) > 0 && e->ballots.count == 0;
}

/* parts_load_finish compares such a tally with the plaintexts. */
static bool counts_plaintexts(const struct proposal *p)
{
	return p->privacy == PRIVACY_SECRET && p->state == STATE_COUNTING;
}

/* See that ballots and what is carried add up to its tally. */
static bool take_tally(struct governance *g, struct entry *e)
{
	struct run ballots = runs_take(&g->load->ballots, e->p.number);
	struct run carried = runs_take(&g->load->carried, e->p.number);
	struct tally sum = {0};
	bool good = take_ballots(g, e, &ballots, &sum) &&
		    take_encrypted(g->load, e) &&
		    take_carried(e, &carried, &sum) &&
		    (seems_closed(e) || counts_plaintexts(&e->p) ||
		     tally_is_same(&sum, &e->p.tally)) &&
		    is_part_of(g, &e->p.tally, &e->p.total);

	if (good)
		take_marks(g->load, e, ballots.list);
	free(ballots.list);
	free(carried.list);
	return good;
}

static bool is_consistent(const struct governance *g, const struct proposal *p)
{
	struct hash id;

	proposal_compute_id(&id, &g->genesis, governance_proposer_key(g, p), p);
	if (!hash_equal(&id, &p->id) || !contents_is_consistent(p))
		return false;
	if (p->on_chain && p->state != STATE_QUEUED)
		return false;
	switch (p->state) {
	case STATE_VOTING:
		if (p->snapshot_epoch > g->accounts.epoch)
			return false;
		/* fall through */
	case STATE_DRAFT:
	case STATE_SUBMITTED:
		return p->reason == REASON_NONE && p->ended_ms == 0 &&
		       proposal_deadline_ms(p) > 0;
	case STATE_DECRYPTING:
	case STATE_COUNTING:
		return p->reason == REASON_NONE && p->ended_ms == 0;
	case STATE_QUEUED:
		return p->reason == REASON_NONE && p->ended_ms == 0 &&
		       p->execute_after_ms > 0 &&
		       (p->action_count > 0 ||
			review_is_waiting(governance_review(g, p->number), p));
	case STATE_PASSED:
	case STATE_EXECUTED:
		return p->reason == REASON_NONE && p->ended_ms > 0;
	case STATE_EXECUTION_FAILED:
		return p->reason == REASON_EXECUTION && p->ended_ms > 0;
	case STATE_REJECTED:
	case STATE_CANCELLED:
	case STATE_EXPIRED:
		break;
	}
	return p->reason != REASON_NONE && p->ended_ms > 0;
}

static uint32_t count_ordinary_open(const struct governance *g)
{
	uint32_t open = g->open;

	for (size_t i = 0; i < SLOT_ORDINARY; i++)
		open -= g->slots[i].voting + g->slots[i].queue.count;
	return open;
}

static enum err load_thresholds(struct governance *g, struct reader *key,
				struct bytes value, struct err_text *text)
{
	struct further_thresholds *further =
		runs_add(&g->load->further, read_u32(key), sizeof(*further));

	if (!reader_done(key) || !thresholds_record_read(further, value))
		return damaged(text, "the thresholds of a vote are invalid");
	return ERR_OK;
}

/* Returns whether the proposal has the record. */
static bool take_thresholds(struct load *l, struct proposal *p)
{
	if (!thresholds_may_have_record(p))
		return false;

	const struct run run = runs_take(&l->further, p->number);

	if (run.count > 0)
		p->rules.further = *(struct further_thresholds *)run.list;
	free(run.list);
	return run.count > 0;
}

static enum err load_proposal(struct governance *g, struct reader *key,
			      struct bytes value, struct err_text *text)
{
	struct entry *e;
	struct proposal p;
	uint32_t number = read_u32(key);

	if (!reader_done(key) || number != g->entry_count + 1)
		return damaged(text, "a proposal is missing");
	if (proposal_record_read(&p, number, value) != ERR_OK)
		return damaged(text, "a proposal record is invalid");
	if (p.proposer >= g->accounts.count || !is_consistent(g, &p))
		return damaged(text, "a proposal record is inconsistent");
	e = entry_add(g);
	e->has_thresholds_record = take_thresholds(g->load, &p);
	e->p = p;
	if (p.ratifies == 0)
		entry_made(g, e);
	if (p.state == STATE_VOTING)
		accounts_keep(&g->accounts, p.snapshot_height,
			      p.snapshot_epoch);
	if (!take_tally(g, e))
		return damaged(text, "ballots do not add up to their tally");
	if (proposal_was_opened(&p))
		g->opened++;
	if (p.submitted_ms > 0)
		watchers_add_submitted(&g->watchers, e);
	if (p.action_count > 0)
		g->load->with_actions++;
	e->passing = p.state == STATE_VOTING &&
		     tally_would_pass(&p.tally, &p.rules, &p.total.power);
	g->accounts.list[p.proposer].locked += p.deposit;
	if (p.appeals == APPEAL_GENERAL)
		g->roll.general_appeal = e->p.number;
	entry_enlist(g, e);
	if (p.deposit > LIMIT_STAKE_TOTAL ||
	    stake_held(&g->accounts.list[p.proposer]) <
		    g->accounts.list[p.proposer].locked)
		return damaged(text,
			       "a deposit exceeds the stake of its proposer");
	if (count_ordinary_open(g) > LIMIT_PROPOSALS_OPEN ||
	    g->accounts.list[p.proposer].drafts > LIMIT_DRAFTS_MAX)
		return damaged(text,
			       "the number of proposals exceeds its limit");
	return ERR_OK;
}

static enum err load_reason(struct governance *g, struct reader *key,
			    struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));
	struct bytes reason;

	if (!reader_done(key) || !e || e->p.state != STATE_CANCELLED ||
	    e->p.reason == REASON_VETOED)
		return damaged(text, "a cancellation reason refers to a "
				     "proposal that was not cancelled");
	if (reason_record_read(&reason, value) != ERR_OK || reason.size == 0)
		return damaged(text, "a cancellation reason is invalid");
	entry_texts_set_reason(&e->texts, reason);
	return ERR_OK;
}

static enum err load_act(struct governance *g, struct reader *key,
			 struct bytes value, struct err_text *text)
{
	if (read_u32(key) != g->acts.count + 1 || !reader_done(key))
		return damaged(text, "a council act is missing");
	if (!act_record_load(g, value))
		return damaged(text, "a council act is invalid");
	return ERR_OK;
}

static enum err load_register_act(struct governance *g, struct reader *key,
				  struct bytes value, struct err_text *text)
{
	if (read_u32(key) != g->roll.count + 1 || !reader_done(key))
		return damaged(text,
			       "an act of the membership register is missing");
	if (!register_load_act(g, value))
		return damaged(text,
			       "an act of the membership register is invalid");
	return ERR_OK;
}

static enum err load_registrars(struct governance *g, struct reader *key,
				struct bytes value, struct err_text *text)
{
	if (!reader_done(key) || !register_load_registrars(g, value))
		return damaged(text, "the record of the registrars is invalid");
	return ERR_OK;
}

static enum err load_named_trustees(struct governance *g, struct reader *key,
				    struct bytes value, struct err_text *text)
{
	if (!reader_done(key) || !named_trustees_load(g, value))
		return damaged(text,
			       "the record of the named trustees is invalid");
	return ERR_OK;
}

static enum err load_veto(struct governance *g, struct reader *key,
			  struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));
	uint32_t account = read_u32(key);
	struct bytes reason;
	uint8_t place;

	if (!reader_done(key) || !e || e->p.state == STATE_DRAFT ||
	    account >= g->accounts.count)
		return damaged(
			text,
			"a veto refers to an unknown proposal or account");
	if (veto_record_read(&place, &reason, value) != ERR_OK ||
	    (e->vetoes.read >> place & 1) != 0)
		return damaged(text, "a veto record is invalid");
	e->vetoes.read |= UINT64_C(1) << place;
	e->vetoes.account[place] = account;
	e->vetoes.count++;
	g->vetoes++;
	return ERR_OK;
}

/* Each proposal gets its title from its texts or from their summary. */
static void take_title(struct governance *g, struct entry *e)
{
	e->watching.title = title_skeleton(
		(struct bytes){e->texts.title, e->texts.title_size});
	submissions_title(&g->watchers.submissions, e->p.number,
			  e->watching.title);
	g->load->texts++;
}

static enum err load_texts(struct governance *g, struct reader *key,
			   struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));
	struct bytes title, description;
	struct hash hash;

	if (!reader_done(key) || !e)
		return damaged(text,
			       "a proposal text refers to an unknown proposal");
	if (texts_record_read(&title, &description, value) != ERR_OK)
		return damaged(text, "a proposal text record is invalid");
	proposal_text_hash(&hash, title, description);
	if (!hash_equal(&hash, &e->p.text_hash))
		return damaged(text,
			       "a proposal text does not match its proposal");
	entry_texts_set_title(&e->texts, title);
	take_title(g, e);
	return ERR_OK;
}

static enum err load_texts_summary(struct governance *g, struct reader *key,
				   struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));

	if (!reader_done(key) || !e || !texts_summary_load(e, value))
		return damaged(text,
			       "the summary of a proposal's texts is invalid");
	take_title(g, e);
	if (e->p.action_count > 0 && !proposal_needs_actions(&e->p))
		g->load->actions++;
	return ERR_OK;
}

static enum err load_anchors_summary(struct governance *g, struct reader *key,
				     struct bytes value, struct err_text *text)
{
	const uint32_t page = read_u32(key);

	if (!reader_done(key) || !anchors_summary_load(g, page, value))
		return damaged(text,
			       "the summary of a page of anchors is invalid");
	return ERR_OK;
}

static enum err load_actions(struct governance *g, struct reader *key,
			     struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));

	if (!reader_done(key) || !e)
		return damaged(
			text,
			"a list of actions refers to an unknown proposal");
	if (!contents_load(e, value))
		return damaged(text,
			       "a list of actions does not match its proposal");
	if (e->p.action_count > 0)
		g->load->actions++;
	return ERR_OK;
}

static enum err load_watch(struct governance *g, struct reader *key,
			   struct bytes value, struct err_text *text)
{
	uint32_t number = read_u32(key);
	struct entry *e = entry_of(g, number);

	if (reader_done(key) && number == 0) {
		g->load->has_funnels = true;
		return funnels_record_read(g, &g->watchers.funnels, value);
	}
	if (!reader_done(key) || !e || e->p.snapshot_height == 0)
		return damaged(
			text,
			"a detector record refers to a vote that never opened");
	if (watch_record_read(g, e, value) != ERR_OK)
		return damaged(text,
			       "the detector record of a vote is invalid");
	g->load->watches++;
	return ERR_OK;
}

static enum err load_closed(struct governance *g, struct reader *key,
			    struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));

	if (!reader_done(key) || !e || !closed_record_load(g, e, value))
		return damaged(text, "the record of a closed vote is invalid");
	return ERR_OK;
}

static enum err load_voters(struct governance *g, struct reader *key,
			    struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));
	uint32_t page = read_u32(key);

	if (!reader_done(key) || !e || !voters_record_load(g, e, page, value))
		return damaged(text,
			       "the voter list of a closed vote is invalid");
	return ERR_OK;
}

static enum err load_progress(struct governance *g, struct reader *key,
			      struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));

	if (!reader_done(key) || !e || !counter_load(g, e, value))
		return damaged(text,
			       "the progress record of an election is invalid");
	return ERR_OK;
}

static enum err load_trustees(struct governance *g, struct reader *key,
			      struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));

	if (!reader_done(key) || !e || !hidden_load(g, e, value))
		return damaged(
			text,
			"the trustees' record of a hidden vote is invalid");
	return ERR_OK;
}

static enum err load_part(struct governance *g, struct reader *key,
			  struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));
	const uint32_t index = read_u32(key);

	if (!reader_done(key) || !e || !parts_load(e, index, value))
		return damaged(text, "a part of a secret vote is invalid");
	return ERR_OK;
}

static enum err load_part_hashes(struct governance *g, struct reader *key,
				 struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));

	if (!reader_done(key) || !e || !parts_load_hashes(e, value))
		return damaged(
			text,
			"the hashes of a secret vote's parts are invalid");
	return ERR_OK;
}

static enum err load_count_terms(struct governance *g, struct reader *key,
				 struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));

	if (!reader_done(key) || !e || !e->progress ||
	    !count_terms_read(e->progress, &e->p.id, value))
		return damaged(text,
			       "the terms of an election's count are invalid");
	return ERR_OK;
}

static enum err load_minutes(struct governance *g, struct reader *key,
			     struct bytes value, struct err_text *text)
{
	struct entry *e = entry_of(g, read_u32(key));

	if (!reader_done(key) || !e || e->p.state == STATE_DRAFT ||
	    proposal_is_open(&e->p))
		return damaged(text,
			       "minutes refer to a vote that has not ended");
	e->minutes = minutes_record_read(value, g->accounts.count);
	return e->minutes ? ERR_OK
			  : damaged(text, "a minutes record is invalid");
}

static enum err load_office(struct governance *g, struct reader *key,
			    struct bytes value, struct err_text *text)
{
	const uint32_t slot = read_u32(key);

	if (!reader_done(key) || !office_load(g, slot, value))
		return damaged(text, "the record of an office is invalid");
	return ERR_OK;
}

static enum err load_replays(struct governance *g, struct reader *key,
			     struct bytes value, struct err_text *text)
{
	if (!reader_done(key) ||
	    replays_record_read(g, &g->watchers.replays, value) != ERR_OK)
		return damaged(text, "the counts of reused nonces are invalid");
	return ERR_OK;
}

static enum err load_alert(struct governance *g, struct reader *key,
			   struct bytes value, struct err_text *text)
{
	uint32_t number = read_u32(key);
	struct alert alert;

	if (!reader_done(key) || number != g->watchers.alert_count + 1)
		return damaged(text, "an alert is missing");
	if (alert_record_read(&alert, number, value) != ERR_OK ||
	    alert.proposal > g->entry_count)
		return damaged(text, "an alert record is invalid");
	for (uint8_t i = 0; i < alert.account_count; i++)
		if (alert.account[i] >= g->accounts.count)
			return damaged(text,
				       "an alert refers to an unknown account");
	if (alert.kind == DETECT_PAYLOAD && alert.proposal > 0)
		entry_of(g, alert.proposal)->watching.payload_told = true;
	watchers_add_alert(&g->watchers, &alert);
	return ERR_OK;
}

static enum err load_chain(struct governance *g, struct reader *key,
			   struct bytes value, struct err_text *text)
{
	if (!chain_record_load(g, key->data[0], key, value))
		return damaged(text, "an EVM chain record is invalid");
	return ERR_OK;
}

static enum err load_candidate(struct governance *g, struct reader *key,
			       struct bytes value, struct err_text *text)
{
	uint32_t account = read_u32(key);

	if (!reader_done(key) || !candidate_record_load(g, account, value))
		return damaged(text,
			       "a validator declaration record is invalid");
	return ERR_OK;
}

static enum err load_offence(struct governance *g, struct reader *key,
			     struct bytes value, struct err_text *text)
{
	uint32_t account = read_u32(key);

	if (!reader_done(key) || !offence_record_load(g, account, value))
		return damaged(text, "a validator offence record is invalid");
	return ERR_OK;
}

static enum err load_term(struct governance *g, struct reader *key,
			  struct bytes value, struct err_text *text)
{
	uint32_t epoch = read_u32(key);

	if (!reader_done(key) || !term_record_load(g, epoch, value))
		return damaged(text,
			       "the validator set of an epoch is invalid");
	return ERR_OK;
}

static enum err load_presence(struct governance *g, struct reader *key,
			      struct bytes value, struct err_text *text)
{
	if (!reader_done(key) || !validators_record_load(g, value))
		return damaged(text,
			       "the validator activity record is invalid");
	return ERR_OK;
}

static bool is_ascending(struct governance *g, struct bytes key)
{
	struct governance_key *last = &g->load->last;
	size_t common = key.size < last->size ? key.size : last->size;
	int order;

	if (key.size == 0 || key.size > sizeof(last->data))
		return false;
	order = memcmp(key.data, last->data, common);
	if (order < 0 || (order == 0 && key.size <= last->size))
		return false;
	memcpy(last->data, key.data, key.size);
	last->size = key.size;
	return true;
}

enum err governance_load(struct governance *g, struct bytes key,
			 struct bytes value, struct err_text *text)
{
	static enum err (*const loaders[])(struct governance *, struct reader *,
					   struct bytes, struct err_text *) = {
		[RECORD_ACCOUNT] = load_account,
		[RECORD_BALLOT] = load_ballot,
		[RECORD_CARRIED] = load_carried,
		[RECORD_CLOSED] = load_closed,
		[RECORD_VOTERS] = load_voters,
		[RECORD_TRUSTEES] = load_trustees,
		[RECORD_PART] = load_part,
		[RECORD_PART_HASHES] = load_part_hashes,
		[RECORD_PROGRESS] = load_progress,
		[RECORD_COUNT_TERMS] = load_count_terms,
		[RECORD_OFFICE] = load_office,
		[RECORD_HOLDER] = power_load,
		[RECORD_READING] = power_load,
		[RECORD_POWER_PAGE] = power_load,
		[RECORD_POWER_STATUS] = power_load,
		[RECORD_EDGES] = load_edges,
		[RECORD_SUPPLEMENT] = load_supplement,
		[RECORD_PARAMS] = load_params,
		[RECORD_GLOBALS] = load_globals,
		[RECORD_PUBLIC_KEY] = load_public_key,
		[RECORD_PROPOSAL] = load_proposal,
		[RECORD_THRESHOLDS] = load_thresholds,
		[RECORD_REVIEW] = review_load,
		[RECORD_RECENT] = review_load,
		[RECORD_ACT] = load_act,
		[RECORD_REGISTER_ACT] = load_register_act,
		[RECORD_MEETING] = meeting_load,
		[RECORD_ITEM_TERMS] = item_terms_load,
		[RECORD_GAP] = gap_record_load,
		[RECORD_ROLL] = roll_record_load,
		[RECORD_REGISTRARS] = load_registrars,
		[RECORD_NAMED] = load_named_trustees,
		[RECORD_REASON] = load_reason,
		[RECORD_SETTINGS] = load_settings,
		[RECORD_REPLAYS] = load_replays,
		[RECORD_VETO] = load_veto,
		[RECORD_MINUTES] = load_minutes,
		[RECORD_WATCH] = load_watch,
		[RECORD_TEXTS] = load_texts,
		[RECORD_ACTIONS] = load_actions,
		[RECORD_ALERT] = load_alert,
		[RECORD_CHAIN_BATCH] = load_chain,
		[RECORD_CHAIN] = load_chain,
		[RECORD_OUTCOME] = load_chain,
		[RECORD_WITHDRAWAL] = load_chain,
		[RECORD_LINK] = load_chain,
		[RECORD_ANCHOR] = load_chain,
		[RECORD_CHAIN_DEPOSIT] = load_chain,
		[RECORD_CANDIDATE] = load_candidate,
		[RECORD_ROTATION] = load_chain,
		[RECORD_CLAIM] = load_chain,
		[RECORD_TERM] = load_term,
		[RECORD_OFFENCE] = load_offence,
		[RECORD_PRESENCE] = load_presence,
		[RECORD_ANCHORS_SUMMARY] = load_anchors_summary,
		[RECORD_TEXTS_SUMMARY] = load_texts_summary,
	};
	struct reader r;

	if (!g->load)
		g->load = mem_alloc(sizeof(*g->load));
	if (!governance_owns_key(key) || !is_ascending(g, key))
		return damaged(text, "a record key is unknown or out of order");
	reader_init(&r, key.data, key.size);
	return loaders[read_u8(&r)](g, &r, value, text);
}

static bool vetoes_are_whole(const struct governance *g)
{
	for (uint32_t i = 0; i < g->entry_count; i++) {
		const struct vetoes *v = &g->entries[i].vetoes;

		if (v->read != (UINT64_C(1) << v->count) - 1)
			return false;
	}
	return true;
}

enum err governance_load_finish(struct governance *g, struct err_text *text)
{
	uint8_t globals[GLOBALS_RECORD_BYTES];
	const struct load *l = g->load;
	struct writer w;

	writer_init(&w, globals, sizeof(globals));
	globals_record_write(&w, g);
	assert(!w.bad);
	if (!l || !l->has_globals)
		return damaged(text, "the record of global values is missing");
	if (l->globals_size != w.size ||
	    memcmp(l->globals, globals, w.size) != 0)
		return damaged(text, "the global values do not match the other "
				     "records or this network");
	if (!l->has_params || !l->has_settings)
		return damaged(text, "parameters or settings are missing");
	if (l->public_keys != g->accounts.key_count)
		return damaged(text, "a public key is missing");
	if (l->watches != g->opened || !watchers_are_whole(g))
		return damaged(text,
			       "the detector record of a vote is missing");
	if (l->has_funnels != (g->edges.principals > 0))
		return damaged(text, "counts of delegations are missing");
	if (l->texts != g->entry_count)
		return damaged(text, "a proposal text is missing");
	if (!vetoes_are_whole(g))
		return damaged(text, "a veto is missing");
	if (l->actions != l->with_actions)
		return damaged(text, "the actions of a proposal are missing");
	if (!counter_load_finish(g))
		return damaged(text,
			       "the progress record of an election is missing");
	if (!hidden_load_finish(g))
		return damaged(text,
			       "the records of a hidden vote are incomplete");
	if (!chains_load_finish(g))
		return damaged(text, "the EVM chain records are inconsistent");
	if (!g->validators.begun &&
	    (g->validators.count > 1 || g->validators.vacant))
		return damaged(text,
			       "the validator activity record is missing");
	if (runs_left(&l->ballots) > 0 || runs_left(&l->carried) > 0)
		return damaged(text, "some ballots belong to no proposal");
	if (runs_left(&l->further) > 0)
		return damaged(text, "some thresholds belong to no proposal");
	if (!closed_are_whole(g))
		return damaged(text, "ballots do not add up to their tally");
	if (!marked_are_valid(g))
		return damaged(text,
			       "the marks of a ballot do not fit its proposal");
	if (!register_is_whole(g) || !roll_record_fits(g))
		return damaged(text, "the membership records are inconsistent");
	if (!reviews_fit(g))
		return damaged(text, "the reviews of votes are inconsistent");
	if (!meetings_fit(g))
		return damaged(text,
			       "the records of meetings are inconsistent");
	if (!power_load_finish(g))
		return damaged(text,
			       "the records of token power are inconsistent");
	watchers_resume(g);
	for (uint32_t i = 0; i < g->accounts.count; i++)
		roles_review(g, i);
	g->keys_flushed = g->accounts.count;
	g->globals_pending = false;
	g->params_pending = false;
	g->settings_pending = false;
	g->validators.flushed = g->validators.count + g->validators.vacant;
	load_fini(g);
	return ERR_OK;
}
