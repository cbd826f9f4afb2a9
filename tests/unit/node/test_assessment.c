/* Tests of the health model, with facts instead of a node. */
#include "node/monitor/assessment.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define COUNT 4u
#define ALL   0x0fu

static struct electorate voters;
static struct health_facts facts;
static struct assessment result;
static enum absence absences[VOTERS_MAX];

/* Validator 0 of four, in a network without faults. */
static int be_well(void **state)
{
	struct voter list[COUNT];

	(void)state;
	facts = (struct health_facts){.voters = &voters,
				      .has_heartbeat = true,
				      .is_level = true,
				      .has_heights = true,
				      .has_path = true,
				      .halt_ms = 30000};
	for (uint32_t v = 0; v < COUNT; v++) {
		list[v] = (struct voter){.key = {{(uint8_t)v}}, .weight = 1};
		facts.validators[v] = (struct peer_facts){
			.is_linked = true,
			.has_report = true,
			.report = {.has_quorum = true, .online = {{ALL}}}};
	}
	return electorate_init(&voters, 0, list, COUNT) != ERR_OK;
}

static void be_observer(void)
{
	facts.seat = -1;
	facts.signing = ABSENCE_OBSERVER;
}

static void expect(enum condition condition, int may_fail)
{
	assessment_make(&result, &facts);
	assert_int_equal(result.condition, condition);
	assert_int_equal(result.may_fail, may_fail);
}

static uint64_t weight_without_self(uint64_t max_age_ms)
{
	assessment_make(&result, &facts);
	return assessment_without_self(absences, &result, &facts, max_age_ms);
}

static void sees(uint32_t v, uint8_t online, bool has_quorum)
{
	facts.validators[v].report.online.bits[0] = online;
	facts.validators[v].report.has_quorum = has_quorum;
}

static void a_connection_alone_does_not_count(void **state)
{
	struct peer_facts *third = &facts.validators[3];

	(void)state;
	expect(CONDITION_READY, 1);
	third->report.absence = ABSENCE_SYNCING;
	expect(CONDITION_READY, 0);
	facts.validators[2].is_silent = true;
	expect(CONDITION_NO_QUORUM, -1);
	assert_int_equal(result.absences[2], ABSENCE_NOT_VOTING);
	third->report_age_ms = ASSESSMENT_TIMEOUT_MS;
	expect(CONDITION_READY, 0); /* A vote outweighs an expired report. */
	third->vote_age_ms = AGE_NEVER;
	expect(CONDITION_NO_QUORUM, -1);
	assert_int_equal(result.absences[3], ABSENCE_UNRESPONSIVE);
}

static void a_validator_counts_from_its_first_report(void **state)
{
	const struct peer_facts reporting = facts.validators[1];

	(void)state;
	facts.validators[1] =
		(struct peer_facts){.is_linked = true, .is_new = true};
	expect(CONDITION_READY, 0);
	assert_int_equal(result.absences[1], ABSENCE_CONNECTING);
	facts.validators[1] = reporting;
	expect(CONDITION_READY, 1);
	assert_int_equal(weight_without_self(0), 3);
	facts.validators[1].vote_age_ms = 1;
	assert_int_equal(weight_without_self(0), 2);
}

static void a_validator_in_state_sync_does_not_count(void **state)
{
	(void)state;
	facts.validators[1] = (struct peer_facts){.is_linked = true};
	expect(CONDITION_READY, 0);
	assert_int_equal(result.absences[1], ABSENCE_SYNCING);
}

static void an_observer_sees_a_split_that_it_spans(void **state)
{
	(void)state;
	be_observer();
	sees(0, 0x01, false); /* One isolated or lying validator. */
	for (uint32_t v = 1; v < COUNT; v++)
		sees(v, 0x0e, true);
	expect(CONDITION_READY, 0);
	assert_int_equal(result.absences[0], ABSENCE_CUT_OFF);
	for (uint32_t v = 0; v < COUNT; v++)
		sees(v, v < 2 ? 0x03 : 0x0c, false);
	expect(CONDITION_NO_QUORUM, -1);
}

static void a_view_is_relayed_over_a_few_observers(void **state)
{
	(void)state;
	be_observer();
	facts.relay = facts.validators[0];
	for (uint32_t v = 0; v < COUNT; v++)
		facts.validators[v].is_linked = false;
	facts.relay.report.hops = REPORT_HOPS_MAX - 1;
	expect(CONDITION_READY, 1);
	assert_int_equal(result.report.hops, REPORT_HOPS_MAX);
	facts.has_path = false;
	expect(CONDITION_NO_PATH, 1);
	facts.relay.report.hops = REPORT_HOPS_MAX;
	expect(CONDITION_CUT_OFF, -1);
	assert_false(result.is_verified);
	assert_false(result.is_synced);
}

static void a_lying_relay_cannot_deny_the_quorum(void **state)
{
	struct peer_facts honest = facts.validators[0];

	(void)state;
	be_observer();
	facts.relay = honest;
	facts.relay.report =
		(struct status_report){.hops = 1, .has_quorum = true};
	honest.report.hops = 3;
	assert_true(assessment_prefers(&voters, &honest, &facts.relay));
	assert_false(assessment_prefers(&voters, &facts.relay, &honest));
	for (uint32_t v = 0; v < COUNT; v++)
		facts.validators[v].has_report = false;
	expect(CONDITION_NO_QUORUM, -1);
	assert_false(result.is_verified);
}

static void a_view_of_the_next_epoch_is_passed_on(void **state)
{
	(void)state;
	be_observer();
	for (uint32_t v = 0; v < COUNT; v++)
		facts.validators[v].report.epoch = 1;
	expect(CONDITION_READY, 1);
	facts.relay = facts.validators[0];
	facts.relay.report = result.report;
	for (uint32_t v = 0; v < COUNT; v++)
		facts.validators[v].is_linked = false;
	assessment_make(&result, &facts);
	assert_int_equal(result.condition, CONDITION_READY);
	assert_int_equal(result.report.epoch, 1);
}

static void an_observer_of_frozen_validators_is_not_ready(void **state)
{
	(void)state;
	be_observer();
	for (uint32_t v = 0; v < COUNT; v++) {
		facts.validators[v].report_age_ms = ASSESSMENT_TIMEOUT_MS;
		facts.validators[v].vote_age_ms = AGE_NEVER;
	}
	expect(CONDITION_NO_QUORUM, -1);
}

static void a_sign_log_ahead_of_the_data_is_never_ready(void **state)
{
	(void)state;
	facts.is_log_ahead = true;
	expect(CONDITION_BEHIND, 0);
	facts.missing_ms = ASSESSMENT_TIMEOUT_MS;
	expect(CONDITION_DATA_MISSING, 0);
	assert_int_equal(result.own, ABSENCE_SIGN_LOG_AHEAD);
	assert_false(result.is_synced);
}

static void a_stranded_validator_reports_no_halt(void **state)
{
	(void)state;
	facts.overdue_ms = facts.halt_ms + 1;
	expect(CONDITION_HALTED, 0);
	facts.is_stranded = true;
	for (uint32_t v = 1; v < COUNT; v++)
		facts.validators[v].is_silent = true;
	expect(CONDITION_STRANDED, 0);
	assert_int_equal(result.overdue_ms, 0);
}

static void a_stalled_disk_is_named(void **state)
{
	(void)state;
	facts.write_wait_ms = ASSESSMENT_TIMEOUT_MS;
	expect(CONDITION_DISK_STALLED, 0);
}

static void a_refused_duplicate_reports_no_lost_quorum(void **state)
{
	(void)state;
	facts.is_outranked = true;
	expect(CONDITION_READY, 1); /* Its own peers still serve it. */
	for (uint32_t v = 1; v < COUNT; v++)
		facts.validators[v].is_linked = false;
	facts.signing = ABSENCE_NO_SIGN_LOG;
	facts.overdue_ms = 60000;
	expect(CONDITION_DUPLICATE_KEY, -1);
	assert_false(result.is_verified);
	assert_int_equal(result.overdue_ms, 0);
	facts.is_outranked = false;
	expect(CONDITION_NO_QUORUM, -1);
}

static void stopping_needs_recent_votes(void **state)
{
	(void)state;
	facts.validators[2].vote_age_ms = 700;
	assert_int_equal(weight_without_self(700), 3);
	assert_int_equal(weight_without_self(699), 2);
	assert_int_equal(absences[2], ABSENCE_UNCONFIRMED);
	facts.has_heartbeat = false; /* An idle network has only reports. */
	assert_int_equal(weight_without_self(699), 3);
	facts.validators[2].report_age_ms = 700;
	assert_int_equal(weight_without_self(699), 2);
}

static void stopping_needs_the_others_to_reach_each_other(void **state)
{
	(void)state;
	sees(1, 0x0b, true);
	expect(CONDITION_READY, 1);
	assert_int_equal(weight_without_self(0), 2);
	assert_int_equal(absences[1], ABSENCE_CUT_OFF);
	facts.needed_ms = ASSESSMENT_TIMEOUT_MS;
	expect(CONDITION_READY, 0);
	sees(1, ALL, true);
	expect(CONDITION_READY, 1);
}

static void the_first_to_detect_a_hang_is_not_blamed(void **state)
{
	(void)state;
	facts.validators[3].report_age_ms = ASSESSMENT_TIMEOUT_MS - 1;
	sees(1, 0x07, true);
	assert_int_equal(weight_without_self(AGE_NEVER), 2);
	assert_int_equal(absences[1], ABSENCE_NONE);
	assert_int_equal(absences[3], ABSENCE_UNRESPONSIVE);
}

static void a_newcomer_counts_if_it_is_in_sync(void **state)
{
	struct peer_facts *peer = &facts.validators[1];

	(void)state;
	peer->report.absence = ABSENCE_OBSERVER;
	assert_int_equal(assessment_of_newcomer(peer, 0), ABSENCE_NONE);
	peer->report_age_ms = 1;
	assert_int_equal(assessment_of_newcomer(peer, 0), ABSENCE_UNCONFIRMED);
	peer->report.absence = ABSENCE_SYNCING;
	assert_int_equal(assessment_of_newcomer(peer, 9), ABSENCE_SYNCING);
}

TEST_SUITE(test_assessment)
{
#define TEST(name) cmocka_unit_test_setup(name, be_well)
	const struct CMUnitTest tests[] = {
		TEST(a_connection_alone_does_not_count),
		TEST(a_validator_counts_from_its_first_report),
		TEST(a_validator_in_state_sync_does_not_count),
		TEST(an_observer_sees_a_split_that_it_spans),
		TEST(a_view_is_relayed_over_a_few_observers),
		TEST(a_lying_relay_cannot_deny_the_quorum),
		TEST(a_view_of_the_next_epoch_is_passed_on),
		TEST(an_observer_of_frozen_validators_is_not_ready),
		TEST(a_sign_log_ahead_of_the_data_is_never_ready),
		TEST(a_stranded_validator_reports_no_halt),
		TEST(a_stalled_disk_is_named),
		TEST(a_refused_duplicate_reports_no_lost_quorum),
		TEST(stopping_needs_recent_votes),
		TEST(stopping_needs_the_others_to_reach_each_other),
		TEST(the_first_to_detect_a_hang_is_not_blamed),
		TEST(a_newcomer_counts_if_it_is_in_sync),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
