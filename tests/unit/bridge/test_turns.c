/* Whose turn it is to bring something to a chain. */
#include "bridge/relay/turns.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void everybody_has_another_turn_and_one_is_first(void **state)
{
	(void)state;
	for (uint32_t seats = 1; seats <= 7; seats++) {
		for (uint64_t number = 0; number < 20; number++) {
			uint32_t seen = 0;

			for (uint32_t seat = 0; seat < seats; seat++)
				seen |= 1u << turn_rank(number, seat, seats);
			assert_int_equal(seen, (1u << seats) - 1);
		}
	}
}

static void the_first_one_changes_with_the_number(void **state)
{
	(void)state;
	assert_int_equal(turn_rank(0, 0, 4), 0);
	assert_int_equal(turn_rank(1, 3, 4), 0);
	assert_int_equal(turn_rank(2, 2, 4), 0);
	assert_int_equal(turn_rank(UINT64_MAX, 3, 4), 2);
}

static void each_turn_is_a_stagger_behind_the_one_before(void **state)
{
	(void)state;
	assert_int_equal(turn_due_ms(1000, 0, 250), 1000);
	assert_int_equal(turn_due_ms(1000, 3, 250), 1750);
	/* 63 ranks of a day each do not overflow 32 bits. */
	assert_int_equal(turn_due_ms(0, 63, 86400000), UINT64_C(5443200000));
}

TEST_SUITE(test_turns)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(everybody_has_another_turn_and_one_is_first),
		cmocka_unit_test(the_first_one_changes_with_the_number),
		cmocka_unit_test(each_turn_is_a_stagger_behind_the_one_before),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
