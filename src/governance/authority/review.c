#include "governance/authority/review.h"

#include "governance/authority/short_vote.h"
#include "governance/elections/enact.h"
#include "governance/internal.h"
#include "governance/meetings/meeting.h"

#define PERIOD_MS (3 * MS_DAY)

/* Members who can miss a whole vote in less time need no longer period. */
static uint64_t period_ms(const struct governance *g)
{
	const uint64_t voting_ms = governance_param_type(
		&g->params, TYPE_STANDARD, PARAM_TYPE_VOTING_MS);

	return voting_ms < PERIOD_MS ? voting_ms : PERIOD_MS;
}

bool review_is_waiting(const struct review *r, const struct proposal *p)
{
	return r && r->until_ms > 0 && p->state == STATE_QUEUED &&
	       !p->conditions.awaits_handover;
}

uint32_t review_ballots_needed(const struct review *r)
{
	return r->established / 2 + 1;
}

static bool is_in_period(const struct governance *g, const struct review *r,
			 const struct proposal *p)
{
	return review_is_waiting(r, p) && g->advance.time_ms < r->until_ms;
}

bool review_takes_appeal(const struct governance *g, const struct proposal *p)
{
	const struct review *r = governance_review(g, p->number);

	return is_in_period(g, r, p) && r->appeal == 0;
}

bool review_takes_general_appeal(const struct governance *g)
{
	for (uint32_t i = g->reviews.count; i > 0; i--) {
		const struct review_entry *x = &g->reviews.list[i - 1];

		if (x->review.until_ms > g->advance.time_ms &&
		    is_in_period(g, &x->review, &entry_of(g, x->number)->p))
			return true;
	}
	return false;
}

bool review_outlasts_timelock(const struct governance *g,
			      const struct proposal *p)
{
	const struct review *r = governance_review(g, p->number);

	return review_is_waiting(r, p) &&
	       g->advance.time_ms >= r->timelock_end_ms;
}

/* ---- Waiting ---- */

/* Votes by proxy do not count, because a few proxies could then cancel the
 * result of a large meeting. */
static uint32_t support_of(const struct governance *g, uint32_t appeal)
{
	const struct proposal *p = governance_proposal(g, appeal);

	return p ? p->tally.choice[CHOICE_FOR - 1].voters : 0;
}

static bool cancel_if_overturned(struct governance *g, struct entry *e,
				 const struct review *r)
{
	if (support_of(g, r->upheld) < review_ballots_needed(r))
		return false;
	deposit_return(g, e);
	end_proposal(g, e, STATE_CANCELLED, REASON_APPEALED,
		     g->advance.time_ms);
	return true;
}

static void postpone(struct governance *g, struct entry *e, uint64_t time_ms)
{
	if (time_ms <= e->p.execute_after_ms)
		return;
	entry_delist(g, e);
	e->p.execute_after_ms = time_ms;
	entry_enlist(g, e);
	pending_proposal(g, e);
}

/* Returns whether the appeal is undecided. The result is then due just after
 * the appeal, and is postponed again if the appeal's end has moved. */
static bool await(struct governance *g, struct entry *e, uint32_t number)
{
	const struct proposal *appeal = governance_proposal(g, number);
	const uint64_t now_ms = g->advance.time_ms;

	if (!appeal || appeal->ended_ms > 0)
		return false;
	postpone(g, e,
		 later(appeal->voting_end_ms > now_ms ? appeal->voting_end_ms
						      : now_ms,
		       1));
	return true;
}

/* The minutes cannot list more votes by proxy, so they are not classified. */
static bool has_unclassified_votes(const struct proposal *p)
{
	uint64_t carried = 0;

	for (size_t i = 0; i < RECORDED_CHOICES; i++)
		carried += p->tally.carried[i].tokens;
	return carried > MINUTES_PROXIES_MAX;
}

static bool has_recent_votes(const struct governance *g,
			     const struct proposal *p)
{
	const struct review *r = p ? governance_review(g, p->number) : NULL;

	return r && (r->recent > 0 || has_unclassified_votes(p));
}

static bool has_doubtful_votes(const struct governance *g,
			       const struct proposal *p)
{
	return has_recent_votes(g, p) ||
	       (p && governance_review(g, p->number) &&
		short_vote_may_be_minority(g, p));
}

static bool must_wait(const struct governance *g, const struct proposal *p)
{
	return !p->conditions.is_advisory &&
	       (item_is_amendment(p) || has_doubtful_votes(g, p) ||
		has_doubtful_votes(
			g, governance_proposal(g, p->conditions.run_off_of)));
}

static void uphold(struct governance *g, struct review_entry *x,
		   uint32_t appeal)
{
	if (support_of(g, appeal) <= support_of(g, x->review.upheld))
		return;
	x->review.upheld = appeal;
	review_touch(g, x);
}

/* Whether the vote would have the same result without its recent votes, even if
 * they were all in favour, and each has displaced a proxy's vote against. */
static bool is_clear(const struct governance *g, const struct proposal *p,
		     uint64_t lead)
{
	const uint32_t recent = governance_review(g, p->number)->recent;
	const struct proposal *first =
		governance_proposal(g, p->conditions.run_off_of);
	const struct power one = {1, power_quadratic(1), 0};
	struct tally rest = p->tally;

	if (has_unclassified_votes(p) || has_recent_votes(g, first))
		return false;
	if (recent == 0)
		return true;
	if (2 * (uint64_t)recent >= lead ||
	    recent > rest.choice[CHOICE_FOR - 1].voters)
		return false;
	for (uint32_t i = 0; i < recent; i++)
		tally_remove(&rest, CHOICE_FOR, &one);
	if (!tally_would_pass(&rest, &p->rules, &p->total.power))
		return false;
	for (uint32_t i = 0; i < recent; i++)
		tally_add(&rest, CHOICE_AGAINST, &one);
	return tally_would_pass(&rest, &p->rules, &p->total.power);
}

bool review_begin(struct governance *g, struct entry *e, uint64_t lead)
{
	struct review_entry *x = review_find(g, e->p.number);
	const uint64_t now_ms = g->advance.time_ms;

	if (!x || !must_wait(g, &e->p))
		return false;

	const struct review *first =
		governance_review(g, e->p.conditions.run_off_of);
	const bool has_effect = entry_has_effect(e);
	struct review *r = &x->review;

	r->until_ms = later(now_ms, period_ms(g));
	r->timelock_end_ms =
		later(now_ms, has_effect ? e->p.rules.timelock_ms : 0);
	review_touch(g, x);
	/* Without an effect, `passed` is the final state. */
	if (has_effect)
		set_state(g, e, STATE_PASSED);
	e->p.execute_after_ms = r->until_ms > r->timelock_end_ms
					? r->until_ms
					: r->timelock_end_ms;
	set_state(g, e, STATE_QUEUED);
	/* An earlier general appeal disputes only accounts and keys. */
	if (is_clear(g, &e->p, lead)) {
		r->upheld = 0;
		return true;
	}
	if (first)
		uphold(g, x, first->upheld);
	if (!cancel_if_overturned(g, e, r) &&
	    await(g, e, g->roll.general_appeal))
		r->general_appeal = g->roll.general_appeal;
	return true;
}

bool review_intervenes(struct governance *g, struct entry *e)
{
	const struct review *r = governance_review(g, e->p.number);

	if (!review_is_waiting(r, &e->p))
		return false;
	if (cancel_if_overturned(g, e, r) || await(g, e, r->appeal) ||
	    await(g, e, r->general_appeal))
		return true;
	if (entry_has_effect(e))
		return false;
	deposit_return(g, e);
	end_proposal(g, e, STATE_PASSED, REASON_NONE, g->advance.time_ms);
	return true;
}

void review_extend(struct governance *g, struct entry *e)
{
	struct review_entry *x = review_find(g, e->p.number);
	const struct halt *h = &g->halt;

	if (!x || !review_is_waiting(&x->review, &e->p))
		return;

	struct review *r = &x->review;

	if (r->until_ms > h->since_ms)
		r->until_ms = later(r->until_ms, halt_restart_ms(h, r->until_ms,
								 period_ms(g)));
	if (r->timelock_end_ms > h->since_ms)
		r->timelock_end_ms =
			later(r->timelock_end_ms,
			      halt_restart_ms(h, r->timelock_end_ms,
					      e->p.rules.timelock_ms));
	review_touch(g, x);
	postpone(g, e, r->until_ms);
}

/* ---- Appeals ---- */

void review_note_appeal(struct governance *g, const struct proposal *appeal)
{
	if (appeal->appeals == APPEAL_RESULT) {
		struct review_entry *x =
			review_find(g, appeal->conditions.contests);

		x->review.appeal = appeal->number;
		review_touch(g, x);
		await(g, entry_of(g, x->number), appeal->number);
	}
	for (uint32_t i = 0;
	     appeal->appeals == APPEAL_GENERAL && i < g->reviews.count; i++) {
		struct review_entry *x = &g->reviews.list[i];
		struct entry *e = entry_of(g, x->number);

		if (!is_in_period(g, &x->review, &e->p))
			continue;
		x->review.general_appeal = appeal->number;
		review_touch(g, x);
		await(g, e, appeal->number);
	}
}

/* A first round collects the appeals until its run-off is decided. */
static bool is_undecided(const struct governance *g, const struct proposal *p)
{
	const struct proposal *run_off =
		governance_proposal(g, p->conditions.continued_in);
	const struct proposal *last = run_off ? run_off : p;

	return proposal_is_open(last) || proposal_needs_ballots(last);
}

static void apply_verdict(struct governance *g, struct review_entry *x,
			  uint32_t appeal)
{
	struct entry *e = entry_of(g, x->number);

	uphold(g, x, appeal);
	if (review_is_waiting(&x->review, &e->p))
		cancel_if_overturned(g, e, &x->review);
}

void review_note_verdict(struct governance *g, const struct proposal *appeal)
{
	if (appeal->state != STATE_EXECUTED)
		return;
	if (appeal->appeals == APPEAL_RESULT)
		apply_verdict(g, review_find(g, appeal->conditions.contests),
			      appeal->number);
	for (uint32_t i = 0;
	     appeal->appeals == APPEAL_GENERAL && i < g->reviews.count; i++) {
		struct review_entry *x = &g->reviews.list[i];

		if (x->review.general_appeal == appeal->number ||
		    is_undecided(g, &entry_of(g, x->number)->p))
			apply_verdict(g, x, appeal->number);
	}
}
