/* The end of seats and candidacies with a membership. It is derived from the
 * register, so it also covers members who left before the upgrade, or before
 * they were seated. SPEC offices 5. */
#include "governance/offices/offices.h"

#include "governance/elections/consent.h"

static bool can_end_roles(const struct governance *g)
{
	return g->roll.count > 0 && rule_applies(g, PROTOCOL_OFFICES);
}

/* An impostor may have won the role of an account whose access was removed. */
static bool has_no_roles(const struct governance *g, uint32_t account)
{
	return member_has_departed(g, account) ||
	       access_was_removed(g, account);
}

void office_end_candidacies(struct governance *g, struct entry *e)
{
	struct election_definition d;

	if (e->p.election.office == OFFICE_NONE || !proposal_is_open(&e->p) ||
	    !can_end_roles(g) || !contents_election(e, &d))
		return;
	for (uint32_t i = 0; i < d.option_count; i++) {
		const uint32_t account =
			accounts_index(&g->accounts, &d.options[i].account);

		if (!option_set_has(&e->p.election.declined, i) &&
		    has_no_roles(g, account))
			consent_set(g, e, i, account, false);
	}
}

struct election_summary
office_candidacies_at(const struct governance *g, const struct proposal *p,
		      const struct election_definition *d, uint64_t time_ms)
{
	struct election_summary s = p->election;

	for (uint32_t i = 0;
	     s.office != OFFICE_NONE && can_end_roles(g) && i < d->option_count;
	     i++) {
		const uint32_t account =
			accounts_index(&g->accounts, &d->options[i].account);

		if (!has_no_roles(g, account) &&
		    member_departure_ms(g, account) > time_ms)
			continue;
		option_set_put(&s.consented, i, false);
		option_set_put(&s.declined, i, true);
	}
	return s;
}

bool office_survives_at(const struct governance *g, const struct entry *e,
			uint64_t time_ms)
{
	struct election_definition d;
	struct entry then = *e;

	if (contents_election(e, &d))
		then.p.election = office_candidacies_at(g, &e->p, &d, time_ms);
	return office_check_cancel(g, &then, NULL) != ERR_OK;
}

static uint32_t seats_in_use(const struct governance *g, uint32_t slot)
{
	const struct office *o = &g->offices[slot];

	return slot < OFFICES_BUILT_IN ? office_keys(o, &g->settings).count
				       : o->rules.seats;
}

void offices_end_roles(struct governance *g)
{
	for (uint32_t i = 0; i < OFFICES_MAX && can_end_roles(g); i++) {
		struct office *o = &g->offices[i];

		for (uint32_t seat = 0; seat < seats_in_use(g, i); seat++)
			while (has_no_roles(g, seat_holder(g, o, seat)))
				seat_vacate(g, o, seat, OFFICE_REMOVED);
		if (o->election > 0)
			office_end_candidacies(g, entry_of(g, o->election));
	}
}

uint64_t offices_next_ms(const struct governance *g)
{
	uint64_t next_ms = UINT64_MAX;

	for (uint32_t i = 0; i < OFFICES_MAX && can_end_roles(g); i++) {
		const struct office *o = &g->offices[i];

		for (uint32_t seat = 0; seat < seats_in_use(g, i); seat++) {
			const uint64_t end_ms =
				member_departure_ms(g, seat_holder(g, o, seat));

			if (end_ms < next_ms)
				next_ms = end_ms;
		}
	}
	return next_ms;
}
