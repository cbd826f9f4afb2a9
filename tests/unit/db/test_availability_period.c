/* Tests of availability, on a store that computes its blocks on demand. */
#include "base/arena.h"
#include "db/availability_period.h"
#include "db/blockstore.h"
#include "ledger/epochs.h"
#include "storage/store_impl.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VALIDATORS 4U
#define START_MS   (20000 * MS_DAY + 1234)
#define IDLE_MS	   5000U
#define BUSY_MS	   10U
#define LIMIT_MS   70000U

/* Blocks at a constant pace, in complete rounds. */
struct phase {
	uint64_t length_ms; /* a multiple of 12 intervals; 0 ends the list */
	uint64_t interval_ms;
	uint32_t absent; /* the index of a validator, or 0 for nobody */
	uint32_t epoch;
};

static struct {
	struct store store;
	struct store *records; /* all but the blocks */
	const struct phase *phases;
	uint64_t first_height; /* of the blocks that can be read */
	uint64_t reads;
	struct availability_history history;
	struct availability_cache cache;
} chain;

static uint64_t views_of(const struct phase *p, uint64_t blocks)
{
	return p->absent == 0 || blocks == 0
		       ? blocks
		       : blocks + (blocks + 3 - p->absent) / 3;
}

static struct block_header header_at(uint64_t height)
{
	struct block_header h = {.height = height, .time_ms = START_MS};

	for (const struct phase *p = chain.phases; height > 0; p++) {
		uint64_t blocks = p->length_ms / p->interval_ms;

		assert_true(p->length_ms > 0);
		blocks = blocks < height ? blocks : height;
		if (p->epoch != h.epoch)
			h.view = 0;
		h.epoch = p->epoch;
		h.parent_view = h.view + views_of(p, blocks - 1);
		h.view += views_of(p, blocks);
		h.time_ms += blocks * p->interval_ms;
		height -= blocks;
	}
	return h;
}

static enum err get(struct store *s, uint8_t **value, size_t *size,
		    struct bytes key, struct err_text *text)
{
	struct writer w;

	(void)s;
	if (key.data[0] != key_block(0).data[0])
		return store_get(chain.records, value, size, key.data, key.size,
				 text);
	if (key_height(key) < chain.first_height)
		return ERR_NOT_FOUND;
	assert_true(key_height(key) <= chain.history.height);

	const struct stored_block b = {.header = header_at(key_height(key))};

	chain.reads++;
	*size = stored_block_size(&b);
	*value = mem_alloc(*size);
	writer_init(&w, *value, *size);
	stored_block_write(&w, &b);
	return ERR_OK;
}

static void begin(const struct phase *phases)
{
	static const struct store_methods METHODS = {.get = get};
	static struct validator_set sets[2];
	static const struct validator_set *list[] = {&sets[0], &sets[1]};

	for (uint32_t i = 0; i < 2 * VALIDATORS; i++) {
		struct validator_set *set = &sets[i / VALIDATORS];

		set->epoch = i / VALIDATORS;
		set->count = VALIDATORS;
		set->list[i % VALIDATORS].key.b[0] = (uint8_t)(i + 1);
		set->list[i % VALIDATORS].weight = 1;
	}
	chain.store.methods = &METHODS;
	chain.records = store_new_memory();
	chain.phases = phases;
	chain.history = (struct availability_history){
		&chain.store, 0, list, 2, LIMIT_MS, true};
	for (; phases->length_ms > 0; phases++)
		chain.history.height += phases->length_ms / phases->interval_ms;
}

static int end(void **state)
{
	(void)state;
	availability_cache_fini(&chain.cache);
	store_close(&chain.records);
	memset(&chain, 0, sizeof(chain));
	return 0;
}

static void write_records(struct store_batch *changes)
{
	const struct store_batch *list = changes;

	assert_int_equal(store_write(chain.records, &list, 1, false, NULL),
			 ERR_OK);
	store_batch_fini(changes);
}

/* The sums of a period, with the times by epoch and index. */
struct result {
	uint64_t filled_ms[2][VALIDATORS], missed_ms[2][VALIDATORS];
	uint64_t halts, halted_ms, missing_ms;
};

/* The times count from the genesis. */
static struct result measure(uint64_t from_ms, uint64_t to_ms)
{
	static const atomic_bool GO_ON;
	struct availability_period p;
	struct result r = {0};

	availability_period_init(&p, START_MS + from_ms, START_MS + to_ms);
	while (!availability_period_is_read(&p))
		assert_int_equal(availability_period_step(&p, &chain.cache,
							  &chain.history,
							  &GO_ON, NULL),
				 ERR_OK);
	for (size_t i = 0; i < p.sum.count; i++) {
		const struct availability_times *t = &p.sum.list[i];

		assert_int_equal(t->index, i % VALIDATORS);
		r.filled_ms[t->epoch][t->index] = t->filled_ms;
		r.missed_ms[t->epoch][t->index] = t->missed_ms;
	}
	r.halts = p.sum.halts;
	r.halted_ms = p.sum.halted_ms;
	r.missing_ms = p.missing_ms;
	availability_period_fini(&p);
	return r;
}

static void expect_near(uint64_t value, uint64_t expected, uint64_t tolerance)
{
	assert_in_range(value, expected - tolerance, expected + tolerance);
}

/* The idle outage has few views, and the busy outage has many. */
static void outages_count_by_their_time(void **state)
{
	static const struct phase PHASES[] = {
		{20 * MS_HOUR, BUSY_MS}, {3 * MS_HOUR, IDLE_MS, 1},
		{2 * MS_HOUR, IDLE_MS},	 {3 * MS_HOUR, BUSY_MS, 2},
		{2 * MS_HOUR, IDLE_MS},	 {0}};

	(void)state;
	begin(PHASES);

	const struct result r = measure(1000, 30 * MS_HOUR);

	expect_near(r.missed_ms[0][1], 3 * MS_HOUR, 60000);
	expect_near(r.missed_ms[0][2], 3 * MS_HOUR, 60000);
	assert_int_equal(r.missed_ms[0][0] + r.missed_ms[0][3], 0);
	for (uint32_t i = 0; i < VALIDATORS; i++)
		assert_int_equal(r.filled_ms[0][i] + r.missed_ms[0][i],
				 30 * MS_HOUR - 1000);
}

static void a_short_period_has_fine_samples(void **state)
{
	static const struct phase PHASES[] = {
		{270000, BUSY_MS}, {60000, BUSY_MS, 3}, {270000, BUSY_MS}, {0}};

	(void)state;
	begin(PHASES);
	expect_near(measure(0, 600000).missed_ms[0][3], 60000, 600);
}

static void the_work_does_not_grow_with_the_blocks(void **state)
{
	static const struct phase PHASES[] = {
		{MS_DAY, BUSY_MS}, {MS_DAY, BUSY_MS, 1}, {0}};

	(void)state;
	begin(PHASES);

	const struct result first = measure(0, 2 * MS_DAY);

	assert_in_range(chain.reads, 1, 20000);
	chain.reads = 0;

	const struct result second = measure(0, 2 * MS_DAY);

	assert_in_range(chain.reads, 1, 1000);
	assert_memory_equal(&first, &second, sizeof(first));
}

static void the_result_depends_on_neither_cache_nor_later_blocks(void **state)
{
	/* With many outages, every shift of the samples changes the sums. */
	static struct phase phases[401];

	(void)state;
	for (uint32_t i = 0; i < 400; i++)
		phases[i] = (struct phase){282000, BUSY_MS, i % VALIDATORS};
	begin(phases);
	measure(8 * MS_HOUR, 30 * MS_HOUR);

	const struct result cached = measure(5000, 20 * MS_HOUR);

	availability_cache_fini(&chain.cache);
	while (header_at(chain.history.height - 500).time_ms >
	       START_MS + 20 * MS_HOUR)
		chain.history.height -= 500;

	const struct result fresh = measure(5000, 20 * MS_HOUR);

	assert_memory_equal(&cached, &fresh, sizeof(fresh));
}

static void each_epoch_has_its_own_turns(void **state)
{
	static const struct phase PHASES[] = {
		{600000, IDLE_MS}, {600000, IDLE_MS, 3, 1}, {0}};

	(void)state;
	begin(PHASES);

	const struct result r = measure(0, 1200000);

	/* The third block of an epoch shows the first turn of validator 3. */
	assert_int_equal(r.filled_ms[0][3], 600000 - 2 * IDLE_MS);
	assert_int_equal(r.missed_ms[0][3] + r.filled_ms[1][3], 0);
	assert_int_equal(r.missed_ms[1][3], 600000 - 3 * IDLE_MS);
	assert_int_equal(r.filled_ms[1][1], 600000 - IDLE_MS);
}

/* Block 721 ends a gap of a day. */
static const struct phase WITH_GAP[] = {
	{MS_HOUR, IDLE_MS}, {MS_DAY, MS_DAY}, {MS_HOUR, IDLE_MS}, {0}};

static void a_halt_is_nobodys_time(void **state)
{
	(void)state;
	begin(WITH_GAP);

	struct result r = measure(60000, 26 * MS_HOUR);

	assert_int_equal(r.halts, 1);
	assert_int_equal(r.halted_ms, MS_DAY);
	assert_int_equal(r.filled_ms[0][0], 2 * MS_HOUR - 60000);
	r = measure(2 * MS_HOUR, 20 * MS_HOUR);
	assert_int_equal(r.halts, 1);
	assert_int_equal(r.halted_ms, 18 * MS_HOUR);
	assert_int_equal(r.filled_ms[0][0], 0);
	chain.history.halt_limit_ms = MS_DAY;
	assert_int_equal(measure(0, 26 * MS_HOUR).halted_ms, 0);
}

static void without_a_heartbeat_a_halt_needs_its_event(void **state)
{
	const struct governance_event event = {.kind = EVENT_HALT};
	struct store_batch changes;

	(void)state;
	begin(WITH_GAP);
	chain.history.has_heartbeat = false;
	assert_int_equal(measure(MS_HOUR, 26 * MS_HOUR).filled_ms[0][0],
			 25 * MS_HOUR);
	availability_cache_fini(&chain.cache);
	store_batch_init(&changes);
	blockstore_put_events(
		&changes, 721,
		&(struct ledger_update){.events = &event, .event_count = 1});
	write_records(&changes);
	assert_int_equal(measure(0, 26 * MS_HOUR).halted_ms, MS_DAY);
}

static void pruned_time_is_missing_although_it_is_cached(void **state)
{
	static const struct phase PHASES[] = {
		{MS_DAY, BUSY_MS, 1}, {MS_DAY, BUSY_MS}, {0}};
	struct store_batch changes;

	(void)state;
	begin(PHASES);
	assert_true(measure(0, 2 * MS_DAY).missed_ms[0][1] > 0);

	const struct block_header base = header_at(30 * MS_HOUR / BUSY_MS);

	store_batch_init(&changes);
	blockstore_put_base(&changes, &(struct hash){{7}}, &base);
	write_records(&changes);
	chain.first_height = base.height + 1;

	const struct result r = measure(0, 2 * MS_DAY);

	assert_int_equal(r.missing_ms, 30 * MS_HOUR);
	assert_int_equal(r.missed_ms[0][1], 0);
	expect_near(r.filled_ms[0][1], 18 * MS_HOUR, 100);
	assert_int_equal(measure(0, MS_DAY).missing_ms, MS_DAY);
}

static void a_lost_block_is_an_error(void **state)
{
	static const atomic_bool GO_ON;
	struct availability_period p;
	struct err_text text = {""};

	(void)state;
	begin(WITH_GAP);
	chain.first_height = 100;
	availability_period_init(&p, START_MS, START_MS + MS_HOUR);
	assert_int_equal(availability_period_step(&p, &chain.cache,
						  &chain.history, &GO_ON,
						  &text),
			 ERR_DATA_DAMAGED);
	assert_non_null(strstr(text.text, "cannot be read"));
	availability_period_fini(&p);
}

#define TEST(name) cmocka_unit_test_teardown(name, end)

TEST_SUITE(test_availability_period)
{
	const struct CMUnitTest tests[] = {
		TEST(outages_count_by_their_time),
		TEST(a_short_period_has_fine_samples),
		TEST(the_work_does_not_grow_with_the_blocks),
		TEST(the_result_depends_on_neither_cache_nor_later_blocks),
		TEST(each_epoch_has_its_own_turns),
		TEST(a_halt_is_nobodys_time),
		TEST(without_a_heartbeat_a_halt_needs_its_event),
		TEST(pruned_time_is_missing_although_it_is_cached),
		TEST(a_lost_block_is_an_error),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
