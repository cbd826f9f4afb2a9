/* Tests of the formatting of fixed-point numbers. */
#include "base/decimal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void numbers_are_exact_and_have_no_trailing_zeros(void **state)
{
	static const struct {
		const char *digits;
		unsigned places;
		const char *plain, *grouped;
	} CASES[] = {
		{"0", 0, "0", "0"},
		{"0", 6, "0", "0"},
		{"10", 6, "0.00001", "0.00001"},
		{"120", 3, "0.12", "0.12"},
		{"100000", 3, "100", "100"},
		{"100000", 0, "100000", "100,000"},
		{"123456700010", 5, "1234567.0001", "1,234,567.0001"},
	};
	char text[32];

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		decimal_format(text, sizeof(text), CASES[i].digits,
			       CASES[i].places, DECIMAL_PLAIN);
		assert_string_equal(text, CASES[i].plain);
		decimal_format(text, sizeof(text), CASES[i].digits,
			       CASES[i].places, DECIMAL_GROUPED);
		assert_string_equal(text, CASES[i].grouped);
	}
}

static void a_short_buffer_is_not_overrun(void **state)
{
	(void)state;
	for (size_t size = 1; size <= sizeof("1,234.5"); size++) {
		char text[] = "xxxxxxxxx";

		decimal_format_u128(text, size, 12345, 1, DECIMAL_GROUPED);
		assert_memory_equal(text, "1,234.5", size - 1);
		assert_int_equal(text[size - 1], 0);
		assert_int_equal(text[size], 'x');
	}
}

TEST_SUITE(test_decimal)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(numbers_are_exact_and_have_no_trailing_zeros),
		cmocka_unit_test(a_short_buffer_is_not_overrun),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
