/* The count of one election in memory: loading its ballots, then counting them.
 *
 * A job is a function of the state and of the work granted to it, so it is
 * never stored. If memory runs out, the process ends: a node must not continue
 * with a different result from the other nodes. SPEC elections 3.3. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_COUNT_JOB_H
#define BCAI_GOVERNANCE_ELECTIONS_COUNT_JOB_H

#include "counting/count.h"

struct governance;
struct support;

/* Set `number` in a zeroed job. It has no memory before its first work. */
struct count_job {
	uint32_t number; /* of a proposal in the state `counting` */
	uint32_t loaded; /* ballots */
	uint64_t load_work;
	uint64_t work; /* granted so far, up to that of the complete job */
	bool started;
	struct count *count;	 /* Owned. */
	struct support *support; /* Owned; NULL without restricted actions. */
};

/* Grant more work. Returns the result if the job has ended, and otherwise NULL.
 * The result is lent until count_job_fini(). */
const struct count_result *count_job_run(struct count_job *job,
					 const struct governance *g,
					 uint64_t allowance);
void count_job_fini(struct count_job *job);

#endif
