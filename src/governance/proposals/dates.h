/* Votes from a date to a date, within the bounds of their type.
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

/* May a proposal that is submitted at `time_ms` have them? 0 is no date.
 * ERR_BAD_DATES. */
enum err dates_check(const struct governance_params *params,
		     enum proposal_type type, uint64_t time_ms,
		     uint64_t starts_ms, uint64_t ends_ms,
		     struct err_text *text) MUST_USE;

/* Set the period of a proposal that has its type's rules and opens then. */
void dates_schedule(struct proposal *p, const struct governance_params *params,
		    uint64_t start_ms);

#endif
