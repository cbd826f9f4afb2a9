/* Queries on privacy modes that need no state. SPEC hidden-votes 4.1. */
#ifndef BCAI_GOVERNANCE_HIDDEN_PRIVACY_H
#define BCAI_GOVERNANCE_HIDDEN_PRIVACY_H

#include "governance/proposals/actions.h"
#include "governance/proposals/proposal.h"

/* Turn the parameters of a genesis into those with which its network starts. A
 * network founded before PROTOCOL_HIDDEN_VOTES permits only public votes until
 * a proposal changes that. */
void privacy_found(struct governance_params *p, uint32_t protocol);

/* Whether a vote on these actions may be public whatever the parameters. */
bool privacy_is_always_permitted(const struct action_list *actions);

/* Whether the choices are unknown: the vote is hidden, and its ballots are yet
 * to be cast or opened, or it ended before all were opened. */
bool proposal_conceals_choices(const struct proposal *p);

#endif
