/* The time to read the validators' availability over 30 days from a database.
 *
 *   availability NEW-DIRECTORY idle|busy
 *
 * An idle history has a packed empty block every 5 s. A busy history has two
 * blocks a second with transactions. One of four validators is absent on every
 * tenth day. */
#include "base/assert.h"
#include "base/clock.h"
#include "db/availability_period.h"
#include "db/pack_step.h"
#include "ledger/epochs.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define START_MS   (20000 * MS_DAY + MS_HOUR / 2)
#define PERIOD_MS  (30 * MS_DAY)
#define VALIDATORS 4U
#define ABSENT	   3U
#define RESULTS	   2U

static const struct hash GENESIS = {{7}};

static void must(enum err e)
{
	assert(!e);
}

static void apply(struct store *s, struct store_batch *changes)
{
	const struct store_batch *list = changes;

	must(store_write(s, &list, 1, false, NULL));
	store_batch_fini(changes);
	store_batch_init(changes);
}

static void put_next_block(struct store_batch *to, struct block_header *h,
			   bool is_busy)
{
	static const struct ledger_result LIST[RESULTS];
	uint8_t raw[1024];
	struct writer w;

	block_digest(&h->parent, &GENESIS, h);
	h->height++;
	h->time_ms += is_busy ? 500 : 5000;
	h->parent_view = h->view++;
	if (h->view % VALIDATORS == ABSENT && h->time_ms / MS_DAY % 10 == 5)
		h->view++;
	if (is_busy)
		h->payload = h->parent;

	const struct store_key key = key_block(h->height);

	writer_init(&w, raw, sizeof(raw));
	stored_block_write(&w, &(struct stored_block){
				       .header = *h,
				       .results = LIST,
				       .result_count = is_busy ? RESULTS : 0});
	blockstore_put(to, &key, raw, w.size);
}

static uint64_t write_history(struct store *s, bool is_busy)
{
	struct block_header h = {.time_ms = START_MS};
	struct pack_step step = {.store = s, .genesis = &GENESIS};

	store_batch_init(&step.changes);
	while (h.time_ms < START_MS + PERIOD_MS) {
		for (unsigned i = 0; i < BLOCK_PACK_HEIGHTS; i++)
			put_next_block(&step.changes, &h, is_busy);
		apply(s, &step.changes);
		if (is_busy)
			continue;
		step.end = h.height;
		must(pack_step_plan(&step, NULL));
		apply(s, &step.changes);
	}
	store_batch_fini(&step.changes);
	return h.height;
}

static void measure(const char *name, struct availability_cache *cache,
		    const struct availability_history *history)
{
	static const atomic_bool GO_ON;
	const uint64_t start_us = clock_mono_us();
	struct availability_period p;

	availability_period_init(&p, START_MS, START_MS + PERIOD_MS);
	while (!availability_period_is_read(&p))
		must(availability_period_step(&p, cache, history, &GO_ON,
					      NULL));
	printf("%s_ms %" PRIu64 "\n%s_unavailable_s %" PRIu64 "\n", name,
	       (clock_mono_us() - start_us) / 1000, name,
	       p.sum.list[ABSENT].missed_ms / 1000);
	availability_period_fini(&p);
}

int main(int argc, char **argv)
{
	static struct validator_set set = {.count = VALIDATORS};
	const struct validator_set *sets[] = {&set};
	struct availability_history history = {.sets = sets,
					       .set_count = 1,
					       .halt_limit_ms = 70000,
					       .has_heartbeat = true};
	struct availability_cache cache = {0};

	if (argc != 3 || store_open(&history.store, argv[1], NULL)) {
		fputs("usage: availability NEW-DIRECTORY idle|busy\n", stderr);
		return 2;
	}
	for (uint32_t i = 0; i < VALIDATORS; i++) {
		set.list[i].key.b[0] = (uint8_t)(i + 1);
		set.list[i].weight = 1;
	}
	history.height =
		write_history(history.store, strcmp(argv[2], "busy") == 0);
	printf("blocks %" PRIu64 "\n", history.height);
	measure("first", &cache, &history);
	measure("repeated", &cache, &history);
	availability_cache_fini(&cache);
	store_close(&history.store);
	return 0;
}
