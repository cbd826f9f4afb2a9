#include "governance/authority/forecast.h"

#include "governance/authority/protection.h"
#include "governance/authority/review.h"
#include "governance/authority/roll.h"
#include "governance/authority/short_vote.h"
#include "governance/hidden/internal.h"
#include "governance/hidden/privacy.h"
#include "governance/meetings/meetings.h"
#include "governance/offices/offices.h"
#include "governance/proposals/dates.h"

#include <stdlib.h>
#include <string.h>

/* The search for a retry date reads every account in each step, and anybody can
 * request it, so a large community gets fewer steps and a later date. */
#define RETRY_STEPS_MAX 10U
#define RETRY_READS_MAX (RETRY_STEPS_MAX * 4096U)
/* People enter dates without seconds. */
#define RETRY_UNIT_MS (60 * MS_SECOND)

const char *vote_obstacle_name(uint32_t obstacle)
{
	static const char *const NAMES[] = {
		[VOTE_OBSTACLE_TOO_MANY_MEMBERS] = "too_many_members",
		[VOTE_OBSTACLE_NO_SEAT] = "no_seat",
		[VOTE_OBSTACLE_ROLL_DOUBLES] = "roll_doubles",
		[VOTE_OBSTACLE_QUORUM] = "quorum",
		[VOTE_OBSTACLE_VETOED] = "vetoed",
		[VOTE_OBSTACLE_ROLL_DOUBLES_LATER] = "roll_doubles_later",
	};

	return obstacle < sizeof(NAMES) / sizeof(*NAMES) ? NAMES[obstacle]
							 : NULL;
}

static uint64_t latest_of(uint64_t a_ms, uint64_t b_ms)
{
	return a_ms > b_ms ? a_ms : b_ms;
}

/* ---- The future state ---- */

/* A shallow copy of the state. It borrows all memory of the present state,
 * except for the records that a planned submission adds or changes. */
struct future {
	const struct governance *present;
	struct governance g;
	struct office offices[OFFICES_MAX];
	struct meeting meeting;
	struct entry entry;
};

static struct future *future_new(const struct governance *g)
{
	struct future *x = mem_take(sizeof(*x));

	x->present = g;
	x->g = *g;
	return x;
}

/* Decided parameters take effect with the next governance epoch. */
static void params_at(struct governance_params *out, const struct governance *g,
		      uint64_t time_ms)
{
	uint64_t next_epoch_ms = 0;

	governance_epoch(g, &next_epoch_ms);
	*out = g->params;
	if (time_ms >= next_epoch_ms)
		settings_pending_params(out, &g->params, &g->settings);
}

static void future_set_time(struct future *x, uint64_t time_ms)
{
	x->g.advance.time_ms = latest_of(time_ms, x->present->advance.time_ms);
	params_at(&x->g.params, x->present, time_ms);
}

/* The planned meeting is the only meeting of the future state. */
static void future_announce(struct future *x, struct vote_forecast *f,
			    const struct vote_plan *plan)
{
	const struct item_plan item = {plan->type, plan->text_hash,
				       plan->actions, plan->starts_ms};

	f->terms = item_plan_terms(&x->g, &item);
	f->awaited = item_plan_awaited(&x->g, &item);
	x->meeting = (struct meeting){
		.number = 1,
		.state = MEETING_ANNOUNCED,
		.starts_ms = plan->starts_ms,
		.ends_ms = later(plan->starts_ms, MEETING_WINDOW_MAX_MS),
		.item_count = 1,
		.items = {x->entry.p.number},
		.has_terms = rule_applies(&x->g, PROTOCOL_MEETING_TERMS),
		.terms = {f->terms},
	};
	x->g.meetings.list = &x->meeting;
	x->g.meetings.count = 1;
	x->entry.p.conditions.meeting = 1;
	x->entry.p.conditions.awaits_chair = true;
}

static void describe_plan(struct entry *e, const struct governance *g,
			  const struct vote_plan *plan)
{
	*e = (struct entry){.p = {.number = g->entry_count + 1,
				  .type = plan->type,
				  .privacy = plan->privacy,
				  .starts_ms = plan->starts_ms,
				  .ends_ms = plan->ends_ms}};
	contents_sketch(e, &plan->actions);
	if (e->p.appeals != APPEAL_RESULT)
		return;
	e->p.conditions.contests = plan->actions.list->appeal_result.proposal;

	const struct review *review =
		governance_review(g, e->p.conditions.contests);

	if (review)
		e->p.conditions.ballots_needed = review_ballots_needed(review);
}

/* The caller frees the result with future_free. */
static struct future *future_submit(struct vote_forecast *f,
				    const struct governance *g,
				    const struct vote_plan *plan,
				    uint64_t now_ms)
{
	struct future *x = future_new(g);

	future_set_time(x, now_ms);
	describe_plan(&x->entry, g, plan);
	if (plan->is_item)
		future_announce(x, f, plan);
	x->g.offices = memcpy(x->offices, g->offices, sizeof(x->offices));
	submission_classify(&x->g, &x->entry);
	office_plan_call(&x->g, x->offices, &x->entry);
	submission_schedule(&x->g, &x->entry, x->g.advance.time_ms);
	x->entry.p.state = STATE_SUBMITTED;
	return x;
}

static void future_free(struct future **x)
{
	contents_drop(&(*x)->entry);
	free(*x);
	*x = NULL;
}

/* ---- The opening ---- */

static void open_at(struct vote_forecast *f, struct future *x,
		    const struct entry *e, uint64_t opens_ms)
{
	struct entry due = *e;

	future_set_time(x, opens_ms);
	/* Only an item without terms has halvings, until the chair opens it. */
	if (e->p.conditions.awaits_chair)
		due.p.conditions.quorum_halvings = 0;
	f->vote = due.p;
	opening_fix_rules(&x->g, &due, &f->vote, x->g.advance.time_ms);
	if (scope_is_empty(&x->g, &f->vote))
		f->obstacle = VOTE_OBSTACLE_NO_SEAT;
}

/* Too many candidates for a hidden ballot begin a shortlisting period. */
static void open_submitted(struct vote_forecast *f, struct future *x,
			   const struct entry *e, uint64_t opens_ms)
{
	open_at(f, x, e, opens_ms);
	if (e->p.election.office == OFFICE_NONE || f->obstacle)
		return;

	const uint32_t candidates = nominations_count(&x->g, e);
	struct entry postponed = *e;

	f->lacks_candidates = candidates == 0;
	if (candidates <= privacy_options_max(e))
		return;

	const uint64_t period_ms = shortlist_period_ms(&x->g, &e->p);

	if (e->p.ends_ms > 0)
		postponed.p.ends_ms = later(e->p.ends_ms, period_ms);
	open_at(f, x, &postponed, later(x->g.advance.time_ms, period_ms));
}

/* ---- The voters ---- */

static bool can_vote(const struct proposal *p, const struct eligibility *e)
{
	if (e->verdict == VOTER_NEEDS_LINK)
		return proposal_is_list_vote(p);
	return e->counts && e->verdict != VOTER_ON_PROBATION;
}

static void note_refusal(struct vote_forecast *f, const struct governance *g,
			 uint32_t account, enum voter_verdict verdict)
{
	const uint32_t before = f->on_probation + f->new_keys;

	if (verdict == VOTER_KEY_TOO_NEW)
		f->new_keys++;
	else if (verdict == VOTER_MUST_ACCEPT)
		f->without_access += eligibility_kind(&f->vote) != VOTE_ROLL;
	else if (verdict == VOTER_ADMITTED ||
		 !eligibility_is_listed(g, account))
		return;
	else if (verdict == VOTER_ON_PROBATION)
		f->on_probation++;
	else
		f->without_access += member_is_invitation(g, account);
	if (f->on_probation + f->new_keys > before &&
	    before < FORECAST_REFUSED_MAX)
		f->refused[f->refused_count++] = account;
}

static uint32_t highest_quorum(const struct proposal *p)
{
	uint32_t highest = 0;

	for (uint32_t i = 0; i <= p->rules.further.count; i++) {
		const struct rules set = rules_of_set(&p->rules, i);
		struct tally_result result;

		tally_evaluate(&result, &p->tally, &set, &p->total.power);
		if (result.quorum_required > highest)
			highest = (uint32_t)result.quorum_required;
	}
	return highest;
}

/* Returns whether the vote passes if everybody who can vote supports it. */
static bool count_voters(struct vote_forecast *f, const struct governance *g)
{
	struct proposal *p = &f->vote;
	const struct snapshot at = eligibility_snapshot(g, p);
	struct tally best = {0};
	uint32_t outside = 0;
	uint32_t entering = 0;

	p->total = (struct power_sum){0};
	for (uint32_t i = 0; i < g->accounts.count; i++) {
		struct power power;
		const enum base_place place =
			eligibility_place(g, &at, i, &power);
		const struct eligibility e =
			eligibility_of(g, p, i, KEY_CURRENT);

		note_refusal(f, g, i, e.verdict);
		if (place == NOT_IN_TOTAL)
			continue;
		power_add(&p->total.power, &power);
		p->total.voters++;
		outside += place == OUTSIDE_BASE;
		if (!can_vote(p, &e))
			continue;
		tally_add(&best, CHOICE_FOR, &power);
		entering += place == OUTSIDE_BASE;
		f->voters++;
	}
	roll_set_outside(p, outside - entering);

	const bool passes = tally_would_pass(&best, &p->rules, &p->total.power);

	roll_set_outside(p, outside);
	f->base = p->total.voters - outside;
	f->quorum = highest_quorum(p);
	if (short_vote_needs_attendance(p))
		f->attendance = (uint32_t)short_vote_quorum(p, f->base);
	return passes;
}

/* ---- The end ---- */

static bool is_cancelled_at(struct future *x, const struct proposal *p,
			    uint64_t time_ms)
{
	future_set_time(x, time_ms);
	return roll_would_cancel(&x->g, p);
}

/* The earliest end that the chair can choose, or the regular end. */
static uint64_t chair_end_ms(const struct governance *g,
			     const struct proposal *p)
{
	const struct meeting *m = meeting_of(g, p->conditions.meeting);
	const uint64_t end_ms =
		later(p->voting_start_ms,
		      dates_bounds(&g->params, p->type).voting_min_ms);

	return m && m->state == MEETING_ANNOUNCED && end_ms <= m->ends_ms
		       ? latest_of(end_ms, g->advance.time_ms)
		       : p->voting_end_ms;
}

/* The end without further ballots, before the detectors run. */
static uint64_t continued_end_ms(const struct governance *g,
				 const struct proposal *p)
{
	const bool continues =
		short_vote_needs_attendance(p) &&
		!(proposal_was_opened(p) && short_vote_is_attended(g, p));

	return later(p->voting_end_ms,
		     continues ? p->conditions.continuation_ms : 0);
}

/* The end without further ballots, unless the roll doubles first. */
static uint64_t unattended_end_ms(const struct governance *g,
				  const struct proposal *p)
{
	struct proposal due = *p;
	struct governance_params params;

	due.voting_end_ms = continued_end_ms(g, p);
	due.rules.voting_ms =
		later(p->rules.voting_ms, due.voting_end_ms - p->voting_end_ms);

	const uint64_t delayed_ms = vote_delayed_end_ms(&due);

	if (p->state != STATE_VOTING || delayed_ms == due.voting_end_ms)
		return due.voting_end_ms;
	params_at(&params, g, due.voting_end_ms);
	return watch_would_delay(g, entry_of(g, p->number), &params)
		       ? delayed_ms
		       : due.voting_end_ms;
}

uint64_t forecast_end_ms(const struct governance *g, const struct proposal *p)
{
	assert(p->state == STATE_VOTING);

	uint64_t end_ms = unattended_end_ms(g, p);

	if (end_ms == p->voting_end_ms || eligibility_kind(p) != VOTE_ROLL)
		return end_ms;

	const uint64_t continued_ms = continued_end_ms(g, p);
	struct future *x = future_new(g);

	if (is_cancelled_at(x, p, p->voting_end_ms))
		end_ms = p->voting_end_ms;
	else if (continued_ms > p->voting_end_ms && continued_ms < end_ms &&
		 is_cancelled_at(x, p, continued_ms))
		end_ms = continued_ms;
	free(x);
	return end_ms;
}

static enum vote_obstacle growth_obstacle(const struct vote_forecast *f,
					  struct future *x)
{
	const struct proposal *p = &f->vote;
	const uint64_t early_ms = chair_end_ms(&x->g, p);
	const uint64_t late_ms = unattended_end_ms(x->present, p);
	const bool on_time = is_cancelled_at(x, p, p->voting_end_ms);

	if (!on_time &&
	    (late_ms == p->voting_end_ms || !is_cancelled_at(x, p, late_ms)))
		return VOTE_OBSTACLE_NONE;
	if ((!on_time &&
	     (proposal_was_opened(p) || f->voters >= f->attendance)) ||
	    (early_ms < p->voting_end_ms && !is_cancelled_at(x, p, early_ms)))
		return VOTE_OBSTACLE_ROLL_DOUBLES_LATER;
	return VOTE_OBSTACLE_ROLL_DOUBLES;
}

/* Call at the time of the opening. */
static void examine(struct vote_forecast *f, struct future *x)
{
	if (!governance_counts_heads(x->present)) {
		f->vote.total = *governance_total(x->present);
		return;
	}

	const bool passes = count_voters(f, &x->g);

	if (privacy_is_too_large(f->vote.privacy, f->vote.total.voters))
		f->obstacle = VOTE_OBSTACLE_TOO_MANY_MEMBERS;
	if (f->obstacle)
		return;
	f->obstacle = growth_obstacle(f, x);
	if (!passes && f->obstacle != VOTE_OBSTACLE_ROLL_DOUBLES)
		f->obstacle = VOTE_OBSTACLE_QUORUM;
}

/* ---- Pending changes ---- */

/* The end of an appeal releases the roll, and a rejected ratification reverts
 * an act. Any other vote changes nothing unless it passes. */
static bool may_change_state(const struct governance *g,
			     const struct proposal *p)
{
	struct tally_result result;

	if (p->appeals > 0 || p->ratifies > 0)
		return true;
	if (p->on_chain || p->action_count == 0 ||
	    (p->conditions.is_protected && !p->conditions.is_on_authority))
		return false;
	if (!proposal_is_open(p) || proposal_is_hidden(p))
		return tally_voters(&p->tally) > 0;
	governance_evaluate(g, &result, p);
	return result.would_pass;
}

static bool has_pending_decision(const struct governance *g, uint32_t except,
				 uint64_t until_ms)
{
	const struct index_query query = {
		.order = ORDER_NUMBER,
		.states = 1U << STATE_SUBMITTED | 1U << STATE_VOTING |
			  1U << STATE_DECRYPTING | 1U << STATE_COUNTING |
			  1U << STATE_QUEUED,
	};
	struct index_place at = {0};
	struct index_walk walk;

	index_begin(&walk, g->index, &query, &at);
	while (index_next(&walk, &at)) {
		const struct proposal *p = governance_proposal(g, at.number);

		if (at.number != except && p->voting_end_ms <= until_ms &&
		    may_change_state(g, p))
			return true;
	}
	return false;
}

static bool is_due_by(const struct deadlines *all, uint64_t until_ms)
{
	struct deadline first;

	return deadlines_first(all, &first) && first.time_ms <= until_ms;
}

static bool has_pending_act(const struct governance *g, uint64_t until_ms)
{
	const struct deadlines *acts = &g->roll.deadlines;

	for (uint32_t i = 0; i < acts->count; i++)
		if (acts->heap[i].time_ms <= until_ms &&
		    register_act_of(g, acts->heap[i].number)->state ==
			    REGISTER_DELAYED)
			return true;
	return roles_may_change_by(g, until_ms) ||
	       is_due_by(&g->acts.deadlines, until_ms);
}

static bool is_provisional(const struct governance *g, const struct proposal *p)
{
	/* After the opening, only a roll vote depends on the state. */
	const uint64_t until_ms = eligibility_kind(p) == VOTE_ROLL
					  ? unattended_end_ms(g, p)
					  : p->voting_start_ms;

	if (proposal_was_opened(p) && eligibility_kind(p) != VOTE_ROLL)
		return false;
	return g->settings.change[PARAM_MEMBERS_PROTECTION].pending ||
	       slots_keep_waiting(g, p) || has_pending_act(g, until_ms) ||
	       has_pending_decision(g, p->number, until_ms);
}

/* ---- Plans ---- */

/* Returns the item that the plan would only make more private, or 0. */
static uint32_t forecast_once(struct vote_forecast *f,
			      const struct governance *g,
			      const struct vote_plan *plan, uint64_t now_ms)
{
	*f = (struct vote_forecast){0};

	struct future *x = future_submit(f, g, plan, now_ms);
	const struct proposal *item =
		plan->is_item ? NULL : item_continued_by(g, &x->entry.p);

	open_at(f, x, &x->entry, x->entry.p.voting_start_ms);
	examine(f, x);
	future_free(&x);
	return item ? item->number : 0;
}

static bool is_clear_after(const struct governance *g,
			   const struct vote_plan *plan, uint64_t now_ms,
			   uint64_t wait_ms)
{
	struct vote_plan moved = *plan;
	struct vote_forecast f;

	if (plan->starts_ms > 0)
		moved.starts_ms = later(plan->starts_ms, wait_ms);
	if (plan->ends_ms > 0)
		moved.ends_ms = later(plan->ends_ms, wait_ms);
	forecast_once(&f, g, &moved, later(now_ms, wait_ms));
	return f.obstacle == VOTE_OBSTACLE_NONE;
}

/* The roll stops growing once today's members have completed their probation.
 */
static uint64_t find_retry_ms(const struct governance *g,
			      const struct vote_plan *plan, uint64_t now_ms,
			      uint64_t opens_ms)
{
	const uint64_t settled_ms = roll_entry_ms(g, now_ms);
	uint64_t blocked_ms = 0;
	uint64_t clear_ms = settled_ms - opens_ms;

	if (settled_ms <= opens_ms ||
	    !is_clear_after(g, plan, now_ms, clear_ms))
		return 0;
	for (uint64_t step = 1; step <= RETRY_STEPS_MAX &&
				step * g->accounts.count <= RETRY_READS_MAX;
	     step++) {
		const uint64_t wait_ms =
			blocked_ms + (clear_ms - blocked_ms) / 2;

		if (is_clear_after(g, plan, now_ms, wait_ms))
			clear_ms = wait_ms;
		else
			blocked_ms = wait_ms;
	}
	return later(opens_ms + clear_ms, RETRY_UNIT_MS - 1) / RETRY_UNIT_MS *
	       RETRY_UNIT_MS;
}

/* If waiting does not help, a vote must miss its quorum before a second call or
 * a second meeting can lower it. */
static bool leads_to_second_call(const struct vote_forecast *f)
{
	const struct proposal *p = &f->vote;

	return f->retry_ms == 0 &&
	       (p->conditions.call_subject > 0 ||
		(p->conditions.meeting > 0 && proposal_is_list_vote(p)));
}

/* An appeal has a deadline, and its submission already delays what it contests.
 * A dismissal or a resignation at the meeting can still vacate a seat. */
static bool is_blocked(const struct vote_forecast *f)
{
	if (f->is_provisional || f->vote.type == TYPE_EMERGENCY ||
	    f->vote.appeals > 0)
		return false;
	return f->awaited > 0 || f->obstacle == VOTE_OBSTACLE_ROLL_DOUBLES ||
	       f->obstacle == VOTE_OBSTACLE_TOO_MANY_MEMBERS ||
	       (f->obstacle == VOTE_OBSTACLE_QUORUM &&
		!leads_to_second_call(f));
}

static void forecast_submitted(struct vote_forecast *out,
			       const struct governance *g,
			       const struct proposal *p, uint64_t now_ms)
{
	const struct entry *e = entry_of(g, p->number);
	const struct item_terms *terms = meeting_item_terms(g, p);
	struct future *x = NULL;

	*out = (struct vote_forecast){.vote = *p};
	if (terms)
		out->terms = *terms;
	if (p->state == STATE_SUBMITTED) {
		x = future_new(g);
		open_submitted(out, x, e,
			       latest_of(p->voting_start_ms, now_ms));
		examine(out, x);
	} else if (eligibility_kind(p) == VOTE_ROLL) {
		x = future_new(g);
		future_set_time(x, now_ms);
		out->obstacle = growth_obstacle(out, x);
	}
	if (!out->obstacle && is_vetoed(g, e))
		out->obstacle = VOTE_OBSTACLE_VETOED;
	out->is_provisional = is_provisional(g, &out->vote);
	free(x);
}

void forecast_plan(struct vote_forecast *out, const struct governance *g,
		   const struct vote_plan *plan, uint64_t now_ms)
{
	const uint32_t item = forecast_once(out, g, plan, now_ms);

	if (item > 0) {
		forecast_submitted(out, g, governance_proposal(g, item),
				   now_ms);
		out->lacks_candidates = false;
		return;
	}
	out->is_provisional = is_provisional(g, &out->vote);
	if (out->obstacle)
		out->retry_ms = find_retry_ms(g, plan, now_ms,
					      out->vote.voting_start_ms);
	out->is_blocked = is_blocked(out);
}

void forecast_proposal(struct vote_forecast *out, const struct governance *g,
		       const struct proposal *p, uint64_t now_ms)
{
	struct action storage[ACTIONS_MAX];
	struct vote_plan plan = {.type = p->type,
				 .privacy = p->privacy,
				 .text_hash = p->text_hash,
				 .starts_ms = p->starts_ms,
				 .ends_ms = p->ends_ms,
				 .is_item = p->conditions.meeting > 0};

	if (p->state != STATE_DRAFT) {
		forecast_submitted(out, g, p, now_ms);
		return;
	}
	contents_actions(entry_of(g, p->number), &plan.actions, storage);
	forecast_plan(out, g, &plan, now_ms);
}

struct rules forecast_rules(const struct governance *g,
			    const struct vote_plan *plan)
{
	struct vote_forecast f = {0};
	struct future *x = future_submit(&f, g, plan, g->advance.time_ms);

	open_at(&f, x, &x->entry, x->entry.p.voting_start_ms);
	future_free(&x);
	return f.vote.rules;
}

void forecast_opening(struct vote_forecast *out, const struct governance *g,
		      const struct proposal *p, uint64_t opens_ms)
{
	struct future *x = future_new(g);

	*out = (struct vote_forecast){0};
	open_submitted(out, x, entry_of(g, p->number), opens_ms);
	free(x);
}
