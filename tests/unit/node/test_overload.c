/* Overload control, against a model of a network that finalises at a fixed
 * rate. */
#include "node/mempool/overload.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define TX_BYTES ((size_t)150)
#define TICK_MS	 100U
#define TXS_MAX	 400000U

struct model {
	struct overload overload;
	uint64_t now_ms;
	uint64_t came_ms[TXS_MAX];
	size_t admitted, finalised, refused;
	uint64_t last_wait_ms;
};

static int setup(void **state)
{
	struct model *m = calloc(1, sizeof(*m));

	if (!m)
		return -1;
	m->now_ms = 1;
	*state = m;
	return 0;
}

static int teardown(void **state)
{
	free(*state);
	return 0;
}

static bool admits(struct model *m, bool is_first, size_t first_bytes)
{
	const struct backlog_size backlog = {
		.bytes = (m->admitted - m->finalised) * TX_BYTES,
		.first_bytes = first_bytes,
		.oldest_ms = m->came_ms[m->finalised],
	};

	return overload_admits(&m->overload, &backlog, is_first, m->now_ms);
}

static void offer(struct model *m, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (admits(m, false, 0))
			m->came_ms[m->admitted++] = m->now_ms;
		else
			m->refused++;
		assert_true(m->admitted < TXS_MAX);
	}
}

static void finalise(struct model *m, size_t count)
{
	for (size_t i = 0; i < count && m->finalised < m->admitted; i++) {
		m->last_wait_ms = m->now_ms - m->came_ms[m->finalised++];
		overload_note_finalised(&m->overload, TX_BYTES, m->now_ms);
	}
}

struct phase {
	uint64_t seconds;
	size_t offered_per_s, finalised_per_s;
	uint64_t block_ms;
};

static void run(struct model *m, struct phase p)
{
	for (uint64_t ms = TICK_MS; ms <= p.seconds * 1000; ms += TICK_MS) {
		m->now_ms += TICK_MS;
		if (ms % p.block_ms == 0)
			finalise(m, p.finalised_per_s * p.block_ms / 1000);
		offer(m, p.offered_per_s * TICK_MS / 1000);
	}
}

static void a_burst_that_drains_in_time_is_admitted(void **state)
{
	struct model *m = *state;

	/* Just after the start, and again after an idle hour. */
	for (int i = 0; i < 2; i++) {
		offer(m, 50000);
		run(m, (struct phase){8, 10000, 10000, 100});
		run(m, (struct phase){3600, 0, 10000, 100});
	}
	assert_int_equal(m->refused, 0);
}

static void a_long_block_interval_is_no_overload(void **state)
{
	struct model *m = *state;

	m->overload.interval_ms = 10000;
	run(m, (struct phase){100, 1000, 5000, 10000});
	assert_int_equal(m->refused, 0);
}

static void a_lasting_overload_waits_about_one_window(void **state)
{
	struct model *m = *state;

	run(m, (struct phase){120, 2000, 200, 500});
	assert_in_range(m->last_wait_ms, 6000, 10000);
	/* The network never ran out of work. */
	assert_int_equal(m->finalised, 120 * 200);
}

static void a_block_that_empties_the_pool_admits_no_flood(void **state)
{
	struct model *m = *state;

	run(m, (struct phase){10, 200, 0, 1000});
	finalise(m, TXS_MAX);
	offer(m, 10000);
	assert_int_equal(m->admitted - m->finalised, m->finalised);
}

static void the_limit_follows_a_recovery_and_then_ends(void **state)
{
	struct model *m = *state;

	run(m, (struct phase){20, 5000, 0, 1000});
	run(m, (struct phase){3, 5000, 10000, 100});
	m->refused = 0;
	run(m, (struct phase){1, 5000, 10000, 100});
	run(m, (struct phase){9, 0, 10000, 100});
	offer(m, 50000);
	assert_int_equal(m->refused, 0);
}

static void a_halted_network_admits_the_floor_and_the_reserve(void **state)
{
	struct model *m = *state;

	run(m, (struct phase){60, 10, 0, 1000});
	assert_int_equal(m->admitted, OVERLOAD_FLOOR_BYTES / TX_BYTES + 1);
	assert_true(admits(m, true, OVERLOAD_RESERVE_BYTES - 1));
	assert_false(admits(m, true, OVERLOAD_RESERVE_BYTES));
}

#define MODEL_TEST(test) cmocka_unit_test_setup_teardown(test, setup, teardown)

TEST_SUITE(test_overload)
{
	const struct CMUnitTest tests[] = {
		MODEL_TEST(a_burst_that_drains_in_time_is_admitted),
		MODEL_TEST(a_long_block_interval_is_no_overload),
		MODEL_TEST(a_lasting_overload_waits_about_one_window),
		MODEL_TEST(a_block_that_empties_the_pool_admits_no_flood),
		MODEL_TEST(the_limit_follows_a_recovery_and_then_ends),
		MODEL_TEST(a_halted_network_admits_the_floor_and_the_reserve),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
