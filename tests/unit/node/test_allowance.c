/* Tests of the limit on an account's bytes without effect. */
#include "node/mempool/allowance.h"

#include "crypto/hash.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define LARGE  (ALLOWANCE_BYTES / 4)
#define BALLOT 160u
#define DAY_S  86400u

static const struct public_key ANA = {{1}}, BEN = {{2}};

/* Returns 0 if the bytes were reserved, and otherwise the time to wait. */
static uint32_t reserve(struct allowances *all, const struct public_key *key,
			size_t size, uint64_t now_ms)
{
	uint32_t wait_ms = 0;
	enum err e = allowance_reserve(all, key, size, now_ms, &wait_ms, NULL);

	assert_int_equal(e, wait_ms > 0 ? ERR_RATE_LIMITED : ERR_OK);
	return wait_ms;
}

static void waste_everything(struct allowances *all, uint64_t now_ms)
{
	for (int i = 0; i < 4; i++) {
		assert_int_equal(reserve(all, &ANA, LARGE, now_ms), 0);
		allowance_settle(all, &ANA, LARGE, LARGE, now_ms);
	}
}

static void bytes_with_effect_are_released(void **state)
{
	struct allowances all = {0};

	(void)state;
	for (int i = 0; i < 4; i++)
		assert_int_equal(reserve(&all, &ANA, LARGE, 0), 0);
	assert_int_equal(reserve(&all, &ANA, 1, 0), 250);
	assert_int_equal(allowance_pending(&all, &ANA), ALLOWANCE_BYTES);
	for (int i = 0; i < 100; i++) {
		allowance_settle(&all, &ANA, LARGE, 0, 0);
		assert_int_equal(reserve(&all, &ANA, LARGE, 0), 0);
	}
	for (int i = 0; i < 4; i++)
		allowance_settle(&all, &ANA, LARGE, 0, 0);
	assert_int_equal(allowances_count(&all), 0);
}

static void a_ballot_waits_20_seconds_and_others_do_not(void **state)
{
	struct allowances all = {0};

	(void)state;
	waste_everything(&all, 5000);
	assert_int_equal(reserve(&all, &BEN, LARGE, 5000), 0);
	assert_int_equal(reserve(&all, &ANA, BALLOT, 5000), 20000);
	assert_int_equal(reserve(&all, &ANA, BALLOT, 24999), 1);
	assert_int_equal(reserve(&all, &ANA, BALLOT, 25000), 0);
	allowances_fini(&all);
}

static void a_day_wastes_the_allowance_and_the_rate(void **state)
{
	struct allowances all = {0};
	size_t wasted = 0;

	(void)state;
	for (uint64_t s = 0; s <= DAY_S; s++) {
		allowances_sweep(&all, s * 1000);
		while (reserve(&all, &ANA, 256, s * 1000) == 0) {
			allowance_settle(&all, &ANA, 256, 256, s * 1000);
			wasted += 256;
		}
	}
	assert_int_equal(wasted,
			 ALLOWANCE_BYTES + DAY_S * ALLOWANCE_BYTES_PER_S);
	allowances_fini(&all);
}

static void an_entry_is_freed_when_it_has_recovered(void **state)
{
	const uint64_t recovered_ms =
		ALLOWANCE_BYTES / ALLOWANCE_BYTES_PER_S * 1000;
	struct allowances all = {0};

	(void)state;
	waste_everything(&all, 0);
	allowances_sweep(&all, recovered_ms - 1);
	assert_int_equal(allowances_count(&all), 1);
	allowances_sweep(&all, recovered_ms);
	assert_int_equal(allowances_count(&all), 0);
}

TEST_SUITE(test_allowance)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(bytes_with_effect_are_released),
		cmocka_unit_test(a_ballot_waits_20_seconds_and_others_do_not),
		cmocka_unit_test(a_day_wastes_the_allowance_and_the_rate),
		cmocka_unit_test(an_entry_is_freed_when_it_has_recovered),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
