/* The decision of one election from its ballots: the count, the check of the
 * winners' support, and any further counts without options that lack support.
 *
 * The ledger and the verifier of a vote record share this module. A job is a
 * function of its input and of the work granted to it, so it is never stored.
 * If memory runs out, the process ends: a node must not continue with a
 * different result from the other nodes. SPEC elections 3.3 and 4.4. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_COUNT_JOB_H
#define BCAI_GOVERNANCE_ELECTIONS_COUNT_JOB_H

#include "governance/elections/support.h"

/* Valid ballots, within the limits of a count. */
struct ballot_source {
	uint32_t count;
	const void *context;
	/* Returns false for a ballot without marks. */
	bool (*read)(const void *context, struct marked_ballot *out,
		     uint32_t proposal, uint32_t position);
};

struct count_decision {
	struct count_rules rules; /* of the last count */
	const struct count_result *result;
	struct shortfalls shortfalls;
	enum proposal_reason rejection; /* REASON_NONE if the winners win */
	/* With REASON_NO_MAJORITY: the leader and any runner-up. */
	struct count_list finalists;
	/* Whether the winners are known to meet the conditions of SPEC
	 * elections 4, even if these do not apply. */
	bool is_supported;
	uint64_t lead; /* see support_lead */
};

struct count_job;

/* Borrows only the source's context. */
struct count_job *count_job_new(const struct proposal *p,
				const struct election_definition *d,
				const struct election_progress *progress,
				struct ballot_source source);
void count_job_free(struct count_job *job); /* accepts NULL */

/* Grant more work, at most UINT64_MAX in all. Returns NULL unless the job has
 * ended. The decision is lent until count_job_free(). */
const struct count_decision *count_job_run(struct count_job *job,
					   uint64_t work);
/* The work granted so far, up to that of the complete job. */
uint64_t count_job_work(const struct count_job *job);

#endif
