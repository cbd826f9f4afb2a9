/* Tests of the evaluator of operational alert rules. */
#include "monitor/evaluator.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

struct bench {
	struct evaluator e;
	struct readings r;
	uint64_t now_s;
	char told[512]; /* "+Name@second " and "-Name@second " */
};

static void begin(struct bench *b, uint32_t drill_s)
{
	memset(b, 0, sizeof(*b));
	evaluator_init(&b->e, drill_s);
	readings_init(&b->r);
}

static void note(void *arg, enum rule_id id, size_t series)
{
	struct bench *b = arg;
	size_t used = strlen(b->told);

	snprintf(&b->told[used], sizeof(b->told) - used, "%c%s@%u ",
		 b->e.verdicts[id][series].state == RULE_FIRING ? '+' : '-',
		 rule_get(id)->name, (unsigned)b->now_s);
}

/* The wall clock runs backwards. */
static void run(struct bench *b, unsigned seconds)
{
	for (; seconds > 0; seconds--, b->now_s++)
		evaluator_step(&b->e, &b->r,
			       (struct evaluator_time){b->now_s * 1000,
						       9000000 - b->now_s},
			       note, b);
}

static void a_condition_must_be_true_without_interruption(void **state)
{
	struct bench b;
	const struct verdict *v = &b.e.verdicts[RULE_CLOCK_OFF][0];

	(void)state;
	begin(&b, 0);
	readings_set(&b.r, METRIC_CLOCK_ERROR, 3);
	run(&b, 300);
	assert_int_equal(v->state, RULE_PENDING);
	readings_set(&b.r, METRIC_CLOCK_ERROR, 1);
	run(&b, 1);
	assert_int_equal(v->state, RULE_OK);
	readings_set(&b.r, METRIC_CLOCK_ERROR, 2);
	run(&b, 400);
	readings_set(&b.r, METRIC_CLOCK_ERROR, (double)NAN);
	run(&b, 2);
	assert_string_equal(b.told, "+ClockOff@601 -ClockOff@701 ");
	assert_int_equal(v->began.wall_ms, 9000000 - 301);
	assert_int_equal((int)v->value, 2);
}

static void a_guard_silences_and_an_absent_one_does_not(void **state)
{
	struct bench b;

	(void)state;
	begin(&b, 0);
	readings_set(&b.r, METRIC_PEERS_CONNECTED, 0);
	readings_set(&b.r, METRIC_MAY_FAIL, 0);
	run(&b, 100);
	readings_set(&b.r, METRIC_MAY_FAIL, (double)NAN);
	run(&b, 100);
	assert_string_equal(b.told, "+NodeIsolated@130 ");
}

static void a_worse_condition_does_not_report_recovery(void **state)
{
	struct bench b;

	(void)state;
	begin(&b, 0);
	readings_set(&b.r, METRIC_OFFLINE_LONGEST, 99);
	for (int i = 0; i < 4; i++) {
		readings_set(&b.r, METRIC_MAY_FAIL, i % 2);
		run(&b, 10);
	}
	assert_string_equal(b.told, "+QuorumAtRisk@5 -QuorumAtRisk@10 "
				    "+ValidatorDown@15 +QuorumAtRisk@25 "
				    "-QuorumAtRisk@30 ");
}

static void growth_is_remembered_for_an_hour(void **state)
{
	struct bench b;

	(void)state;
	begin(&b, 0);
	readings_set(&b.r, METRIC_EQUIVOCATIONS, 2);
	run(&b, 100);
	readings_set(&b.r, METRIC_EQUIVOCATIONS, 3);
	run(&b, 4000);
	assert_int_equal((int)b.e.verdicts[RULE_DOUBLE_SIGN][0].value, 3);
	readings_set(&b.r, METRIC_EQUIVOCATIONS, (double)NAN);
	run(&b, 10);
	readings_set(&b.r, METRIC_EQUIVOCATIONS, 3);
	run(&b, 10);
	readings_set(&b.r, METRIC_EQUIVOCATIONS, 1);
	run(&b, 1);
	assert_string_equal(b.told,
			    "+DoubleSign@0 -DoubleSign@3700 +DoubleSign@4120 ");
	assert_int_equal((int)b.e.verdicts[RULE_DOUBLE_SIGN][0].value, 1);
}

static void each_series_is_evaluated_separately(void **state)
{
	struct bench b;

	(void)state;
	begin(&b, 0);
	readings_set_at(&b.r, METRIC_CHAIN_ALERTS, CHAIN_ALERT_HELD, 1);
	readings_set_at(&b.r, METRIC_CHAIN_REACHABLE, 1, 0);
	run(&b, 10);
	readings_set_at(&b.r, METRIC_CHAIN_ALERTS, CHAIN_ALERT_KEYS, 1);
	readings_set_at(&b.r, METRIC_CHAIN_REACHABLE, 0, 0);
	run(&b, 400);
	assert_string_equal(b.told, "+ChainAlarm@10 +ChainUnreachable@300 "
				    "+ChainUnreachable@310 ");
}

static void a_drill_shortens_only_the_waiting_time(void **state)
{
	struct bench b;

	(void)state;
	begin(&b, 10);
	readings_set(&b.r, METRIC_FINALITY_OVERDUE, 11);
	readings_set(&b.r, METRIC_UPGRADE_NEEDED, 1);
	readings_set(&b.r, METRIC_ROOT_MISMATCHES, 1);
	readings_set(&b.r, METRIC_BACKUP_AGE, 3600);
	run(&b, 100);
	assert_string_equal(b.told, "+StateDiffers@0 +NetworkHalted@5 "
				    "+UpgradeNeeded@10 -StateDiffers@30 ");
}

static bool is_plain_gauge(const struct comparison *c)
{
	return metric_info(c->metric)->kind == METRIC_GAUGE &&
	       metric_info(c->metric)->label == LABEL_NONE;
}

/* Outside this subset, the evaluator and PromQL would give different
 * results. */
static void rules_use_only_what_both_evaluators_support(void **state)
{
	(void)state;
	for (enum rule_id id = 0; id < RULE_COUNT; id++) {
		const struct rule *r = rule_get(id);
		bool counts =
			metric_info(r->when.metric)->kind == METRIC_COUNTER;

		assert_int_equal(counts, r->when.test == TEST_GREW);
		assert_true(counts || !r->except);
		assert_true(r->unless.test == TEST_NEVER ||
			    (!counts && is_plain_gauge(&r->unless)));
		assert_true(!r->yields_to ||
			    (is_plain_gauge(&r->when) &&
			     is_plain_gauge(&r->yields_to->when) &&
			     r->yields_to->severity >= r->severity));
		assert_true(strlen(r->name) < RULE_ANCHOR_BYTES);
		assert_true(r->voters && r->command && r->then && r->wake);
		for (const char *c = r->summary; (c = strchr(c, '{')); c++)
			assert_true(strncmp(c, "{value}", 7) == 0 ||
				    strncmp(c, "{label}", 7) == 0);
	}
}

static void an_alert_text_shows_the_value_in_its_unit(void **state)
{
	static const struct {
		enum rule_id id;
		double value;
		const char *says;
	} ROWS[] = {
		{RULE_NETWORK_HALTED, 125,
		 "The next finalised block is overdue by 2 min 5 s."},
		{RULE_DISK_SLOW, 0.4, "Disk writes take 400 ms on average."},
		{RULE_DISK_ALMOST_FULL, 3 << 20,
		 "The disk has only 3 MiB of free space."},
		{RULE_NODE_BEHIND, 1234567,
		 "This node is 1234567 blocks behind its peers."},
		{RULE_CHAIN_UNREACHABLE, 0,
		 "No RPC endpoint of chain 7 is responding."},
	};
	char says[RULE_SENTENCE_BYTES];

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++)
		assert_string_equal(rule_sentence(says, rule_get(ROWS[i].id),
						  ROWS[i].value, "7"),
				    ROWS[i].says);
}

TEST_SUITE(test_evaluator)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_condition_must_be_true_without_interruption),
		cmocka_unit_test(a_guard_silences_and_an_absent_one_does_not),
		cmocka_unit_test(a_worse_condition_does_not_report_recovery),
		cmocka_unit_test(growth_is_remembered_for_an_hour),
		cmocka_unit_test(each_series_is_evaluated_separately),
		cmocka_unit_test(a_drill_shortens_only_the_waiting_time),
		cmocka_unit_test(rules_use_only_what_both_evaluators_support),
		cmocka_unit_test(an_alert_text_shows_the_value_in_its_unit),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
