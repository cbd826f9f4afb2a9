/* When a missing batch is requested. */
#include "node/driver/awaited.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define START_MS 100000U

static const struct hash DIGEST = {.b = {1}};

/* The time from `from_ms` to the next request. */
static uint64_t wait_of(struct awaited_batches *a, const struct hash *digest,
			struct awaited_facts facts, uint64_t from_ms, bool lags)
{
	for (uint64_t ms = 0; ms < 60000; ms++) {
		if (lags)
			awaited_note_lag(a, from_ms + ms);
		if (awaited_claim(a, digest, facts, from_ms + ms))
			return ms;
	}
	return UINT64_MAX;
}

static uint64_t first_wait(struct awaited_facts facts, bool lags)
{
	struct awaited_batches a = {0};

	return wait_of(&a, &DIGEST, facts, START_MS, lags);
}

static void only_a_node_that_lags_waits_long_for_an_origin(void **state)
{
	(void)state;
	assert_int_equal(
		first_wait((struct awaited_facts){0, true, true}, false), 0);
	assert_int_equal(
		first_wait((struct awaited_facts){600, true, true}, false),
		600);
	assert_int_equal(
		first_wait((struct awaited_facts){600, false, false}, true), 0);
	assert_int_equal(
		first_wait((struct awaited_facts){600, false, true}, true), 0);
	assert_int_equal(
		first_wait((struct awaited_facts){600, true, false}, true),
		600);
	assert_int_equal(
		first_wait((struct awaited_facts){600, true, true}, true),
		AWAITED_COMING_MS);
}

static void a_request_is_not_repeated_while_it_is_in_transit(void **state)
{
	const struct awaited_facts facts = {.transit_ms = 600};
	struct awaited_batches a = {0};

	(void)state;
	assert_true(awaited_claim(&a, &DIGEST, facts, START_MS));
	assert_int_equal(wait_of(&a, &DIGEST, facts, START_MS, false), 600);
}

static void a_collision_delays_no_batch(void **state)
{
	const struct awaited_facts facts = {600, true, false};
	const struct hash other = {.b = {2}};
	struct awaited_batches a = {0};

	(void)state;
	assert_false(awaited_claim(&a, &DIGEST, facts, START_MS));
	assert_true(awaited_claim(&a, &other, facts, START_MS + 300));
	assert_true(awaited_claim(&a, &DIGEST, facts, START_MS + 600));
}

TEST_SUITE(test_awaited)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			only_a_node_that_lags_waits_long_for_an_origin),
		cmocka_unit_test(
			a_request_is_not_repeated_while_it_is_in_transit),
		cmocka_unit_test(a_collision_delays_no_batch),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
