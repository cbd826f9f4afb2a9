/* The pause before a batch while the links are full. */
#include "node/mempool/seal.h"

#include "node/driver/bandwidth.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* The pause for a straggler, after the quorum's links were full this long. */
static uint64_t pause_after(uint64_t full_ms)
{
	struct bandwidth links = {.is_full = true, .has_straggler = true};
	struct seal_state s = {0};
	uint64_t now = 1;

	for (; now <= full_ms; now = s.check_ms)
		assert_true(seal_must_wait(&s, &links, now));
	links = (struct bandwidth){.is_idle = true, .has_straggler = true};
	while (seal_must_wait(&s, &links, now))
		now = s.check_ms;
	return now - full_ms;
}

static void a_straggler_gets_half_as_much_time_again(void **state)
{
	(void)state;
	assert_in_range(pause_after(10000), 4000, 5100);
}

static void a_long_halt_does_not_delay_the_next_batch(void **state)
{
	(void)state;
	assert_in_range(pause_after(6000000), 13000, 15100);
}

TEST_SUITE(test_seal)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_straggler_gets_half_as_much_time_again),
		cmocka_unit_test(a_long_halt_does_not_delay_the_next_batch),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
