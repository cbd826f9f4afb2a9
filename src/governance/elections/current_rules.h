/* The counting rules of an election on the ledger, in which candidates without
 * consent are withdrawn. The tie order is not set here. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_CURRENT_RULES_H
#define BCAI_GOVERNANCE_ELECTIONS_CURRENT_RULES_H

#include "governance/elections/definition.h"
#include "governance/elections/summary.h"

static inline void election_current_rules(struct count_rules *out,
					  const struct election_definition *d,
					  const struct election_summary *s)
{
	election_count_rules(out, d);
	for (uint32_t i = 0; i < d->option_count; i++)
		out->withdrawn[i] = election_is_withdrawn(s, i);
}

#endif
