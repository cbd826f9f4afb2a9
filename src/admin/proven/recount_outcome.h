/* Comparison of a vote's certified state with its recount. SPEC proofs 6.9. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_OUTCOME_H
#define BCAI_ADMIN_PROVEN_RECOUNT_OUTCOME_H

#include "governance/elections/count_job.h"

struct recounted_vote {
	const struct proposal *proposal;       /* with a verified tally */
	const struct count_decision *decision; /* NULL without a count */
	uint32_t own_ballots;		       /* signed by their voters */
	bool lacks_rules; /* The file omits rules that can reject the vote. */
};

/* False if the ended vote was cancelled or expired before its decision. */
bool outcome_was_decided(const struct proposal *p);
/* Fails with ERR_CHECK_FAILED if the state cannot follow from the recount. */
MUST_USE enum err outcome_check(const struct recounted_vote *vote,
				struct err_text *text);

#endif
