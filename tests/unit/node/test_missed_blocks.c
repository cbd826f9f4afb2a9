/* Tests of the definitions in doc/reference/metrics.md: signed or missed
 * blocks, and online or silent validators. */
#include "node/monitor/liveness.h"
#include "node/monitor/missed_blocks.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define GRACE_MS 100u

/* Play one view per letter. The validator: v votes, l votes too late, o votes
 * for another block, n nullifies, - does nothing, P proposes the block, F fails
 * as leader, f fails as leader together with other leaders. */
static void play(struct missed_blocks *a, uint64_t view, const char *views)
{
	for (; *views; views++, view++) {
		const struct block_header h = {
			.view = view, .height = view, .time_ms = 1000 * view};
		const struct hash digest = {{1}};
		struct statement s = {.kind = *views == 'n' ? VOTE_NULLIFY
							    : VOTE_NOTARIZE,
				      .view = view,
				      .digest = {{*views == 'o' ? 2 : 1}}};

		if (*views == 'F' || *views == 'f') {
			missed_blocks_turn_failed(a, view, *views == 'F');
			continue;
		}
		if (*views != '-') {
			missed_blocks_vote(
				a, &s, h.time_ms + GRACE_MS + (*views == 'l'));
			/* Sent again, much later. */
			missed_blocks_vote(a, &s, h.time_ms + 900);
		}
		missed_blocks_block(a, &h, &digest, *views == 'P', GRACE_MS);
	}
}

static const char *strip_of(const struct missed_blocks *a)
{
	static char text[STRIP_BLOCKS + 1];
	struct strip_block strip[STRIP_BLOCKS];
	const size_t count = missed_blocks_strip(a, strip);

	for (size_t i = 0; i < count; i++)
		text[i] = "sPm"[strip[i].mark];
	text[count] = '\0';
	return text;
}

static void blocks_are_classified_by_the_validators_votes(void **state)
{
	static const struct {
		const char *name, *views, *strip;
		uint64_t consecutive;
	} CASES[] = {
		{"healthy", "vvPvvvP", "ssPsssP", 0},
		{"frozen, and signs afterwards", "vllFllv", "ssmmms", 0},
		{"a leader dates its blocks back", "vlPvvlvP", "ssPssssP", 0},
		{"all views fail for a while", "vffvvfvP", "ssssP", 0},
		{"cut off", "v--F--F-", "smmmmm", 5},
		{"no vote for that block", "von", "smm", 2},
		{"one turn fails", "vFvvPvFv", "sssPss", 0},
		{"nobody hears it", "vFvvFvvFv", "sssmmm", 3},
		{"it is heard again", "vFvFvPv", "ssmPs", 0},
		{"back from being away", "-F-F-vv", "mmmss", 0},
	};
	static struct missed_blocks a;

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		memset(&a, 0, sizeof(a));
		missed_blocks_begin(&a, 1);
		play(&a, 1, CASES[i].views);
		if (strcmp(strip_of(&a), CASES[i].strip) != 0 ||
		    a.consecutive != CASES[i].consecutive)
			fail_msg("%s: %s", CASES[i].name, strip_of(&a));
	}
}

static void nothing_counts_before_the_start_or_outside_the_set(void **state)
{
	static struct missed_blocks a;

	(void)state;
	play(&a, 1, "--F");
	missed_blocks_begin(&a, 6);
	missed_blocks_begin(&a, 9);
	play(&a, 4, "-Fv-");
	assert_string_equal(strip_of(&a), "sm");
	assert_int_equal(a.turns_failed, 0);
	assert_int_equal(a.last_signed, 6);
	/* The vote of view 6 does not belong to the next epoch. */
	missed_blocks_turn(&a, true);
	play(&a, 5, "v-");
	missed_blocks_turn(&a, false);
	play(&a, 1, "---");
	assert_string_equal(strip_of(&a), "smsm");
	assert_int_equal(a.consecutive, 0);
}

static void the_strip_shows_the_most_recent_blocks(void **state)
{
	static struct missed_blocks a;
	struct strip_block strip[STRIP_BLOCKS];

	(void)state;
	missed_blocks_begin(&a, 1);
	for (uint64_t view = 1; view < 1230; view += 3)
		play(&a, view, "vP-");
	assert_int_equal(missed_blocks_strip(&a, strip), STRIP_BLOCKS);
	for (uint64_t i = 0; i < STRIP_BLOCKS; i++)
		assert_int_equal(strip[i].height, 1131 + i);
	assert_int_equal(a.signed_blocks, 820);
	assert_int_equal(a.missed_blocks, 410);
	assert_int_equal(a.turns_made, 410);
}

static bool is_silent(struct liveness *s, uint64_t view, uint64_t now_ms,
		      bool is_stalled)
{
	liveness_look(s, true,
		      &(struct liveness_moment){view, is_stalled, now_ms});
	return s->is_silent;
}

static void one_view_without_a_vote_is_not_silence(void **state)
{
	struct liveness s = {.heard_view = 9};

	(void)state;
	assert_false(is_silent(&s, 10, 0, false));
	assert_false(is_silent(&s, 12, 1000, false));
	assert_false(is_silent(&s, 12, 9000000, false));
	assert_true(is_silent(&s, 13, 9001000, false));
	s.heard_view = 13;
	assert_false(is_silent(&s, 14, 9002000, false));
}

static void a_briefly_lagging_validator_is_not_silent(void **state)
{
	struct liveness s = {.heard_view = 0};

	(void)state;
	for (uint64_t second = 1; second < 20; second++) {
		s.heard_view += 100;
		assert_false(is_silent(&s, s.heard_view + 150, 1000 * second,
				       false));
	}
	assert_true(is_silent(&s, 3000, 19000 + LIVENESS_SILENT_MS, false));
}

static void a_new_link_is_not_silent_unless_the_network_waits(void **state)
{
	struct liveness s = {.heard_view = 1};

	(void)state;
	assert_false(is_silent(&s, 500, 1000, false));
	assert_false(is_silent(&s, 500, 60000, false));
	assert_true(is_silent(&s, 500, 70000, true));
	s.heard_view = 500;
	assert_false(is_silent(&s, 500, 80000, true));
}

/* Computed by brute force over all combinations of failures. */
static int may_fail(const struct electorate *e, unsigned online)
{
	int least = (int)e->count + 1;

	for (unsigned failed = 0; failed < 1u << e->count; failed++) {
		uint64_t left = 0;

		for (uint32_t v = 0; v < e->count; v++)
			left += (online & ~failed) >> v & 1
					? e->voters[v].weight
					: 0;
		if (left < electorate_quorum(e) &&
		    __builtin_popcount(failed) < least)
			least = __builtin_popcount(failed);
	}
	return least - 1;
}

static void the_margin_applies_to_any_choice_of_failures(void **state)
{
	static const uint64_t WEIGHTS[][7] = {{1},
					      {1, 1, 1, 1},
					      {1, 1, 1, 1, 1, 1, 1},
					      {1, 2, 1, 3, 1, 2, 9},
					      {1, 1, 2, 1, 1, 1, 3}};

	(void)state;
	for (size_t i = 0; i < sizeof(WEIGHTS) / sizeof(WEIGHTS[0]); i++) {
		struct voter list[7] = {0};
		struct electorate e;
		uint32_t count = 0;

		for (; count < 7 && WEIGHTS[i][count]; count++)
			list[count] =
				(struct voter){.key = {{(uint8_t)count}},
					       .weight = WEIGHTS[i][count]};
		assert_int_equal(electorate_init(&e, 0, list, count), ERR_OK);
		for (unsigned online = 0; online < 1u << count; online++) {
			struct voter_set set = {0};

			for (uint32_t v = 0; v < count; v++) {
				if (online >> v & 1)
					voter_set_add(&set, v);
			}
			assert_int_equal(liveness_may_fail(&e, &set),
					 may_fail(&e, online));
		}
	}
}

TEST_SUITE(test_missed_blocks)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(blocks_are_classified_by_the_validators_votes),
		cmocka_unit_test(
			nothing_counts_before_the_start_or_outside_the_set),
		cmocka_unit_test(the_strip_shows_the_most_recent_blocks),
		cmocka_unit_test(one_view_without_a_vote_is_not_silence),
		cmocka_unit_test(a_briefly_lagging_validator_is_not_silent),
		cmocka_unit_test(
			a_new_link_is_not_silent_unless_the_network_waits),
		cmocka_unit_test(the_margin_applies_to_any_choice_of_failures),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
