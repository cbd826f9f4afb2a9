/* Tests of consensus time when some validators' clocks are wrong. */
#include "consensus/clocks.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS 5u

static struct electorate make(const uint64_t *weights, uint32_t count)
{
	struct voter voters[VOTERS] = {0};
	struct electorate e = {0};

	for (uint32_t v = 0; v < count; v++) {
		voters[v].key.b[0] = (uint8_t)(v + 1);
		voters[v].weight = weights[v];
	}
	if (electorate_init(&e, 1, voters, count) != ERR_OK)
		e.count = 0; /* All weights are 0. */
	return e;
}

static struct clock_reading shows(int64_t ms)
{
	return (struct clock_reading){true, ms, ms};
}

/* Possible clock offsets of a validator, honest values first. */
static const int64_t CLOCKS[] = {0, -2, 3, -1000, 1000};
#define HONEST 3u
#define SILENT 5u /* honest, but has reported no time */

struct one_case {
	struct clock_reading readings[VOTERS];
	uint64_t lying, known;
	int64_t low, high; /* of the honest validators with non-zero weight */
};

static void take_case(struct one_case *c, const struct electorate *e,
		      unsigned number)
{
	memset(c, 0, sizeof(*c));
	c->low = INT64_MAX;
	c->high = INT64_MIN;
	for (uint32_t v = 0; v < e->count; v++) {
		/* The first clock is this node's own. */
		unsigned kind = v == 0 ? 0 : number % 6;
		uint64_t weight = e->voters[v].weight;

		number = v == 0 ? number : number / 6;
		if (kind == SILENT)
			continue;
		c->readings[v] = shows(CLOCKS[kind]);
		c->known += weight;
		if (kind >= HONEST)
			c->lying += weight;
		else if (weight > 0 && CLOCKS[kind] < c->low)
			c->low = CLOCKS[kind];
		if (kind < HONEST && weight > 0 && CLOCKS[kind] > c->high)
			c->high = CLOCKS[kind];
	}
}

/* Covers every validator set of up to five voters with weights 0 to 2, and
 * every combination of the other clocks. */
static void false_clocks_keep_the_median_within_honest_clocks(void **state)
{
	uint64_t held = 0;

	(void)state;
	for (unsigned w = 0; w < 243; w++) {
		const uint64_t weights[VOTERS] = {w % 3, w / 3 % 3, w / 9 % 3,
						  w / 27 % 3, w / 81};
		struct electorate e = make(weights, VOTERS);

		for (unsigned k = 0; k < 1296 && e.count > 0; k++) {
			struct one_case c;
			int64_t ahead;
			bool known;

			take_case(&c, &e, k);
			if (c.lying > electorate_faulty(&e))
				continue;
			known = clocks_median(&ahead, &e, c.readings);
			assert_int_equal(known,
					 c.known >= electorate_quorum(&e));
			if (!known)
				continue;
			assert_true(ahead >= c.low && ahead <= c.high);
			held++;
		}
	}
	assert_true(held > 10000);
}

static void the_earlier_of_two_middle_values_is_used(void **state)
{
	const uint64_t weights[] = {1, 1, 1, 1};
	struct electorate e = make(weights, 4);
	const struct clock_reading readings[] = {shows(0), shows(700),
						 shows(500), shows(-9)};
	int64_t ahead;

	(void)state;
	assert_true(clocks_median(&ahead, &e, readings));
	assert_int_equal(ahead, 0);
}

/* Network latency must not make a clock appear wrong. */
static void a_reading_implies_the_smallest_possible_offset(void **state)
{
	const struct clock_reading wide = {true, -800, 900};
	const struct clock_reading above = {true, 300, 900};

	(void)state;
	assert_int_equal(clocks_apart(&wide, 0), 0);
	assert_int_equal(clocks_apart(&above, 0), 300);
	assert_int_equal(clocks_apart(&above, 1000), -100);
}

static void the_local_clock_gets_the_smallest_correction(void **state)
{
	static const struct {
		const char *name;
		uint64_t own, median, held;
		bool agrees, is_wrong;
	} ROWS[] = {
		{"equal", 5000, 5000, 5000, true, false},
		{"a little behind", 4750, 5000, 4750, true, false},
		{"a little ahead", 5250, 5000, 5250, true, false},
		{"behind", 4500, 5000, 4750, false, false},
		{"ahead", 5500, 5000, 5250, false, false},
		{"too far behind", 4499, 5000, 4750, false, true},
		{"3 s ahead", 8000, 5000, 5250, false, true},
		{"10 min behind", 5000, 605000, 604750, false, true},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		int64_t apart = (int64_t)ROWS[i].own - (int64_t)ROWS[i].median;

		if (clocks_hold(ROWS[i].own, ROWS[i].median, 1000) !=
			    ROWS[i].held ||
		    clocks_agree(apart, 1000) != ROWS[i].agrees ||
		    clocks_is_wrong(apart, 1000) != ROWS[i].is_wrong)
			fail_msg("%s", ROWS[i].name);
	}
}

TEST_SUITE(test_consensus_clocks)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			false_clocks_keep_the_median_within_honest_clocks),
		cmocka_unit_test(the_earlier_of_two_middle_values_is_used),
		cmocka_unit_test(
			a_reading_implies_the_smallest_possible_offset),
		cmocka_unit_test(the_local_clock_gets_the_smallest_correction),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
