/* Tests of the retry policy. */
#include "cli/core/retry.h"

#include "base/clock.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void an_error_without_a_class_is_final(void **state)
{
	(void)state;
	assert_false(retry_covers(~0u, ERR_OK));
	assert_false(retry_covers(~0u, ERR_CHECK_FAILED));
	assert_false(retry_covers(~0u, ERR_REPLAY));
	/* A client reports the unknown codes of a newer node as this error. */
	assert_false(retry_covers(~0u, ERR_RPC_INTERNAL));
}

static void an_early_request_has_had_no_effect(void **state)
{
	size_t count, early = 0;
	const struct error_info *table = error_table(&count);

	(void)state;
	for (size_t i = 0; i < count; i++) {
		if (!retry_covers(RETRY_EARLY, table[i].code))
			continue;
		assert_false(error_leaves_outcome_unknown(table[i].code));
		early++;
	}
	assert_int_equal(early, 3);
}

static void the_backoff_grows_up_to_its_limit(void **state)
{
	(void)state;
	assert_int_equal(retry_backoff_ms(0, 2000), 200);
	assert_int_equal(retry_backoff_ms(1000, 2000), 700);
	assert_int_equal(retry_backoff_ms(UINT64_MAX, 2000), 2000);
}

static void a_pause_needs_a_selected_class_and_time(void **state)
{
	struct admin_error error = {.code = ERR_BUSY};

	(void)state;
	assert_true(retry_pause(RETRY_BUSY, ERR_BUSY, UINT64_MAX));
	assert_false(retry_pause(RETRY_QUOTA, ERR_BUSY, UINT64_MAX));
	assert_false(retry_pause(RETRY_BUSY, ERR_BUSY, clock_mono_ms()));
	assert_false(retry_pause_as_requested(RETRY_BUSY, &error, UINT64_MAX));
	error.retry_after_ms = 1;
	assert_true(retry_pause_as_requested(RETRY_BUSY, &error, UINT64_MAX));
	assert_false(retry_pause_as_requested(RETRY_QUOTA, &error, UINT64_MAX));
	assert_false(
		retry_pause_as_requested(RETRY_BUSY, &error, clock_mono_ms()));
}

TEST_SUITE(test_retry)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_error_without_a_class_is_final),
		cmocka_unit_test(an_early_request_has_had_no_effect),
		cmocka_unit_test(the_backoff_grows_up_to_its_limit),
		cmocka_unit_test(a_pause_needs_a_selected_class_and_time),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
