/* The seats that the election of a named office fills. An ordinary election has
 * those that were due at its call. An election that a meeting announces has all
 * seats or those due at its opening, and outlives a new definition of the
 * office. SPEC offices 4; SPEC meetings 4. */
#include "governance/offices/offices.h"

#include "governance/meetings/meetings.h"

static_assert(OFFICE_SEATS_MAX <= 32, "item_terms.due_seats is too small");

static const struct item_terms *terms_of(const struct governance *g,
					 const struct proposal *p)
{
	return p->election.office == OFFICE_NAMED ? meeting_item_terms(g, p)
						  : NULL;
}

bool scope_is_announced(const struct governance *g, const struct proposal *p)
{
	return terms_of(g, p) != NULL;
}

uint64_t scope_due_by_ms(const struct governance *g, const struct proposal *p)
{
	const struct item_terms *terms = terms_of(g, p);
	const struct proposal *first =
		governance_proposal(g, p->conditions.run_off_of);

	if (!terms)
		return (first ? first : p)->submitted_ms;
	if (terms->all_seats)
		return UINT64_MAX;
	return p->voting_start_ms > g->advance.time_ms ? p->voting_start_ms
						       : g->advance.time_ms;
}

static uint32_t seats_due_by(const struct office *o, uint64_t time_ms)
{
	uint32_t seats = 0;

	for (uint32_t i = 0; i < o->rules.seats; i++)
		if (office_seat_due_ms(o, i) <= time_ms)
			seats |= 1U << i;
	return seats;
}

bool scope_is_empty(const struct governance *g, const struct proposal *p)
{
	const struct office *o = office_of_proposal(g, p->number);

	return o && scope_is_announced(g, p) && p->conditions.run_off_of == 0 &&
	       seats_due_by(o, scope_due_by_ms(g, p)) == 0;
}

void scope_fix(struct governance *g, const struct office *o, struct entry *e)
{
	const struct item_terms *terms = terms_of(g, &e->p);
	struct election_definition d;

	if (!terms || !contents_election(e, &d))
		return;

	const uint32_t seats = seats_due_by(o, scope_due_by_ms(g, &e->p));
	const uint32_t count = (uint32_t)__builtin_popcount(seats);

	assert(count > 0);
	if (!terms->all_seats)
		terms_set_due_seats(g, &e->p, seats);
	if (count == d.seats)
		return;
	/* A new definition may have added seats to an office that had one. */
	if (d.method == COUNT_IRV)
		d.method = COUNT_STV;
	d.seats = count;
	e->p.election.method = (uint8_t)d.method;
	e->p.election.seats = (uint16_t)count;
	contents_set_candidates(g, e, &d);
}

/* A new definition can change which seats are due, and add vacant seats. */
bool scope_includes(const struct governance *g, const struct office *o,
		    const struct proposal *p, uint32_t seat)
{
	const struct item_terms *terms = terms_of(g, p);

	if (!terms)
		return office_seat_due_ms(o, seat) <= scope_due_by_ms(g, p);
	return terms->all_seats || (terms->due_seats >> seat & 1) ||
	       o->seats[seat].holder == NO_ACCOUNT;
}

static struct entry *announced_election(const struct governance *g,
					const struct office *o)
{
	struct entry *e = entry_of(g, o->election);

	return e && office_election_is_pending(&e->p) &&
			       scope_is_announced(g, &e->p)
		       ? e
		       : NULL;
}

void scope_move_seat(struct governance *g, const struct office *o,
		     uint32_t last, uint32_t seat)
{
	const struct entry *e = announced_election(g, o);

	if (!e)
		return;

	const uint32_t seats = terms_of(g, &e->p)->due_seats;
	const uint32_t moved = (seats >> last & 1) << seat;

	terms_set_due_seats(g, &e->p,
			    ((seats & ~(1U << seat)) | moved) & ~(1U << last));
}

bool scope_survives(struct governance *g, struct office *o,
		    const struct office_rules *rules)
{
	struct entry *e = announced_election(g, o);

	if (!e || rules->seats == 0)
		return false;
	/* The candidates so far had no chance to meet the new number. */
	if (rules->endorsers != o->rules.endorsers &&
	    office_takes_nominations(g, &e->p) && o->shortlist == 0) {
		e->p.conditions.qualified_options = e->p.election.options;
		pending_proposal(g, e);
		office_fini(o);
	}
	office_touch(g, o);
	return true;
}
