/* What the store holds, by kind; measured every hour, and when asked. */
#include "node/keep/parts.h"

#include "base/clock.h"
#include "node/chore.h"
#include "node/snapshot/snapshots.h"

#include <stdlib.h>
#include <string.h>

static const struct store_key KEY_GROWTH = {"!growth", 7};

struct sizes {
	uint64_t state, ballots, blocks, indexes, proofs;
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

/* Without snapshots. `all` is the size of its files. */
static struct growth_sample measure(struct store *s, struct sizes *z,
				    uint64_t all)
{
	uint64_t sorted;

	z->state = between(s, "s", "sB") + between(s, "sC", "t");
	z->ballots = between(s, "sB", "sC") + of_letters(s, "ijl");
	z->blocks = of_letters(s, "bcfhv");
	z->indexes = of_letters(s, "ptu");
	z->proofs = of_letters(s, "ekqwz");
	sorted = z->state + z->ballots + z->blocks + z->indexes + z->proofs;
	z->unsorted = all > sorted ? all - sorted : 0;
	return (struct growth_sample){
		.time_ms = clock_wall_ms(),
		.history = z->blocks + z->indexes + z->unsorted,
		.lasting = z->state + z->ballots + z->proofs};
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

/* A large store has too many files for the loop to count. */
static enum err take_sample(void *context, const atomic_bool *stop,
			    struct err_text *text)
{
	struct node *n = context;
	struct sizes sizes;

	(void)stop;
	(void)text;
	n->keep->sample = measure(n->store, &sizes, store_size(n->store));
	return ERR_OK;
}

static void on_sample(void *context, enum err e, const char *text)
{
	struct node *n = context;
	uint8_t raw[GROWTH_BYTES];
	struct write_job *job;
	struct writer w;

	(void)text;
	if (e)
		return; /* It is still due. */
	n->keep->sample.lasting += snapshots_bytes(n);
	growth_add(&n->keep->growth, &n->keep->sample);
	writer_init(&w, raw, sizeof(raw));
	growth_write(&w, &n->keep->growth);
	job = write_job_new();
	blockstore_put(&job->changes, &KEY_GROWTH, raw, w.size);
	drive_write(n, &job, NULL, NULL, NULL);
}

void usage_on_second(struct node *n)
{
	struct keep *k = n->keep;

	/* Who catches up grows by years in a day. */
	if (!k->sampling && growth_is_due(&k->growth, clock_wall_ms()) &&
	    health_is_synced(n))
		chore_start(&k->sampling, n->loop, take_sample, on_sample, n);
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

size_t keep_figures(struct node *n, struct admin_figure *out, size_t max,
		    uint64_t store_bytes)
{
	const struct keep *k = n->keep;
	const uint64_t held = held_ms(n), level = level_in_ms(n, held);
	const uint64_t room = data_dir_free_bytes(n->config->data_dir);
	struct forecast f = {0, FORECAST_NEVER, FORECAST_NEVER, FORECAST_NEVER};
	struct sizes z;
	struct growth_sample now = measure(n->store, &z, store_bytes);
	size_t count = 0;

	now.lasting += snapshots_bytes(n);
	(void)forecast_make(&f, &k->growth, &now, level, room);
	const struct admin_figure rows[] = {
		{"state_bytes", z.state},
		{"ballots_bytes", z.ballots},
		{"blocks_bytes", z.blocks},
		{"indexes_bytes", z.indexes},
		{"proofs_bytes", z.proofs},
		{"unsorted_bytes", z.unsorted},
		{"snapshots_bytes", snapshots_bytes(n)},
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
