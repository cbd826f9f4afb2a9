#include "governance/authority/roll.h"

#include "governance/authority/eligibility.h"
#include "governance/authority/protection.h"
#include "governance/internal.h"
#include "governance/meetings/meetings.h"

#include <string.h>

/* A flood of appeals can keep an appeal in their queue for years. */
#define HOLD_MAX_MS (60 * MS_DAY)

static uint64_t probation_ms(const struct governance *g)
{
	return governance_param_global(&g->params, PARAM_REGISTER_PROBATION_MS);
}

/* ---- Founding: SPEC authority 2.3 ---- */

void roll_found(struct governance *g)
{
	struct roll_state *s = &g->roll_state;

	if (!protection_applies(g))
		return;
	s->protected_ms = g->accounts.listed_after_ms = 1;
	s->is_pending = true;
	if (g->accounts.total.voters != 1)
		return;
	s->founding_end_ms = ROLL_AWAITS_INVITE;
	while (!g->accounts.list[s->founder].eligible)
		s->founder++;
}

bool roll_is_founding(const struct governance *g)
{
	return g->advance.time_ms < g->roll_state.founding_end_ms;
}

uint32_t roll_founder(const struct governance *g)
{
	const uint32_t founder = g->roll_state.founder;

	return roll_is_founding(g) && !member_has_departed(g, founder)
		       ? founder
		       : NO_ACCOUNT;
}

void roll_note_invite(struct governance *g)
{
	struct roll_state *s = &g->roll_state;

	if (!roll_is_founding(g))
		return;
	if (s->founding_end_ms == ROLL_AWAITS_INVITE)
		s->founding_end_ms = later(g->advance.time_ms, probation_ms(g));
	g->accounts.founding_count = g->accounts.count;
	s->is_pending = true;
}

/* ---- Halts ---- */

static uint64_t earlier(uint64_t time_ms, uint64_t by_ms)
{
	return time_ms > by_ms ? time_ms - by_ms : 1;
}

static uint64_t halt_end_ms(const struct roll_halt *h)
{
	return h->since_ms + h->length_ms;
}

/* Whether a gap restarted the probation of a change from that time. */
static bool is_restarted(const struct governance *g, uint64_t changed_ms)
{
	return changed_ms >= g->gap.probation_from_ms &&
	       changed_ms < g->gap.last.until_ms;
}

/* The start of a period that ends at `time_ms`, not counting halts. */
static uint64_t period_start_ms(const struct governance *g, uint64_t time_ms,
				uint64_t period_ms)
{
	uint64_t start_ms = earlier(time_ms, period_ms);

	for (uint32_t i = g->roll_state.halt_count; i > 0; i--) {
		const struct roll_halt *h = &g->roll_state.halts[i - 1];

		if (h->since_ms < time_ms && halt_end_ms(h) > start_ms)
			start_ms = earlier(start_ms, h->length_ms);
	}
	return is_restarted(g, start_ms) ? g->gap.probation_from_ms : start_ms;
}

static uint64_t period_end_ms(const struct governance *g, uint64_t changed_ms,
			      uint64_t period_ms)
{
	const struct roll_state *s = &g->roll_state;
	const uint64_t start_ms =
		is_restarted(g, changed_ms) ? g->gap.last.until_ms : changed_ms;
	uint64_t end_ms = later(start_ms, period_ms);

	for (uint32_t i = 0; i < s->halt_count; i++) {
		const struct roll_halt *h = &s->halts[i];
		const uint64_t from_ms =
			h->since_ms > start_ms ? h->since_ms : start_ms;

		if (halt_end_ms(h) > from_ms && h->since_ms <= end_ms)
			end_ms = later(end_ms, halt_end_ms(h) - from_ms);
	}
	return end_ms;
}

uint64_t roll_probation_before(const struct governance *g, uint64_t time_ms)
{
	return period_start_ms(g, time_ms, probation_ms(g));
}

uint64_t roll_appeal_period_before(const struct governance *g, uint64_t time_ms)
{
	return period_start_ms(
		g, time_ms,
		governance_param_global(&g->params, PARAM_REGISTER_APPEAL_MS));
}

static uint64_t earliest_cutoff_ms(const struct governance *g, uint64_t time_ms)
{
	return period_start_ms(g, time_ms, probation_ms(g) + HOLD_MAX_MS);
}

static uint64_t gap_after(const struct roll_halt *h)
{
	return h[1].since_ms - halt_end_ms(h);
}

/* Merging moves a halt to a later time, so it shortens no running probation. */
static void forget_halt(struct governance *g, uint64_t now_ms)
{
	struct roll_state *s = &g->roll_state;
	struct roll_halt *h = s->halts;
	uint32_t at = 0;

	if (halt_end_ms(h) > earliest_cutoff_ms(g, now_ms)) {
		for (uint32_t i = 1; i + 1 < s->halt_count; i++)
			if (gap_after(&h[i]) < gap_after(&h[at]))
				at = i;
		h[at + 1].since_ms -= h[at].length_ms;
		h[at + 1].length_ms += h[at].length_ms;
	}
	s->halt_count--;
	memmove(&h[at], &h[at + 1], (s->halt_count - at) * sizeof(*h));
}

void roll_note_halt(struct governance *g, uint64_t since_ms, uint64_t length_ms)
{
	struct roll_state *s = &g->roll_state;

	if (s->protected_ms == 0)
		return;
	if (s->halt_count == ROLL_HALTS_MAX)
		forget_halt(g, since_ms);
	assert(s->halt_count < ROLL_HALTS_MAX);
	s->halts[s->halt_count++] = (struct roll_halt){since_ms, length_ms};
	s->is_pending = true;
}

/* ---- Appeals ---- */

void roll_note_proposal(struct governance *g, const struct proposal *p)
{
	struct deadlines *holds = &g->roll_state.holds;

	if (p->conditions.holds_roll_ms > 0 && p->ended_ms == 0)
		deadlines_set(holds, p->number, p->conditions.holds_roll_ms);
	else
		deadlines_clear(holds, p->number);
}

static uint64_t first_hold_ms(const struct governance *g)
{
	struct deadline first;

	return deadlines_first(&g->roll_state.holds, &first) ? first.time_ms
							     : UINT64_MAX;
}

/* A snapshot does not see the effect of an appeal that its own block executes,
 * so that appeal still holds the roll during the block's due work. */
static uint64_t held_from_ms(const struct governance *g)
{
	return g->advance.phase == ADVANCE_DUE ? g->roll_state.block_hold_ms
					       : first_hold_ms(g);
}

void roll_begin_block(struct governance *g)
{
	struct roll_state *s = &g->roll_state;

	s->block_hold_ms = first_hold_ms(g);
	roles_begin_block(g);
	if (s->protected_ms > 0 || !protection_applies(g))
		return;
	s->protected_ms = g->accounts.listed_after_ms = g->advance.time_ms;
	s->is_pending = true;
}

static uint64_t appeal_end_ms(const struct proposal *p)
{
	return p->state == STATE_QUEUED
		       ? p->execute_after_ms
		       : later(p->voting_end_ms, p->rules.timelock_ms);
}

/* ---- The cut-off ---- */

uint64_t roll_cutoff_ms(const struct governance *g, uint64_t time_ms)
{
	const uint64_t cutoff_ms = roll_probation_before(g, time_ms);
	const uint64_t earliest_ms = earliest_cutoff_ms(g, time_ms);
	const uint64_t held_ms = held_from_ms(g);

	if (held_ms < earliest_ms)
		return earliest_ms;
	return held_ms < cutoff_ms ? held_ms : cutoff_ms;
}

uint64_t roll_entry_ms(const struct governance *g, uint64_t changed_ms)
{
	const struct roll_state *s = &g->roll_state;
	const uint64_t latest_ms =
		period_end_ms(g, changed_ms, probation_ms(g) + HOLD_MAX_MS);
	uint64_t end_ms = period_end_ms(g, changed_ms, probation_ms(g));

	for (uint32_t i = 0; i < s->holds.count; i++) {
		const struct deadline *hold = &s->holds.heap[i];
		const uint64_t decided_ms =
			appeal_end_ms(&entry_of(g, hold->number)->p);

		if (hold->time_ms <= changed_ms && decided_ms > end_ms)
			end_ms = decided_ms;
	}
	return later(end_ms < latest_ms ? end_ms : latest_ms, 1);
}

/* The time of the earliest change that an appeal can undo. An invite stays
 * appealable for months, but its earlier admissions are settled. */
static uint64_t disputed_from_ms(const struct governance *g,
				 const struct proposal *p)
{
	const struct register_act *act = register_act_of(g, p->appeals);

	if (!act || act->state != REGISTER_DONE)
		return UINT64_MAX;

	const uint64_t settled_ms =
		roll_appeal_period_before(g, p->submitted_ms);

	return act_gives_access(act) && settled_ms > act->due_ms ? settled_ms
								 : act->due_ms;
}

/* Counting the probation from the act would let a former majority decide. */
static uint64_t appeal_cutoff_ms(const struct governance *g,
				 const struct proposal *p)
{
	const uint64_t cutoff_ms = roll_cutoff_ms(g, p->submitted_ms);
	const uint64_t disputed_ms = disputed_from_ms(g, p);

	return disputed_ms < cutoff_ms ? disputed_ms : cutoff_ms;
}

static uint64_t cutoff_of(const struct governance *g, const struct proposal *p)
{
	const uint64_t now_ms = g->advance.time_ms;

	if (p->appeals > 0)
		return appeal_cutoff_ms(g, p);
	if (meeting_state_of(g, p) == MEETING_ANNOUNCED)
		return roll_cutoff_ms(
			g, meeting_of(g, p->conditions.meeting)->starts_ms);
	return roll_cutoff_ms(
		g, p->voting_start_ms > now_ms ? p->voting_start_ms : now_ms);
}

uint64_t roll_electorate_ms(const struct governance *g,
			    const struct proposal *p)
{
	return p->state == STATE_SUBMITTED && p->conditions.is_on_authority &&
			       !proposal_is_list_vote(p)
		       ? cutoff_of(g, p)
		       : p->electorate_ms;
}

uint64_t roll_base_before_ms(const struct governance *g,
			     const struct proposal *p)
{
	return p->state == STATE_SUBMITTED && p->conditions.base_before_ms > 0
		       ? cutoff_of(g, p)
		       : p->conditions.base_before_ms;
}

/* Other appeals are ignored, or a chain of them could hold the roll forever.
 * The cut-off does not apply to a member's own act, so it needs no hold. */
static uint64_t hold_of(const struct governance *g, const struct proposal *p)
{
	const struct register_act *act = register_act_of(g, p->appeals);
	const uint64_t start_ms = roll_probation_before(g, p->submitted_ms);

	if (p->appeals == APPEAL_RESULT ||
	    (act && (act->is_own || act->kind == REGISTER_LEAVE)))
		return 0;
	return act && act->created_ms > start_ms ? act->created_ms : start_ms;
}

void roll_set_cutoff(const struct governance *g, struct proposal *p,
		     bool is_on_register)
{
	struct vote_conditions *c = &p->conditions;

	if (!c->is_protected)
		return;

	const bool has_roll = c->is_on_authority && !proposal_is_list_vote(p);

	if (!has_roll || c->base_before_ms > 0)
		c->base_before_ms = cutoff_of(g, p);
	if (!has_roll)
		return;
	p->electorate_ms = cutoff_of(g, p);
	c->trusts_guardians = !is_on_register;
	if (p->appeals > 0)
		c->holds_roll_ms = hold_of(g, p);
}

void roll_prepare(const struct governance *g, const struct entry *e,
		  struct proposal *p)
{
	roll_set_cutoff(g, p,
			p->conditions.is_on_authority &&
				electorate_time(g, e) > 0);
}

/* ---- Counting ---- */

/* The snapshot of a vote on authority that opens now at this height. */
static struct snapshot roll_at(const struct governance *g, uint64_t height)
{
	return (struct snapshot){
		.height = height,
		.time_ms = g->advance.time_ms,
		.vote_min_stake = g->accounts.vote_min_stake,
		.epoch = g->accounts.epoch,
		.electorate_ms = roll_cutoff_ms(g, g->advance.time_ms),
		.counts_heads = true,
		.is_protected = true,
	};
}

bool roll_has(const struct governance *g, uint32_t account)
{
	const struct snapshot at = roll_at(g, g->advance.height + 1);
	struct power power;

	return protection_applies(g) &&
	       accounts_power_at(&g->accounts, account, &at, &power);
}

bool roll_counts_expired(const struct governance *g, uint32_t account,
			 const struct snapshot *s)
{
	const struct member_profile *p = governance_profile(g, account);
	const uint64_t protected_ms = g->roll_state.protected_ms;

	return s->invitations_vote &&
	       g->accounts.list[account].standing == MEMBER_INVITED &&
	       p->invited_ms < s->base_before_ms && protected_ms > 0 &&
	       p->standing_ms > protected_ms && p->standing_ms <= s->time_ms;
}

static bool total_exceeds(const struct governance *g, const struct snapshot *at,
			  uint32_t limit)
{
	struct power power;
	uint32_t count = 0;

	for (uint32_t i = 0; i < g->accounts.count && count <= limit; i++)
		count += eligibility_place(g, at, i, &power) != NOT_IN_TOTAL;
	return count > limit;
}

bool roll_exceeds(const struct governance *g, const struct action_list *actions,
		  uint32_t limit)
{
	struct proposal planned;

	if (g->accounts.count <= limit)
		return false;
	eligibility_plan(g, &planned, actions, g->advance.time_ms);

	const struct snapshot at = eligibility_snapshot(g, &planned);

	return total_exceeds(g, &at, limit);
}

void roll_set_outside(struct proposal *p, uint32_t count)
{
	p->conditions.outside_base = p->rules.outside_base = count;
}

/* The largest roll with which the vote can close. */
static uint32_t roll_limit(const struct proposal *p)
{
	return p->conditions.is_on_authority && p->appeals == 0 &&
			       !proposal_is_list_vote(p)
		       ? 2 * p->total.voters
		       : UINT32_MAX;
}

bool roll_would_cancel(const struct governance *g, const struct proposal *p)
{
	const struct snapshot at = roll_at(g, g->advance.height + 1);

	return g->accounts.count > roll_limit(p) &&
	       total_exceeds(g, &at, roll_limit(p));
}

bool roll_stops_closing(struct governance *g, struct entry *e)
{
	const struct snapshot at = roll_at(g, g->advance.height);
	const uint32_t limit = roll_limit(&e->p);
	struct power_sum now;
	uint32_t outside = 0;

	if (g->accounts.count <= limit)
		return false;
	if (!electorate_count_some(g, &at, &now, &outside))
		return true;
	if (now.voters <= limit)
		return false;
	deposit_return(g, e);
	end_proposal(g, e, STATE_CANCELLED, REASON_ROLL_DOUBLED, at.time_ms);
	return true;
}
