/* Tests of the five lines of the status overview, for nodes in every state. */
#include "admin/methods/overview_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static struct admin_overview node;
static struct admin_status status;

static void set(enum metric m, double value)
{
	readings_set(&node.readings, m, value);
}

/* A healthy node that is one of four validators. */
static int be_well(void **state)
{
	(void)state;
	node = (struct admin_overview){.strip = "ssspssspssspssspsssp"};
	status = (struct admin_status){.height = 9,
				       .peers = 3,
				       .synced = true,
				       .signing = true,
				       .quorum = {.is_verified = true,
						  .has_quorum = true,
						  .may_fail = 1}};
	readings_init(&node.readings);
	set(METRIC_IS_VALIDATOR, 1);
	set(METRIC_SIGNING_ENABLED, 1);
	while (node.seat_count < 4)
		node.seats[node.seat_count++].presence = "online";
	return 0;
}

static const char *said(size_t line, bool is_public)
{
	static char text[1024];
	struct overview_line lines[OVERVIEW_LINES];

	overview_lines(lines, &node, &status, is_public);
	snprintf(text, sizeof(text), "%s %s: %s", lines[line].level,
		 lines[line].answer, lines[line].detail);
	return text;
}

static void expect_line(size_t line, const char *beginning)
{
	if (strncmp(said(line, false), beginning, strlen(beginning)) != 0)
		fail_msg("\"%s\", not \"%s\"", said(line, false), beginning);
}

static void add_alert(enum rule_id id, bool is_firing)
{
	node.alerts[node.alert_count++] = (struct overview_alert){
		.rule = rule_get(id), .is_firing = is_firing};
}

static void finality_is_yes_only_when_the_node_can_know(void **state)
{
	expect_line(0, "good Yes: Height 9");
	set(METRIC_FINALITY_OVERDUE, 6);
	expect_line(0, "warning Slow");
	status.condition = CONDITION_HALTED;
	expect_line(0, "critical No");
	be_well(state);
	status.condition = CONDITION_DATA_MISSING;
	expect_line(0, "critical No");
	expect_line(2, "critical No");
	status.condition = CONDITION_NO_QUORUM;
	expect_line(0, "critical No");
	status.peers = 0;
	expect_line(0, "critical Unknown");
	status.condition = CONDITION_READY; /* This validator is a quorum. */
	expect_line(0, "good Yes");
	be_well(state);
	status.synced = false;
	status.condition = CONDITION_HEIGHT_UNKNOWN;
	expect_line(0, "warning Unknown");
	status.sync_target = 70;
	status.condition = CONDITION_BEHIND;
	expect_line(0,
		    "warning Behind: This node is catching up. Height 9 of 70");
	status.condition = CONDITION_STRANDED;
	expect_line(0, "critical Stuck");
}

static void the_margin_shrinks_with_each_failure(void **state)
{
	(void)state;
	expect_line(1, "good 1: Validators online: 4 of 4");
	node.seats[3].presence = "silent";
	expect_line(1, "warning 1: Validators online: 3 of 4");
	status.quorum.may_fail = 0;
	expect_line(1, "critical None: The next failure");
	status.quorum.may_fail = -1;
	expect_line(1, "critical None: Too many");
	status.quorum.is_verified = false;
	expect_line(1, "plain Unknown");
}

static void signing_status_follows_blocks_and_the_sign_log(void **state)
{
	(void)state;
	expect_line(2, "good Yes: Missed 0 of the last 20 blocks.");
	set(METRIC_MISSED_RECENT, 2);
	expect_line(2, "warning Partly: Missed 2");
	set(METRIC_MISSED_CONSECUTIVE, 10);
	expect_line(2, "critical No: This validator keeps missing");
	status.signing = false;
	expect_line(2, "warning Paused");
	set(METRIC_SIGNING_ENABLED, 0);
	expect_line(2, "critical No: Signing is disabled");
	set(METRIC_IS_VALIDATOR, 0);
	expect_line(2, "plain Observer");
}

static void the_most_severe_alert_sets_the_level(void **state)
{
	expect_line(3, "good Nothing:");
	status.quorum.may_fail = -1;
	expect_line(3, "plain No alert: No alert is firing. See the lines");
	node.seats[3].presence = "unlinked";
	assert_null(strstr(said(3, false), "Only validators"));
	set(METRIC_IS_VALIDATOR, 0);
	assert_non_null(strstr(said(3, false), "Only validators raise"));
	be_well(state);
	add_alert(RULE_NETWORK_HALTED, false);
	expect_line(3, "plain Nothing yet");
	add_alert(RULE_BACKUP_OLD, true);
	expect_line(3, "warning 1 alert:");
	add_alert(RULE_DOUBLE_SIGN, true);
	expect_line(3, "critical 2 alerts:");
}

static void the_public_overview_hides_host_details(void **state)
{
	char before[1024];

	(void)state;
	snprintf(before, sizeof(before), "%s", said(3, true));
	assert_non_null(strstr(before, "plain None public"));
	add_alert(RULE_DISK_ALMOST_FULL, true);
	add_alert(RULE_CLOCK_OFF, false);
	status.note = "/var/lib/sign.log is missing";
	assert_non_null(strstr(said(2, false), "/var/lib"));
	overview_make_public(&node, &status);
	assert_string_equal(said(3, true), before);
	assert_null(strstr(said(2, true), "/var/lib"));
}

TEST_SUITE(test_overview)
{
#define TEST(name) cmocka_unit_test_setup(name, be_well)
	const struct CMUnitTest tests[] = {
		TEST(finality_is_yes_only_when_the_node_can_know),
		TEST(the_margin_shrinks_with_each_failure),
		TEST(signing_status_follows_blocks_and_the_sign_log),
		TEST(the_most_severe_alert_sets_the_level),
		TEST(the_public_overview_hides_host_details),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
