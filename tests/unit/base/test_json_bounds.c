/* Limits on the nesting and the number of values of JSON text. */
#include "base/json_bounds.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static struct bytes bytes_of(const char *text)
{
	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

static void depth_and_values_are_measured(void **state)
{
	static const struct {
		const char *name, *json;
		size_t depth, values;
	} CASES[] = {
		{"no text", "", 0, 0},
		{"a scalar", "12", 0, 0},
		{"an array", "[1, 2,\r\n\t3]", 1, 3},
		{"siblings", "{\"a\": [1], \"b\": {}}", 2, 4},
		{"several documents", "{} [[1]] {}", 2, 4},
		{"brackets in a string", "[\"[[,{\"]", 1, 1},
		{"closing brackets in a string", "[\"]]\",[[", 3, 4},
		{"an escaped quote", "[\"\\\"[[\"]", 1, 1},
		{"an escaped backslash", "[\"\\\\\",[[", 3, 4},
		{"an escape at the end", "[\"\\", 1, 1},
		{"UTF-8 in a string", "[\"\xc3\xa9\",[", 2, 3},
		{"surplus closing brackets", "]]][[", 2, 2},
		{"a table", "a,b,c\n1,2,3\n", 0, 0},
		{"a control character", "\n{\x12[[[", 1, 1},
		{"binary data", "[\x90[[[", 1, 1},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const struct json_extent got =
			json_bounds_measure(bytes_of(CASES[i].json));

		if (got.depth != CASES[i].depth ||
		    got.values != CASES[i].values)
			fail_msg("%s: depth %zu, %zu values", CASES[i].name,
				 got.depth, got.values);
	}
}

static void the_limits_are_inclusive(void **state)
{
	char deep[JSON_BOUNDS_DEPTH + 2] = "";
	struct err_text text;

	(void)state;
	memset(deep, '[', JSON_BOUNDS_DEPTH);
	assert_int_equal(json_bounds_check(bytes_of(deep), 100, "f", &text),
			 ERR_OK);
	deep[JSON_BOUNDS_DEPTH] = '{';
	assert_int_equal(json_bounds_check(bytes_of(deep), 100, "f", &text),
			 ERR_TOO_LARGE);
	assert_non_null(
		strstr(text.text, "f is nested deeper than the limit of 64"));
	assert_int_equal(json_bounds_check(bytes_of("[1,2,3]"), 3, "f", &text),
			 ERR_OK);
	assert_int_equal(json_bounds_check(bytes_of("[1,2,3]"), 2, "f", &text),
			 ERR_TOO_LARGE);
	assert_non_null(strstr(text.text, "f has more than the limit of 2 "));
}

TEST_SUITE(test_json_bounds)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(depth_and_values_are_measured),
		cmocka_unit_test(the_limits_are_inclusive),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
