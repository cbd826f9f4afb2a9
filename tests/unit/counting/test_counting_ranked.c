/* Edge cases of Scottish STV, instant run-off and Meek. */
#include "counting/count.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* Count ballots such as "3AB 2C": a weight, then the candidates by rank. */
static struct count *run(const struct count_rules *rules, const char *ballots)
{
	struct count *c;

	assert_int_equal(count_new(&c, rules, NULL), ERR_OK);
	while (*ballots) {
		struct count_mark marks[26];
		char *end;
		uint64_t weight = strtoull(ballots, &end, 10);
		uint32_t length = (uint32_t)strcspn(end, " ");
		struct count_ballot ballot = {weight, marks, length};

		for (uint32_t i = 0; i < length; i++)
			marks[i] = (struct count_mark){(uint32_t)(end[i] - 'A'),
						       i + 1};
		assert_int_equal(count_add(c, &ballot, NULL), ERR_OK);
		ballots = end + length;
	}
	assert_int_equal(count_start(c, NULL), ERR_OK);
	assert_true(count_run(c, UINT64_MAX));
	return c;
}

/* Lower case in the tie order marks a withdrawn candidate. */
static struct count_rules rules_of(enum count_method method, uint32_t seats,
				   const char *tie_order)
{
	struct count_rules rules;

	count_rules_init(&rules, method, (uint32_t)strlen(tie_order));
	rules.seats = seats;
	for (uint32_t i = 0; i < rules.options; i++) {
		bool withdrawn = tie_order[i] >= 'a';

		rules.tie_order[i] =
			(uint8_t)(tie_order[i] - (withdrawn ? 'a' : 'A'));
		rules.withdrawn[rules.tie_order[i]] = withdrawn;
	}
	return rules;
}

/* "+A" is an election, "-A" an exclusion and ">A" the transfer of a surplus. */
static void assert_rounds(const struct count *c, const char *expected)
{
	const struct count_result *result = count_result(c);
	char text[256];
	FILE *out = fmemopen(text, sizeof(text), "w");

	assert_non_null(out);
	for (uint32_t i = 0; i < result->round_count; i++) {
		const struct count_round *round = &result->rounds[i];

		fprintf(out, "%s%s", i ? " " : "",
			count_step_name(round->step));
		if (round->step == COUNT_STEP_SURPLUS)
			fprintf(out, ">%c", 'A' + (int)round->option);
		for (uint32_t k = 0; k < round->excluded.count; k++)
			fprintf(out, "-%c", 'A' + round->excluded.options[k]);
		if (round->tie != COUNT_TIE_NONE)
			fprintf(out, "(%s)", count_tie_name(round->tie));
		for (uint32_t k = 0; k < round->elected.count; k++)
			fprintf(out, "+%c", 'A' + round->elected.options[k]);
	}
	assert_int_equal(fclose(out), 0);
	assert_string_equal(text, expected);
}

static void expect(enum count_method method, uint32_t seats,
		   const char *tie_order, const char *ballots,
		   const char *rounds)
{
	struct count_rules rules = rules_of(method, seats, tie_order);
	struct count *c = run(&rules, ballots);

	assert_rounds(c, rounds);
	assert_false(count_result(c)->bounded);
	count_free(c);
}

static void withdrawn_and_unranked_candidates_never_win(void **state)
{
	const enum count_method methods[] = {COUNT_STV, COUNT_IRV, COUNT_MEEK};

	(void)state;
	for (size_t i = 0; i < 3; i++) {
		expect(methods[i], 1, "AB", "", "drop-A-B count");
		expect(methods[i], 1, "AB", "5 0A", "drop-A-B count");
		expect(methods[i], 1, "ab", "5AB", "count");
		expect(methods[i], 1, "aBC", "9A 3AC 2B", "count+C");
	}
	expect(COUNT_STV, 3, "ABCD", "8AB", "drop-C-D count+A elect+B");
	expect(COUNT_MEEK, 3, "ABCD", "8AB", "drop-C-D count+A elect+B");
}

static void the_exact_quota_elects_and_leaves_no_surplus(void **state)
{
	(void)state;
	expect(COUNT_STV, 2, "ABC", "4AC 3B 2C", "count+A exclude-C elect+B");
	/* Meek's quota is just above a third. */
	expect(COUNT_MEEK, 2, "ABC", "3A 3B 3C",
	       "count exclude-C(order) elect+A+B");
}

/* The example of SPEC counting 6, in which the reference rule elects C. */
static void token_weights_cannot_stall_a_large_meek_surplus(void **state)
{
	const char *ballots = "7000000000ABD 2500000001BD 499999999C";

	(void)state;
	expect(COUNT_MEEK, 3, "ABCD", ballots, "count+A+B iterate+D");
	expect(COUNT_STV, 3, "ABCD", ballots, "count+A+B surplus>A+D");
}

static void the_latest_unequal_round_breaks_a_tie(void **state)
{
	(void)state;
	/* B and C have 10 and 11 votes, then 13 and 11, then 15 each. */
	expect(COUNT_STV, 1, "ACBDE", "20A 10B 11CA 4DC 2DB 3EB",
	       "count exclude-E exclude-D exclude-C(earlier-round)+A");
	expect(COUNT_STV, 3, "ABCDE", "8A 9B 3EA 2EB 7C 7D",
	       "count exclude-E+A+B surplus>B(earlier-round) surplus>A "
	       "exclude-D(order) elect+C");
}

static void the_tie_order_breaks_the_remaining_ties(void **state)
{
	(void)state;
	expect(COUNT_STV, 1, "AB", "1A 1B", "count exclude-B(order) elect+A");
	expect(COUNT_IRV, 1, "BCA", "1A 1B", "drop-C count exclude-A(order)+B");
	expect(COUNT_MEEK, 1, "BA", "1A 1B", "count exclude-A(order) elect+B");
	expect(COUNT_STV, 3, "BACD", "9AC 9BC 1C 1D",
	       "count+B+A surplus>B(order) surplus>A+C");
	/* The first round saves D, but does not separate B from C. */
	expect(COUNT_STV, 1, "ABCDE", "12A 3B 3CA 4D 1EB 1EC",
	       "count exclude-E exclude-C(order)+A");
}

static void instant_run_off_ignores_exhausted_ballots(void **state)
{
	(void)state;
	expect(COUNT_IRV, 1, "ABCD", "6A 3B 2C 1D", "count exclude-D+A");
	expect(COUNT_STV, 1, "ABCD", "6A 3B 2C 1D",
	       "count exclude-D exclude-C exclude-B elect+A");
}

static void a_surplus_is_truncated_before_the_weight_applies(void **state)
{
	struct count_rules rules = rules_of(COUNT_STV, 2, "ABC");
	struct count *c = run(&rules, "50AB 10A 15B 25C 7");
	const struct count_round *round = &count_result(c)->rounds[1];

	(void)state;
	assert_rounds(c, "count+A surplus>A+B");
	assert_int_equal(round->quota, 3400000);
	assert_int_equal(round->amount, 2600000);
	assert_int_equal(round->votes[0], 3400000);
	assert_int_equal(round->votes[1], 1500000 + 50 * 43333);
	assert_int_equal(round->exhausted, 2600000 - 50 * 43333);
	assert_int_equal(count_work(c), 2 * (5 + 5 + 64 * 3));
	count_free(c);
}

static void meek_rounds_keep_factors_up(void **state)
{
	struct count_rules rules = rules_of(COUNT_MEEK, 2, "ABC");
	struct count *c = run(&rules, "60AB 15B 25C");
	const struct count_round *round = &count_result(c)->rounds[1];

	(void)state;
	assert_rounds(c, "count+A iterate+B");
	assert_int_equal(round->quota, 33333333334);
	assert_int_equal(round->votes[0], 60 * UINT64_C(555555556));
	assert_int_equal(round->exhausted, 0);
	assert_int_equal(count_work(c), 3 * (3 + 4 + 64 * 3));
	count_free(c);
}

static void meek_treats_votes_within_the_surplus_as_tied(void **state)
{
	(void)state;
	/* The surplus is 29 billionths of a vote. B leads C by 10, then 30. */
	expect(COUNT_MEEK, 2, "ACB", "60AC 30AB 50B 40C",
	       "count+A exclude-B(order) elect+C");
	expect(COUNT_MEEK, 2, "ACB", "90AC 60B 30C",
	       "count+A exclude-C elect+B");
}

/* A limit of the reference rule: nothing reaches K through ten candidates who
 * each pass on a tenth, so K ties with L although the bloc has 11 quotas. */
static void meek_stops_when_the_surplus_does_not_fall(void **state)
{
	(void)state;
	expect(COUNT_MEEK, 11, "ABCDEFGHIJLK",
	       "100ABCDEFGHIJK 100BCDEFGHIJAK 100CDEFGHIJABK 100DEFGHIJABCK "
	       "100EFGHIJABCDK 100FGHIJABCDEK 100GHIJABCDEFK 100HIJABCDEFGK "
	       "100IJABCDEFGHK 100JABCDEFGHIK 80L",
	       "count+A+B+C+D+E+F+G+H+I+J exclude-K(order) elect+L");
}

static void meek_ends_a_round_after_10000_iterations(void **state)
{
	/* A and B pass a tiny surplus back and forth. */
	struct count_rules rules = rules_of(COUNT_MEEK, 3, "ABCD");
	struct count *c = run(
		&rules, "1000000000AB 1000000000BA 1A 999999980C 999999981D");

	(void)state;
	assert_rounds(c, "count+A+B exclude-C elect+D");
	assert_true(count_result(c)->bounded);
	assert_int_equal(count_work(c), (1 + 10000) * (5 + 7 + 64 * 4));
	count_free(c);
}

static void meek_fills_all_seats_at_the_work_limit(void **state)
{
	const char *ballots = "900A 10B 11C 12D";
	struct count_rules rules = rules_of(COUNT_MEEK, 2, "ABCD");

	(void)state;
	expect(COUNT_MEEK, 2, "ABCD", ballots, "count+A exclude-B iterate+D");
	rules.work_limit = 1;

	struct count *c = run(&rules, ballots);

	assert_rounds(c, "count+A exclude-B iterate+D");
	assert_true(count_result(c)->bounded);
	assert_int_equal(count_work(c), (1 + 4 + 4) * (4 + 4 + 64 * 4));
	count_free(c);
}

/* Two blocs with 3/4 and 1/4 of the weight rank the options in opposite orders.
 */
static void count_largest_election(enum count_method method, uint32_t seats)
{
	struct count_mark marks[COUNT_OPTIONS_MAX];
	struct count_rules rules;
	struct count *c;
	uint32_t minority_seats = 0;

	count_rules_init(&rules, method, COUNT_OPTIONS_MAX);
	rules.seats = seats;
	assert_int_equal(count_new(&c, &rules, NULL), ERR_OK);
	for (int quarter = 0; quarter < 4; quarter++) {
		struct count_ballot ballot = {COUNT_WEIGHT_MAX / 4, marks,
					      COUNT_OPTIONS_MAX};

		for (uint32_t i = 0; i < COUNT_OPTIONS_MAX; i++)
			marks[i] = (struct count_mark){
				i, quarter ? i + 1 : COUNT_OPTIONS_MAX - i};
		assert_int_equal(count_add(c, &ballot, NULL), ERR_OK);
	}
	assert_int_equal(count_start(c, NULL), ERR_OK);
	assert_true(count_run(c, UINT64_MAX));

	const struct count_result *result = count_result(c);

	assert_int_equal(result->winners.count, seats);
	for (uint32_t i = 0; i < seats; i++) {
		uint32_t winner = result->winners.options[i];

		if (winner >= COUNT_OPTIONS_MAX - seats / 4)
			minority_seats++;
		else
			assert_true(winner < seats - seats / 4);
	}
	assert_int_equal(minority_seats, seats / 4);
	count_free(c);
}

static void the_largest_weight_and_256_options_do_not_overflow(void **state)
{
	(void)state;
	count_largest_election(COUNT_IRV, 1);
	for (uint32_t seats = 4; seats <= COUNT_OPTIONS_MAX; seats *= 4) {
		count_largest_election(COUNT_STV, seats);
		count_largest_election(COUNT_MEEK, seats);
	}
}

TEST_SUITE(test_counting_ranked)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(withdrawn_and_unranked_candidates_never_win),
		cmocka_unit_test(the_exact_quota_elects_and_leaves_no_surplus),
		cmocka_unit_test(
			token_weights_cannot_stall_a_large_meek_surplus),
		cmocka_unit_test(the_latest_unequal_round_breaks_a_tie),
		cmocka_unit_test(the_tie_order_breaks_the_remaining_ties),
		cmocka_unit_test(instant_run_off_ignores_exhausted_ballots),
		cmocka_unit_test(
			a_surplus_is_truncated_before_the_weight_applies),
		cmocka_unit_test(meek_rounds_keep_factors_up),
		cmocka_unit_test(meek_treats_votes_within_the_surplus_as_tied),
		cmocka_unit_test(meek_stops_when_the_surplus_does_not_fall),
		cmocka_unit_test(meek_ends_a_round_after_10000_iterations),
		cmocka_unit_test(meek_fills_all_seats_at_the_work_limit),
		cmocka_unit_test(
			the_largest_weight_and_256_options_do_not_overflow),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
