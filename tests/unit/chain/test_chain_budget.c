/* Tests of the arithmetic that limits the load on an RPC endpoint: budget,
 * limits and throttle. */
#include "chain/budget.h"
#include "chain/limit.h"
#include "chain/throttle.h"

#include <limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define HOUR_MS UINT64_C(3600000)
#define DAY_MS	(24 * HOUR_MS)

/* Simulate two pollers with different intervals and costs for three days. */
static void look_for_days(uint64_t calls[3], uint64_t budget, uint64_t interval)
{
	uint64_t due[2] = {0, 0};
	struct chain_budget b;

	chain_budget_init(&b, budget, 0);
	for (;;) {
		unsigned who = due[1] < due[0], cost = who ? 7 : 2;
		uint64_t now = due[who];

		if (now >= 3 * DAY_MS)
			return;
		chain_budget_spend(&b, cost, now);
		calls[now / DAY_MS] += cost;
		due[who] += chain_budget_pace(&b, who ? 3 * interval : interval,
					      now);
	}
}

static void a_day_uses_most_of_its_budget_and_no_more(void **state)
{
	(void)state;
	for (uint64_t budget = 500; budget <= 50000; budget *= 10) {
		for (uint64_t interval = 50; interval <= 5000; interval *= 10) {
			uint64_t calls[3] = {0};

			look_for_days(calls, budget, interval);
			for (unsigned day = 0; day < 3; day++)
				assert_in_range(calls[day], budget * 8 / 10,
						budget);
		}
	}
}

static void a_sufficient_budget_slows_nothing(void **state)
{
	uint64_t with[3] = {0}, without[3] = {0};

	(void)state;
	look_for_days(with, 7000, 60000);
	look_for_days(without, 0, 60000);
	assert_int_equal(without[2], 1440 * 2 + 480 * 7);
	assert_memory_equal(with, without, sizeof(with));
}

static void an_overrun_is_recovered_in_about_a_day(void **state)
{
	struct chain_budget b;

	(void)state;
	chain_budget_init(&b, 1000, 0);
	chain_budget_spend(&b, 1000000, 0);
	assert_int_equal(chain_budget_pace(&b, 5000, 0), HOUR_MS);
	assert_int_equal(chain_budget_pace(&b, DAY_MS, 0), DAY_MS);
	assert_int_equal(chain_budget_pace(&b, 5000, 26 * HOUR_MS), 5000);
}

static void calls_count_for_a_day_and_the_rate_for_an_hour(void **state)
{
	struct chain_budget b;
	uint64_t now = 777;

	(void)state;
	chain_budget_init(&b, 0, now);
	for (; now < 2 * DAY_MS; now += 10000)
		chain_budget_spend(&b, 1, now);
	assert_in_range(chain_budget_calls(&b, now), 8550, 8640);
	assert_int_equal(chain_budget_rate(&b, now), 8640);
	assert_int_equal(chain_budget_rate(&b, now + HOUR_MS), 0);
	assert_in_range(chain_budget_calls(&b, now + DAY_MS / 2), 4230, 4320);
	chain_budget_spend(&b, 3, now + 9 * DAY_MS);
	assert_int_equal(chain_budget_calls(&b, now + 9 * DAY_MS), 3);
}

static unsigned refusals(struct chain_limit *l, unsigned limit, unsigned tries)
{
	unsigned count = 0;

	while (tries-- > 0) {
		assert_in_range(l->size, 1, l->most);
		count += l->size > limit;
		if (l->size > limit)
			chain_limit_refused(l, l->size);
		else
			chain_limit_passed(l, l->size);
	}
	return count;
}

static void a_limit_and_its_removal_are_detected_cheaply(void **state)
{
	(void)state;
	for (unsigned limit = 1; limit <= 300; limit++) {
		struct chain_limit l;

		chain_limit_init(&l, 2048);
		assert_in_range(refusals(&l, limit, 3000), 1, 18);
		assert_in_range(l.good, limit - limit / 8, limit);
		assert_int_equal(refusals(&l, 2048, 2100), 0);
		assert_int_equal(l.size, 2048);
	}
}

/* Call as fast as the throttle allows for an hour. The endpoint accepts six
 * calls a second. */
static void calls_settle_near_the_allowed_rate(void **state)
{
	struct chain_throttle t = {0};
	unsigned passed = 0, refused = 0, used = 0;
	uint64_t second = 0;

	(void)state;
	for (uint64_t now = 1; now < HOUR_MS; now++) {
		if (now < t.next_ms)
			continue;
		used = now / 1000 == second ? used + 1 : 1;
		second = now / 1000;
		chain_throttle_sent(&t, 1, now);
		if (used > 6) {
			chain_throttle_refused(&t, now, 1000, now);
			refused++;
		} else {
			chain_throttle_passed(&t, 1);
			passed++;
		}
	}
	assert_true(passed > 3600 * 9 / 2);
	assert_true(refused < passed / 50);
	chain_throttle_passed(&t, 1200);
	assert_int_equal(chain_throttle_burst(&t), UINT_MAX);
}

TEST_SUITE(test_chain_budget)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_day_uses_most_of_its_budget_and_no_more),
		cmocka_unit_test(a_sufficient_budget_slows_nothing),
		cmocka_unit_test(an_overrun_is_recovered_in_about_a_day),
		cmocka_unit_test(
			calls_count_for_a_day_and_the_rate_for_an_hour),
		cmocka_unit_test(a_limit_and_its_removal_are_detected_cheaply),
		cmocka_unit_test(calls_settle_near_the_allowed_rate),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
