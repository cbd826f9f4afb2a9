/* The life of a proposal, and what time brings. */
#include "governance/detectors/watch.h"
#include "governance/authority/thresholds.h"
#include "governance/proposals/dates.h"
#include "governance/voting/cast.h"

#include "governance/accounts/stake.h"
#include "governance/authority/protection.h"
#include "governance/authority/recent_ballots.h"
#include "governance/authority/roll.h"
#include "governance/authority/second_call.h"
#include "governance/authority/short_vote.h"
#include "governance/elections/counter.h"
#include "governance/elections/enact.h"
#include "governance/hidden/internal.h"
#include "governance/proposals/execute.h"
#include "governance/offices/offices.h"
#include "governance/meetings/meetings.h"
#include "governance/proposals/early_end.h"

uint64_t later(uint64_t time_ms, uint64_t by_ms)
{
	return time_ms > UINT64_MAX - by_ms ? UINT64_MAX : time_ms + by_ms;
}

uint64_t expected_ms(const struct governance_context *ctx)
{
	return ctx->clock_ms > ctx->time_ms ? ctx->clock_ms : ctx->time_ms;
}

void entry_made(struct governance *g, struct entry *e)
{
	struct governance_account *a = &g->accounts.list[e->p.proposer];

	e->made_before = a->last_made;
	a->last_made = e->p.number;
}

void entry_enlist(struct governance *g, const struct entry *e)
{
	struct governance_account *a = &g->accounts.list[e->p.proposer];

	if (e->p.conditions.meeting > 0)
		meetings_enlist(g, &e->p);
	else if (e->p.state == STATE_DRAFT)
		a->drafts++;
	if (proposal_is_open(&e->p) && e->p.ratifies == 0) {
		if (e->p.conditions.meeting == 0)
			a->open++;
		g->open++;
	}
	slots_enlist(g, &e->p);
	roll_note_proposal(g, &e->p);
	second_call_enlist(g, &e->p);
	index_add(g->index, &e->p, governance_turnout(g, &e->p));
}

void entry_delist(struct governance *g, const struct entry *e)
{
	struct governance_account *a = &g->accounts.list[e->p.proposer];

	if (e->p.conditions.meeting > 0)
		meetings_delist(g, &e->p);
	else if (e->p.state == STATE_DRAFT)
		a->drafts--;
	if (proposal_is_open(&e->p) && e->p.ratifies == 0) {
		if (e->p.conditions.meeting == 0)
			a->open--;
		g->open--;
	}
	slots_delist(g, &e->p);
	index_remove(g->index, &e->p);
}

void set_state(struct governance *g, struct entry *e, enum proposal_state to)
{
	const struct governance_event event = {
		.kind = EVENT_STATE,
		.proposal = e->p.number,
		.account = e->p.proposer,
		.from = e->p.state,
		.state = to,
	};

	assert(proposal_may_become(e->p.state, to));
	if (e->p.state == STATE_VOTING) {
		watch_ended(g, e, to != STATE_CANCELLED && to != STATE_EXPIRED);
		minutes_note_proxies(g, e);
		closing_note(g, e->p.number);
		accounts_release(&g->accounts, e->p.snapshot_height);
		power_vote_ended(g, e);
	}
	if (e->p.state == STATE_DECRYPTING || e->p.state == STATE_COUNTING)
		closing_note(g, e->p.number);
	entry_delist(g, e);
	e->p.state = to;
	entry_enlist(g, e);
	hidden_note_state(g, e);
	if (!proposal_needs_actions(&e->p))
		contents_drop(e);
	pending_proposal(g, e);
	event_add(g, &event);
}

void end_proposal(struct governance *g, struct entry *e, enum proposal_state to,
		  enum proposal_reason reason, uint64_t time_ms)
{
	e->p.reason = reason;
	e->p.ended_ms = time_ms;
	e->p.conditions.awaits_chair = false;
	set_state(g, e, to);
	e->p.on_chain = false;
	minutes_note_end(g, e);
	outcome_add(g, e);
	if (e->p.ratifies > 0)
		act_decided(g, e->p.ratifies);
	if (e->p.appeals > 0)
		appeal_ended(g, &e->p);
}

void submission_classify(const struct governance *g, struct entry *e)
{
	rules_from_params(&e->p.rules, &g->params, e->p.type);
	protection_classify(g, e, &e->p);
	thresholds_require(g, e, &e->p);
}

void submission_schedule(const struct governance *g, struct entry *e,
			 uint64_t time_ms)
{
	office_adapt_rules(g, e, &e->p);
	second_call_plan(g, e);
	second_call_halve(g, e, &e->p);
	slots_assign(g, e);
	appeal_adapt_rules(g, &e->p);
	e->p.least_stake =
		governance_param_global(&g->params, PARAM_PROPOSAL_MIN_STAKE);
	e->p.submitted_ms = time_ms;
	e->p.electorate_ms = electorate_time(g, e);
	e->p.voting_start_ms =
		later(time_ms, e->p.ratifies > 0 ? 0 : e->p.rules.delay_ms);
	dates_schedule(&e->p, &g->params,
		       e->p.starts_ms ? e->p.starts_ms : e->p.voting_start_ms);
	roll_prepare(g, e, &e->p);
	terms_adapt_rules(g, &e->p);
}

/* A forecast can break this, because it also takes actions that the type
 * forbids. */
static bool has_storable_thresholds(const struct proposal *p)
{
	return p->rules.further.count == 0 || thresholds_may_have_record(p);
}

void plan_voting(struct governance *g, struct entry *e, uint64_t time_ms)
{
	submission_classify(g, e);
	assert(has_storable_thresholds(&e->p));
	office_call(g, e);
	submission_schedule(g, e, time_ms);
	if (e->p.ratifies == 0 && e->p.conditions.run_off_of == 0 &&
	    e->p.conditions.meeting == 0 && !appeal_is_free(g, &e->p))
		deposit_lock(g, e);
	set_state(g, e, STATE_SUBMITTED);
	review_note_appeal(g, &e->p);
	outage_note_opening(g, e);
	watch_submitted(g, e);
	item_adopt(g, e);
}

void postpone_voting(struct governance *g, struct entry *e, uint64_t start_ms)
{
	struct proposal *p = &e->p;

	entry_delist(g, e);
	if (p->ends_ms > 0)
		p->ends_ms = later(p->ends_ms, start_ms - p->voting_start_ms);
	dates_schedule(p, &g->params, start_ms);
	entry_enlist(g, e);
	pending_proposal(g, e);
}

/* Deriving the rules of a large election costs far more than a slice of its
 * electorate's count, so it is not repeated for each slice. */
static bool continue_census(struct governance *g)
{
	const struct snapshot at = g->census.at;
	struct power_sum total;
	uint32_t outside;

	return at.height == g->advance.height &&
	       !electorate_count_some(g, &at, &total, &outside);
}

void opening_fix_rules(const struct governance *g, const struct entry *e,
		       struct proposal *p, uint64_t time_ms)
{
	rules_from_params(&p->rules, &g->params, p->type);
	protection_classify(g, e, p);
	thresholds_require(g, e, p);
	office_adapt_rules(g, e, p);
	second_call_halve(g, e, p);
	appeal_adapt_rules(g, p);
	dates_schedule(p, &g->params, time_ms);
	short_vote_open(p, &e->p);
	if (meeting_state_of(g, p) == MEETING_ANNOUNCED)
		p->rules.late_window_ms = 0;
	roll_prepare(g, e, p);
	terms_adapt_rules(g, p);
}

/* The snapshot: rules and totals as of this block, and its height, as of which
 * accounts are read from now on. The proposal stays due, and unchanged, until
 * its electorate has been counted. */
static void open_voting(struct governance *g, struct entry *e, uint64_t height,
			uint64_t time_ms)
{
	struct proposal p = e->p;
	struct snapshot snapshot;
	uint32_t outside;

	if (outage_postpone(g, e) || continue_census(g))
		return;
	opening_fix_rules(g, e, &p, time_ms);
	assert(has_storable_thresholds(&p));
	p.snapshot_height = height;
	p.snapshot_epoch = power_snapshot_epoch(g);
	proposal_snapshot(&snapshot, &p);
	if (!electorate_count_some(g, &snapshot, &p.total, &outside))
		return;
	roll_set_outside(&p, outside);
	if (privacy_is_too_large(p.privacy, p.total.voters)) {
		deposit_return(g, e);
		end_proposal(g, e, STATE_EXPIRED, REASON_TOO_MANY_MEMBERS,
			     time_ms);
		return;
	}

	const enum proposal_reason obstacle = nominations_close(g, e);

	if (obstacle) {
		deposit_return(g, e);
		end_proposal(g, e, STATE_CANCELLED, obstacle, time_ms);
		return;
	}
	if (shortlist_is_open(g, &e->p))
		return;
	/* Closing the nominations can change the list. */
	p.id = e->p.id;
	p.actions_hash = e->p.actions_hash;
	p.election = e->p.election;
	office_require_majority(g, &p);
	e->p = p;
	accounts_keep(&g->accounts, height, p.snapshot_epoch);
	g->opened++;
	g->globals_pending = true;
	set_state(g, e, STATE_VOTING);
	recent_ballots_open(g, e);
	watch_open(g, e);
	if (proposal_is_election(&e->p))
		counter_open(g, e);
	power_vote_opened(g, e);
}

static void end_vetoed(struct governance *g, struct entry *e, uint64_t time_ms)
{
	set_state(g, e, STATE_PASSED);
	deposit_burn(g, e, g->advance.height);
	end_proposal(g, e, STATE_CANCELLED, REASON_VETOED, time_ms);
}

/* What it decided waits for the timelock. */
static void queue(struct governance *g, struct entry *e, uint64_t time_ms)
{
	set_state(g, e, STATE_PASSED);
	e->p.execute_after_ms = later(time_ms, e->p.rules.timelock_ms);
	set_state(g, e, STATE_QUEUED);
}

void pass_vote(struct governance *g, struct entry *e, uint64_t lead,
	       uint64_t time_ms)
{
	if (is_vetoed(g, e)) {
		end_vetoed(g, e, time_ms);
		return;
	}
	if (review_begin(g, e, lead))
		return;
	if (entry_has_effect(e) && e->p.ratifies == 0) {
		queue(g, e, time_ms);
	} else {
		deposit_return(g, e);
		end_proposal(g, e, STATE_PASSED, REASON_NONE, time_ms);
	}
}

static void reject(struct governance *g, struct entry *e,
		   enum tally_verdict verdict, uint64_t time_ms)
{
	/* After an early end, supporters may not have had time to vote. */
	const struct tally best =
		early_end_closes(g, &g->params, &e->p)
			? tally_if_rest_chose(&e->p.tally, &e->p.total.power,
					      CHOICE_FOR)
			: tally_at_best(&e->p.tally);

	if (tally_is_far_below_quorum(&best, &e->p.rules, &e->p.total.power))
		deposit_burn(g, e, g->advance.height);
	else
		deposit_return(g, e);
	if (e->p.ratifies > 0)
		e->p.failure = act_revert(g, e, g->advance.height, time_ms);
	end_proposal(g, e, STATE_REJECTED, proposal_reason_of(verdict),
		     time_ms);
}

void decide_vote(struct governance *g, struct entry *e, uint64_t time_ms)
{
	struct tally_result result;

	governance_evaluate(g, &result, &e->p);
	if (!result.would_pass) {
		reject(g, e, result.verdict, time_ms);
	} else if (proposal_is_election(&e->p)) {
		set_state(g, e, STATE_COUNTING);
		counter_fix_terms(g, e);
		counter_add(g, e);
	} else {
		pass_vote(g, e, UINT64_MAX, time_ms);
	}
}

/* Decryption could reveal the choices of so few voters, and could not change
 * the outcome. */
static bool is_secret_below_quorum(const struct proposal *p)
{
	const struct tally best = tally_at_best(&p->tally);
	struct tally_result result;

	tally_evaluate(&result, &best, &p->rules, &p->total.power);
	return p->privacy == PRIVACY_SECRET &&
	       result.verdict == TALLY_BELOW_QUORUM;
}

static void close_voting(struct governance *g, struct entry *e,
			 uint64_t time_ms)
{
	if (roll_stops_closing(g, e) || short_vote_continue(g, e) ||
	    watch_closing(g, e))
		return;
	countdown_finish(g, &e->p);
	recent_ballots_close(g, e);
	office_end_candidacies(g, e);
	if (is_secret_below_quorum(&e->p))
		reject(g, e, TALLY_BELOW_QUORUM, time_ms);
	else if (proposal_is_hidden(&e->p) && e->ballots.count > 0)
		set_state(g, e, STATE_DECRYPTING);
	else
		decide_vote(g, e, time_ms);
}

void reject_count(struct governance *g, struct entry *e,
		  enum proposal_reason reason)
{
	deposit_return(g, e);
	end_proposal(g, e, STATE_REJECTED, reason, g->advance.time_ms);
}

/* The timelock is over. */
static void execute(struct governance *g, struct entry *e, uint64_t time_ms)
{
	const struct execution x = {.type = e->p.type,
				    .proposer = e->p.proposer,
				    .height = g->advance.height,
				    .time_ms = time_ms,
				    .decided = true};
	struct enactment effect;
	enum err err = enactment_of(&effect, g, e);

	assert(e->actions);
	if (office_is_superseded(g, e))
		err = ERR_OFFICE_CHANGED;
	if (!err && actions_need_chain(&effect.actions)) {
		err = chain_carry(g, e, time_ms);
		if (!err)
			return;
	} else if (!err) {
		err = execute_actions(g, &x, &effect.actions, NULL);
	}
	if (!err)
		seats_fill(g, e);
	e->p.failure = err;
	deposit_return(g, e);
	if (e->p.failure == ERR_OK)
		end_proposal(g, e, STATE_EXECUTED, REASON_NONE, time_ms);
	else
		end_proposal(g, e, STATE_EXECUTION_FAILED, REASON_EXECUTION,
			     time_ms);
}

/* Returns false if the due proposal was postponed or has ended instead. */
static bool is_executable(struct governance *g, struct entry *e)
{
	if (e->p.appeals == APPEAL_GENERAL)
		return general_appeal_undo_some(g, e);
	return !review_intervenes(g, e) && !handover_defer(g, e);
}

/* SPEC governance 7: what falls due, in the order (deadline, number). False
 * when nothing is. */
static bool do_next_due(struct governance *g)
{
	uint64_t time_ms = g->advance.time_ms;
	struct deadline due;
	struct entry *e;

	if (!slots_next_deadline(g, &due) || due.time_ms > time_ms)
		return false;
	e = entry_of(g, due.number);
	if (proposal_awaits_key(&e->p) ||
	    outage_deadline_ms(g, e, due.time_ms) > time_ms)
		return false;
	if (e->p.state == STATE_DRAFT)
		end_proposal(g, e, STATE_EXPIRED, REASON_DRAFT_EXPIRED,
			     time_ms);
	else if (e->p.state == STATE_SUBMITTED)
		open_voting(g, e, g->advance.height, time_ms);
	else if (e->p.state == STATE_VOTING)
		close_voting(g, e, time_ms);
	else if (is_executable(g, e))
		execute(g, e, time_ms);
	return true;
}

/* Several epochs may have gone by without a block. */
static void begin_turn(struct governance *g, uint64_t length_ms)
{
	uint64_t steps = (g->advance.time_ms - g->epoch_start_ms) / length_ms;

	g->epoch_start_ms += steps * length_ms;
	/* A hostile block time must not wrap. */
	if (steps > UINT32_MAX - g->accounts.epoch)
		steps = UINT32_MAX - g->accounts.epoch;
	if (steps == 0)
		return;
	params_turn(g);
	g->accounts.vote_min_stake =
		governance_param_global(&g->params, PARAM_VOTE_MIN_STAKE);
	accounts_turn_begin(&g->accounts, steps);
	g->advance.phase = ADVANCE_EPOCH;
}

static void end_turn(struct governance *g)
{
	const struct governance_event event = {
		.kind = EVENT_EPOCH,
		.amount = g->accounts.epoch,
	};

	g->globals_pending = true;
	event_add(g, &event);
	g->advance.phase = ADVANCE_MATURE;
}

void governance_resume(struct governance *g, uint64_t height, uint64_t time_ms)
{
	g->advance.height = height;
	g->advance.time_ms = time_ms;
}

void governance_advance(struct governance *g, uint64_t height, uint64_t time_ms)
{
	uint64_t length_ms =
		governance_param_global(&g->params, PARAM_EPOCH_MS);

	assert(time_ms > 0);
	work_finish(g);
	hidden_begin_block(g, time_ms);
	g->event_count = 0;
	g->advance.phase = ADVANCE_MATURE;
	g->advance.height = height;
	g->advance.time_ms = time_ms;
	g->advance.lots = 0;
	g->advance.matured = 0;
	g->accounts.matured_count = 0;
	validators_advance(g);
	anchors_advance(g);
	counter_begin_block(g);
	pages_advance(g);
	outage_advance(g);
	if (time_ms > g->epoch_start_ms &&
	    time_ms - g->epoch_start_ms >= length_ms)
		begin_turn(g, length_ms);
}

/* Lots are many and of little interest one by one: an event tells of all. */
static bool mature_one(struct governance *g)
{
	uint64_t amount = stake_mature_next(&g->accounts, g->advance.height,
					    g->advance.time_ms);
	const struct governance_event event = {
		.kind = EVENT_MATURED,
		.account = NO_ACCOUNT,
		.from = g->advance.lots,
		.amount = g->advance.matured,
	};

	if (amount > 0) {
		g->advance.lots++;
		g->advance.matured += amount;
		g->globals_pending = true;
		return true;
	}
	if (g->advance.lots > 0)
		event_add(g, &event);
	return false;
}

/* One step of the work that time brings. Returns its cost in units. */
static uint32_t advance_one(struct governance *g)
{
	uint32_t units;

	switch (g->advance.phase) {
	case ADVANCE_EPOCH:
		if (accounts_turn_some(&g->accounts, 1))
			end_turn(g);
		break;
	case ADVANCE_MATURE:
		if (mature_one(g))
			break;
		roll_begin_block(g);
		g->opening = g->accounts.total;
		g->accounts.opening = g->advance.height;
		g->advance.phase = ADVANCE_DUE;
		break;
	case ADVANCE_DUE:
		if (meetings_do_next_due(g) || halt_extend_some(g) ||
		    claims_begin(g) || outage_cancel_lost(g) ||
		    do_next_due(g) ||
		    acts_do_next_due(g, g->advance.height,
				     g->advance.time_ms) ||
		    register_do_next_due(g) ||
		    members_do_next_due(g, g->advance.time_ms) ||
		    withdrawals_do_next_due(g, g->advance.time_ms) ||
		    chain_batches_do_next_due(g, g->advance.time_ms) ||
		    closing_chains_do_next_due(g))
			break;
		units = hidden_work_some(g);
		if (units > 0)
			return units;
		if (counter_work_some(g))
			break;
		offices_end_roles(g);
		g->accounts.opening = 0;
		g->advance.phase = ADVANCE_DONE;
		break;
	case ADVANCE_DONE:
		break;
	}
	return 1;
}

bool governance_work(struct governance *g, uint32_t budget)
{
	while (g->advance.phase != ADVANCE_DONE && budget > 0) {
		const uint32_t units = advance_one(g);

		budget -= units < budget ? units : budget;
	}
	return g->advance.phase == ADVANCE_DONE && cast_some(g, &budget) &&
	       roles_end_some(g, budget);
}

void work_finish(struct governance *g)
{
	while (!governance_work(g, UINT32_MAX))
		continue;
}
