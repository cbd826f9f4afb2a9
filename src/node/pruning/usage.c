/* Measurement of the store's size, by kind of data, and of its growth. */
#include "node/pruning/internal.h"

#include "base/background_job.h"
#include "base/clock.h"
#include "node/api/health.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/sync/closed_ballots.h"
#include "node/sync/snapshots.h"
#include "storage/reserve.h"

#include <stdlib.h>
#include <string.h>

/* Up to this size (about thirty files), the event loop measures on request. */
#define SMALL_BYTES (UINT64_C(256) << 20)
#define MEASURE_MS  30000u

static const struct store_key KEY_GROWTH = {"!growth", 7};

static uint64_t between(struct store *s, const char *from, const char *to)
{
	return store_range_size(
		s, (struct bytes){(const uint8_t *)from, strlen(from)},
		(struct bytes){(const uint8_t *)to, strlen(to)});
}

static uint64_t of_letters(struct store *s, const char *letters)
{
	uint64_t bytes = 0;

	for (; *letters; letters++) {
		const char from[] = {*letters, 0};
		const char to[] = {(char)(*letters + 1), 0};

		bytes += between(s, from, to);
	}
	return bytes;
}

struct sizes usage_measure(struct store *s)
{
	struct sizes z = {.mono_ms = clock_mono_ms()};
	uint64_t sorted;

	z.files = store_size(s);
	z.state = between(s, "s", "sB") + between(s, "sC", "t");
	z.ballots = between(s, "sB", "sC") + of_letters(s, "ijlnoxy");
	z.blocks = of_letters(s, "bcdfhv");
	z.indexes = of_letters(s, "ptu");
	z.proofs = of_letters(s, "ekqwz");
	sorted = z.state + z.ballots + z.blocks + z.indexes + z.proofs;
	z.unsorted = z.files > sorted ? z.files - sorted : 0;
	return z;
}

/* Deleted records and extra snapshots are temporary and do not count as growth.
 * One snapshot always exists, and it grows with the state. */
static struct growth_sample sample_of(const struct pruning *k, uint64_t held_ms)
{
	const struct sizes *z = &k->sizes;
	const uint64_t history = z->blocks + z->indexes + z->unsorted;
	const uint64_t dead = k->pruning.mark.dead_bytes;

	return (struct growth_sample){
		.time_ms = clock_wall_ms(),
		.history = history > dead ? history - dead : 0,
		.lasting = 2 * z->state + z->ballots + z->proofs,
		.held_ms = held_ms};
}

enum err usage_open(struct node *n, struct err_text *text)
{
	uint8_t *raw;
	size_t size;
	enum err e = store_get(n->store, &raw, &size, KEY_GROWTH.data,
			       KEY_GROWTH.size, text);

	n->keep->sizes = usage_measure(n->store);
	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	growth_read(&n->keep->growth, (struct bytes){raw, size});
	free(raw);
	return ERR_OK;
}

static enum err take_sample(void *context, const atomic_bool *stop,
			    struct err_text *text)
{
	struct node *n = context;

	(void)stop;
	(void)text;
	n->keep->sampled = usage_measure(n->store);
	reserve_maintain(n->config->data_dir, n->keep->sampled.files);
	return ERR_OK;
}

static void record_growth(struct node *n)
{
	const struct growth_sample now =
		sample_of(n->keep, backlog_of(n).held_ms);
	uint8_t raw[GROWTH_BYTES];
	struct write_job *job;
	struct writer w;

	growth_add(&n->keep->growth, &now);
	writer_init(&w, raw, sizeof(raw));
	growth_write(&w, &n->keep->growth);
	job = write_job_new();
	blockstore_put(&job->changes, &KEY_GROWTH, raw, w.size);
	drive_write(n, &job, NULL, NULL, NULL);
}

/* Take no samples while catching up: years of data may arrive in a day. */
static bool is_record_due(struct node *n)
{
	return growth_is_due(&n->keep->growth, clock_wall_ms()) &&
	       health_is_synced(n);
}

static void on_sample(void *context, enum err e, const char *text)
{
	struct node *n = context;
	struct pruning *k = n->keep;

	(void)text;
	if (e)
		return; /* It is still due. */
	/* A compaction may have ended meanwhile. */
	if (k->sampled.mono_ms > k->sizes.mono_ms)
		k->sizes = k->sampled;
	if (is_record_due(n))
		record_growth(n);
}

void usage_on_second(struct node *n)
{
	struct pruning *k = n->keep;

	if (!k->sampling && (clock_mono_ms() >= k->sizes.mono_ms + MEASURE_MS ||
			     is_record_due(n)))
		background_job_start(&k->sampling, n->loop, take_sample,
				     on_sample, n);
}

static struct sizes present_sizes(struct node *n)
{
	if (n->keep->sizes.files <= SMALL_BYTES)
		n->keep->sizes = usage_measure(n->store);
	return n->keep->sizes;
}

static struct forecast forecast_of(const struct node *n,
				   const struct backlog *d, uint64_t room)
{
	const struct growth_sample now = sample_of(n->keep, d->held_ms);
	struct forecast_terms terms = {n->config->keep_ms, d->held_ms, room};
	struct forecast f = {0, FORECAST_NEVER, FORECAST_NEVER, FORECAST_NEVER,
			     FORECAST_NEVER};

	if (d->blocked || d->overdue_ms > 0)
		terms.keep_ms = 0;
	if (commit_base(n) > 0)
		terms.age_ms = clock_span_ms(n->genesis->time_ms,
					     commit_durable_time_ms(n));
	(void)forecast_make(&f, &n->keep->growth, &now, &terms);
	return f;
}

void pruning_measure(const struct node *n, struct readings *out)
{
	const uint64_t room = data_dir_free_bytes(n->config->data_dir);
	const struct backlog d = backlog_of(n);
	const struct forecast f = forecast_of(n, &d, room);

	readings_set_at(out, METRIC_STORAGE, STORAGE_STORE,
			(double)n->keep->sizes.files);
	readings_set_at(out, METRIC_STORAGE, STORAGE_SNAPSHOTS,
			(double)snapshots_bytes(n));
	if (snapshots_newest(n))
		readings_set(out, METRIC_SNAPSHOT_CHUNKS,
			     snapshots_newest(n)->head->count);
	readings_set(out, METRIC_DISK_FREE, (double)room);
	/* An initial estimate is too rough to trigger an alert. */
	if (f.measured_ms > 0 && f.full_in_ms != FORECAST_NEVER)
		readings_set(out, METRIC_DISK_FULL_IN,
			     (double)f.full_in_ms / 1000);
}

size_t pruning_figures(struct node *n, struct admin_figure *out, size_t max)
{
	const struct pruning *k = n->keep;
	const uint64_t room = data_dir_free_bytes(n->config->data_dir);
	const uint64_t lacking = closed_ballots_lacking(n);
	const struct sizes z = present_sizes(n);
	const struct backlog d = backlog_of(n);
	const struct forecast f = forecast_of(n, &d, room);
	size_t count = 0;
	const struct admin_figure rows[] = {
		{"store_bytes", z.files},
		{"state_bytes", z.state},
		{"ballots_bytes", z.ballots},
		{"blocks_bytes", z.blocks},
		{"indexes_bytes", z.indexes},
		{"proofs_bytes", z.proofs},
		{"unsorted_bytes", z.unsorted},
		{"snapshots_bytes", snapshots_bytes(n)},
		{"free_bytes", room},
		{"reserve_bytes", reserve_bytes(n->config->data_dir)},
		{"keep_ms", n->config->keep_ms},
		{"first_height", commit_base(n) + 1},
		{"held_ms", d.held_ms},
		{"ageing_lag_ms", d.lag_ms},
		{"overdue_ms", d.overdue_ms},
		{"pruning_blocked", d.blocked != NULL},
		{"growth_measured_ms", f.measured_ms},
		{"growth_bytes_per_day", f.bytes_per_day},
		{"lasting_bytes_per_day", f.lasting_bytes_per_day},
		{"level_in_ms", f.level_in_ms},
		{"full_in_ms", f.full_in_ms},
		{"pruned_height", k->pruning.mark.swept},
		{"packed_height", k->packing.height},
		{"dead_bytes", k->pruning.mark.dead_bytes},
		{"compacting", k->reclaim.state != RECLAIM_IDLE},
		{"compacted_bytes", k->reclaim.order.done_bytes},
		{"compactions", k->reclaim.done},
		{"compactions_failed", k->reclaim.failed},
		{"votes_lacking", lacking ? lacking : FORECAST_NEVER},
	};

	/* Omit values that are unknown or forecast as never. */
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		if (count < max && rows[i].value != FORECAST_NEVER)
			out[count++] = rows[i];
	}
	return count;
}
