/* Properties of all counting methods, on seeded random elections. */
#include "counting/count.h"
#include "counting/encoding.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define OPTIONS_MAX 8U
#define BALLOTS_MAX 24U
#define SEEDS	    200U

struct election {
	uint16_t seed;
	unsigned short random[3];
	struct count_rules rules;
	uint32_t ballot_count;
	struct count_ballot ballots[BALLOTS_MAX];
	struct count_mark marks[BALLOTS_MAX][OPTIONS_MAX];
};

static void check(const struct election *e, bool is_true, const char *condition)
{
	if (!is_true)
		fail_msg("%s, seed %u: %s", count_method_name(e->rules.method),
			 e->seed, condition);
}

#define CHECK(e, condition) check(e, condition, #condition)

static uint32_t below(struct election *e, uint32_t bound)
{
	return (uint32_t)nrand48(e->random) % bound;
}

static void random_order(struct election *e, uint8_t *order, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		uint32_t other = below(e, i + 1);

		order[i] = order[other];
		order[other] = (uint8_t)i;
	}
}

static void random_rules(struct election *e, enum count_method method)
{
	struct count_rules *r = &e->rules;

	count_rules_init(r, method, 2 + below(e, OPTIONS_MAX - 1));
	random_order(e, r->tie_order, r->options);
	r->withdrawn[0] = below(e, 4) == 0;
	if (count_method_is_budget(method)) {
		r->budget = 1 + below(e, 600);
		for (uint32_t i = 0; i < r->options; i++)
			r->costs[i] = UINT64_C(50) * (1 + below(e, 5));
	} else if (method != COUNT_IRV) {
		r->seats = 1 + below(e, r->options - 1);
	}
	if (method == COUNT_SCORE)
		r->max_score = 3;
	if (method == COUNT_POINTS || (method == COUNT_GREEDY && below(e, 2)))
		r->points = 3 * OPTIONS_MAX;
	if (method == COUNT_SCHULZE && below(e, 2))
		r->default_option = 1;
}

static uint32_t random_value(struct election *e, uint32_t position)
{
	if (count_method_is_transferable(e->rules.method))
		return position + 1;
	if (e->rules.method == COUNT_SCHULZE)
		return 1 + below(e, 4);
	return e->rules.max_score || e->rules.points ? below(e, 4) : 1;
}

static void random_election(struct election *e, enum count_method method,
			    uint16_t seed)
{
	*e = (struct election){.seed = seed, .random = {seed, seed, seed}};
	random_rules(e, method);
	e->ballot_count = below(e, BALLOTS_MAX + 1);
	for (uint32_t i = 0; i < e->ballot_count; i++) {
		uint32_t length = below(
			e, method == COUNT_SINGLE ? 2 : e->rules.options + 1);
		uint8_t order[OPTIONS_MAX] = {0};

		random_order(e, order, e->rules.options);
		for (uint32_t k = 0; k < length; k++)
			e->marks[i][k] = (struct count_mark){
				order[k], random_value(e, k)};
		e->ballots[i] =
			(struct count_ballot){below(e, 6), e->marks[i], length};
	}
}

static void add_plain(struct count *c, struct election *e)
{
	for (uint32_t i = 0; i < e->ballot_count; i++)
		CHECK(e, count_add(c, &e->ballots[i], NULL) == ERR_OK);
}

static void add_split(struct count *c, struct election *e)
{
	for (uint32_t i = 0; i < e->ballot_count; i++) {
		struct count_ballot unit = e->ballots[i];

		unit.weight = 1;
		for (uint64_t k = 0; k < e->ballots[i].weight; k++)
			CHECK(e, count_add(c, &unit, NULL) == ERR_OK);
	}
}

static void add_shuffled(struct count *c, struct election *e)
{
	uint8_t order[BALLOTS_MAX] = {0};

	random_order(e, order, e->ballot_count);
	for (uint32_t i = 0; i < e->ballot_count; i++) {
		struct count_ballot ballot = e->ballots[order[i]];
		struct count_mark reversed[OPTIONS_MAX];

		for (size_t k = 0; k < ballot.mark_count; k++)
			reversed[k] = ballot.marks[ballot.mark_count - 1 - k];
		ballot.marks = reversed;
		CHECK(e, count_add(c, &ballot, NULL) == ERR_OK);
	}
}

static struct count *run(struct election *e,
			 void (*add)(struct count *, struct election *),
			 uint64_t slice)
{
	struct count *c;
	uint64_t granted = slice;

	assert_int_equal(count_new(&c, &e->rules, NULL), ERR_OK);
	add(c, e);
	assert_int_equal(count_start(c, NULL), ERR_OK);
	while (!count_run(c, slice))
		granted += slice;
	CHECK(e, granted == slice || granted - count_work(c) < slice);
	return c;
}

static bool same_array(const void *a, const void *b, size_t bytes)
{
	return a && b ? memcmp(a, b, bytes) == 0 : a == b;
}

static bool same_list(const struct count_list *a, const struct count_list *b)
{
	return a->count == b->count &&
	       same_array(a->options, b->options, a->count);
}

static void check_same_result(const struct election *e,
			      const struct count_result *a,
			      const struct count_result *b)
{
	size_t n = e->rules.options;

	CHECK(e, same_list(&a->winners, &b->winners));
	CHECK(e, a->weight == b->weight && a->bounded == b->bounded);
	CHECK(e, a->decimals == b->decimals &&
			 a->share_decimals == b->share_decimals);
	CHECK(e, a->spent == b->spent && a->share == b->share);
	CHECK(e, same_array(a->totals, b->totals, n * sizeof(*a->totals)));
	CHECK(e, same_array(a->pairwise, b->pairwise,
			    n * n * sizeof(*a->pairwise)));
	CHECK(e, a->round_count == b->round_count);
	for (uint32_t i = 0; i < a->round_count; i++) {
		const struct count_round *x = &a->rounds[i];
		const struct count_round *y = &b->rounds[i];

		CHECK(e, x->step == y->step && x->reason == y->reason);
		CHECK(e, x->option == y->option && x->tie == y->tie);
		CHECK(e, x->quota == y->quota && x->exhausted == y->exhausted);
		CHECK(e, x->amount == y->amount);
		CHECK(e, same_list(&x->elected, &y->elected));
		CHECK(e, same_list(&x->excluded, &y->excluded));
		CHECK(e, same_array(x->votes, y->votes, n * sizeof(*x->votes)));
	}
}

/* A damaged encoding is refused, or is the only encoding of another result. */
static void check_damaged(struct election *e, uint8_t *raw, size_t size)
{
	uint8_t again[COUNT_RESULT_BYTES(OPTIONS_MAX)];
	const uint32_t n = e->rules.options;
	const uint32_t at = below(e, (uint32_t)size);
	struct count_result decoded;
	struct writer w;

	CHECK(e, count_result_read(&decoded, n, (struct bytes){raw, at}) !=
			 ERR_OK);
	raw[at] = (uint8_t)(below(e, 2) ? below(e, 256) : 0);
	if (count_result_read(&decoded, n, (struct bytes){raw, size}))
		return;
	writer_init(&w, again, sizeof(again));
	count_result_write(&w, &decoded, n);
	CHECK(e, w.size == size && memcmp(raw, again, size) == 0);
	count_result_fini(&decoded);
}

static void a_result_has_one_encoding(void **state)
{
	uint8_t raw[COUNT_RESULT_BYTES(OPTIONS_MAX)];
	struct count_result decoded;
	struct election e;
	struct writer w;

	(void)state;
	for (enum count_method m = 0; count_method_name(m); m++) {
		for (uint16_t seed = 0; seed < SEEDS; seed++) {
			random_election(&e, m, seed);
			for (uint32_t i = 0; i < e.ballot_count; i++)
				e.ballots[i].weight <<= seed % 54;

			struct count *c = run(&e, add_plain, UINT64_MAX);
			const uint32_t n = e.rules.options;

			writer_init(&w, raw, COUNT_RESULT_BYTES(n));
			count_result_write(&w, count_result(c), n);
			CHECK(&e,
			      !count_result_read(&decoded, n,
						 (struct bytes){raw, w.size}));
			check_same_result(&e, count_result(c), &decoded);
			check_damaged(&e, raw, w.size);
			count_result_fini(&decoded);
			count_free(c);
		}
	}
}

static void a_ballot_of_weight_w_equals_w_ballots(void **state)
{
	struct election e;

	(void)state;
	for (enum count_method m = 0; count_method_name(m); m++) {
		for (uint16_t seed = 0; seed < SEEDS; seed++) {
			random_election(&e, m, seed);

			struct count *a = run(&e, add_plain, UINT64_MAX);
			struct count *b = run(&e, add_split, UINT64_MAX);

			check_same_result(&e, count_result(a), count_result(b));
			count_free(a);
			count_free(b);
		}
	}
}

static void order_and_slicing_change_neither_result_nor_work(void **state)
{
	struct election e;

	(void)state;
	for (enum count_method m = 0; count_method_name(m); m++) {
		for (uint16_t seed = 0; seed < SEEDS; seed++) {
			random_election(&e, m, seed);
			if (seed % 2)
				e.rules.work_limit = 1 + below(&e, 5000);

			struct count *a = run(&e, add_plain, UINT64_MAX);
			struct count *b =
				run(&e, add_shuffled, 1 + below(&e, 40));

			check_same_result(&e, count_result(a), count_result(b));
			CHECK(&e, count_work(a) == count_work(b));
			count_free(a);
			count_free(b);
		}
	}
}

/* A coalition is solid for a set of candidates if it ranks them above all
 * others. With more than k quotas it must win k seats, or the whole set.
 * Returns the number of coalitions that were due several seats. */
static uint32_t check_coalitions(const struct election *e,
				 const struct count_list *winners)
{
	uint64_t solid[1U << OPTIONS_MAX] = {0};
	uint64_t valid = 0;
	uint32_t parts = e->rules.seats + 1;
	uint32_t elected = 0;
	uint32_t large = 0;

	for (uint32_t i = 0; i < winners->count; i++)
		elected |= 1U << winners->options[i];
	for (uint32_t i = 0; i < e->ballot_count; i++) {
		uint32_t set = 0;

		for (size_t k = 0; k < e->ballots[i].mark_count; k++) {
			set |= 1U << e->marks[i][k].option;
			solid[set] += e->ballots[i].weight;
		}
		valid += set ? e->ballots[i].weight : 0;
	}
	for (uint32_t set = 1; valid && set < 1U << e->rules.options; set++) {
		if (solid[set] == 0)
			continue;

		uint64_t due = e->rules.method == COUNT_STV
				       ? (solid[set] - 1) / (valid / parts + 1)
				       : (solid[set] * parts - 1) / valid;
		uint32_t won = set & elected;

		CHECK(e,
		      won == set || (uint64_t)__builtin_popcount(won) >= due);
		large += due > 1;
	}
	return large;
}

static void stv_and_meek_satisfy_droop_proportionality(void **state)
{
	struct election e;
	uint32_t large = 0;

	(void)state;
	for (uint16_t seed = 0; seed < 20 * SEEDS; seed++) {
		random_election(&e, seed % 2 ? COUNT_STV : COUNT_MEEK, seed);
		e.rules.withdrawn[0] = false;
		for (uint32_t i = 0; i < 3; i++)
			e.ballots[i].weight = below(&e, 100);

		struct count *c = run(&e, add_plain, UINT64_MAX);

		large += check_coalitions(&e, &count_result(c)->winners);
		count_free(c);
	}
	assert_true(large > SEEDS);
}

static void instant_run_off_elects_the_winner_of_stv(void **state)
{
	struct election e;

	(void)state;
	for (uint16_t seed = 0; seed < SEEDS; seed++) {
		random_election(&e, COUNT_IRV, seed);

		struct count *a = run(&e, add_plain, UINT64_MAX);

		e.rules.method = COUNT_STV;

		struct count *b = run(&e, add_plain, UINT64_MAX);

		CHECK(&e, same_list(&count_result(a)->winners,
				    &count_result(b)->winners));
		count_free(a);
		count_free(b);
	}
}

TEST_SUITE(test_counting_properties)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_result_has_one_encoding),
		cmocka_unit_test(a_ballot_of_weight_w_equals_w_ballots),
		cmocka_unit_test(
			order_and_slicing_change_neither_result_nor_work),
		cmocka_unit_test(stv_and_meek_satisfy_droop_proportionality),
		cmocka_unit_test(instant_run_off_elects_the_winner_of_stv),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
