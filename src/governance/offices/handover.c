/* The wait of an election's winners for the end of the current term, so that
 * an early election cannot shorten it. SPEC authority 2.8. */
#include "governance/offices/offices.h"
#include "governance/meetings/meetings.h"

uint64_t handover_ms(const struct office *o)
{
	uint64_t first_ms = UINT64_MAX;

	for (uint32_t i = 0; i < o->rules.seats; i++) {
		const struct office_seat *s = &o->seats[i];

		if (s->holder == NO_ACCOUNT || s->is_appointed)
			return 0;
		if (s->ends_ms < first_ms)
			first_ms = s->ends_ms;
	}
	return first_ms;
}

static void execute_at(struct governance *g, struct entry *e, uint64_t time_ms)
{
	entry_delist(g, e);
	e->p.execute_after_ms = time_ms;
	entry_enlist(g, e);
	pending_proposal(g, e);
}

bool handover_defer(struct governance *g, struct entry *e)
{
	const struct office *o = office_of_proposal(g, e->p.number);
	const bool is_of_meeting =
		scope_is_announced(g, &e->p) ||
		(e->p.conditions.meeting > 0 &&
		 meeting_state_of(g, &e->p) != MEETING_CANCELLED);
	const bool waits = o && !is_of_meeting &&
			   e->p.conditions.is_protected &&
			   e->p.election.office == OFFICE_NAMED &&
			   handover_ms(o) > g->advance.time_ms;

	e->p.conditions.awaits_handover = waits;
	if (waits)
		execute_at(g, e, handover_ms(o));
	return waits;
}

void handover_release(struct governance *g, const struct office *o)
{
	struct entry *e = entry_of(g, o->election);

	if (e && e->p.state == STATE_QUEUED && e->p.conditions.awaits_handover)
		execute_at(g, e, g->advance.time_ms);
}
