/* The table of meetings, its indexes, and loading. SPEC meetings 6. */
#include "governance/meetings/meetings.h"

#include "base/arena.h"

#include <stdlib.h>

struct meeting *meeting_of(const struct governance *g, uint32_t number)
{
	return number >= 1 && number <= g->meetings.count
		       ? &g->meetings.list[number - 1]
		       : NULL;
}

uint32_t governance_meeting_count(const struct governance *g)
{
	return g->meetings.count;
}

const struct meeting *governance_meeting(const struct governance *g,
					 uint32_t number)
{
	return meeting_of(g, number);
}

bool governance_is_in_session(const struct governance *g, uint64_t time_ms)
{
	const struct deadlines *pending = &g->meetings.pending;

	for (uint32_t i = 0; i < pending->count; i++)
		if (meeting_is_in_session(
			    meeting_of(g, pending->heap[i].number), time_ms))
			return true;
	return false;
}

enum meeting_state meeting_state_of(const struct governance *g,
				    const struct proposal *p)
{
	const struct meeting *m = meeting_of(g, p->conditions.meeting);

	return m ? m->state : 0;
}

struct meeting *meeting_add(struct governance *g)
{
	struct meetings *all = &g->meetings;
	const size_t size = all->count * sizeof(*all->list);

	all->list = mem_grow(all->list, size, size + sizeof(*all->list));
	all->list[all->count] = (struct meeting){.number = all->count + 1};
	return &all->list[all->count++];
}

static void schedule(struct meetings *all, const struct meeting *m)
{
	if (m->state == MEETING_PLANNED)
		deadlines_set(&all->pending, m->number,
			      later(m->approve_by_ms, 1));
	else if (m->state == MEETING_ANNOUNCED)
		deadlines_set(&all->pending, m->number, m->ends_ms);
	else
		deadlines_clear(&all->pending, m->number);
}

void meeting_report(struct governance *g, const struct meeting *m,
		    enum meeting_event what, uint32_t account,
		    uint32_t proposal)
{
	const struct governance_event event = {
		.kind = EVENT_MEETING,
		.proposal = proposal,
		.account = account,
		.from = what,
		.amount = m->number,
	};

	schedule(&g->meetings, m);
	deadlines_set(&g->meetings.changed, m->number, 0);
	event_add(g, &event);
}

void meetings_enlist(struct governance *g, const struct proposal *p)
{
	g->meetings.open_items += proposal_is_open(p);
	if (item_is_closing(p))
		deadlines_set(&g->meetings.countdowns, p->number,
			      g->advance.height);
}

void meetings_delist(struct governance *g, const struct proposal *p)
{
	g->meetings.open_items -= proposal_is_open(p);
	deadlines_clear(&g->meetings.countdowns, p->number);
}

enum err meeting_load(struct governance *g, struct reader *key,
		      struct bytes value, struct err_text *text)
{
	struct meeting *m = meeting_add(g);

	if (read_u32(key) != m->number || !reader_done(key) ||
	    !meeting_record_read(m, m->number, value))
		return err_set(text, ERR_DATA_DAMAGED,
			       "governance state: the record of a meeting is "
			       "missing or invalid");
	schedule(&g->meetings, m);
	return ERR_OK;
}

static bool has_known_accounts(const struct meeting *m, uint32_t count)
{
	for (uint32_t i = 0; i < m->position_count; i++) {
		const struct meeting_position *p = &m->positions[i];

		if (p->account >= count ||
		    (p->chair != NO_ACCOUNT && p->chair >= count))
			return false;
	}
	for (uint32_t i = 0; i < m->demand_count; i++)
		if (m->demands[i] >= count)
			return false;
	return m->author < count && m->chair < count;
}

static bool has_own_items(const struct governance *g, const struct meeting *m)
{
	for (uint32_t i = 0; i < m->item_count; i++) {
		const struct proposal *p = governance_proposal(g, m->items[i]);

		if (!p || p->conditions.meeting != m->number ||
		    m->terms[i].repeats > g->entry_count ||
		    (p->state == STATE_DRAFT) != (m->state == MEETING_PLANNED))
			return false;
	}
	return true;
}

bool meetings_fit(const struct governance *g)
{
	for (uint32_t i = 0; i < g->meetings.count; i++) {
		const struct meeting *m = &g->meetings.list[i];

		if (!has_known_accounts(m, g->accounts.count) ||
		    !has_own_items(g, m))
			return false;
	}
	for (uint32_t i = 0; i < g->entry_count; i++) {
		const struct proposal *p = &g->entries[i].p;

		if (p->conditions.meeting > g->meetings.count ||
		    (p->conditions.awaits_chair &&
		     (p->state != STATE_SUBMITTED ||
		      meeting_state_of(g, p) != MEETING_ANNOUNCED)))
			return false;
	}
	return true;
}

void meetings_fini(struct meetings *all)
{
	free(all->list);
	deadlines_fini(&all->pending);
	deadlines_fini(&all->changed);
	deadlines_fini(&all->countdowns);
}
