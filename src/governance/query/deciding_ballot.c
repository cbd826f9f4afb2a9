#include "governance/query/deciding_ballot.h"

#include "governance/internal.h"
#include "governance/proposals/early_end.h"

#include <string.h>

enum proposal_state governance_state_after_ballot(const struct governance *g,
						  const struct proposal *p,
						  uint32_t account,
						  enum choice choice)
{
	assert(p->state == STATE_VOTING);
	if (!early_end_applies(&g->params, p))
		return STATE_VOTING;

	const struct governance_ballot *held =
		ballots_find(&entry_of(g, p->number)->ballots, account);
	struct proposal after = *p;
	struct power power;

	accounts_power_in(&g->accounts, account, p, &power);
	if (held)
		tally_remove(&after.tally, (enum choice)held->choice, &power);
	tally_add(&after.tally, choice, &power);
	/* A settled outcome is the same wherever delegated power goes, because
	 * its owners can still vote. No delegation has to be followed. */
	memset(after.tally.carried, 0, sizeof(after.tally.carried));
	if (!early_end_is_due(&g->params, &after))
		return STATE_VOTING;
	return tally_would_pass(&after.tally, &p->rules, &p->total.power)
		       ? STATE_PASSED
		       : STATE_REJECTED;
}
