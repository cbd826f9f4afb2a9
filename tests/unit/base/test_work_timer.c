/* Tests of the work timer. A start time in the past stands for time in which
 * the scheduler ran other processes. */
#include "base/clock.h"
#include "base/work_timer.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define SECOND_US UINT64_C(1000000)

static struct work_timer preempted_for(uint64_t us)
{
	struct work_timer timer = work_timer_start();

	timer.started_us -= us;
	return timer;
}

static void preemption_does_not_count(void **state)
{
	struct work_timer timer = preempted_for(20 * SECOND_US);

	(void)state;
	while (work_timer_exceeds(&timer, 10 * SECOND_US)) {
		/* Only a wait that the test cannot prevent, such as a page
		 * fault, may have made the time count. */
		assert_int_not_equal(work_timer_start().waits, timer.waits);
		timer = preempted_for(20 * SECOND_US);
	}
}

static void elapsed_time_counts_after_blocking(void **state)
{
	const struct work_timer timer = preempted_for(20 * SECOND_US);

	(void)state;
	while (work_timer_start().waits == timer.waits)
		clock_sleep_ms(1);
	assert_true(work_timer_exceeds(&timer, 10 * SECOND_US));
	assert_false(work_timer_exceeds(&timer, 1000 * SECOND_US));
}

static void cpu_time_counts(void **state)
{
	const struct work_timer timer = work_timer_start();

	(void)state;
	while (work_timer_start().cpu_us - timer.cpu_us < 2000)
		continue;
	assert_true(work_timer_exceeds(&timer, 1000));
}

TEST_SUITE(test_work_timer)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(preemption_does_not_count),
		cmocka_unit_test(elapsed_time_counts_after_blocking),
		cmocka_unit_test(cpu_time_counts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
