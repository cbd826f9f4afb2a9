/* Scheduling of store compactions in a running node. */
#include "node/pruning/internal.h"

#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "node/driver/drive.h"
#include "node/sync/snapshots.h"

/* Compact when 1/DEAD_PART of the store is deleted data. This bounds the work
 * per pruned byte, whatever the size of the store. */
#define DEAD_PART      16u
#define DEAD_BYTES_MIN (1u << 20)
#define PAUSE_MS       10000u
#define SLICE_REST     4u
/* A busy node closes its views within this time anyway. */
#define VIEWS_MS 15000u

static void set_state(struct auto_compact *r, enum auto_compact_state state)
{
	r->state = state;
	r->since_ms = clock_mono_ms();
}

static void prepare(struct node *n, struct auto_compact *r)
{
	const struct prune_mark *mark = &n->keep->pruning.mark;

	r->order.store = n->store;
	r->order.data_dir = n->config->data_dir;
	r->order.swept = r->asked || r->has_packed ? 0 : mark->swept;
	r->has_packed = false;
	r->order.rest = SLICE_REST;
	r->order.done_bytes = 0;
	r->order.cursor = 0;
	r->order.dead_bytes = mark->dead_bytes;
	r->hurried = false;
	r->views = store_views_made(n->store);
	set_state(r, RECLAIM_WAITING);
}

static enum err work(void *context, const atomic_bool *stop,
		     struct err_text *text)
{
	struct node *n = context;
	struct auto_compact *r = &n->keep->reclaim;
	enum err e = compaction_run(&r->order, stop, text);

	if (!e)
		r->after = usage_measure(n->store);
	return e;
}

static void finish(struct node *n, const struct auto_compact *r)
{
	struct write_job *job = write_job_new();

	n->keep->sizes = r->after;
	compaction_finish(&r->order, &n->keep->pruning.mark, &job->changes);
	drive_write(n, &job, NULL, NULL, NULL);
}

static void on_done(void *context, enum err e, const char *text)
{
	struct node *n = context;
	struct auto_compact *r = &n->keep->reclaim;

	r->done += e == ERR_OK;
	r->failed += e != ERR_OK;
	if (e && lasting_is_due(&r->failing, clock_mono_ms()))
		log_error(STORAGE, "database compaction failed: %s: %s",
			  error_info(e)->sentence, text);
	else if (!e && lasting_is_over(&r->failing))
		log_info(
			STORAGE,
			"database compaction succeeded after earlier failures");
	if (!e)
		finish(n, r);
	set_state(r, RECLAIM_IDLE);
	if (r->asked)
		prepare(n, r);
}

/* Compaction cannot reclaim data that an open view still sees, so it waits for
 * the views. A manual compaction does not wait for a backup to end. */
void auto_compact_on_second(struct node *n)
{
	struct auto_compact *r = &n->keep->reclaim;
	bool is_late = clock_mono_ms() > r->since_ms + VIEWS_MS;

	if (r->state != RECLAIM_WAITING)
		return;
	if (store_has_view_among(n->store, r->views)) {
		if (!r->hurried && (r->asked || is_late)) {
			r->hurried = true;
			snapshots_hurry(n);
		}
		if (!r->asked || !is_late)
			return;
		r->order.dead_bytes = 0;
	}
	r->asked = false;
	set_state(r, RECLAIM_RUNNING);
	background_job_start(&r->chore, n->loop, work, on_done, n);
}

void auto_compact_open(struct node *n)
{
	struct auto_compact *r = &n->keep->reclaim;

	prepare(n, r);
	if (compaction_resume(&r->order))
		r->views = 0; /* No view can see the earlier deletions. */
	else
		*r = (struct auto_compact){.state = RECLAIM_IDLE};
}

void auto_compact_consider(struct node *n)
{
	const struct sizes *z = &n->keep->sizes;
	const uint64_t dead = n->keep->pruning.mark.dead_bytes;
	struct auto_compact *r = &n->keep->reclaim;

	if (r->state == RECLAIM_IDLE && dead >= DEAD_BYTES_MIN &&
	    clock_mono_ms() >= r->since_ms + PAUSE_MS &&
	    dead >= (z->files - z->unsorted) / DEAD_PART)
		prepare(n, r);
}

void pruning_compact(void *context)
{
	struct node *n = context;
	struct auto_compact *r = &n->keep->reclaim;

	if (r->asked || (r->state == RECLAIM_RUNNING && r->order.swept == 0))
		return;
	r->asked = true;
	if (r->state != RECLAIM_RUNNING)
		prepare(n, r);
	auto_compact_on_second(n);
}
