/* The early end of a settled vote, which the parameter vote.early_end enables.
 * SPEC governance 7.
 *
 * These predicates change nothing; prolong.c moves the end. */
#ifndef BCAI_GOVERNANCE_PROPOSALS_EARLY_END_H
#define BCAI_GOVERNANCE_PROPOSALS_EARLY_END_H

#include "governance/params.h"
#include "governance/proposals/proposal.h"

struct governance;

/* Whether the flag is set and has an effect on this kind of network. */
bool early_end_is_enabled(const struct governance_params *params);

/* Whether the ballot that settles this vote will end it. */
bool early_end_applies(const struct governance_params *params,
		       const struct proposal *p);

/* Whether the early end applies, and the tally of this opened vote is settled.
 */
bool early_end_is_due(const struct governance_params *params,
		      const struct proposal *p);

/* Whether the record alone shows that the flag has ended the vote, because the
 * end precedes the regular one. It cannot show that for an emergency vote,
 * which ends early without the flag too, or for a vote that was extended. */
bool early_end_has_occurred(const struct proposal *p);

/* Whether a vote that is being closed counts as settled. The flag can have been
 * cleared earlier in the same block. */
bool early_end_closes(const struct governance *g,
		      const struct governance_params *params,
		      const struct proposal *p);

#endif
