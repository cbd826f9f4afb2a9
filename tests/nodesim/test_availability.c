/* Directed tests of the validators' availability. */
#include "base/hex.h"
#include "monitor/readings.h"
#include "node/api/backend.h"
#include "node/commit/commit.h"
#include "node/monitor/availability.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/rpc_client.h"

#define STOPPED	 (&hosts[3])
#define OBSERVER (&hosts[FOUNDERS])
#define PERIOD	 (30 * MINUTE)
/* Each cycle begins with load, which makes most of its views. */
#define CYCLE (3 * MINUTE)
#define LOAD  (10 * SECOND)

/* The periodic job for the metrics runs only where a test reads them, because
 * its wake-ups would change the random schedule of every other run. */
static bool has_metrics;

WRAP(availability_on_second);
void wrap_availability_on_second(struct node *n)
{
	if (has_metrics)
		real_availability_on_second(n);
}

static double metric(struct host *h, enum metric m, size_t series)
{
	struct node *n = host_enter(h);
	struct readings r;

	EXPECT(n);
	NODE_BACKEND.metrics(n, &r);
	host_leave();
	return readings_get(&r, m, series);
}

static json_t *report_of(struct host *h, uint64_t period, uint64_t until_ms)
{
	return rpc_client_get(h, "validator.availability",
			      json_pack("{so so}", "period_ms",
					json_u64(period / MS), "until_ms",
					json_u64(until_ms)));
}

static uint64_t figure(const json_t *report, const struct host *h,
		       const char *name)
{
	char key[2 * sizeof(host_key(h)->b) + 1];
	const json_t *row = NULL;
	size_t i;

	hex_encode(key, host_key(h)->b, sizeof(host_key(h)->b));
	json_array_foreach (json_object_get(report, "validators"), i, row) {
		if (strcmp(json_get_text(row, "node_id"), key) == 0)
			break;
	}
	EXPECT(i < json_array_size(json_object_get(report, "validators")));
	return json_get_number(row, name);
}

static void expect_same_report(struct host *h, const json_t *report)
{
	const uint64_t until_ms = json_get_number(report, "period_end_ms");
	json_t *own = report_of(
		h, (until_ms - json_get_number(report, "period_start_ms")) * MS,
		until_ms);

	EXPECT(json_equal(own, report));
	json_decref(own);
}

static void run_cycle(bool has_load)
{
	const uint64_t begun = sim.now;

	while (has_load && sim.now < begun + LOAD) {
		clients_probe(hosts);
		task_sleep(100 * MS);
	}
	task_sleep(begun + CYCLE - sim.now);
}

/* Returns the report of a period of ten cycles, one of which is an outage. */
static json_t *report_of_outage(bool has_load)
{
	uint64_t until_ms;

	plan();
	start();
	task_sleep(MINUTE);
	for (unsigned cycle = 0; cycle < PERIOD / CYCLE; cycle++) {
		if (cycle == 4)
			host_stop(STOPPED);
		if (cycle == 5)
			host_start(STOPPED);
		run_cycle(cycle != 4 || has_load);
	}
	until_ms = sim_wall_ms();
	EXPECT(liveness_check_finality());
	return report_of(hosts, PERIOD, until_ms);
}

static void check_outage(bool has_load)
{
	json_t *report = report_of_outage(has_load);
	const uint64_t ppm = figure(report, STOPPED, "availability_ppm");

	sim_log("the stopped validator has %" PRIu64 " ppm", ppm);
	EXPECT(ppm >= 880000 && ppm <= 920000);
	EXPECT(figure(report, STOPPED, "measured_ms") == PERIOD / MS);
	for (struct host *h = hosts; h < STOPPED; h++)
		EXPECT(figure(report, h, "availability_ppm") == 1000000);
	EXPECT(json_get_number(report, "halts") == 0);
	EACH_NODE (h)
		expect_same_report(h, report);
	restart(hosts);
	EXPECT(liveness_check_finality());
	expect_same_report(hosts, report);
	json_decref(report);
}

DIRECTED_TEST(an_outage_of_a_tenth_leaves_nine_tenths)
{
	check_outage(true);
}

/* By views, this outage would cost only a few per cent. */
DIRECTED_TEST(an_idle_outage_of_a_tenth_leaves_nine_tenths)
{
	check_outage(false);
}

DIRECTED_TEST(availability_reports_a_halt_separately)
{
	json_t *report;

	has_metrics = true;
	plan();
	start();
	task_sleep(2 * MINUTE);
	host_stop(&hosts[2]);
	host_stop(STOPPED);
	task_sleep(5 * MINUTE);
	faults_end(NULL);
	task_sleep(2 * MINUTE);
	report = report_of(hosts, HOUR, 0);
	EXPECT(json_get_number(report, "halts") == 1);
	EXPECT(json_get_number(report, "network_halted_ms") / 30000 == 10);
	EXPECT(figure(report, hosts, "measured_ms") < 5 * MINUTE / MS);
	expect_same_report(STOPPED, report);
	EXPECT(metric(OBSERVER, METRIC_AVAILABILITY_HALTED, 0) ==
	       (double)json_get_number(report, "network_halted_ms") / 1000);
	EXPECT(metric(OBSERVER, METRIC_AVAILABILITY, 0) > 0.8);
	json_decref(report);
}

/* The validators after the one that leaves get other indexes. */
DIRECTED_TEST(availability_follows_a_key_through_the_epochs)
{
	json_t *report;

	plan();
	world_set("consensus.heartbeat_ms", 1000);
	start();
	host_stop(STOPPED);
	task_sleep(MINUTE);
	host_start(STOPPED);
	task_sleep(MINUTE);
	leave(&hosts[1]);
	task_sleep(MINUTE);
	report = report_of(hosts, HOUR, 0);
	EXPECT(figure(report, STOPPED, "unavailable_ms") >= 52000);
	EXPECT(figure(report, STOPPED, "unavailable_ms") <= 68000);
	EXPECT(figure(report, STOPPED, "measured_ms") >= 170000);
	EXPECT(figure(report, &hosts[1], "measured_ms") <= 135000);
	EXPECT(figure(report, &hosts[1], "unavailable_ms") < 5000);
	EXPECT(figure(report, &hosts[2], "unavailable_ms") < 5000);
	EXPECT(liveness_check_finality());
	expect_same_report(OBSERVER, report);
	json_decref(report);
}

static uint64_t base_of(struct host *h)
{
	const struct node *n = host_enter(h);
	const uint64_t base = n ? commit_base(n) : 0;

	if (n)
		host_leave();
	return base;
}

static void expect_missing_blocks(struct host *h)
{
	json_t *report = report_of(h, HOUR, 0);
	const uint64_t missing_ms =
		json_get_number(report, "missing_blocks_ms");

	EXPECT(missing_ms >= 30000);
	EXPECT(figure(report, hosts, "measured_ms") + missing_ms <=
	       json_get_number(report, "period_end_ms") -
		       json_get_number(report, "period_start_ms"));
	EXPECT(json_get_number(report, "halts") == 0);
	json_decref(report);
}

DIRECTED_TEST(availability_reports_missing_blocks_separately)
{
	struct host *pruned = &hosts[2];
	json_t *report;

	plan();
	host_configure(pruned, "keep", "10s");
	start();
	task_sleep(MINUTE);
	finalise(hosts, 40);
	EXPECT(AWAIT(base_of(pruned) > 20, 10 * MINUTE));
	expect_missing_blocks(pruned);
	host_stop(OBSERVER);
	operator_replace_machine(OBSERVER);
	world_install(OBSERVER);
	operator_join(OBSERVER, host_bit(pruned), false);
	host_start(OBSERVER);
	EXPECT(AWAIT(base_of(OBSERVER) > 20, 10 * MINUTE));
	task_sleep(MINUTE);
	expect_missing_blocks(OBSERVER);
	report = report_of(hosts, 20 * SECOND, 0);
	EXPECT(liveness_check_finality());
	expect_same_report(OBSERVER, report);
	json_decref(report);
}
