/* What transactions pay: replacements that nodes take, caps that hold, and no
 * overflow at the ends. */
#include "chain/fees.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define GWEI UINT64_C(1000000000)

static void the_first_has_room_for_the_base_fee_to_double(void **state)
{
	struct fees f;

	(void)state;
	assert_true(fees_first(&f, 10 * GWEI, 2 * GWEI, 100 * GWEI));
	assert_int_equal(f.tip, 2 * GWEI);
	assert_int_equal(f.cap, 22 * GWEI);
	/* Less room below the cap, but enough for now. */
	assert_true(fees_first(&f, 10 * GWEI, 2 * GWEI, 12 * GWEI));
	assert_int_equal(f.cap, 12 * GWEI);
	assert_false(fees_first(&f, 10 * GWEI, 2 * GWEI, 12 * GWEI - 1));
}

/* Compared as wide numbers, so that the check cannot overflow itself. */
static void assert_replaces(uint64_t after, uint64_t before)
{
	assert_true((unsigned __int128)8 * after >=
		    (unsigned __int128)9 * before);
	assert_true(after > before);
}

static void each_replacement_is_an_eighth_more(void **state)
{
	static const uint64_t FEES[] = {
		0, 1, 7, 8, 9, 63, 1000, GWEI, 3 * GWEI + 1, 700 * GWEI};
	const size_t count = sizeof(FEES) / sizeof(FEES[0]);
	struct fees before = {0, GWEI}, after;

	(void)state;
	/* Of no tip, too. */
	assert_true(fees_raise(&after, &before, GWEI, 0, UINT64_MAX));
	assert_replaces(after.tip, before.tip);
	for (size_t tip = 0; tip < count; tip++)
		for (size_t cap = tip; cap < count; cap++)
			for (size_t base = 0; base < count; base++) {
				before = (struct fees){FEES[tip], FEES[cap]};
				assert_true(fees_raise(&after, &before,
						       FEES[base], GWEI,
						       UINT64_MAX));
				assert_replaces(after.tip, before.tip);
				assert_replaces(after.cap, before.cap);
				assert_true(after.tip >= GWEI);
				assert_true(after.cap >= FEES[base] + GWEI);
				assert_true(after.tip <= after.cap);
			}
}

static void no_replacement_passes_the_cap(void **state)
{
	struct fees f = {GWEI, 80 * GWEI};

	(void)state;
	assert_true(fees_raise(&f, &f, GWEI, GWEI, 90 * GWEI));
	assert_int_equal(f.cap, 90 * GWEI);
	assert_false(fees_raise(&f, &f, GWEI, GWEI, 90 * GWEI));
	/* Not even the base fee fits. */
	f = (struct fees){1, 2};
	assert_false(fees_raise(&f, &f, 91 * GWEI, GWEI, 90 * GWEI));
}

static void the_largest_numbers_do_not_wrap(void **state)
{
	struct fees f;

	(void)state;
	assert_true(fees_first(&f, UINT64_MAX, UINT64_MAX, UINT64_MAX));
	assert_int_equal(f.cap, UINT64_MAX);
	assert_true(fees_raise(&f, &f, 1, 1, UINT64_MAX));
	assert_int_equal(f.cap, UINT64_MAX);
	assert_int_equal(fees_gas(UINT64_MAX), UINT64_MAX);
	assert_int_equal(fees_gas(100000), 125000);
}

static void the_cost_is_gas_times_fee_and_the_value(void **state)
{
	static const struct {
		uint64_t gas, wei;
		const char *value, *cost;
	} CASES[] = {
		{0, 5, "0", "0"},
		{21000, 22 * GWEI, "1", "462000000000001"},
		{UINT64_MAX, UINT64_MAX, "0",
		 "340282366920938463426481119284349108225"},
		{1, 1,
		 "1157920892373161954235709850086879078532699846656405640394575"
		 "84007913129639934",
		 "1157920892373161954235709850086879078532699846656405640394575"
		 "84007913129639935"},
		{1, 2,
		 "1157920892373161954235709850086879078532699846656405640394575"
		 "84007913129639934",
		 "1157920892373161954235709850086879078532699846656405640394575"
		 "84007913129639935"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		char text[U256_TEXT_BYTES];
		struct u256 value, cost;

		assert_true(u256_parse_amount(&value, CASES[i].value));
		fees_cost(&cost, CASES[i].gas, CASES[i].wei, &value);
		u256_format(text, &cost);
		assert_string_equal(text, CASES[i].cost);
	}
}

TEST_SUITE(test_fees)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_first_has_room_for_the_base_fee_to_double),
		cmocka_unit_test(each_replacement_is_an_eighth_more),
		cmocka_unit_test(no_replacement_passes_the_cap),
		cmocka_unit_test(the_largest_numbers_do_not_wrap),
		cmocka_unit_test(the_cost_is_gas_times_fee_and_the_value),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
