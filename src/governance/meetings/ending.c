/* The end of a meeting: by cancellation, by time, or by lost history.
 * SPEC meetings 2.2, 3.4 and 5. */
#include "governance/meetings/meetings.h"

#include "governance/authority/short_vote.h"
#include "governance/offices/offices.h"

static void conclude(struct governance *g, struct meeting *m,
		     enum meeting_state state, enum meeting_event event)
{
	assert(meeting_is_pending(m));
	m->state = state;
	m->ended_ms = g->advance.time_ms;
	meeting_report(g, m, event, NO_ACCOUNT, 0);
}

/* Conveners must not be able to cancel the election of their rivals. */
void meeting_cancel(struct governance *g, struct meeting *m)
{
	conclude(g, m, MEETING_CANCELLED, MEETING_EVENT_CANCELLED);
	for (uint32_t i = 0; i < m->item_count; i++) {
		struct entry *e = entry_of(g, m->items[i]);

		if (e->p.ended_ms > 0)
			continue;
		if (office_check_cancel(g, e, NULL)) {
			item_release(g, e);
			continue;
		}
		deposit_return(g, e);
		end_proposal(g, e, STATE_CANCELLED, REASON_MEETING_CANCELLED,
			     m->ended_ms);
	}
}

void meeting_end(struct governance *g, struct meeting *m)
{
	assert(m->state == MEETING_ANNOUNCED);
	conclude(g, m, MEETING_ENDED, MEETING_EVENT_ENDED);
	for (uint32_t i = 0; i < m->item_count; i++) {
		struct entry *e = entry_of(g, m->items[i]);

		if (e->p.conditions.awaits_chair)
			item_release(g, e);
	}
}

static void expire(struct governance *g, struct meeting *m)
{
	conclude(g, m, MEETING_EXPIRED, MEETING_EVENT_EXPIRED);
	for (uint32_t i = 0; i < m->item_count; i++)
		end_proposal(g, entry_of(g, m->items[i]), STATE_EXPIRED,
			     REASON_DRAFT_EXPIRED, m->ended_ms);
}

static bool is_changed_by_gap(const struct meeting *m, uint64_t now_ms)
{
	return m->state == MEETING_ANNOUNCED &&
	       (now_ms >= m->starts_ms ||
		(!m->is_full_ballot && m->starts_ms - now_ms < SHORT_VOTE_MS));
}

/* The lowest number goes first, because a reload can reorder the heap. */
static bool apply_gap_to_next(struct governance *g)
{
	const struct deadlines *pending = &g->meetings.pending;
	struct meeting *first = NULL;

	for (uint32_t i = 0; i < pending->count; i++) {
		struct meeting *m = meeting_of(g, pending->heap[i].number);

		if (is_changed_by_gap(m, g->advance.time_ms) &&
		    (!first || m->number < first->number))
			first = m;
	}
	if (!first)
		return false;
	if (g->advance.time_ms >= first->starts_ms)
		meeting_end(g, first);
	else
		demand_grant(g, first);
	return true;
}

bool meetings_do_next_due(struct governance *g)
{
	struct deadline due;

	if (countdown_review_next(g) ||
	    (g->halt.is_gap && apply_gap_to_next(g)))
		return true;
	if (!deadlines_first(&g->meetings.pending, &due) ||
	    due.time_ms > g->advance.time_ms)
		return false;

	struct meeting *m = meeting_of(g, due.number);

	if (m->state == MEETING_PLANNED)
		expire(g, m);
	else
		meeting_end(g, m);
	return true;
}
