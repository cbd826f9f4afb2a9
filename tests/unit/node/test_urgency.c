/* What a program says of a version that it lacks: how loudly, how often. */
#include "base/assert.h"
#include "node/epoch/urgency.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define MINUTE UINT64_C(60000)

static void it_presses_more_as_the_height_comes_nearer(void **state)
{
	static const struct {
		uint32_t version;
		uint64_t height;
		enum urgency expected;
	} cases[] = {
		{0, 0, URGENCY_NONE},	    {1, 20000, URGENCY_NONE},
		{2, 0, URGENCY_PLANNED},    {2, 9999, URGENCY_PLANNED},
		{2, 10000, URGENCY_NEAR},   {2, 18999, URGENCY_NEAR},
		{2, 19000, URGENCY_URGENT}, {2, 19999, URGENCY_URGENT},
		{2, 20000, URGENCY_MISSED}, {2, UINT64_MAX, URGENCY_MISSED},
	};
	const struct upgrade_plan waits = {
		.version = 2, .height = UPGRADE_WAITS, .not_before = 20000};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		const struct upgrade_plan plan = {.version = cases[i].version,
						  .height = 20000};

		assert_int_equal(urgency_of(&plan, 1, cases[i].height),
				 cases[i].expected);
	}
	assert_int_equal(urgency_of(&waits, 1, 18999), URGENCY_NEAR);
	assert_int_equal(urgency_of(&waits, 1, 20000), URGENCY_URGENT);
	assert_null(urgency_name(URGENCY_NONE));
	assert_string_equal(urgency_name(URGENCY_MISSED), "missed");
}

static void it_is_said_as_often_as_it_presses(void **state)
{
	static const uint64_t every[] = {
		[URGENCY_PLANNED] = 60 * MINUTE,
		[URGENCY_NEAR] = 10 * MINUTE,
		[URGENCY_URGENT] = MINUTE,
		[URGENCY_MISSED] = MINUTE,
	};

	(void)state;
	for (enum urgency u = URGENCY_PLANNED; u <= URGENCY_MISSED; u++) {
		struct urgency_told told = {0};

		assert_true(urgency_tell(&told, 2, u, 5));
		assert_false(urgency_tell(&told, 2, u, 5 + every[u] - 1));
		assert_true(urgency_tell(&told, 2, u, 5 + every[u]));
		assert_false(urgency_tell(&told, 2, u, 5 + 2 * every[u] - 1));
	}
}

static void what_is_new_is_said_at_once(void **state)
{
	struct urgency_told told = {0};

	(void)state;
	assert_false(urgency_tell(&told, 0, URGENCY_NONE, 5));
	assert_true(urgency_tell(&told, 2, URGENCY_PLANNED, 5));
	assert_true(urgency_tell(&told, 2, URGENCY_NEAR, 6));
	assert_true(urgency_tell(&told, 3, URGENCY_NEAR, 7));
	assert_false(urgency_tell(&told, 3, URGENCY_NEAR, 8));
}

TEST_SUITE(test_urgency)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_presses_more_as_the_height_comes_nearer),
		cmocka_unit_test(it_is_said_as_often_as_it_presses),
		cmocka_unit_test(what_is_new_is_said_at_once),
	};

	return cmocka_run_group_tests_name("urgency", tests, NULL, NULL);
}
