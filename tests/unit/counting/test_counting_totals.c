/* Tests of single choice, approval, score and points. */
#include "trace.h"

#include "counting/count.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void the_highest_totals_win(void **state)
{
	struct count_rules rules;

	(void)state;
	count_rules_init(&rules, COUNT_SINGLE, 3);
	trace_expect(&rules, "1:A 1:B 2:C 9:", "+C most-votes");
	rules.method = COUNT_APPROVAL;
	rules.seats = 2;
	trace_expect(&rules, "2:AB 3:BC", "+B most-votes +C most-votes");
	rules.method = COUNT_POINTS;
	rules.points = 5;
	trace_expect(&rules, "2:A5 3:B3C2", "+A most-votes +B most-votes");
}

static void the_tie_order_decides_equal_totals(void **state)
{
	struct count_rules rules;

	(void)state;
	count_rules_init(&rules, COUNT_APPROVAL, 3);
	trace_expect(&rules, "1:AC", "+A most-votes/order");
	rules.tie_order[0] = 2;
	rules.tie_order[2] = 0;
	trace_expect(&rules, "1:AC", "+C most-votes/order");
}

static void seats_stay_empty_without_support(void **state)
{
	struct count_rules rules;

	(void)state;
	count_rules_init(&rules, COUNT_SCORE, 3);
	rules.max_score = 5;
	rules.seats = 2;
	rules.withdrawn[0] = true;
	trace_expect(&rules, "1:A5B0C1", "+C most-votes -B no-support");
	trace_expect(&rules, "", "-B no-support -C no-support");
}

static void totals_exceed_64_bits(void **state)
{
	struct count_rules rules;

	(void)state;
	count_rules_init(&rules, COUNT_SCORE, 2);
	rules.max_score = 16;
	trace_expect(&rules, "0x1000000000000000:A15B16", "+B most-votes");
}

TEST_SUITE(test_counting_totals)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_highest_totals_win),
		cmocka_unit_test(the_tie_order_decides_equal_totals),
		cmocka_unit_test(seats_stay_empty_without_support),
		cmocka_unit_test(totals_exceed_64_bits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
