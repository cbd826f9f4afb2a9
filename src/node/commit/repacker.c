#include "node/commit/repacker.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "db/ballot_packing.h"
#include "db/deferred_votes.h"
#include "ledger/vote_cut.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/state.h"

#include <stdlib.h>

/* The slices in one step, for each waiting vote. A slice takes about 50 us and
 * writes at most 25 kB. Steps grow with the backlog, because votes could
 * otherwise close faster than they leave memory. */
#define STEP_SLICES 6U
#define BACKLOG_MAX 8U
#define SLICE_NODES 256U
#define PAUSE_MS    10U
/* Memory that a checkpoint's state shares is freed after the next checkpoint.
 */
#define PINNED_PAUSE_MS 500U

struct repacker {
	struct node *n;
	struct repacking repacking;
	bool is_writing;
	struct ev_timer timer;
};

static void pause_for(struct repacker *r, uint64_t ms)
{
	node_arm(r->n, &r->timer, clock_mono_ms() + ms);
}

static void on_written(struct node *n, struct pending_write *w)
{
	struct repacker *r = w->subject;

	if (w->dropped)
		return;
	r->is_writing = false;
	if (r->repacking.number == 0) {
		log_debug(STORAGE, "stored the ballots of proposal %u",
			  ledger_vote_cut(n->ledger)->deferred->number);
		ledger_release_deferred(n->ledger);
	}
	pause_for(r, PAUSE_MS);
}

static uint32_t slices_for(const struct deferred_vote *v)
{
	uint32_t backlog = 0;

	for (; v && backlog < BACKLOG_MAX; v = v->next)
		backlog++;
	return STEP_SLICES * backlog;
}

static void write_step(struct repacker *r, const struct deferred_vote *first)
{
	struct node *n = r->n;
	struct write_job *job = write_job_new();

	if (r->repacking.number == 0)
		repacking_begin(
			&r->repacking, n->ledger,
			ballot_packing_take_runs(n->packing, first->number));
	for (uint32_t i = slices_for(first); i > 0; i--)
		if (repacking_some(&r->repacking, n->ledger, &job->changes))
			break;
	r->is_writing = true;
	drive_write(n, &job, on_written, r, NULL);
}

static bool free_step(struct vote_cut *c)
{
	bool freed = false;

	for (uint32_t i = slices_for(c->released); i > 0; i--)
		freed = vote_cut_free_some(c, SLICE_NODES);
	return freed;
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct repacker *r = w->data;
	struct vote_cut *c = ledger_vote_cut(r->n->ledger);
	const bool freed = free_step(c);

	(void)loop;
	(void)events;
	if (r->n->stopping)
		return;
	if (c->deferred && c->deferred->height <= commit_durable_height(r->n))
		write_step(r, c->deferred);
	else if (c->released)
		pause_for(r, freed ? PAUSE_MS : PINNED_PAUSE_MS);
}

void repacker_wake(struct repacker *r)
{
	if (ledger_vote_cut(r->n->ledger)->deferred && !r->is_writing &&
	    !ev_is_active(&r->timer))
		pause_for(r, 0);
}

struct repacker *repacker_new(struct node *n)
{
	struct repacker *r = mem_alloc(sizeof(*r));

	r->n = n;
	ev_timer_init(&r->timer, on_timer, 0, 0);
	r->timer.data = r;
	ledger_defer_votes(n->ledger, n->config->closing_ballots);
	return r;
}

void repacker_free(struct repacker *r)
{
	if (!r)
		return;
	ev_timer_stop(r->n->loop, &r->timer);
	repacking_fini(&r->repacking);
	free(r);
}
