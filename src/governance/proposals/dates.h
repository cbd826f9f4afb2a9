/* Voting dates chosen by the proposer, within the bounds of the proposal type.
 * SPEC members 8. */
#ifndef BCAI_GOVERNANCE_PROPOSALS_DATES_H
#define BCAI_GOVERNANCE_PROPOSALS_DATES_H

#include "governance/proposals/proposal.h"

struct date_bounds {
	uint64_t delay_min_ms, delay_max_ms; /* from submission to the start */
	uint64_t voting_min_ms, voting_max_ms;
};

struct date_bounds dates_bounds(const struct governance_params *params,
				enum proposal_type type);

/* Check the dates of a proposal that is submitted at `time_ms`. 0 means that no
 * date is given. Fails with ERR_BAD_DATES. */
enum err dates_check(const struct governance_params *params,
		     enum proposal_type type, uint64_t time_ms,
		     uint64_t starts_ms, uint64_t ends_ms,
		     struct err_text *text) MUST_USE;

/* Set the voting period of a proposal. The rules of its type must already be
 * filled in. */
void dates_schedule(struct proposal *p, const struct governance_params *params,
		    uint64_t start_ms);

#endif
