/* Counting of elections over blocks. SPEC elections 3.4. */
#include "governance/elections/counter.h"

#include "base/arena.h"
#include "counting/encoding.h"
#include "governance/elections/count_job.h"
#include "governance/elections/progress.h"
#include "governance/hidden/internal.h"
#include "governance/offices/offices.h"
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

struct queued {
	uint32_t number;       /* of a proposal in the state `counting` */
	struct count_job *job; /* Owned; NULL before its first work. */
};

struct counter {
	struct queued *queue; /* Owned; by end of voting, then by number. */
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
		count_job_free(c->queue[i].job);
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

void counter_fix_terms(struct governance *g, struct entry *e)
{
	const uint64_t minimum =
		governance_param_global(&g->params, PARAM_ELECTION_MIN_SUPPORT);
	struct count_terms *terms = &e->progress->terms;
	struct election_definition d;

	if (terms->apply || !rule_applies(g, PROTOCOL_WINNER_SUPPORT) ||
	    !contents_election(e, &d))
		return;
	terms->apply = true;
	terms->min_support_bp =
		(uint16_t)(d.min_support_bp > minimum ? d.min_support_bp
						      : minimum);
	pending_progress(g, e);
}

void counter_draw_ties(struct governance *g, struct entry *e,
		       const struct hash *source)
{
	progress_draw_tie_order(e->progress, &e->p.id, source);
	if (e->progress->terms.apply)
		e->progress->terms.opening_block = *source;
	pending_progress(g, e);
}

void counter_open(struct governance *g, struct entry *e)
{
	e->progress = mem_alloc(sizeof(*e->progress));
	e->progress->options = e->p.election.options;
	for (uint32_t i = 0; i < e->progress->options; i++)
		e->progress->tie_order[i] = (uint8_t)i;
	counter_fix_terms(g, e);
	if (!proposal_is_hidden(&e->p))
		counter_draw_ties(g, e, &g->advance.digest);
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
	c->queue[at] = (struct queued){.number = e->p.number};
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

static void declare(struct governance *g, struct entry *e,
		    const struct count_decision *decision)
{
	struct governance_event event = {
		.kind = EVENT_COUNTED,
		.proposal = e->p.number,
		.account = e->p.proposer,
		.state = e->p.state,
	};

	if (decision->rejection == REASON_NONE)
		e->progress->winners = decision->result->winners;
	for (uint32_t i = 0; i < e->progress->winners.count; i++)
		option_set_put(&e->p.election.winners,
			       e->progress->winners.options[i], true);
	e->progress->counted = true;
	e->progress->shortfalls = decision->shortfalls;
	e->progress->seen_supported = decision->is_supported;
	encode_result(g->counter, e, decision->result);
	event.amount = e->progress->winners.count;
	event_add(g, &event);
	if (decision->rejection == REASON_NO_MAJORITY)
		run_off_follow(g, e, &decision->finalists);
	else if (decision->rejection)
		reject_count(g, e, decision->rejection);
	else
		pass_vote(g, e, decision->lead, g->advance.time_ms);
}

static uint64_t least(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

static bool read_ballot(const void *g, struct marked_ballot *out,
			uint32_t number, uint32_t position)
{
	if (governance_proposal(g, number)->privacy == PRIVACY_SECRET)
		return mixing_marked_ballot(g, out, number, position);
	return governance_marked_ballot(g, out, number, position);
}

static struct count_job *start_job(const struct governance *g,
				   const struct entry *e)
{
	const struct ballot_source source = {e->ballots.count, g, read_ballot};
	struct election_definition d;
	const bool is_election = contents_election(e, &d);

	assert(is_election);
	return count_job_new(&e->p, &d, e->progress, source);
}

bool counter_work_some(struct governance *g)
{
	struct counter *c = g->counter;
	const uint64_t running = least(c->length, COUNTER_RUNNING_MAX);

	if (c->served >= running)
		return false;

	struct queued *q = &c->queue[c->served];
	struct entry *e = entry_of(g, q->number);

	if (!q->job)
		q->job = start_job(g, e);

	const uint64_t before = e->progress->work;
	/* After a restart the job begins at 0, and repeats the work of earlier
	 * blocks on its way to the target. */
	const uint64_t target = later(before, c->left / (running - c->served));
	const struct count_decision *decision = count_job_run(
		q->job, least(UNIT_WORK, target - count_job_work(q->job)));
	const uint64_t work = count_job_work(q->job);

	if (!decision && work < target)
		return true;
	/* A corrupt record could claim more work than the count has. */
	c->left -= work - least(before, work);
	e->progress->work = work;
	pending_progress(g, e);
	if (!decision) {
		c->served++;
		return true;
	}
	declare(g, e, decision);
	count_job_free(q->job);
	memmove(q, q + 1, (--c->length - c->served) * sizeof(*q));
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
