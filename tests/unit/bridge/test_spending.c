/* The sum of the payer's receipts over the last 24 hours. */
#include "bridge/relay/spending.h"

#include "admin/admin.h"
#include "governance/params.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void add(struct spending *s, const char *text, uint64_t now_ms)
{
	json_t *receipt = json_loads(text, 0, NULL);

	spending_add(s, receipt, now_ms);
	json_decref(receipt);
}

static void assert_spent(const struct spending *s, uint64_t now_ms,
			 uint64_t gas, const char *wei)
{
	struct admin_chain shown = {0};
	char text[U256_TEXT_BYTES];

	spending_show(&shown, s, now_ms);
	u256_format(text, &shown.spent_wei);
	assert_int_equal(shown.spent_gas, gas);
	assert_string_equal(text, wei);
}

static void receipts_count_for_a_day(void **state)
{
	struct spending s = {0};

	(void)state;
	add(&s,
	    "{\"gasUsed\":\"0x10\",\"effectiveGasPrice\":"
	    "\"0x1000000000000000\"}",
	    0);
	add(&s,
	    "{\"gasUsed\":\"0x3\",\"effectiveGasPrice\":\"0x2\",\"l1Fee\":"
	    "\"0x4\"}",
	    MS_HOUR);
	assert_spent(&s, MS_DAY - 1, 19, "18446744073709551626");
	assert_spent(&s, MS_DAY, 3, "10");
	/* This receipt has no price, and reuses the period of the first. */
	add(&s, "{\"gasUsed\":\"0x5\"}", MS_DAY);
	assert_spent(&s, MS_DAY, 8, "10");
	assert_spent(&s, 2 * MS_DAY, 0, "0");
}

static void the_period_begins_with_the_start(void **state)
{
	const struct spending s = {.started_ms = MS_HOUR};
	struct admin_chain shown = {0};

	(void)state;
	spending_show(&shown, &s, 3 * MS_HOUR);
	assert_int_equal(shown.spent_period_ms, 2 * MS_HOUR);
	spending_show(&shown, &s, 2 * MS_DAY);
	assert_int_equal(shown.spent_period_ms, MS_DAY);
}

TEST_SUITE(test_spending)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(receipts_count_for_a_day),
		cmocka_unit_test(the_period_begins_with_the_start),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
