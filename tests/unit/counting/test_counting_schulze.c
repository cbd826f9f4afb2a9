/* Tests of the Schulze method. */
#include "trace.h"

#include "counting/count.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void the_weakest_link_of_a_cycle_is_ignored(void **state)
{
	struct count_rules rules;

	(void)state;
	count_rules_init(&rules, COUNT_SCHULZE, 3);
	rules.seats = 3;
	trace_expect(&rules, "2:ABC 4:BCA 3:CAB",
		     "+B strongest-paths +C beats-all +A beats-all");
	rules.seats = 1;
	trace_expect(&rules, "1:ABC 1:BCA 1:CAB", "+A strongest-paths/order");
	/* A beats B by 5:3, B beats C by 5:4, and C beats A by 7:2. */
	trace_expect(&rules, "2:ABC 3:BCA 3:CAB 1:C", "+C strongest-paths");
}

static void equal_and_omitted_options_are_tied(void **state)
{
	static const uint64_t expected[] = {0, 0, 3, 0, 0, 3, 2, 2, 0};
	struct count_rules rules;
	struct count *c;

	(void)state;
	count_rules_init(&rules, COUNT_SCHULZE, 3);
	c = trace_count(&rules, "3:C3A1B1 2:C2 7:");
	assert_memory_equal(count_result(c)->pairwise, expected,
			    sizeof(expected));
	count_free(c);
	rules.seats = 2;
	rules.withdrawn[0] = true;
	trace_expect(&rules, "1:AC", "-B no-support +C beats-all");
	trace_expect(&rules, "", "-B no-support -C no-support");
}

static void options_must_beat_the_default(void **state)
{
	struct count_rules rules;

	(void)state;
	count_rules_init(&rules, COUNT_SCHULZE, 3);
	rules.default_option = 2;
	rules.seats = 2;
	trace_expect(&rules, "1:ABC 1:ACB", "-B below-majority +A beats-all");
	rules.seats = 1;
	rules.quorum = 3;
	trace_expect(&rules, "2:ABC",
		     "-A below-quorum -B below-quorum +C default-wins");
	rules.ratios[0] = (struct count_ratio){300, 100};
	trace_expect(&rules, "3:ABC 1:C", "+A beats-all");
	trace_expect(&rules, "0xbffffffffffffff:ABC 0x400000000000000:C",
		     "-A below-majority +B beats-all");
	rules.strict_ratios = true;
	trace_expect(&rules, "3:ABC 1:C", "-A below-majority +B beats-all");
}

/* Add a random ballot for six options, and its preferences to `pairwise`. */
static void add_random_ballot(struct count *c, uint64_t pairwise[6][6],
			      uint64_t *seed)
{
	struct count_mark marks[6];
	struct count_ballot ballot = {
		1 + trace_random(seed, COUNT_WEIGHT_MAX / 8), marks, 0};
	uint32_t ranks[6];

	for (uint32_t i = 0; i < 6; i++) {
		ranks[i] = 1 + (uint32_t)trace_random(seed, 6);
		if (ranks[i] < 6)
			marks[ballot.mark_count++] =
				(struct count_mark){i, ranks[i]};
	}
	for (unsigned a = 0; a < 6; a++) {
		for (unsigned b = 0; b < 6; b++)
			pairwise[a][b] +=
				ranks[a] < ranks[b] ? ballot.weight : 0;
	}
	assert_int_equal(count_add(c, &ballot, NULL), ERR_OK);
}

static uint32_t condorcet_winner(uint64_t pairwise[6][6])
{
	for (uint32_t a = 0; a < 6; a++) {
		unsigned wins = 0;

		for (unsigned b = 0; b < 6; b++)
			wins += pairwise[a][b] > pairwise[b][a];
		if (wins == 5)
			return a;
	}
	return COUNT_NO_OPTION;
}

static void a_condorcet_winner_is_elected_first(void **state)
{
	struct count_rules rules;
	uint64_t seed = 1;
	unsigned found = 0;

	(void)state;
	count_rules_init(&rules, COUNT_SCHULZE, 6);
	rules.seats = 5;
	for (unsigned trial = 0; trial < 1000; trial++) {
		uint64_t pairwise[6][6] = {0};
		const struct count_result *result;
		struct count *c;

		assert_int_equal(count_new(&c, &rules, NULL), ERR_OK);
		for (unsigned i = 0; i < 8; i++)
			add_random_ballot(c, pairwise, &seed);
		result = trace_finish(c);
		assert_memory_equal(result->pairwise, pairwise,
				    sizeof(pairwise));
		assert_int_equal(result->winners.count, 5);
		if (condorcet_winner(pairwise) != COUNT_NO_OPTION) {
			assert_int_equal(result->winners.options[0],
					 condorcet_winner(pairwise));
			found++;
		}
		count_free(c);
	}
	assert_in_range(found, 500, 950);
}

static void the_largest_election_takes_the_specified_work(void **state)
{
	const uint32_t n = COUNT_OPTIONS_MAX;
	struct count_mark marks[COUNT_OPTIONS_MAX];
	struct count_ballot ballot = {COUNT_WEIGHT_MAX, marks, n};
	const struct count_result *result;
	struct count_rules rules;
	struct count *c;

	(void)state;
	count_rules_init(&rules, COUNT_SCHULZE, n);
	rules.seats = n - 1;
	for (uint32_t i = 0; i < n; i++)
		marks[i] = (struct count_mark){i, n - i};
	assert_int_equal(count_new(&c, &rules, NULL), ERR_OK);
	assert_int_equal(count_add(c, &ballot, NULL), ERR_OK);
	result = trace_finish(c);
	for (uint32_t i = 0; i < rules.seats; i++)
		assert_int_equal(result->winners.options[i], n - 1 - i);
	assert_int_equal(count_work(c),
			 1 + n + n * n + n * (n * n + 3 * n + 1 + rules.seats));
	count_free(c);
}

TEST_SUITE(test_counting_schulze)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_weakest_link_of_a_cycle_is_ignored),
		cmocka_unit_test(equal_and_omitted_options_are_tied),
		cmocka_unit_test(options_must_beat_the_default),
		cmocka_unit_test(a_condorcet_winner_is_elected_first),
		cmocka_unit_test(the_largest_election_takes_the_specified_work),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
