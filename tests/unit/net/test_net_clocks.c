/* Tests of estimating a peer's clock from its reported time and the round-trip
 * time. */
#include "net/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define SECOND UINT64_C(1000000)

/* This node's monotonic clock shows `now_s`. */
static void told(struct peer *p, uint64_t time_ms, uint64_t trip_ms,
		 uint64_t now_s)
{
	clock_told(p, time_ms, trip_ms * 1000, now_s * SECOND);
}

static void expect(const struct peer *p, int64_t low_ms, int64_t high_ms)
{
	assert_int_equal(p->clock.is.low_ms, low_ms);
	assert_int_equal(p->clock.is.high_ms, high_ms);
}

static void the_offset_is_accurate_to_the_round_trip_time(void **state)
{
	struct peer p = {0};

	(void)state;
	told(&p, 0, 10, 100); /* The peer reports no time. */
	assert_int_equal(p.clock.heard_ms, 0);
	told(&p, 500000, 40, 100);
	expect(&p, 399999, 400041);
}

static void the_shortest_round_trip_of_a_minute_is_used(void **state)
{
	struct peer p = {0};

	(void)state;
	told(&p, 500000, 40, 100);
	told(&p, 505000, 900, 105);
	expect(&p, 399999, 400041);
	assert_int_equal(p.clock.heard_ms, 105000);
	told(&p, 510000, 10, 110);
	expect(&p, 399999, 400011);
	told(&p, 570500, 900, 171);
	expect(&p, 399499, 400401);
}

static void a_clock_step_is_accepted_immediately(void **state)
{
	struct peer p = {0};

	(void)state;
	told(&p, 500000, 10, 100);
	told(&p, 508000, 900, 105);
	expect(&p, 402999, 403901);
	told(&p, UINT64_MAX, 10, 110);
	assert_true(p.clock.is.low_ms > 0);
}

/* The peer's clock is 400 s ahead of this node's monotonic clock. */
static void a_delayed_ping_does_not_distort_the_offset(void **state)
{
	struct wire_ping ping = {.time_ms = 500000};
	struct peer p = {0};

	(void)state;
	clock_pinged(&p, &ping, 100 * SECOND + 2000);
	assert_int_equal(p.clock.heard_ms, 0);
	ping = (struct wire_ping){.time_ms = 505000, .trip_us = 10000};
	clock_pinged(&p, &ping, 107 * SECOND);
	assert_in_range(p.clock.is.low_ms, 399990, 400000);
	assert_in_range(p.clock.is.high_ms, 400000, 400020);
	/* The delay shows in the round-trip time of the response. */
	ping = (struct wire_ping){.time_ms = 510000, .trip_us = 2010000};
	clock_pinged(&p, &ping, 110 * SECOND);
	assert_in_range(p.clock.is.low_ms, 399990, 400000);
	assert_in_range(p.clock.is.high_ms, 400000, 400020);
}

static void pings_are_distrusted_after_a_stall(void **state)
{
	static struct net n = {.ticked_ms = 100000};

	(void)state;
	assert_false(clock_was_stalled(&n, 101000));
	assert_true(clock_was_stalled(&n, 142000));
	n.ticked_ms = 142000; /* The tick can precede the queued pings. */
	assert_true(clock_was_stalled(&n, 142001));
	n.ticked_ms = 147000;
	assert_false(clock_was_stalled(&n, 147001));
}

TEST_SUITE(test_net_clocks)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_offset_is_accurate_to_the_round_trip_time),
		cmocka_unit_test(the_shortest_round_trip_of_a_minute_is_used),
		cmocka_unit_test(a_clock_step_is_accepted_immediately),
		cmocka_unit_test(a_delayed_ping_does_not_distort_the_offset),
		cmocka_unit_test(pings_are_distrusted_after_a_stall),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
