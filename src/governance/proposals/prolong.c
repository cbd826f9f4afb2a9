/* When a vote ends: later after a late turn or an alert, at once when nothing
 * can change it any more. */
#include "governance/internal.h"
#include "governance/proposals/early_end.h"

static void set_end(struct governance *g, struct entry *e, uint64_t end_ms)
{
	const struct governance_event event = {
		.kind = EVENT_END_MOVED,
		.proposal = e->p.number,
		.account = e->p.proposer,
		.state = e->p.state,
		.amount = end_ms,
	};

	index_remove(g->index, &e->p);
	e->p.voting_end_ms = end_ms;
	index_add(g->index, &e->p, governance_turnout(g, &e->p));
	deadlines_set(&g->deadlines, e->p.number, end_ms);
	pending_proposal(g, e);
	event_add(g, &event);
}

/* P + 2 W behind the opening: no vote lasts longer. */
static uint64_t latest_end(const struct proposal *p)
{
	return later(later(p->voting_start_ms, p->rules.voting_ms),
		     2 * p->rules.late_window_ms);
}

static void prolong_to(struct governance *g, struct entry *e, uint64_t end_ms)
{
	if (end_ms > latest_end(&e->p))
		end_ms = latest_end(&e->p);
	if (end_ms > e->p.voting_end_ms)
		set_end(g, e, end_ms);
}

/* now + W + P / 2 - e / 2, e being what has passed of the period P. */
static uint64_t end_after_turn(const struct proposal *p, uint64_t time_ms)
{
	uint64_t period = p->rules.voting_ms;
	uint64_t elapsed = time_ms - p->voting_start_ms;
	uint64_t end = later(time_ms, p->rules.late_window_ms);

	return elapsed <= period ? later(end, (period - elapsed) / 2)
				 : end - (elapsed - period + 1) / 2;
}

/* The next block that is later than this one may end it: until then ballots are
 * taken, so what one block carries counts in whatever order. */
static void end_early(struct governance *g, struct entry *e, uint64_t time_ms)
{
	uint64_t soon = later(time_ms, 1);
	bool settled =
		tally_is_settled(&e->p.tally, &e->p.rules, &e->p.total.power);

	if (settled && e->p.voting_end_ms > soon)
		set_end(g, e, soon);
	else if (!settled && e->p.voting_end_ms == soon)
		prolong_to(g, e,
			   later(e->p.voting_start_ms, e->p.rules.voting_ms));
}

/* A replaced ballot of the same block time can reopen a settled vote. The end
 * that it had before is not stored, so the vote gets the latest end that it can
 * have had: its regular end, or that of a late change or of an alert. */
static void end_if_settled(struct governance *g, struct entry *e,
			   uint64_t time_ms, bool was_ending)
{
	const uint64_t soon = later(time_ms, 1);
	const uint64_t regular_ms =
		later(e->p.voting_start_ms, e->p.rules.voting_ms);
	const uint64_t extended_ms = e->watching.watch->delayed
					     ? latest_end(&e->p)
					     : end_after_turn(&e->p, time_ms);

	if (early_end_is_due(&g->params, &e->p)) {
		if (e->p.voting_end_ms > soon)
			set_end(g, e, soon);
	} else if (was_ending && soon != regular_ms) {
		prolong_to(g, e,
			   extended_ms > regular_ms ? extended_ms : regular_ms);
	}
}

void vote_changed(struct governance *g, struct entry *e, uint64_t time_ms)
{
	const bool was_ending = e->p.voting_end_ms == later(time_ms, 1);
	bool passing =
		tally_would_pass(&e->p.tally, &e->p.rules, &e->p.total.power);

	if (proposal_is_hidden(&e->p))
		return;
	if (passing != e->passing) {
		e->passing = passing;
		if (!tally_is_unopposed(&e->p.tally, &e->p.rules,
					&e->p.total.power) &&
		    !early_end_is_due(&g->params, &e->p))
			prolong_to(g, e, end_after_turn(&e->p, time_ms));
	}
	if (early_end_applies(&g->params, &e->p))
		end_if_settled(g, e, time_ms, was_ending);
	else if (e->p.type == TYPE_EMERGENCY && !proposal_has_fixed_end(&e->p))
		end_early(g, e, time_ms);
}

uint64_t vote_delayed_end_ms(const struct proposal *p)
{
	const uint64_t wanted_ms =
		later(p->voting_end_ms, p->rules.late_window_ms);
	const uint64_t end_ms =
		wanted_ms < latest_end(p) ? wanted_ms : latest_end(p);

	return end_ms > p->voting_end_ms ? end_ms : p->voting_end_ms;
}

bool vote_delay(struct governance *g, struct entry *e)
{
	uint64_t end_ms = e->p.voting_end_ms;

	prolong_to(g, e, vote_delayed_end_ms(&e->p));
	return e->p.voting_end_ms > end_ms;
}

void vote_extend(struct governance *g, struct entry *e, uint64_t by_ms)
{
	e->p.rules.voting_ms = later(e->p.rules.voting_ms, by_ms);
	set_end(g, e, later(e->p.voting_end_ms, by_ms));
}
