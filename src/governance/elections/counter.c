/* Counting of elections over blocks. SPEC elections 3.4. */
#include "governance/elections/counter.h"

#include "base/arena.h"
#include "counting/encoding.h"
#include "governance/elections/count_job.h"
#include "governance/elections/progress.h"
#include "governance/elections/support.h"
#include "governance/internal.h"
#include "governance/records/retired.h"

#include <stdlib.h>
#include <string.h>

/* The counting work in one unit of governance_work(): about a microsecond. */
#define UNIT_WORK 256U
/* The pause between the blocks of an idle network. Without it, a transaction
 * would always have to wait for a block in progress. */
#define BLOCK_INTERVAL_MS 25U

/* An encoded result that waits for the end of its block. */
struct unstored {
	struct unstored *next; /* Owned. */
	uint32_t number;
	size_t size;
	uint8_t data[];
};

struct counter {
	struct count_job *queue; /* Owned; by end of voting, then by number. */
	uint32_t length;
	struct unstored *results; /* Owned. */

	/* Within a block. */
	uint64_t left;	 /* of the block's allowance */
	uint32_t served; /* jobs that have used their share */
};

struct counter *counter_new(void)
{
	return mem_alloc(sizeof(struct counter));
}

static void drop_result(struct counter *c)
{
	struct unstored *first = c->results;

	c->results = first->next;
	free(first);
}

void counter_free(struct counter *c)
{
	for (uint32_t i = 0; i < c->length; i++)
		count_job_fini(&c->queue[i]);
	while (c->results)
		drop_result(c);
	free(c->queue);
	free(c);
}

void governance_note_digest(struct governance *g, const struct hash *digest)
{
	work_finish(g);
	g->advance.digest = *digest;
}

void counter_open(struct governance *g, struct entry *e)
{
	e->progress = mem_alloc(sizeof(*e->progress));
	e->progress->options = e->p.election.options;
	progress_draw_tie_order(e->progress, &e->p.id, &g->advance.digest);
	pending_progress(g, e);
}

static bool is_before(const struct proposal *a, const struct proposal *b)
{
	if (a->voting_end_ms != b->voting_end_ms)
		return a->voting_end_ms < b->voting_end_ms;
	return a->number < b->number;
}

void counter_add(struct governance *g, const struct entry *e)
{
	struct counter *c = g->counter;
	uint32_t at = c->length++;

	c->queue = mem_resize(c->queue, c->length * sizeof(*c->queue));
	for (;
	     at > 0 &&
	     is_before(&e->p, governance_proposal(g, c->queue[at - 1].number));
	     at--)
		c->queue[at] = c->queue[at - 1];
	c->queue[at] = (struct count_job){.number = e->p.number};
}

void counter_begin_block(struct governance *g)
{
	g->counter->left =
		governance_param_global(&g->params, PARAM_ELECTION_WORK);
	g->counter->served = 0;
}

static void encode_result(struct counter *c, struct entry *e,
			  const struct count_result *result)
{
	const size_t capacity = COUNT_RESULT_BYTES(e->progress->options);
	struct unstored *u = mem_take(sizeof(*u) + capacity);
	struct writer w;

	writer_init(&w, u->data, capacity);
	count_result_write(&w, result, e->progress->options);
	assert(!w.bad);
	progress_result_hash(&e->progress->result_hash,
			     (struct bytes){u->data, w.size});
	u->next = c->results;
	u->number = e->p.number;
	u->size = w.size;
	c->results = mem_resize(u, sizeof(*u) + w.size);
}

/* SPEC elections 3.5. Restricted actions imply a single seat. */
static enum proposal_reason rejection_of(const struct count_job *job,
					 const struct proposal *p,
					 const struct count_list *winners)
{
	if (winners->count == 0)
		return REASON_NO_WINNER;
	if (!job->support)
		return REASON_NONE;
	return proposal_reason_of(
		support_verdict(job->support, p, winners->options[0]));
}

static void declare(struct governance *g, struct entry *e,
		    const struct count_result *result,
		    enum proposal_reason reason)
{
	struct governance_event event = {
		.kind = EVENT_COUNTED,
		.proposal = e->p.number,
		.account = e->p.proposer,
		.state = e->p.state,
	};

	if (reason == REASON_NONE)
		e->progress->winners = result->winners;
	for (uint32_t i = 0; i < e->progress->winners.count; i++)
		option_set_put(&e->p.election.winners,
			       e->progress->winners.options[i], true);
	e->progress->counted = true;
	encode_result(g->counter, e, result);
	event.amount = e->progress->winners.count;
	event_add(g, &event);
	end_counting(g, e, reason);
}

static uint64_t least(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

bool counter_work_some(struct governance *g)
{
	struct counter *c = g->counter;
	const uint64_t running = least(c->length, COUNTER_RUNNING_MAX);

	if (c->served >= running)
		return false;

	struct count_job *job = &c->queue[c->served];
	struct entry *e = entry_of(g, job->number);
	const uint64_t before = e->progress->work;
	/* After a restart the job begins at 0, and repeats the work of earlier
	 * blocks on its way to the target. */
	const uint64_t target = later(before, c->left / (running - c->served));
	const struct count_result *result =
		count_job_run(job, g, least(UNIT_WORK, target - job->work));

	if (!result && job->work < target)
		return true;
	/* A corrupt record could claim more work than the count has. */
	c->left -= job->work - least(before, job->work);
	e->progress->work = job->work;
	pending_progress(g, e);
	if (!result) {
		c->served++;
		return true;
	}
	declare(g, e, result, rejection_of(job, &e->p, &result->winners));
	count_job_fini(job);
	memmove(job, job + 1, (--c->length - c->served) * sizeof(*job));
	return true;
}

bool counter_store_result(struct governance *g, const struct closing_host *host)
{
	const struct unstored *u = g->counter->results;
	struct governance_key key;

	if (!u)
		return false;

	const struct retired_id id = {RECORD_COUNT_RESULT, u->number};

	host->store(host->context, retired_key(&key, id),
		    (struct bytes){u->data, u->size});
	drop_result(g->counter);
	return true;
}

uint64_t counter_next_ms(const struct governance *g)
{
	return g->counter->length > 0
		       ? later(g->advance.time_ms, BLOCK_INTERVAL_MS)
		       : UINT64_MAX;
}
