/* Tests of the comparison of RPC endpoints with the clock and each other. */
#include "chain/freshness.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define NOW_S  INT64_C(1800000000)
#define MINUTE INT64_C(60)
#define HOUR   INT64_C(3600)
#define DAY    INT64_C(86400)

static struct err_text why;

/* A chain with a block every 12 s. A negative age is in the future. */
static struct freshness_block block(int64_t age_s)
{
	return (struct freshness_block){
		.known = true,
		.number = (uint64_t)(NOW_S - age_s) / 12,
		.time_ms = (uint64_t)(NOW_S - age_s) * 1000};
}

static struct freshness_sample sample(int64_t head_age_s, int64_t final_age_s)
{
	return (struct freshness_sample){.head = block(head_age_s),
					 .final = block(final_age_s),
					 .read_ms = NOW_S * 1000};
}

static struct freshness_sample with_head(int64_t age_s)
{
	return sample(age_s, age_s + (15 * MINUTE));
}

static enum freshness beside(struct freshness_sample own,
			     struct freshness_sample other)
{
	const struct freshness_sample all[] = {own, other};

	return freshness_evaluate(all, 2, 0, &FRESHNESS_LIMITS_DEFAULT, &why);
}

static enum freshness alone(struct freshness_sample own)
{
	return beside(own, (struct freshness_sample){.read_ms = 0});
}

static void a_single_endpoint_is_compared_with_the_clock(void **state)
{
	const struct freshness_sample old = sample(DAY, 2 * DAY);

	(void)state;
	assert_int_equal(alone((struct freshness_sample){.read_ms = 0}),
			 FRESHNESS_UNKNOWN);
	assert_int_equal(alone(with_head(10 * MINUTE)), FRESHNESS_CURRENT);
	assert_int_equal(alone(with_head((10 * MINUTE) + 1)),
			 FRESHNESS_STALLED);
	assert_non_null(strstr(why.text, "max_block_age_ms"));
	assert_int_equal(alone(with_head(-DAY)), FRESHNESS_CURRENT);
	assert_int_equal(alone(sample(0, 3 * HOUR)), FRESHNESS_CURRENT);
	assert_int_equal(alone(sample(0, (3 * HOUR) + 1)),
			 FRESHNESS_FINAL_STALLED);
	assert_non_null(strstr(why.text, "max_finality_lag_ms"));
	assert_int_equal(alone(sample(0, NOW_S)), FRESHNESS_CURRENT);
	assert_int_equal(freshness_evaluate(&old, 1, 0,
					    &(struct freshness_limits){0, 0},
					    &why),
			 FRESHNESS_CURRENT);
}

static void development_nodes_may_have_old_blocks(void **state)
{
	struct freshness_sample s = sample(DAY, 2 * DAY);

	(void)state;
	s.mining = MINING_TIMED;
	assert_int_equal(alone(s), FRESHNESS_CURRENT);
	s.final.still_ms = 10000;
	assert_int_equal(alone(s), FRESHNESS_FINAL_STALLED);
	s.head.still_ms = 10000;
	assert_int_equal(alone(s), FRESHNESS_STALLED);
	s.mining = MINING_ON_DEMAND;
	assert_int_equal(alone(s), FRESHNESS_CURRENT);
	assert_int_equal(beside(s, with_head(HOUR)), FRESHNESS_BEHIND);
}

static void an_endpoint_that_lags_is_inferior(void **state)
{
	(void)state;
	assert_int_equal(beside(with_head(60), with_head(0)),
			 FRESHNESS_CURRENT);
	assert_int_equal(beside(with_head(61), with_head(0)), FRESHNESS_BEHIND);
	assert_int_equal(beside(with_head(90), with_head(30)),
			 FRESHNESS_CURRENT);
	/* The chain has halted. */
	assert_int_equal(beside(with_head(DAY), with_head(DAY)),
			 FRESHNESS_STALLED);
	/* The clock is a day late. */
	assert_int_equal(beside(with_head(HOUR - DAY), with_head(-DAY)),
			 FRESHNESS_BEHIND);
}

static void a_head_far_ahead_displaces_no_endpoint(void **state)
{
	struct freshness_sample liar = with_head(0);

	(void)state;
	liar.head.number = UINT64_MAX;
	assert_int_equal(beside(with_head(30), liar), FRESHNESS_CURRENT);
	liar = with_head(-DAY);
	assert_int_equal(beside(with_head(30), liar), FRESHNESS_CURRENT);
	assert_int_equal(beside(with_head(5 * MINUTE), liar),
			 FRESHNESS_CURRENT);
	assert_int_equal(beside(sample(0, 2 * HOUR), liar), FRESHNESS_CURRENT);
	assert_int_equal(beside(liar, with_head(30)), FRESHNESS_AHEAD);
}

static void stalled_finality_is_inferior(void **state)
{
	const struct freshness_sample slow = sample(0, HOUR + 1);

	(void)state;
	assert_int_equal(beside(slow, with_head(0)), FRESHNESS_FINAL_BEHIND);
	assert_int_equal(beside(sample(0, HOUR), with_head(0)),
			 FRESHNESS_CURRENT);
	assert_int_equal(beside(slow, sample(0, 45 * MINUTE)),
			 FRESHNESS_CURRENT);
	/* These have no finality, or an old head. */
	assert_int_equal(beside(slow, sample(0, 0)), FRESHNESS_CURRENT);
	assert_int_equal(beside(slow, with_head(5 * MINUTE)),
			 FRESHNESS_CURRENT);
}

static void a_spare_cannot_win_by_claiming_early_finality(void **state)
{
	const struct freshness_limits rollup = {0, 24 * HOUR * 1000};
	struct freshness_sample all[] = {sample(0, 8 * HOUR), with_head(0)};

	(void)state;
	/* It ignores the tag, and a block arrived between the two calls. */
	assert_int_equal(beside(sample(0, 2 * HOUR), sample(0, 12)),
			 FRESHNESS_CURRENT);
	assert_int_equal(freshness_evaluate(all, 2, 0, &rollup, &why),
			 FRESHNESS_CURRENT);
	all[0] = sample(0, (8 * HOUR) + 1);
	assert_int_equal(freshness_evaluate(all, 2, 0, &rollup, &why),
			 FRESHNESS_FINAL_BEHIND);
}

TEST_SUITE(test_chain_freshness)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_single_endpoint_is_compared_with_the_clock),
		cmocka_unit_test(development_nodes_may_have_old_blocks),
		cmocka_unit_test(an_endpoint_that_lags_is_inferior),
		cmocka_unit_test(a_head_far_ahead_displaces_no_endpoint),
		cmocka_unit_test(stalled_finality_is_inferior),
		cmocka_unit_test(a_spare_cannot_win_by_claiming_early_finality),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
