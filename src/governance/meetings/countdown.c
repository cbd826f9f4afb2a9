/* The countdown that closes an item. It requests frequent blocks, so that even
 * a short outage shows in the block times. SPEC meetings 3.2 and 5. */
#include "governance/meetings/meetings.h"

#include "base/span.h"
#include "governance/authority/short_vote.h"
#include "governance/proposals/dates.h"

#define TICK_MS MS_SECOND
/* Longer times between blocks restart and revoke a countdown. */
#define RESTART_MS (10 * MS_SECOND)
#define REVOKE_MS  (600 * MS_SECOND)

static uint64_t default_ms(const struct governance *g, const struct proposal *p)
{
	return governance_param_type(&g->params, p->type, PARAM_TYPE_VOTING_MS);
}

static uint64_t shortest_ms(const struct governance *g,
			    const struct proposal *p)
{
	return dates_bounds(&g->params, p->type).voting_min_ms;
}

static void set_end(struct governance *g, struct entry *e, uint64_t end_ms)
{
	entry_delist(g, e);
	e->p.voting_end_ms = end_ms;
	e->p.rules.voting_ms = end_ms - e->p.voting_start_ms;
	entry_enlist(g, e);
	pending_proposal(g, e);
}

static void restart(struct governance *g, struct entry *e)
{
	const uint64_t end_ms =
		later(g->advance.time_ms, e->p.conditions.countdown_ms);

	if (end_ms > e->p.voting_end_ms)
		set_end(g, e, end_ms);
}

struct entry *countdown_item(const struct governance *g,
			     const struct meeting *m)
{
	for (uint32_t i = 0; i < m->item_count; i++)
		if (item_is_closing(governance_proposal(g, m->items[i])))
			return entry_of(g, m->items[i]);
	return NULL;
}

enum err countdown_check(const struct governance *g, const struct meeting *m,
			 const struct proposal *p, struct err_text *text)
{
	const struct entry *closing = countdown_item(g, m);
	char span[SPAN_BYTES];

	if (p->state != STATE_VOTING)
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u is not open for voting", p->number);
	if (p->conditions.is_continued)
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u continues as a full ballot",
			       p->number);
	/* The room must have time to vote on each item. */
	if (closing)
		return err_set(text, ERR_WRONG_STATE,
			       "the countdown of proposal %u is still running",
			       closing->p.number);
	if (later(p->voting_start_ms, shortest_ms(g, p)) > m->ends_ms)
		return err_set(
			text, ERR_WRONG_STATE,
			"proposal %u cannot close within the meeting, because "
			"voting lasts at least %s (%s.voting_min_ms)",
			p->number, span_text(span, shortest_ms(g, p)),
			proposal_type_name(p->type));
	return ERR_OK;
}

void countdown_begin(struct governance *g, const struct meeting *m,
		     struct entry *e)
{
	const uint64_t least_ms = shortest_ms(g, &e->p);

	assert(e->p.state == STATE_VOTING && !countdown_item(g, m));
	e->p.conditions.countdown_ms = least_ms < MEETING_COUNTDOWN_MS
					       ? least_ms
					       : MEETING_COUNTDOWN_MS;
	set_end(g, e, later(e->p.voting_start_ms, least_ms));
	restart(g, e);
	countdown_apply_demand(g, m);
	meeting_report(g, m, MEETING_EVENT_ITEM_CLOSING, m->chair, e->p.number);
}

void countdown_apply_demand(struct governance *g, const struct meeting *m)
{
	struct entry *e = countdown_item(g, m);

	if (!e || !m->is_full_ballot)
		return;
	e->p.conditions.continuation_ms = default_ms(g, &e->p);
	pending_proposal(g, e);
}

void countdown_note_voter(struct governance *g, struct entry *e)
{
	if (item_is_closing(&e->p))
		restart(g, e);
}

void countdown_finish(const struct governance *g, struct proposal *p)
{
	p->conditions.is_advisory = p->conditions.is_from_floor &&
				    item_is_closing(p) &&
				    !short_vote_is_attended(g, p);
}

/* The rules for halts then add the length of any halt. */
static void revoke_close(struct governance *g, struct entry *e)
{
	e->p.conditions.countdown_ms = 0;
	e->p.conditions.continuation_ms = 0;
	set_end(g, e,
		later(g->advance.time_ms - g->halt.length_ms,
		      default_ms(g, &e->p)));
}

static bool interval_exceeds(const struct governance *g, uint64_t limit_ms)
{
	return g->meetings.interval_ms >
	       limit_ms +
		       g->settings.network.value[NETWORK_CONSENSUS_INTERVAL_MS];
}

static void make_up_for_outage(struct governance *g, struct entry *e)
{
	const struct meeting *m = meeting_of(g, e->p.conditions.meeting);

	if (g->halt.is_gap || interval_exceeds(g, REVOKE_MS) ||
	    g->advance.time_ms > later(m->ends_ms, REVOKE_MS)) {
		revoke_close(g, e);
	} else {
		set_end(g, e,
			later(e->p.voting_end_ms, g->meetings.interval_ms));
		if (interval_exceeds(g, RESTART_MS))
			restart(g, e);
	}
	meeting_report(g, m, MEETING_EVENT_ITEM_EXTENDED, NO_ACCOUNT,
		       e->p.number);
}

bool countdown_review_next(struct governance *g)
{
	struct deadlines *all = &g->meetings.countdowns;
	struct deadline first;

	if (!deadlines_first(all, &first) || first.time_ms >= g->advance.height)
		return false;
	deadlines_set(all, first.number, g->advance.height);
	if (g->halt.is_gap || interval_exceeds(g, MEETING_PAUSE_MS))
		make_up_for_outage(g, entry_of(g, first.number));
	return true;
}

uint64_t countdown_next_block_ms(const struct governance *g, uint64_t last_ms)
{
	return g->meetings.countdowns.count > 0 ? later(last_ms, TICK_MS)
						: UINT64_MAX;
}
