/* The directed tests. Their delays are exact, and the invariants of the oracle
 * and the clients apply to them too. */
#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/faults.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/operator.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/reports.h"
#include "tests/nodesim/scenario.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#define EXPECT(condition)                                                      \
	REQUIRE(condition, "expected at line %d: %s", __LINE__, #condition)

static void plan_with(uint32_t protocol, unsigned validators)
{
	world_plan(PRESET_NONE, protocol, validators);
	world_set("epoch.length_ms", 24 * HOUR / MS);
	world_set("standard.voting_ms", MINUTE / MS);
}

static void plan(void)
{
	plan_with(PROTOCOL_VERSION, FOUNDERS);
}

static void start(void)
{
	world_start();
	EXPECT(liveness_check_finality());
}

static void set_token_delays(uint64_t delay)
{
	EACH_NODE (h)
		h->token_delay = delay;
}

/* The longest time to finality of `count` consecutive transactions. */
static uint64_t finalise(struct host *h, unsigned count)
{
	uint64_t longest = 0;

	while (count-- > 0) {
		const struct submission *s = clients_probe(h);

		EXPECT(AWAIT(clients_is_confirmed(s), LIVENESS_LIMIT));
		if (s->answered - s->sent > longest)
			longest = s->answered - s->sent;
		task_sleep(sim_below(3 * SECOND));
	}
	sim_log("the slowest transaction took %" PRIu64 " ms", longest / MS);
	return longest;
}

static const struct submission *have_accepted(struct host *h, uint64_t validity)
{
	const struct submission *s =
		clients_send(h, world.probe_key, &PROBE_PAYLOAD,
			     ADMIN_WAIT_ACCEPTED, validity);

	EXPECT(AWAIT(s->answered, MINUTE) && !s->error);
	return s;
}

static void leave(const struct host *h)
{
	const struct payload payload = {.kind = PAYLOAD_LEAVE};

	clients_send(hosts, h->key, &payload, ADMIN_WAIT_FINALIZED, HOUR);
	EXPECT(AWAIT(!oracle_is_validator(h), LIVENESS_LIMIT));
}

static void restart(struct host *h)
{
	host_kill(h);
	host_start(h);
}

/* --- Restarts --- */

static void a_former_validator_starts_with_an_expired_batch(void)
{
	struct host *former = &hosts[3];

	plan();
	start();
	network_isolate(former);
	have_accepted(former, 10 * SECOND);
	leave(former);
	task_sleep(20 * SECOND);
	network_heal();
	EXPECT(AWAIT(!node_is_validator(former->node), MINUTE));
	task_sleep(SECOND);
	restart(former);
	EXPECT(liveness_check_finality());
}

static bool delays_checkpoint_votes;

WRAP(signer_sign);
bool wrap_signer_sign(struct signer *s, struct signature *out,
		      enum signer_purpose purpose, struct bytes message)
{
	return !(delays_checkpoint_votes && purpose == SIGNER_CHECKPOINT) &&
	       real_signer_sign(s, out, purpose, message);
}

static void tokens_sign_a_checkpoint_after_a_restart(void)
{
	uint64_t before;

	plan();
	set_token_delays(20 * MS);
	start();
	for (struct host *h = &hosts[2]; h < hosts + FOUNDERS; h++) {
		finalise(hosts, 3);
		host_kill(h);
		operator_wipe(h, false);
		host_start(h);
		EXPECT(liveness_check_finality() && commit_base(h->node) > 0);
	}
	delays_checkpoint_votes = true;
	before = oracle.checkpoint_height;
	finalise(hosts, 2);
	task_sleep(12 * SECOND);
	EXPECT(before < oracle.checkpoint_height &&
	       oracle.checkpoint_height < oracle.height);
	EACH_NODE (h)
		restart(h);
	delays_checkpoint_votes = false;
	liveness_check_checkpoints();
}

static void a_stopping_node_leaves_the_outcome_unknown(void)
{
	const struct submission *s;

	plan();
	start();
	network_isolate(hosts);
	s = clients_probe(hosts);
	task_sleep(SECOND);
	host_stop(hosts);
	EXPECT(s->answered && error_leaves_outcome_unknown(s->error));
	faults_end(NULL);
	EXPECT(AWAIT(s->height, MINUTE));
}

static void an_observer_catches_up_after_two_hours(void)
{
	plan_with(PROTOCOL_VERSION, 1);
	start();
	for (unsigned i = 1; i < NODES; i++)
		host_cut_power(&hosts[i]);
	task_sleep(2 * HOUR);
	host_start(&hosts[1]);
	EXPECT(liveness_check_finality());
	liveness_check_checkpoints();
}

static void twins_are_excluded(void)
{
	plan();
	hosts[TWINNED].is_byzantine = hosts[NODES].is_byzantine = true;
	hosts[NODES].clock_error_ms = 20;
	world_start();
	EXPECT(AWAIT(oracle.evidence > 0 &&
			     !oracle_is_validator(&hosts[TWINNED]),
		     LIVENESS_LIMIT));
	finalise(hosts, 1);
}

/* --- Slow networks --- */

static void a_vote_ends_with_slow_tokens(void)
{
	plan();
	set_token_delays(450 * MS);
	start();
	EXPECT(liveness_check_vote(hosts, 8 * SECOND));
}

static void a_vote_ends_with_a_long_block_interval(void)
{
	plan();
	world_set("consensus.interval_ms", 10500);
	world_set("consensus.delta_ms", 6000);
	world_set("consensus.delta_max_ms", 6000);
	start();
	EXPECT(liveness_check_vote(hosts, 12 * SECOND));
}

static void a_vote_ends_with_long_timeouts_and_an_absent_leader(void)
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
	plan_with(protocol, FOUNDERS);
	set_token_delays(400 * MS);
	start();
	finalise(hosts, 3);
	EXPECT(finalise(hosts, 12) <= 4 * SECOND);
	EXPECT(reports_health_row(hosts, "signing").is_warning);
	set_token_delays(MS);
	task_sleep(5 * MINUTE);
	EXPECT(!reports_health_row(hosts, "signing").is_warning);
	hosts[3].frozen_until = sim.now + HOUR;
	EXPECT(finalise(hosts, 6) <= 700 * MS);
}

static void timeouts_adapt_and_shrink_again(void)
{
	check_timeouts_adapt(PROTOCOL_VERSION);
}

static void timeouts_adapt_on_protocol_8(void)
{
	check_timeouts_adapt(8);
}

static void a_single_token_validator_counts_as_online(void)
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

static void a_slow_disk_causes_no_empty_blocks(void)
{
	check_slow_disks(1);
}

static void four_slow_disks_cause_no_empty_blocks(void)
{
	check_slow_disks(FOUNDERS);
}

#define TEST(function)                                                         \
	{                                                                      \
#function, function                                            \
	}

const struct directed_test DIRECTED_TESTS[] = {
	TEST(a_former_validator_starts_with_an_expired_batch),
	TEST(tokens_sign_a_checkpoint_after_a_restart),
	TEST(a_stopping_node_leaves_the_outcome_unknown),
	TEST(an_observer_catches_up_after_two_hours),
	TEST(twins_are_excluded),
	TEST(a_vote_ends_with_slow_tokens),
	TEST(a_vote_ends_with_a_long_block_interval),
	TEST(a_vote_ends_with_long_timeouts_and_an_absent_leader),
	TEST(timeouts_adapt_and_shrink_again),
	TEST(timeouts_adapt_on_protocol_8),
	TEST(a_single_token_validator_counts_as_online),
	TEST(a_slow_disk_causes_no_empty_blocks),
	TEST(four_slow_disks_cause_no_empty_blocks),
};
const size_t DIRECTED_TEST_COUNT = COUNT(DIRECTED_TESTS);
