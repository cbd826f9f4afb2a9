/* Read-only query for the early end that an account's next ballot would cause.
 * SPEC governance 7. */
#ifndef BCAI_GOVERNANCE_QUERY_DECIDING_BALLOT_H
#define BCAI_GOVERNANCE_QUERY_DECIDING_BALLOT_H

#include "governance/governance.h"

/* The state that the ballot would give the proposal: STATE_PASSED,
 * STATE_REJECTED, or STATE_VOTING if it would not end the vote. The account
 * must be able to vote on the proposal now. */
enum proposal_state governance_state_after_ballot(const struct governance *g,
						  const struct proposal *p,
						  uint32_t account,
						  enum choice choice);

#endif
