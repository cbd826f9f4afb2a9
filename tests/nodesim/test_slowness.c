/* Directed tests of slow tokens, disks and timing parameters. */
#include "tests/nodesim/directed.h"

DIRECTED_TEST(a_vote_ends_with_slow_tokens)
{
	plan();
	set_token_delays(450 * MS);
	start();
	EXPECT(liveness_check_vote(hosts, 8 * SECOND));
}

DIRECTED_TEST(a_vote_ends_with_a_long_block_interval)
{
	plan();
	world_set("consensus.interval_ms", 10500);
	world_set("consensus.delta_ms", 6000);
	world_set("consensus.delta_max_ms", 6000);
	start();
	EXPECT(liveness_check_vote(hosts, 12 * SECOND));
}

DIRECTED_TEST(a_vote_ends_with_long_timeouts_and_an_absent_leader)
{
	plan();
	world_set("consensus.delta_ms", 5000);
	start();
	host_kill(&hosts[3]);
	EXPECT(liveness_check_vote(hosts, 20 * SECOND));
}

/* The timeout shows in the cost of a leader that has just failed. */
static void check_timeouts_adapt(uint32_t protocol)
{
	uint64_t total = 0;

	plan_with(protocol, FOUNDERS);
	set_token_delays(400 * MS);
	start();
	finalise(hosts, 3);
	/* A transaction that just misses a block waits for two blocks. */
	for (unsigned i = 0; i < 12; i++) {
		const uint64_t latency = finalise(hosts, 1);

		EXPECT(latency <= 5 * SECOND);
		total += latency;
	}
	EXPECT(total / 12 <= 3500 * MS);
	EXPECT(reports_health_row(hosts, "signing").is_warning);
	set_token_delays(MS);
	task_sleep(5 * MINUTE);
	EXPECT(!reports_health_row(hosts, "signing").is_warning);
	hosts[3].frozen_until = sim.now + HOUR;
	EXPECT(finalise(hosts, 6) <= 700 * MS);
}

DIRECTED_TEST(timeouts_adapt_and_shrink_again)
{
	check_timeouts_adapt(PROTOCOL_VERSION);
}

DIRECTED_TEST(timeouts_adapt_on_protocol_8)
{
	check_timeouts_adapt(8);
}

DIRECTED_TEST(a_single_token_validator_counts_as_online)
{
	plan_with(PROTOCOL_VERSION, NODES);
	hosts[3].token_delay = 114 * MS;
	start();
	for (unsigned i = 0; i < 12; i++) {
		EXPECT(reports_can_stop(hosts));
		EXPECT(!reports_health_row(hosts, "validators").is_warning);
	}
}

/* Each transaction needs a block, and its checkpoint may need another. */
static void check_slow_disks(unsigned validators)
{
	uint64_t before;

	plan_with(PROTOCOL_VERSION, validators);
	EACH_NODE (h)
		h->sync_delay = 300 * MS;
	start();
	finalise(hosts, 3);
	before = oracle.height;
	finalise(hosts, 8);
	EXPECT(oracle.height - before <= 3 * 8);
	EXPECT(reports_health_row(hosts, "storage").is_warning);
}

DIRECTED_TEST(a_slow_disk_causes_no_empty_blocks)
{
	check_slow_disks(1);
}

DIRECTED_TEST(four_slow_disks_cause_no_empty_blocks)
{
	check_slow_disks(FOUNDERS);
}
