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

/* The remaining places are reserved for run-offs. */
enum err items_check_place(const struct meeting *m, struct err_text *text)
{
	if (m->item_count < MEETING_ITEMS_MAX - MEETING_AGENDA_MAX)
		return ERR_OK;
	return err_set(text, ERR_TOO_MANY_OPEN,
		       "meeting %u has %u items, and takes no further motion",
		       m->number, m->item_count);
}

uint32_t item_place(const struct meeting *m, uint32_t proposal)
{
	uint32_t place = 0;

	while (place < m->item_count && m->items[place] != proposal)
		place++;
	return place;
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
	memmove(&m->terms[at + 1], &m->terms[at],
		(m->item_count - at) * sizeof(*m->terms));
	m->items[at] = p->number;
	m->terms[at] = (struct item_terms){0};
	m->item_count++;
}

struct entry *item_add(struct governance *g,
		       const struct governance_context *ctx, struct meeting *m,
		       uint32_t place, const struct payload_submit *s)
{
	struct entry *e = entry_create(g, ctx, s);

	e->p.starts_ms = earliest_opening_ms(g, m);
	e->p.conditions.meeting = m->number;
	insert(m, place, &e->p);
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

/* An announced election of a named office keeps its terms, and thus its
 * meeting, even after that meeting's cancellation. */
const struct proposal *item_continued_by(const struct governance *g,
					 const struct proposal *p)
{
	const struct vote_conditions *c = &p->conditions;
	const struct proposal *before = governance_proposal(
		g, c->run_off_of > 0 ? c->run_off_of : c->replaces);
	const struct meeting *m =
		before ? meeting_of(g, before->conditions.meeting) : NULL;
	const struct meeting *own = meeting_of(g, c->meeting);

	if (!m || (own && own->has_terms))
		return NULL;
	if (c->run_off_of > 0 || m->state == MEETING_ANNOUNCED)
		return before;
	return m->has_terms && before->election.office == OFFICE_NAMED ? before
								       : NULL;
}

void item_adopt(struct governance *g, struct entry *e)
{
	struct vote_conditions *c = &e->p.conditions;
	const struct proposal *before = item_continued_by(g, &e->p);

	if (!before)
		return;

	struct meeting *m = meeting_of(g, before->conditions.meeting);
	const uint32_t at = item_place(m, before->number);

	assert(at < m->item_count);
	if (c->run_off_of > 0) {
		insert(m, at + 1, &e->p);
		m->terms[at + 1] = m->terms[at];
	} else {
		m->items[at] = e->p.number;
	}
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
