#include "tests/generator/walk/roll.h"

#include "governance/internal.h"
#include "governance/query/voter_power.h"

static bool has_counted_vote(const struct governance *g,
			     const struct proposal *p, uint32_t account)
{
	return governance_ballot_of(g, p->number, account, NULL) ||
	       (p->privacy != PRIVACY_SECRET &&
		governance_is_represented(g, p, account));
}

static bool vote_is_true(const struct governance *g, const struct proposal *p)
{
	uint32_t eligible = 0;
	uint32_t outside = 0;
	struct snapshot at;

	proposal_snapshot(&at, p);
	for (uint32_t i = 0; i < g->accounts.count; i++) {
		if (governance_ballot_weight(g, p, i) == 0)
			continue;
		eligible++;
		outside += accounts_is_outside_base(&g->accounts, i, &at) &&
			   !has_counted_vote(g, p, i);
	}
	/* Some totals also have listed members who cannot vote. */
	return outside == p->conditions.outside_base &&
	       (at.is_list || at.base_before_ms == 0
			? eligible == p->total.voters
			: eligible <= p->total.voters);
}

bool walk_roll_is_true(const struct governance *g)
{
	for (uint32_t n = 1; n <= governance_proposal_count(g); n++) {
		const struct proposal *p = governance_proposal(g, n);

		if (p->state == STATE_VOTING && p->conditions.is_protected &&
		    !vote_is_true(g, p))
			return false;
	}
	return true;
}
