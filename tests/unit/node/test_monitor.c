/* Tests of the node's monitor with events that are rare in a real network. */
#include "tests/unit/support/node_fixture.h"

#include "node/monitor/internal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS 4u
#define ME     3u

static const uint64_t WEIGHTS[VOTERS] = {1, 1, 1, 1};

static bool is_linked(struct scene *s, void *context)
{
	(void)context;
	return peer_reports_of(s->node, &s->b.keys[0]).is_linked;
}

static void report(struct scene *s, enum absence absence)
{
	const uint8_t body[REPORT_BYTES] = {0, 0, 0, 0, (uint8_t)absence};

	scene_say(s, 0, WIRE_STATUS, (struct bytes){body, sizeof(body)});
	s->node->monitor->ticked_ms = 1;
	monitor_on_second(s->node);
}

static bool is_online(struct scene *s, void *context)
{
	(void)context;
	return monitor_presence(s->node, 0) == PRESENCE_ONLINE;
}

/* Finalise a block in that view, for which the node voted. */
static void finalise(struct node *n, uint64_t parent_view, uint64_t view)
{
	const struct commit_item item = {.header = {.view = view,
						    .parent_view = parent_view,
						    .proposer = view % VOTERS}};
	const struct statement vote = {.kind = VOTE_NOTARIZE, .view = view};

	missed_blocks_vote(&n->monitor->attendance, &vote,
			   MISSED_BLOCKS_IN_TIME);
	monitor_on_final(n, &item);
}

static void leaders_that_fail_together_are_not_blamed(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct missed_blocks *a = &s->node->monitor->attendance;

	(void)state;
	scene_connect(s, 0);
	scene_wait(s, is_linked, NULL);
	report(s, ABSENCE_NONE);
	scene_wait(s, is_online, NULL);
	s->node->monitor->has_caught_up = true;
	missed_blocks_begin(a, 1);
	finalise(s->node, 1, 9);
	assert_int_equal(a->turns_failed, 2);
	assert_int_equal(a->missed_blocks, 0);
	/* Validator 2 also fails, but is not connected. */
	finalise(s->node, 9, 12);
	finalise(s->node, 13, 16);
	assert_int_equal(a->missed_blocks, 1);
	scene_free(s);
}

static void an_absent_validator_stays_absent_in_the_next_epoch(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	uint64_t *offline_ms = s->node->monitor->offline_ms;
	struct electorate old = s->node->voters;

	(void)state;
	/* Validator 1 was the first of them, and validator 0 is new. */
	old.voters[0] = old.voters[1];
	old.count = 1;
	offline_ms[0] = 7;
	monitor_on_turn(s->node, &old);
	assert_int_equal(offline_ms[0], 0);
	monitor_on_second(s->node);
	assert_int_equal(offline_ms[1], 7);
	scene_free(s);
}

static void no_vote_is_due_from_a_validator_that_syncs(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct liveness *silence = &s->node->monitor->silence[0];

	(void)state;
	scene_connect(s, 0);
	scene_wait(s, is_linked, NULL);
	report(s, ABSENCE_NONE);
	scene_wait(s, is_online, NULL);
	/* Its first vote is long overdue. */
	*silence = (struct liveness){
		.owed_view = 1, .owed_ms = 1, .was_linked = true};
	report(s, ABSENCE_SYNCING);
	report(s, ABSENCE_NONE);
	assert_int_equal(silence->owed_view, 0);
	assert_true(is_online(s, NULL));
	scene_free(s);
}

static void an_alert_names_four_nodes_until_it_is_resolved(void **state)
{
	static const enum rule_id RULES[] = {RULE_TRUSTEE_BARRED,
					     RULE_POWER_DISPUTED};
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);

	(void)state;
	for (size_t r = 0; r < 2; r++) {
		char text[RULE_SENTENCE_BYTES] = "";

		for (uint8_t i = 0; i < 12; i++)
			concerned_note(s->node, RULES[r],
				       &(struct public_key){{i / 2}});
		concerned_append(text, s->node, RULES[r]);
		assert_non_null(strstr(text,
				       ": 000000…0000, 010000…0000, "
				       "020000…0000, 030000…0000 and 2 more."));
		concerned_forget(s->node, RULES[r]);
		text[0] = '\0';
		concerned_append(text, s->node, RULES[r]);
		assert_string_equal(text, "");
	}
	scene_free(s);
}

TEST_SUITE(test_monitor)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(leaders_that_fail_together_are_not_blamed),
		cmocka_unit_test(
			an_alert_names_four_nodes_until_it_is_resolved),
		cmocka_unit_test(no_vote_is_due_from_a_validator_that_syncs),
		cmocka_unit_test(
			an_absent_validator_stays_absent_in_the_next_epoch),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
