/* The allowance for reading anchors, against a caller that takes all it may. */
#include "chain/scan_allowance.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define MINUTE_MS   UINT64_C(60000)
#define DAY_MINUTES 1440U
#define DAY_MS	    (DAY_MINUTES * MINUTE_MS)
#define START_MS    ((20000 * DAY_MS) + (59 * MINUTE_MS))
#define DAYS	    5U
#define PASS_CALLS  6U

static uint64_t spend_all(struct scan_allowance *a, enum scan_share share,
			  uint64_t now_ms)
{
	uint64_t calls = scan_allowance_left(a, share, now_ms);

	if (share == SCAN_NEW)
		calls = calls >= PASS_CALLS && scan_allowance_is_on_pace(
						       a, share, now_ms)
				? PASS_CALLS
				: 0;
	scan_allowance_spend(a, share, calls, now_ms);
	return calls;
}

static void expect_days(uint64_t budget, uint64_t allowance)
{
	struct scan_allowance a = {.budget = budget};
	uint64_t calls[DAY_MINUTES] = {0};
	uint64_t last_day = 0;
	uint64_t all = 0;

	for (unsigned minute = 0; minute < DAYS * DAY_MINUTES; minute++) {
		const uint64_t now_ms = START_MS + (minute * MINUTE_MS);
		const uint64_t spent = spend_all(&a, SCAN_OLD, now_ms) +
				       spend_all(&a, SCAN_NEW, now_ms);

		last_day += spent;
		assert_true(last_day <= allowance);
		last_day -= calls[minute % DAY_MINUTES];
		calls[minute % DAY_MINUTES] = spent;
		all += spent;
	}
	assert_true(all >= DAYS * allowance * 9 / 10);
}

static void no_24_hours_exceed_the_allowance(void **state)
{
	(void)state;
	expect_days(0, 3000);
	expect_days(3000, 300);
	expect_days(100000, 10000);
}

static void new_blocks_never_wait_for_a_quarter_of_an_hour(void **state)
{
	struct scan_allowance a = {.budget = 0};
	unsigned waited = 0;

	(void)state;
	for (unsigned minute = 0; minute < DAYS * DAY_MINUTES; minute++) {
		const uint64_t now_ms = START_MS + (minute * MINUTE_MS);

		(void)spend_all(&a, SCAN_OLD, now_ms);
		waited = spend_all(&a, SCAN_NEW, now_ms) > 0 ? 0 : waited + 1;
		assert_true(waited < 15);
	}
}

static void a_clock_that_is_set_back_costs_one_day(void **state)
{
	struct scan_allowance a = {.budget = 0};

	(void)state;
	assert_int_equal(spend_all(&a, SCAN_OLD, START_MS + (365 * DAY_MS)),
			 2000);
	scan_allowance_follow_clock(&a, START_MS);
	assert_int_equal(scan_allowance_left(&a, SCAN_OLD, START_MS + DAY_MS),
			 0);
	assert_int_equal(scan_allowance_left(&a, SCAN_OLD,
					     START_MS + DAY_MS + MINUTE_MS),
			 2000);
}

TEST_SUITE(test_scan_allowance)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_24_hours_exceed_the_allowance),
		cmocka_unit_test(
			new_blocks_never_wait_for_a_quarter_of_an_hour),
		cmocka_unit_test(a_clock_that_is_set_back_costs_one_day),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
