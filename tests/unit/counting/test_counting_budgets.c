/* Tests of greedy selection and the Method of Equal Shares. */
#include "trace.h"

#include "counting/fraction.h"
#include "counting/count.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static struct count_rules three_projects(enum count_method method,
					 uint64_t budget, uint64_t a,
					 uint64_t b, uint64_t c)
{
	struct count_rules rules;

	count_rules_init(&rules, method, 3);
	rules.budget = budget;
	rules.costs[0] = a;
	rules.costs[1] = b;
	rules.costs[2] = c;
	return rules;
}

static void expect_share(const struct count_rules *rules, const char *ballots,
			 uint64_t share, unsigned decimals, bool bounded)
{
	struct count *c = trace_count(rules, ballots);

	assert_int_equal((uint64_t)count_result(c)->share, share);
	assert_int_equal(count_result(c)->share_decimals, decimals);
	assert_int_equal(count_result(c)->bounded, bounded);
	count_free(c);
}

static void greedy_skips_or_stops_at_a_misfit(void **state)
{
	struct count_rules rules = three_projects(COUNT_GREEDY, 10, 6, 5, 4);

	(void)state;
	trace_expect(&rules, "3:A 2:B 1:C", "+A fits -B over-budget +C fits");
	trace_expect(&rules, "1:AB",
		     "+A fits/order -B over-budget -C no-support");
	rules.stop_at_first_misfit = true;
	trace_expect(&rules, "3:A 2:B 1:C",
		     "+A fits -B over-budget -C stopped");
	rules.withdrawn[1] = true;
	rules.points = 6;
	trace_expect(&rules, "1:A1B2C3", "+C fits +A fits");
}

static void a_minority_gets_its_part_at_any_scale(void **state)
{
	static const char *const ballots[] = {
		"3:AB 2:C", "6000:AB 4000:C",
		"690000000000000001:AB 460000000000000000:C"};

	(void)state;
	for (uint64_t unit = 1; unit <= COUNT_MONEY_MAX / 10; unit *= 10) {
		struct count_rules rules =
			three_projects(COUNT_EQUAL_SHARES, 10 * unit, 4 * unit,
				       6 * unit, 5 * unit);

		for (unsigned i = 0; i < 3; i++)
			trace_expect(&rules, ballots[i],
				     "+A best-value/cost +C best-value -B "
				     "over-budget");
	}
}

static void the_completion_decides_the_last_share(void **state)
{
	struct count_rules rules =
		three_projects(COUNT_EQUAL_SHARES, 100, 40, 60, 50);

	(void)state;
	expect_share(&rules, "3:AB 2:C", 33, 0, false);
	expect_share(&rules, "3000:AB 2000:C", 333, 4, false);
	rules.money_decimals = 1;
	expect_share(&rules, "3:AB 2:C", 333, 1, false);
	rules.completion = COUNT_COMPLETION_EXHAUSTIVE;
	expect_share(&rules, "3:AB 2:C", 25, 0, false);
	rules.completion = COUNT_COMPLETION_NONE;
	expect_share(&rules, "3:AB 2:C", 20, 0, false);
	expect_share(&rules, "3:AB 2:C 5:", 10, 0, false);
	trace_expect(&rules, "3:AB 2:C",
		     "+A best-value/cost -B unaffordable -C unaffordable");
}

static void rounding_leaves_exact_costs_affordable(void **state)
{
	struct count_rules rules =
		three_projects(COUNT_EQUAL_SHARES, 4, 1, 1, 2);

	(void)state;
	rules.completion = COUNT_COMPLETION_NONE;
	trace_expect(&rules, "3:ABC",
		     "+A best-value/order +B best-value/cost +C best-value");
}

static void supporters_without_money_add_no_effective_votes(void **state)
{
	struct count_rules rules =
		three_projects(COUNT_EQUAL_SHARES, 90, 50, 10, 10);

	(void)state;
	rules.completion = COUNT_COMPLETION_NONE;
	trace_expect(&rules, "3:A 2:AC 2:B 2:C",
		     "+A best-value +C best-value/votes +B best-value");
	trace_expect(&rules, "3:A 2:AC 2:B 1:C 1:",
		     "+A best-value +B best-value +C best-value");
}

static void ineligible_projects_do_not_prolong_add1(void **state)
{
	struct count_rules rules =
		three_projects(COUNT_EQUAL_SHARES, 100, 10, 101, 10);

	(void)state;
	trace_expect(&rules, "1:AB",
		     "+A best-value -B over-budget -C no-support");
	expect_share(&rules, "1:AB", 100, 0, false);
	rules.withdrawn[1] = true;
	trace_expect(&rules, "", "-A no-support -C no-support");
}

static void limits_keep_the_last_complete_run(void **state)
{
	struct count_rules rules =
		three_projects(COUNT_EQUAL_SHARES, 100000, 10, 90000, 10);

	(void)state;
	expect_share(&rules, "999:A 1:B", 100 + 19999, 0, true);
	/* Two passes take 8 units, and each run 4 + 4 * 12 + 3. */
	rules.work_limit = 8 + 3 * 55;
	expect_share(&rules, "999:A 1:B", 102, 0, true);
	rules.work_limit = 45;
	trace_expect(&rules, "999:A 1:B",
		     "+A best-value -B stopped -C no-support");
}

static void check_random_budget(enum count_method method, uint32_t options,
				uint64_t *seed)
{
	uint64_t weight = COUNT_WEIGHT_MAX / 8 >> trace_random(seed, 58);
	const struct count_result *result;
	struct count_rules rules;
	struct count *c;
	uint64_t spent = 0;

	count_rules_init(&rules, method, options);
	rules.budget = COUNT_MONEY_MAX >> trace_random(seed, 61);
	for (uint32_t i = 0; i < options; i++)
		rules.costs[i] = 1 + trace_random(seed, rules.budget);
	assert_int_equal(count_new(&c, &rules, NULL), ERR_OK);
	for (uint32_t voter = 0; voter < 8; voter++) {
		struct count_mark marks[COUNT_OPTIONS_MAX];
		struct count_ballot ballot = {1 + trace_random(seed, weight),
					      marks, 0};

		for (uint32_t i = 0; i < options; i++) {
			if (trace_random(seed, 2))
				marks[ballot.mark_count++] =
					(struct count_mark){i, 1};
		}
		assert_int_equal(count_add(c, &ballot, NULL), ERR_OK);
	}
	result = trace_finish(c);
	for (uint32_t i = 0; i < result->winners.count; i++) {
		spent += rules.costs[result->winners.options[i]];
		assert_true(spent <= rules.budget);
	}
	assert_int_equal(result->spent, spent);
	assert_int_equal(result->round_count, options);
	count_free(c);
}

static void a_budget_is_never_exceeded(void **state)
{
	uint64_t seed = 1;

	(void)state;
	for (uint32_t trial = 0; trial < 200; trial++) {
		uint32_t options = trial ? 2 + trial % 8 : COUNT_OPTIONS_MAX;

		check_random_budget(COUNT_GREEDY, options, &seed);
		check_random_budget(COUNT_EQUAL_SHARES, options, &seed);
	}
}

static void fractions_are_compared_in_256_bits(void **state)
{
	uint64_t seed = 1;

	(void)state;
	for (unsigned trial = 0; trial < 1000; trial++) {
		unsigned __int128 p = trace_random(&seed, UINT64_MAX);
		unsigned __int128 q = trace_random(&seed, UINT64_MAX);
		uint64_t x = trace_random(&seed, UINT64_MAX);
		uint64_t y = trace_random(&seed, UINT64_MAX);
		struct count_fraction a = {p * x, q * x};
		struct count_fraction b = {p * y, q * y};

		assert_int_equal(count_fraction_compare(&a, &b), 0);
		b.numerator++;
		assert_int_equal(count_fraction_compare(&a, &b), -1);
		assert_int_equal(count_fraction_compare(&b, &a), 1);
	}
}

TEST_SUITE(test_counting_budgets)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(greedy_skips_or_stops_at_a_misfit),
		cmocka_unit_test(a_minority_gets_its_part_at_any_scale),
		cmocka_unit_test(the_completion_decides_the_last_share),
		cmocka_unit_test(rounding_leaves_exact_costs_affordable),
		cmocka_unit_test(
			supporters_without_money_add_no_effective_votes),
		cmocka_unit_test(ineligible_projects_do_not_prolong_add1),
		cmocka_unit_test(limits_keep_the_last_complete_run),
		cmocka_unit_test(a_budget_is_never_exceeded),
		cmocka_unit_test(fractions_are_compared_in_256_bits),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
