/* Scheduling of the packing of empty blocks in a running node. A background job
 * plans each step, and the writer applies it. */
#include "node/pruning/internal.h"

#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/protocol.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"

#include <inttypes.h>

/* The newest blocks keep their own records, because startup and backups find
 * the last block and its finalization by their keys. */
#define RECENT_BLOCKS BLOCK_PACK_HEIGHTS
/* LevelDB soon merges its newest tables and drops their deleted records. Blocks
 * that are older than this may be in tables that it never rewrites. */
#define SETTLED_BLOCKS 16384u
#define STEP_REST_MS   10u
#define POLL_MS	       1000u
#define RETRY_MS       60000u

static void rest(struct node *n, uint64_t ms)
{
	node_arm(n, &n->keep->packing.timer, clock_mono_ms() + ms);
}

static void on_written(struct node *n, struct pending_write *w)
{
	if (w->dropped)
		return;
	n->keep->packing.height = n->keep->packing.step.end;
	rest(n, STEP_REST_MS);
}

static void write_step(struct node *n, struct auto_pack *p)
{
	struct prune_mark *mark = &n->keep->pruning.mark;
	struct write_job *job = write_job_new();

	job->changes = p->step.changes;
	store_batch_init(&p->step.changes);
	if (p->step.bytes > 0 &&
	    commit_durable_height(n) - p->step.end > SETTLED_BLOCKS) {
		mark->dead_bytes += p->step.bytes;
		prune_mark_put(&job->changes, mark);
		n->keep->reclaim.has_packed = true;
	}
	log_debug(STORAGE, "packing empty blocks up to height %" PRIu64,
		  p->step.end);
	drive_write_later(n, &job, on_written, NULL);
}

static void on_planned(void *context, enum err e, const char *text)
{
	struct node *n = context;
	struct auto_pack *p = &n->keep->packing;

	if (commit_base(n) > p->step.end - BLOCK_PACK_HEIGHTS) {
		/* Pruning has reached these blocks in the meantime. */
		rest(n, STEP_REST_MS);
	} else if (e) {
		if (lasting_is_due(&p->failing, clock_mono_ms()))
			log_error(STORAGE,
				  "packing of empty blocks failed: %s: %s",
				  error_info(e)->sentence, text);
		rest(n, RETRY_MS);
	} else {
		if (lasting_is_over(&p->failing))
			log_info(STORAGE, "packing of empty blocks resumed");
		write_step(n, p);
	}
}

static enum err plan(void *context, const atomic_bool *stop,
		     struct err_text *text)
{
	struct node *n = context;

	(void)stop;
	return pack_step_plan(&n->keep->packing.step, text);
}

/* Releases that cannot read packs refuse a state of this protocol version. */
static bool is_allowed(const struct node *n, const struct auto_pack *p)
{
	if (ledger_is_in_block(n->ledger))
		return p->height > 0;
	return governance_protocol(ledger_governance(n->ledger),
				   ledger_last_block(n->ledger)->height) >=
	       PROTOCOL_BLOCK_PACKS;
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;
	struct auto_pack *p = &n->keep->packing;
	const uint64_t base = commit_base(n);

	(void)events;
	p->step.end = block_pack_end((p->height > base ? p->height : base) +
				     BLOCK_PACK_HEIGHTS);
	if (p->step.end + RECENT_BLOCKS <= commit_durable_height(n) &&
	    is_allowed(n, p)) {
		background_job_start(&p->job, loop, plan, on_planned, n);
		return;
	}
	if (n->keep->reclaim.has_packed && !n->keep->pruning.deleting)
		auto_compact_consider(n);
	rest(n, POLL_MS);
}

void auto_pack_open(struct node *n)
{
	struct auto_pack *p = &n->keep->packing;
	const uint64_t last = pack_step_last(n->store);

	p->height = last < commit_durable_height(n) ? last : 0;
	p->step.store = n->store;
	p->step.genesis = &n->genesis_hash;
	ev_timer_init(&p->timer, on_timer, 0, 0);
	p->timer.data = n;
	rest(n, POLL_MS);
}

void auto_pack_close(struct node *n)
{
	struct auto_pack *p = &n->keep->packing;

	ev_timer_stop(n->loop, &p->timer);
	background_job_cancel(&p->job);
	store_batch_fini(&p->step.changes);
}
