/* What the store holds, by kind; measured every hour, and when asked. */
#include "node/keep/parts.h"

#include "base/clock.h"
#include "node/snapshot/snapshots.h"

#include <stdlib.h>
#include <string.h>

static const struct store_key KEY_GROWTH = {"!growth", 7};

struct sizes {
	uint64_t state, ballots, blocks, indexes, proofs, snapshots;
	uint64_t unsorted; /* LevelDB's log, mostly */
};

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

static struct growth_sample measure(const struct node *n, struct sizes *z)
{
	struct store *s = n->store;
	uint64_t all = store_size(s), sorted;

	z->state = between(s, "s", "sB") + between(s, "sC", "t");
	z->ballots = between(s, "sB", "sC") + of_letters(s, "ijl");
	z->blocks = of_letters(s, "bcfhv");
	z->indexes = of_letters(s, "ptu");
	z->proofs = of_letters(s, "ekqwz");
	z->snapshots = snapshots_bytes(n);
	sorted = z->state + z->ballots + z->blocks + z->indexes + z->proofs;
	z->unsorted = all > sorted ? all - sorted : 0;
	return (struct growth_sample){
		.time_ms = clock_wall_ms(),
		.history = z->blocks + z->indexes + z->unsorted,
		.lasting = z->state + z->ballots + z->proofs + z->snapshots};
}

enum err usage_open(struct node *n, struct err_text *text)
{
	uint8_t *raw;
	size_t size;
	enum err e = store_get(n->store, &raw, &size, KEY_GROWTH.data,
			       KEY_GROWTH.size, text);

	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	growth_read(&n->keep->growth, (struct bytes){raw, size});
	free(raw);
	return ERR_OK;
}

void usage_on_second(struct node *n)
{
	struct growth *g = &n->keep->growth;
	uint8_t raw[GROWTH_BYTES];
	struct growth_sample now;
	struct write_job *job;
	struct sizes sizes;
	struct writer w;

	/* Who catches up grows by years in a day. */
	if (!growth_is_due(g, clock_wall_ms()) || !health_is_synced(n))
		return;
	now = measure(n, &sizes);
	growth_add(g, &now);
	writer_init(&w, raw, sizeof(raw));
	growth_write(&w, g);
	job = write_job_new();
	blockstore_put(&job->changes, &KEY_GROWTH, raw, w.size);
	drive_write(n, &job, NULL, NULL, NULL);
}

/* From the oldest block that is held to the newest. */
static uint64_t held_ms(const struct node *n)
{
	struct block_header first;

	if (blockstore_header(n->store, &first, n->commit.base + 1) != ERR_OK)
		return 0;
	return clock_span_ms(first.time_ms, n->commit.durable_time_ms);
}

static uint64_t level_in_ms(const struct node *n, uint64_t held)
{
	const uint64_t keep = n->config->keep_ms;

	if (keep == 0 || n->keep->pruning.trouble.text[0])
		return FORECAST_NEVER;
	/* Right behind a round a little less may be held. */
	return held >= keep - keep / 100 ? 0 : keep - held;
}

size_t keep_figures(struct node *n, struct admin_figure *out, size_t max)
{
	const struct keep *k = n->keep;
	const uint64_t held = held_ms(n), level = level_in_ms(n, held);
	const uint64_t room = data_dir_free_bytes(n->config->data_dir);
	struct forecast f = {0, FORECAST_NEVER, FORECAST_NEVER, FORECAST_NEVER};
	struct sizes z;
	const struct growth_sample now = measure(n, &z);
	size_t count = 0;

	(void)forecast_make(&f, &k->growth, &now, level, room);
	const struct admin_figure rows[] = {
		{"state_bytes", z.state},
		{"ballots_bytes", z.ballots},
		{"blocks_bytes", z.blocks},
		{"indexes_bytes", z.indexes},
		{"proofs_bytes", z.proofs},
		{"unsorted_bytes", z.unsorted},
		{"snapshots_bytes", z.snapshots},
		{"free_bytes", room},
		{"keep_ms", n->config->keep_ms},
		{"first_height", n->commit.base + 1},
		{"held_ms", held},
		{"growth_measured_ms", f.measured_ms},
		{"growth_bytes_per_day", f.bytes_per_day},
		{"lasting_bytes_per_day", f.lasting_bytes_per_day},
		{"level_in_ms", level},
		{"full_in_ms", f.full_in_ms},
		{"pruned_height", k->pruning.mark.swept},
		{"dead_bytes", k->pruning.mark.dead_bytes},
		{"compacting", k->reclaim.state != RECLAIM_IDLE},
		{"compacted_bytes", k->reclaim.order.done_bytes},
		{"compactions", k->reclaim.done},
		{"compactions_failed", k->reclaim.failed},
	};

	/* What is not known, or will not happen, is left out. */
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		if (count < max && rows[i].value != FORECAST_NEVER)
			out[count++] = rows[i];
	}
	return count;
}
