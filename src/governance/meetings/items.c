/* The items of a meeting until they open. An item has no chosen end, so it runs
 * for its default period unless the chair closes it. SPEC meetings 3 and 4. */
#include "governance/meetings/meetings.h"

#include <string.h>

enum err items_check_slots(const struct governance *g, uint32_t count,
			   struct err_text *text)
{
	if (g->meetings.open_items + count <= MEETING_SLOTS)
		return ERR_OK;
	return err_set(text, ERR_TOO_MANY_OPEN,
		       "meetings have %u open items; the limit is %u",
		       g->meetings.open_items, MEETING_SLOTS);
}

static uint64_t earliest_opening_ms(const struct governance *g,
				    const struct meeting *m)
{
	return m->starts_ms > g->advance.time_ms ? m->starts_ms
						 : g->advance.time_ms;
}

static void insert(struct meeting *m, uint32_t at, const struct proposal *p)
{
	assert(m->item_count < MEETING_ITEMS_MAX);
	memmove(&m->items[at + 1], &m->items[at],
		(m->item_count - at) * sizeof(*m->items));
	m->items[at] = p->number;
	m->item_count++;
}

struct entry *item_add(struct governance *g,
		       const struct governance_context *ctx, struct meeting *m,
		       const struct payload_submit *s)
{
	struct entry *e = entry_create(g, ctx, s);

	e->p.starts_ms = earliest_opening_ms(g, m);
	e->p.conditions.meeting = m->number;
	insert(m, m->item_count, &e->p);
	return e;
}

void item_submit(struct governance *g, struct entry *e)
{
	e->p.conditions.awaits_chair = true;
	plan_voting(g, e, g->advance.time_ms);
}

void item_release(struct governance *g, struct entry *e)
{
	const struct meeting *m = meeting_of(g, e->p.conditions.meeting);

	e->p.conditions.awaits_chair = false;
	postpone_voting(g, e, earliest_opening_ms(g, m));
}

void item_adopt(struct governance *g, struct entry *e)
{
	struct vote_conditions *c = &e->p.conditions;
	const bool is_run_off = c->run_off_of > 0;
	const struct proposal *before = governance_proposal(
		g, is_run_off ? c->run_off_of : c->replaces);
	struct meeting *m =
		before ? meeting_of(g, before->conditions.meeting) : NULL;
	uint32_t at = 0;

	if (!m || (!is_run_off && m->state != MEETING_ANNOUNCED))
		return;
	while (at + 1 < m->item_count && m->items[at] != before->number)
		at++;
	if (is_run_off)
		insert(m, at + 1, &e->p);
	else
		m->items[at] = e->p.number;
	entry_delist(g, e);
	c->meeting = m->number;
	c->awaits_chair = m->state == MEETING_ANNOUNCED;
	entry_enlist(g, e);
	meeting_report(g, m, MEETING_EVENT_ITEM_ADDED, e->p.proposer,
		       e->p.number);
}

enum err item_check_change(const struct proposal *p, struct err_text *text)
{
	const struct vote_conditions *c = &p->conditions;

	if (c->meeting == 0 || (c->is_from_floor && c->awaits_chair))
		return ERR_OK;
	return err_set(text, ERR_UNAUTHORISED,
		       "proposal %u is an item of meeting %u, and cannot be "
		       "changed separately",
		       p->number, c->meeting);
}
