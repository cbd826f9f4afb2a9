/* Validation, limits and work accounting of the counting engine. */
#include "counting/count.h"
#include "counting/method.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static struct count_rules valid_rules(enum count_method method)
{
	struct count_rules rules;

	count_rules_init(&rules, method, 3);
	rules.max_score = method == COUNT_SCORE ? 5 : 0;
	rules.points = method == COUNT_POINTS ? 10 : 0;
	if (count_method_is_budget(method))
		rules.budget = rules.costs[0] = rules.costs[1] =
			rules.costs[2] = 1;
	if (method == COUNT_SCHULZE)
		rules.default_option = 2;
	assert_int_equal(count_check_rules(&rules, NULL), ERR_OK);
	return rules;
}

static void assert_rejected(const struct count_rules *rules, const char *cause)
{
	struct err_text why;
	struct count *c;

	assert_int_equal(count_new(&c, rules, &why), ERR_MALFORMED);
	assert_string_equal(why.text, cause);
	assert_null(c);
	count_free(c);
}

#define REJECT(method, change, cause)                                          \
	(r = valid_rules(COUNT_##method), (change), assert_rejected(&r, cause))

static void invalid_rules_are_rejected_with_the_cause(void **state)
{
	struct count_rules r;

	(void)state;
	REJECT(STV, r.method = COUNT_EQUAL_SHARES + 1,
	       "unknown counting method 10");
	REJECT(STV, r.options = 257,
	       "the number of options must be from 1 to 256, not 257");
	REJECT(STV, r.seats = 0,
	       "the number of seats must be from 1 to 256, not 0");
	REJECT(MEEK, r.seats = 257,
	       "the number of seats must be from 1 to 256, not 257");
	REJECT(IRV, r.seats = 2,
	       "the method irv fills one seat, not 2; use stv or meek");
	REJECT(STV, r.tie_order[1] = 0, "the tie order lacks option 2");
	REJECT(STV, r.tie_order[2] = 3, "the tie order lacks option 3");
	REJECT(STV, r.budget = 1,
	       "the budget does not apply to the method stv");
	REJECT(STV, r.costs[2] = 1, "costs do not apply to the method stv");
	REJECT(STV, r.default_option = 0,
	       "the default option does not apply to the method stv");
	REJECT(POINTS, r.points = 0,
	       "the number of points must be from 1 to 4294967295, not 0");
	REJECT(GREEDY, r.costs[1] = COUNT_MONEY_MAX + 1,
	       "the cost of option 2 must be from 1 to 2^60");
	REJECT(SCHULZE, r.default_option = 3,
	       "the default option must be from 1 to 3, not 4");
	REJECT(SCHULZE, r.withdrawn[2] = true,
	       "the default option cannot be withdrawn");
	REJECT(SCHULZE, (r.default_option = COUNT_NO_OPTION, r.quorum = 1),
	       "a quorum needs a default option");
	REJECT(SCHULZE, r.ratios[0].denominator = 0,
	       "the majority ratio of option 1 must be at least 1:1, not 1:0");
	REJECT(SCHULZE, r.ratios[2].numerator = 3,
	       "the majority ratio of option 3 needs another option as the "
	       "default");
}

static void invalid_ballots_are_rejected_with_the_cause(void **state)
{
	static const struct {
		enum count_method method;
		struct count_mark marks[2];
		const char *cause;
	} cases[] = {
		{COUNT_STV,
		 {{0, 1}, {3, 2}},
		 "the ballot marks option 4, but the last option is 3"},
		{COUNT_STV,
		 {{1, 1}, {1, 2}},
		 "the ballot marks option 2 twice"},
		{COUNT_MEEK,
		 {{0, 1}, {1, 1}},
		 "the ballot gives rank 1 to several options"},
		{COUNT_IRV,
		 {{0, 1}, {1, 3}},
		 "the ballot uses rank 3, but ranks must run from 1 without "
		 "gaps"},
		{COUNT_IRV,
		 {{0, 1}, {1, 0}},
		 "the ballot uses rank 0, but ranks must run from 1 without "
		 "gaps"},
		{COUNT_SINGLE,
		 {{0, 1}, {1, 1}},
		 "the ballot marks 2 options, but the limit is 1"},
		{COUNT_APPROVAL,
		 {{0, 1}, {1, 2}},
		 "the ballot gives option 2 the value 2, but the maximum is 1"},
		{COUNT_SCORE,
		 {{0, 5}, {1, 6}},
		 "the ballot gives option 2 the score 6, but the maximum is 5"},
		{COUNT_SCHULZE,
		 {{0, 9}, {1, 0}},
		 "the ballot gives option 2 the rank 0, but the minimum is 1"},
		{COUNT_POINTS,
		 {{0, UINT32_MAX}, {1, 1}},
		 "the ballot distributes 4294967296 points, but the limit is "
		 "10"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct count_rules rules = valid_rules(cases[i].method);
		struct count_ballot ballot = {1, cases[i].marks, 2};
		struct err_text why;
		struct count *c;

		assert_int_equal(count_new(&c, &rules, NULL), ERR_OK);
		assert_int_equal(count_add(c, &ballot, &why), ERR_MALFORMED);
		assert_string_equal(why.text, cases[i].cause);
		count_free(c);
	}
}

static void zero_marks_do_not_count_as_choices(void **state)
{
	struct count_rules rules = valid_rules(COUNT_POINTS);
	struct count_mark marks[] = {{0, 9}, {1, 0}};
	struct count_ballot ballot = {1, marks, 2};

	(void)state;
	rules.max_choices = 1;
	assert_int_equal(count_check_ballot(&rules, &ballot, NULL), ERR_OK);
	marks[1].value = 1;
	assert_int_equal(count_check_ballot(&rules, &ballot, NULL),
			 ERR_MALFORMED);
}

static enum err vote(struct count *c, uint32_t option, uint64_t weight)
{
	struct count_mark mark = {option, 1};

	return count_add(c, &(struct count_ballot){weight, &mark, 1}, NULL);
}

static void excess_weight_leaves_the_count_unchanged(void **state)
{
	struct count_rules rules = valid_rules(COUNT_STV);
	struct count *c;

	(void)state;
	rules.seats = 2;
	assert_int_equal(count_new(&c, &rules, NULL), ERR_OK);
	assert_int_equal(vote(c, 0, COUNT_WEIGHT_MAX - 1), ERR_OK);
	assert_int_equal(vote(c, 1, 2), ERR_TOO_LARGE);
	assert_int_equal(vote(c, 1, UINT64_MAX), ERR_TOO_LARGE);
	assert_int_equal(vote(c, 0, 1), ERR_OK);
	assert_int_equal(count_start(c, NULL), ERR_OK);
	assert_false(count_run(c, 1));
	assert_true(count_run(c, UINT64_MAX));
	assert_int_equal(count_result(c)->ballots, 2);
	assert_int_equal(count_result(c)->weight, COUNT_WEIGHT_MAX);
	assert_int_equal(count_result(c)->winners.count, 1);
	count_free(c);
}

static void a_count_ends_exactly_when_its_work_is_granted(void **state)
{
	const uint64_t total = 1000 + 1000 + 64 * 3;
	struct count_rules rules = valid_rules(COUNT_STV);
	struct count *c;

	(void)state;
	assert_int_equal(count_new(&c, &rules, NULL), ERR_OK);
	for (int i = 0; i < 1000; i++)
		assert_int_equal(vote(c, 0, 1), ERR_OK);
	assert_null(count_result(c));
	assert_int_equal(count_start(c, NULL), ERR_OK);
	for (uint64_t work = 1; work <= total; work++) {
		assert_null(count_result(c));
		assert_int_equal(count_run(c, 1), work == total);
		assert_int_equal(count_work(c), work);
		/* The pass pauses: each ballot costs two units. */
		assert_true(c->cursor <= work / 2);
	}
	assert_true(count_run(c, 1));
	assert_int_equal(count_work(c), total);
	count_free(c);
}

static void method_names_parse_to_their_methods(void **state)
{
	enum count_method parsed;

	(void)state;
	for (enum count_method m = 0; count_method_name(m); m++) {
		assert_true(count_method_parse(&parsed, count_method_name(m)));
		assert_int_equal(parsed, m);
	}
	assert_false(count_method_parse(&parsed, "borda"));
}

TEST_SUITE(test_counting_engine)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(invalid_rules_are_rejected_with_the_cause),
		cmocka_unit_test(invalid_ballots_are_rejected_with_the_cause),
		cmocka_unit_test(zero_marks_do_not_count_as_choices),
		cmocka_unit_test(excess_weight_leaves_the_count_unchanged),
		cmocka_unit_test(a_count_ends_exactly_when_its_work_is_granted),
		cmocka_unit_test(method_names_parse_to_their_methods),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
