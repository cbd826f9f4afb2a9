/* Anchors of a network without a main chain; what hangs lines on each other is
 * tested in test_auditlog. */
#include "storage/anchorlog.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define PATH "test-anchors.log"

static const struct hash GENESIS = {{7}};

static void take(void *context, const struct linelog_line *line)
{
	assert_true(anchorlog_read(context, line->words));
}

static void anchors_are_read_as_they_were_written(void **state)
{
	const struct anchorlog_entry entry = {
		.height = 31, .checkpoint = {{1}}, .state_root = {{2}}};
	struct anchorlog_entry found;
	struct linelog_summary summary;
	struct err_text text = {""};
	struct linelog *log;

	(void)state;
	unlink(PATH);
	assert_int_equal(linelog_open(&log, PATH, &ANCHORLOG, &GENESIS, &text),
			 ERR_OK);
	for (int i = 0; i < 3; i++)
		assert_int_equal(anchorlog_append(log, &entry, &text), ERR_OK);
	assert_int_equal(linelog_count(log), 3);
	assert_int_equal(linelog_tail(log, 1, take, &found, &text), ERR_OK);
	assert_memory_equal(&found, &entry, sizeof(found));
	linelog_close(&log);
	assert_int_equal(
		linelog_verify(&summary, PATH, &ANCHORLOG, &GENESIS, &text),
		ERR_OK);
	assert_int_equal(summary.entries, 3);
	unlink(PATH);
}

static void expect_next(void *context, const struct linelog_line *line)
{
	uint64_t *next = context;
	struct anchorlog_entry e;

	assert_true(anchorlog_read(&e, line->words));
	assert_int_equal(line->number, *next);
	assert_int_equal(e.height, 7 * (*next)++);
}

static void a_range_is_found_at_any_depth(void **state)
{
	const uint64_t count = 10300;
	struct linelog *log;

	(void)state;
	unlink(PATH);
	assert_int_equal(linelog_open(&log, PATH, &ANCHORLOG, &GENESIS, NULL),
			 ERR_OK);
	for (uint64_t i = 1; i <= count; i++) {
		const struct anchorlog_entry entry = {.height = 7 * i};

		assert_int_equal(anchorlog_append(log, &entry, NULL), ERR_OK);
	}
	for (uint64_t first = 1; first <= count + 1;
	     first += first < 200 || first > count - 200 ? 1 : 97) {
		uint64_t next = first;

		assert_int_equal(
			linelog_range(log, first, 3, expect_next, &next, NULL),
			ERR_OK);
		assert_int_equal(next,
				 first + 3 > count ? count + 1 : first + 3);
	}
	linelog_close(&log);
	unlink(PATH);
}

static void other_words_are_no_anchor(void **state)
{
	struct anchorlog_entry e;

	(void)state;
	assert_false(anchorlog_read(&e, ""));
	assert_false(anchorlog_read(&e, "31 00 00 00"));
	assert_false(anchorlog_read(&e, "x"));
}

TEST_SUITE(test_anchorlog)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(anchors_are_read_as_they_were_written),
		cmocka_unit_test(a_range_is_found_at_any_depth),
		cmocka_unit_test(other_words_are_no_anchor),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
