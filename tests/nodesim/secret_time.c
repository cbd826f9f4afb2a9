/* Benchmark of the time from the end of a secret vote to its result, on four
 * validators with one core each.
 *
 * All code runs as usual, and its measured CPU time occupies the host's core.
 * The result is therefore not reproducible from a seed. */
#include "crypto/group.h"
#include "monitor/readings.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/keys.h"
#include "tests/nodesim/secret.h"

uint32_t scenario_ballots;

/* A proof must share the core with the event loop. */
WRAP(point_mul);
struct group_point wrap_point_mul(bool *bad, struct group_scalar s,
				  struct group_point p)
{
	if (sim.charges_cpu && sim.host)
		task_sleep(1);
	return real_point_mul(bad, s, p);
}

static double failed_views(void)
{
	double count = 0;

	for (unsigned reason = 0; reason <= VIEW_UNSEEN; reason++)
		count += reports_labelled_metric(hosts, METRIC_VIEWS_FAILED,
						 reason);
	return count;
}

void scenario_secret_time(void)
{
	keys_use_real_signatures();
	secret_plan(scenario_ballots);
	start();
	for (struct host *h = hosts + FOUNDERS; h < hosts + NODES; h++)
		host_kill(h);

	const struct sealed_vote *vote = secret_hold_vote();
	const double failed_before = failed_views();

	EXPECT(vote->proposal.state == STATE_VOTING);
	sim.charges_cpu = true;
	EXPECT(AWAIT(vote->trustees.phase == HIDDEN_ENDED, HOUR));
	sim.charges_cpu = false;

	const uint64_t result_ms = sim_wall_ms() - vote->proposal.voting_end_ms;

	secret_expect_result(vote);
	task_sleep(SECOND);
	sim_pass("%" PRIu64 " ms to the result, %.0f failed views", result_ms,
		 failed_views() - failed_before);
}
