/* Tests of JSON values built from untrusted text and numbers. */
#include "admin/json/json.h"
#include "admin/json/writer.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define REPLACEMENT "\xef\xbf\xbd"

static void assert_text(json_t *value, const char *expected)
{
	assert_non_null(value);
	assert_string_equal(json_string_value(value), expected);
	json_decref(value);
}

static void only_invalid_bytes_are_replaced(void **state)
{
	(void)state;
	assert_text(json_cstring("caf\xc3\xa9"), "caf\xc3\xa9");
	assert_text(json_cstring("caf\xe9!"), "caf" REPLACEMENT "!");
	assert_text(json_cstring("\xed\xa0\x80"), /* a surrogate */
		    REPLACEMENT REPLACEMENT REPLACEMENT);
	assert_text(json_format("%.4s %d", "caf\xc3\xa9", 7),
		    "caf" REPLACEMENT " 7");
}

static void an_invalid_field_name_is_repaired(void **state)
{
	json_t *o = json_object();

	(void)state;
	json_put(o, "caf\xe9", json_string("value"));
	assert_string_equal(json_get_text(o, "caf" REPLACEMENT), "value");
	json_decref(o);
}

static void a_count_that_readers_would_round_is_a_string(void **state)
{
	json_t *largest = json_count(UINT64_C(1) << 53);

	(void)state;
	assert_true(json_is_integer(largest));
	json_decref(largest);
	assert_text(json_count((UINT64_C(1) << 53) + 1), "9007199254740993");
}

static void the_writer_has_the_output_of_jansson(void **state)
{
	json_t *value = json_loads("{\"\":[],\"a\\n\":{},\"b\":[null,true,"
				   "false,0,-9223372036854775808,"
				   "1.0,-2.2250738585072014e-308,1e300,\"\","
				   "\"\\u00e9\\ud83d\\ude00/\",[{}]]}",
				   0, NULL);
	struct json_writer w = {NULL, 0, 0};
	char text[3000];
	char *expected;

	(void)state;
	for (size_t i = 0; i < sizeof(text); i++)
		text[i] = (char)(i < 256 ? i % 128 : 'x');
	json_put(value, "text", json_text(text, sizeof(text)));
	expected = json_dumps(value, JSON_COMPACT);
	json_write(&w, value);
	assert_int_equal(w.size, strlen(expected));
	assert_memory_equal(w.data, expected, w.size);
	free(expected);
	free(w.data);
	json_decref(value);
}

TEST_SUITE(test_json)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_invalid_bytes_are_replaced),
		cmocka_unit_test(an_invalid_field_name_is_repaired),
		cmocka_unit_test(a_count_that_readers_would_round_is_a_string),
		cmocka_unit_test(the_writer_has_the_output_of_jansson),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
