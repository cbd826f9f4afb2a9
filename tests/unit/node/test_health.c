/* Tests of a node's health checks. */
#include "tests/unit/support/node_fixture.h"

#include "base/clock.h"
#include "governance/bridge/chains.h"
#include "governance/internal.h"
#include "node/api/backend.h"
#include "node/api/health.h"
#include "node/driver/clocks.h"
#include "node/monitor/coverage.h"
#include "node/monitor/internal.h"
#include "node/sync/sync.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static const uint64_t ALONE[] = {1};
static const uint64_t FOUR[] = {1, 1, 1, 1};

#define ROWS 48

/* The check with that name. The test fails if it does not exist. */
static struct admin_check look(struct scene *s, const char *name)
{
	struct admin_check rows[ROWS] = {0};
	size_t count = NODE_BACKEND.health(s->node, rows, ROWS);

	for (size_t i = 0; i < count; i++) {
		if (strcmp(rows[i].name, name) == 0)
			return rows[i];
	}
	fail_msg("no row \"%s\"", name);
	return rows[0];
}

static bool is_well(struct scene *s, const char *name)
{
	return look(s, name).ok;
}

static void a_validator_that_signs_is_healthy(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);

	(void)state;
	assert_true(is_well(s, "signing"));
	assert_true(is_well(s, "finality"));
	assert_true(is_well(s, "disk"));
	scene_free(s);
}

static void a_validator_without_its_sign_log_is_unhealthy(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	char path[FILE_PATH_BYTES];

	(void)state;
	snprintf(path, sizeof(path), "%s", node_path(s->node, "keys/sign.log"));
	assert_int_equal(unlink(path), 0);
	scene_restart(s);
	assert_false(is_well(s, "signing"));
	scene_free(s);
}

static void an_observer_need_not_sign(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 4);

	(void)state;
	assert_true(is_well(s, "signing"));
	epoch_set_note(s->node, "elected, but unable to validate");
	assert_false(is_well(s, "signing"));
	scene_free(s);
}

static void pending_work_without_finality_is_reported(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);
	struct drive_state *d = &s->node->drive;

	(void)state;
	d->work_told = true;
	d->work_ms = s->node->commit.applied_ms = clock_mono_ms();
	assert_true(is_well(s, "finality"));
	d->work_ms = s->node->commit.applied_ms = clock_mono_ms() - 31000;
	assert_false(is_well(s, "finality"));
	/* The last block is older than the pending work, which has only just
	 * arrived. */
	d->work_ms = clock_mono_ms();
	assert_true(is_well(s, "finality"));
	d->work_told = false;
	d->work_ms = 0;
	assert_true(is_well(s, "finality"));
	scene_free(s);
}

static void expect(struct scene *s, const char *name, bool ok, const char *says)
{
	struct admin_check row = look(s, name);

	if (row.ok != ok || !strstr(row.text, says))
		fail_msg("%s: %d %s, not %s", name, row.ok, row.text, says);
}

static void tolerance_and_a_lost_quorum_are_explained(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);

	(void)state;
	expect(s, "validators", true,
	       "4 in the set, 0 online, which is not a quorum");
	expect(s, "quorum", false,
	       "no quorum: validators with weight 1 of 4 are reachable, but");
	expect(s, "storage", true, "(limit: 256 MiB)");
	scene_free(s);
}

static void a_wrong_clock_is_reported_and_not_followed(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);
	struct clocks_state *c = &s->node->clocks;
	int64_t own = (int64_t)clock_wall_ms() - (int64_t)clock_mono_ms();

	(void)state;
	expect(s, "clock", true, "too few validators have reported their time");
	c->known = true;
	c->median_ms = own;
	expect(s, "clock", true, "agrees with the validators' median time");
	c->of[2].key = s->b.keys[2];
	c->of[2].apart_ms = -600000;
	expect(s, "clock", true, "is 10 min 0 s behind the median");
	c->median_ms = own - 3000; /* This node's clock is ahead. */
	expect(s, "clock", false, "is 3.0 s ahead of the validators' median");
	assert_in_range(clock_wall_ms() - clocks_now_ms(s->node), 2700, 2900);
	c->median_ms = own + 600000;
	assert_in_range(clocks_now_ms(s->node) - clock_wall_ms(), 599000,
			600000);
	scene_free(s);
}

static void block_time_ahead_of_all_clocks_is_reported(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);
	struct clocks_state *c = &s->node->clocks;

	(void)state;
	c->known = true;
	c->median_ms = (int64_t)clock_wall_ms() - (int64_t)clock_mono_ms();
	/* The block time of a leader with the largest tolerated clock error. */
	s->node->commit.durable_time_ms = clock_wall_ms() + 1500;
	expect(s, "clock", true, "agrees with the validators' median time");
	s->node->commit.durable_time_ms = clock_wall_ms() + 3605500;
	expect(s, "clock", false,
	       "agrees with the validators' median time; block time is 60 min "
	       "5 s ahead of the validators' clocks");
	/* It is possible that only this node's clock is behind. */
	c->known = false;
	expect(s, "clock", true, "too few validators have reported their time");
	scene_free(s);
}

static void not_found_is_uncertain_until_a_quorum_has_reported(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);
	struct sync_state *sync = &s->node->sync;
	struct err_text text = {""};

	(void)state;
	assert_int_equal(health_is_whole(s->node, &text), ERR_NOT_READY);
	assert_non_null(strstr(text.text, "too few peers"));
	for (size_t i = 1; i < 4; i++)
		sync_on_tip(s->node, &s->b.keys[i], 40);
	assert_int_equal(health_is_whole(s->node, &text), ERR_NOT_READY);
	assert_non_null(strstr(text.text, "at height 0, its peers at 40"));
	/* A lag that is normal for a node that follows the votes. */
	sync->target = sync->entry = 1;
	assert_int_equal(health_is_whole(s->node, &text), ERR_NOT_READY);
	sync->target = sync->entry = 0;
	assert_int_equal(health_is_whole(s->node, &text), ERR_OK);
	/* The node was in sync, but has lost its peers. */
	for (size_t i = 1; i < 4; i++)
		sync_on_peer_down(s->node, &s->b.keys[i]);
	assert_int_equal(health_is_whole(s->node, &text), ERR_OK);
	scene_free(s);
	s = scene_new(ALONE, 1, 0);
	assert_int_equal(health_is_whole(s->node, &text), ERR_OK);
	scene_free(s);
}

static void an_unreachable_peer_is_reported_with_the_reason(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);

	(void)state;
	expect(s, "peers", false,
	       "is unreachable: no known address; 1 more unreachable");
	scene_free(s);
	s = scene_new(ALONE, 1, 0); /* This validator needs no peers. */
	expect(s, "peers", true, "0 connected");
	scene_free(s);
}

static struct governance *state_of(const struct scene *s)
{
	return (struct governance *)(uintptr_t)ledger_governance(
		s->node->ledger);
}

static void an_open_chain_that_is_not_loaded_is_reported(void **state)
{
	(void)state;
	for (size_t me = 0; me <= 4; me += 4) {
		struct scene *s = scene_new(FOUR, 4, me);

		chain_add(state_of(s), 31337)->s.open = true;
		expect(s, "chains", me == 4,
		       "chain 31337 is open in the ledger");
		assert_int_equal(look(s, "chains").is_warning, me == 4);
		scene_free(s);
	}
}

/* Deliver a report of validator `from` that all four validators are online. */
static void report(struct scene *s, size_t from, uint8_t reason, size_t size)
{
	const uint8_t body[REPORT_BYTES + 1] = {0, 0, 0, 0, reason, 0, 1, 0x0f};

	peer_reports_on_peer_up(s->node, &s->b.keys[from]);
	scene_say(s, from, WIRE_STATUS, (struct bytes){body, size});
}

static void reports_of_later_releases_are_understood(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);

	(void)state;
	report(s, 1, 200, REPORT_BYTES + 1);
	report(s, 2, ABSENCE_NONE, REPORT_BYTES - 1);
	assert_int_equal(peer_reports_of(s->node, &s->b.keys[1]).report.absence,
			 ABSENCE_NOT_VOTING);
	assert_false(peer_reports_of(s->node, &s->b.keys[2]).has_report);
	scene_free(s);
}

static void no_rollback_is_advised_while_a_validator_is_away(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);
	struct monitor *m = s->node->monitor;

	(void)state;
	m->logged.final_view = 9;
	m->missing_ms = clock_mono_ms() - ASSESSMENT_TIMEOUT_MS;
	report(s, 1, ABSENCE_SIGN_LOG_AHEAD, REPORT_BYTES);
	report(s, 2, ABSENCE_SIGN_LOG_AHEAD, REPORT_BYTES);
	expect(s, "synced", false, "sign log is ahead of the data");
	expect(s, "synced", false, "is not connected");
	assert_null(strstr(look(s, "synced").text, "validator resume"));
	report(s, 3, ABSENCE_SIGN_LOG_AHEAD, REPORT_BYTES);
	expect(s, "synced", false, "validator resume");
	scene_free(s);
}

static void an_isolated_node_reports_only_what_it_sees(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);
	struct err_text text;

	(void)state;
	expect(s, "synced", false, "too few peers");
	s->node->drive.work_told = true;
	s->node->drive.work_ms = clock_mono_ms() - 2000;
	s->node->commit.applied_ms = 0;
	health_why_late(s->node, &text);
	assert_non_null(strstr(text.text, "this node has seen no new"));
	scene_free(s);
}

static void every_failing_row_leads_to_an_alert(void **state)
{
	static struct evaluator e;
	const struct admin_check rows[] = {
		{.name = "disk", .ok = true},
		{.name = "clock", .text = "is wrong"},
		{.name = "chain 1", .text = "is unreachable"},
		{.name = "chain keys", .text = "one is missing"},
		{.name = "chain keys", .is_token = true},
	};
	struct readings r;

	(void)state;
	evaluator_init(&e, 0);
	readings_init(&r);
	coverage_read(&r, rows, 4, &e);
	assert_int_equal((int)readings_get(&r, METRIC_CHECKS_FAILING, 0), 3);
	assert_string_equal(r.failing, "[clock] is wrong");
	e.verdicts[RULE_CLOCK_OFF][0].state = RULE_PENDING;
	e.verdicts[RULE_HARDWARE_KEY_FAILING][0].state = RULE_FIRING;
	e.verdicts[RULE_CHAIN_UNREACHABLE][1].state = RULE_FIRING;
	coverage_read(&r, rows, 5, &e);
	assert_int_equal((int)readings_get(&r, METRIC_CHECKS_FAILING, 0), 1);
	assert_string_equal(r.failing, "[chain keys] one is missing");
	coverage_read(&r, rows, 3, &e);
	assert_int_equal((int)readings_get(&r, METRIC_CHECKS_FAILING, 0), 0);
}

static struct admin_stop can_stop(struct scene *s)
{
	struct admin_stop stop = {0};

	for (size_t from = 1; from < 4; from++) {
		report(s, from, ABSENCE_NONE, REPORT_BYTES);
		s->node->monitor->silence[from].heard_ms = clock_mono_ms();
	}
	s->node->commit.applied_ms = clock_mono_ms();
	NODE_BACKEND.can_stop(s->node, 60000, &stop);
	return stop;
}

static void stopping_considers_the_next_validator_set(void **state)
{
	struct scene *s = scene_new(FOUR, 4, 0);
	struct validator_set *next;

	(void)state;
	assert_true(can_stop(s).can_stop);
	next = &validators_add(&state_of(s)->validators)->set;
	for (; next->count < 3; next->count++) {
		next->list[next->count].key = s->b.keys[next->count];
		next->list[next->count].weight = 1;
	}
	assert_false(can_stop(s).can_stop);
	assert_non_null(strstr(can_stop(s).text, "the next validator set"));
	next->list[0].key = s->b.keys[3]; /* This node leaves the set. */
	assert_true(can_stop(s).can_stop);
	scene_free(s);
}

static double reading(struct scene *s, enum metric metric)
{
	struct readings readings;

	monitor_read(s->node, &readings);
	return readings_get(&readings, metric, 0);
}

static void slow_signatures_warn_for_a_minute(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	struct histogram *h =
		(struct histogram *)signer_durations(s->node->signer);

	(void)state;
	histogram_add(h, 100000);
	expect(s, "signing", true, "a signature takes 100.0 ms");
	assert_false(look(s, "signing").is_warning);
	histogram_add(h, 900000);
	expect(s, "signing", true, "500.0 ms, which slows finality");
	assert_true(look(s, "signing").is_warning);
	assert_int_equal(1000 * reading(s, METRIC_SIGNING_RECENT), 500);
	for (uint32_t i = 0; i < RECENT_SECONDS; i++)
		monitor_on_second(s->node);
	assert_false(look(s, "signing").is_warning);
	scene_free(s);
}

static void only_halts_of_the_last_hour_are_counted(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	const struct governance_event event = {.kind = EVENT_HALT};
	struct ledger_update up = {.events = &event, .event_count = 1};

	(void)state;
	up.block.time_ms = clock_wall_ms() - 2 * MS_HOUR;
	for (uint32_t i = 0; i < 2 * RECENT_HALTS; i++) {
		monitor_on_applied(s->node, &up, 0);
		assert_int_equal(reading(s, METRIC_HALTS_RECENT),
				 i < RECENT_HALTS ? i : RECENT_HALTS);
		up.block.time_ms = clock_wall_ms();
	}
	scene_free(s);
}

TEST_SUITE(test_health)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_validator_that_signs_is_healthy),
		cmocka_unit_test(a_validator_without_its_sign_log_is_unhealthy),
		cmocka_unit_test(slow_signatures_warn_for_a_minute),
		cmocka_unit_test(only_halts_of_the_last_hour_are_counted),
		cmocka_unit_test(an_observer_need_not_sign),
		cmocka_unit_test(an_open_chain_that_is_not_loaded_is_reported),
		cmocka_unit_test(reports_of_later_releases_are_understood),
		cmocka_unit_test(
			no_rollback_is_advised_while_a_validator_is_away),
		cmocka_unit_test(an_isolated_node_reports_only_what_it_sees),
		cmocka_unit_test(every_failing_row_leads_to_an_alert),
		cmocka_unit_test(stopping_considers_the_next_validator_set),
		cmocka_unit_test(tolerance_and_a_lost_quorum_are_explained),
		cmocka_unit_test(pending_work_without_finality_is_reported),
		cmocka_unit_test(a_wrong_clock_is_reported_and_not_followed),
		cmocka_unit_test(block_time_ahead_of_all_clocks_is_reported),
		cmocka_unit_test(
			not_found_is_uncertain_until_a_quorum_has_reported),
		cmocka_unit_test(
			an_unreachable_peer_is_reported_with_the_reason),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
