/* Tests of the PostgreSQL exporter's value encoding and of the validation of
 * its options. */
#include "cli/postgres/lines.h"
#include "cli/postgres/schema.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void expect_field(const char *json, const char *line)
{
	json_t *value =
		json_loads(json, JSON_DECODE_ANY | JSON_ALLOW_NUL, NULL);
	struct lines l = {0};

	assert_non_null(value);
	lines_field(&l, value);
	lines_end(&l);
	assert_string_equal(l.data, line);
	lines_fini(&l);
	json_decref(value);
}

static void text_cannot_end_its_field_or_be_read_as_null(void **state)
{
	(void)state;
	expect_field("null", "\\N\n");
	expect_field("\"\\\\N\"", "\\\\N\n");
	expect_field("\"\"", "\n");
	expect_field("\"a\\tb\\r\\n\\\\.\\n\"", "a\\tb\\r\\n\\\\.\\n\n");
	expect_field("[\"\\n\\\"\"]", "[\"\\\\n\\\\\"\"]\n");
}

static void a_nul_is_replaced_but_its_spelling_is_not(void **state)
{
	(void)state;
	expect_field("\"a\\u0000b\\u0000\"", "a\uFFFDb\uFFFD\n");
	expect_field("[\"\\u0000\"]", "[\"\\\\uFFFD\"]\n");
	expect_field("[\"\\\\u0000\"]", "[\"\\\\\\\\u0000\"]\n");
	expect_field("[\"\\\\\\u0000\"]", "[\"\\\\\\\\\\\\uFFFD\"]\n");
}

static void times_keep_their_milliseconds_or_are_infinite(void **state)
{
	struct lines l = {0};

	(void)state;
	lines_time(&l, 86400007);
	lines_time(&l, UINT64_MAX);
	assert_string_equal(l.data, "1970-01-02 00:00:00.007+00\tinfinity\t");
	lines_fini(&l);
}

static void a_target_that_would_leak_its_password_is_refused(void **state)
{
	static const char *const BAD[] = {"postgresql://u:se@cret@h/d",
					  "postgresql://u:se/cret@h/d",
					  "postgresql://u:12/cret@h/d",
					  "postgresql://u:se%cret@h/d",
					  "postgres:/u:secret@h/d",
					  "mysql://u:secret@h/d",
					  "u:secret@h/d",
					  "password=se cret"};
	static const char *const GOOD[] = {
		"", "a name", "postgresql:///d?host=/run/x", "host=@abstract",
		"postgresql://u@a:1,[::1]:2/d"};
	struct err_text text = {""};
	bool has_password;

	(void)state;
	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++) {
		assert_int_equal(
			database_check_target(BAD[i], &has_password, &text),
			ERR_USAGE);
		assert_null(strstr(text.text, "cret"));
	}
	for (size_t i = 0; i < sizeof(GOOD) / sizeof(GOOD[0]); i++) {
		assert_int_equal(
			database_check_target(GOOD[i], &has_password, &text),
			ERR_OK);
		assert_false(has_password);
	}
	assert_int_equal(database_check_target("postgres://u:se%40cret@h/d",
					       &has_password, &text),
			 ERR_OK);
	assert_true(has_password);
}

static void a_schema_name_must_be_a_plain_sql_identifier(void **state)
{
	static const char *const BAD[] = {"", "1a", "a\"b", "a.b", "é"};
	char name[SCHEMA_NAME_BYTES], longer[SCHEMA_NAME_BYTES + 1] = "";

	(void)state;
	assert_int_equal(schema_name(name, "Gov_2", NULL), ERR_OK);
	assert_string_equal(name, "gov_2");
	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++)
		assert_int_equal(schema_name(name, BAD[i], NULL), ERR_USAGE);
	memset(longer, 'a', SCHEMA_NAME_BYTES);
	assert_int_equal(schema_name(name, longer, NULL), ERR_USAGE);
	assert_int_equal(schema_name(name, longer + 1, NULL), ERR_OK);
}

TEST_SUITE(test_postgres_words)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(text_cannot_end_its_field_or_be_read_as_null),
		cmocka_unit_test(a_nul_is_replaced_but_its_spelling_is_not),
		cmocka_unit_test(times_keep_their_milliseconds_or_are_infinite),
		cmocka_unit_test(
			a_target_that_would_leak_its_password_is_refused),
		cmocka_unit_test(a_schema_name_must_be_a_plain_sql_identifier),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
