/* Loading and counting of one election's ballots, in slices. */
#include "governance/elections/count_job.h"

#include "base/arena.h"
#include "governance/elections/progress.h"
#include "governance/elections/support.h"
#include "governance/internal.h"
#include "governance/voting/marked.h"

#include <stdlib.h>
#include <string.h>

/* These costs are part of the protocol. */
#define START_WORK  4096U
#define BALLOT_WORK 64U
#define MARK_WORK   8U

/* Rules and ballots were validated when they were applied or loaded. */
static void require(enum err err)
{
	if (err == ERR_NO_MEMORY)
		mem_exhausted();
	assert(err == ERR_OK);
}

static void create_count(struct count_job *job, const struct entry *e)
{
	struct count_rules rules = *e->count_rules;
	struct election_definition d;
	const bool is_election = contents_election(e, &d);

	assert(is_election);
	job->support = support_new(&d);
	memcpy(rules.tie_order, e->progress->tie_order, rules.options);
	rules.work_limit = ELECTION_WORK_LIMIT;
	require(count_new(&job->count, &rules, NULL));
	job->load_work = START_WORK;
}

static void load_ballot(struct count_job *job, const struct governance *g)
{
	struct marked_ballot b;

	job->load_work += BALLOT_WORK;
	if (!governance_marked_ballot(g, &b, job->number, job->loaded++))
		return;

	const struct count_ballot ballot = {b.weight, b.marks.list,
					    b.marks.count};

	job->load_work += MARK_WORK * b.marks.count;
	require(count_add(job->count, &ballot, NULL));
	if (job->support)
		support_add(job->support, &b);
}

const struct count_result *count_job_run(struct count_job *job,
					 const struct governance *g,
					 uint64_t allowance)
{
	const struct entry *e = entry_of(g, job->number);

	if (!job->count)
		create_count(job, e);
	job->work += allowance;
	while (job->loaded < e->ballots.count && job->load_work <= job->work)
		load_ballot(job, g);
	if (job->load_work > job->work)
		return NULL;
	if (!job->started) {
		require(count_start(job->count, NULL));
		job->started = true;
		allowance = job->work - job->load_work;
	}
	if (!count_run(job->count, allowance))
		return NULL;
	job->work = job->load_work + count_work(job->count);
	return count_result(job->count);
}

void count_job_fini(struct count_job *job)
{
	count_free(job->count);
	job->count = NULL;
	free(job->support);
	job->support = NULL;
}
