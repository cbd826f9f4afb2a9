/* Permanent losses, and their accepted outcomes. */
#include "governance/authority/gap.h"
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/disk.h"
#include "tests/nodesim/growth.h"
#include "tests/nodesim/losses.h"
#include "tests/nodesim/readback.h"
#include "tests/nodesim/resume.h"
#include "tests/nodesim/sign_log.h"

#include <unistd.h>

#define VOTERS 10U

static void start_with_voters(unsigned validators)
{
	plan_with(PROTOCOL_VERSION, validators);
	crowd_add_voters(VOTERS);
	start();
}

static bool has_gap(void)
{
	return gap_last(ledger_governance(hosts->node->ledger)).until_ms > 0;
}

/* The vote that was open during the loss takes ballots, and ends. */
static void finish_vote(void)
{
	EXPECT(crowd_vote(hosts));
	EXPECT(AWAIT(oracle_vote(1)->closed_ms, LIVENESS_LIMIT));
	EXPECT(readback_check() == VOTERS);
}

DIRECTED_TEST(loss_of_a_validator_and_a_disk_needs_one_confirmation)
{
	start_with_voters(FOUNDERS);
	losses_replace_disks((struct loss){.gone = 1U << 3, .disks = 1U << 2});
	EXPECT(hosts[2].confirmations == 1 && !has_gap());
	finish_vote();
}

DIRECTED_TEST(loss_of_a_validator_and_two_disks_records_a_gap)
{
	start_with_voters(FOUNDERS);
	losses_replace_disks((struct loss){.gone = 1U << 3, .disks = 3U << 1});
	EXPECT(has_gap());
	finish_vote();
}

/* Each of the two has responses from a quorum, but the first validator cannot
 * complete the two views that they must skip. */
DIRECTED_TEST(loss_of_two_minor_disks_needs_a_confirmation_but_no_gap)
{
	static const uint64_t WEIGHTS[FOUNDERS] = {6, 1, 1, 2};

	plan_with(PROTOCOL_VERSION, FOUNDERS);
	for (unsigned i = 0; i < FOUNDERS; i++) {
		struct genesis_validator *v = &world.genesis.validators[i];

		v->weight = WEIGHTS[host_with_key(&v->key) - hosts];
	}
	crowd_add_voters(VOTERS);
	start();
	losses_replace_disks((struct loss){.gone = 1U << 3, .disks = 3U << 1});
	EXPECT(hosts[1].confirmations + hosts[2].confirmations > 0);
	EXPECT(!has_gap());
	finish_vote();
}

DIRECTED_TEST(loss_of_blocks_with_a_forgotten_sign_log_records_a_gap)
{
	start_with_voters(FOUNDERS);
	losses_roll_back((struct loss){.gone = 1U << 3, .forgotten = 1U << 1});
	EXPECT(has_gap());
	finish_vote();
}

DIRECTED_TEST(loss_of_a_validator_change_records_a_gap)
{
	start_with_voters(FOUNDERS + 1);
	losses_roll_back((struct loss){.leaver = &hosts[FOUNDERS]});
	EXPECT(has_gap() && oracle.validators.count == FOUNDERS + 1);
	finish_vote();
}

DIRECTED_TEST(loss_of_the_only_validator_keeps_the_observers_blocks)
{
	start_with_voters(1);
	losses_restore_sole(hosts, true);
	EXPECT(hosts->confirmations == 0);
	finish_vote();
}

DIRECTED_TEST(loss_of_the_only_validator_and_its_observer_records_a_gap)
{
	start_with_voters(1);
	losses_restore_sole(hosts, false);
	EXPECT(hosts->confirmations == 1 && has_gap());
	finish_vote();
}

/* The first response of the block sync ends before the gap. */
DIRECTED_TEST(loss_does_not_keep_a_wiped_validator_from_its_early_blocks)
{
	start_with_voters(1);
	while (oracle.height <= WIRE_SYNC_BLOCKS_MAX)
		liveness_check_finality();
	losses_restore_sole(hosts, false);
	EXPECT(has_gap());
	host_stop(hosts);
	operator_wipe(hosts, true);
	host_start(hosts);
	liveness_check_finality();
}

static bool permits_block_at(uint64_t time_ms)
{
	const struct block_header header = {.time_ms = time_ms};
	const bool is_permitted =
		rollback_permits_import(host_enter(hosts), host_key(&hosts[1]),
					&header.parent, &header);

	host_leave();
	return is_permitted;
}

DIRECTED_TEST(loss_keeps_a_wiped_validator_from_the_blocks_of_an_earlier_gap)
{
	start_with_voters(1);
	losses_restore_sole(hosts, false);

	const struct history_gap first =
		gap_last(ledger_governance(hosts->node->ledger));

	finish_vote();
	losses_restore_sole(hosts, false);
	host_stop(hosts);
	operator_wipe(hosts, true);
	network_isolate(hosts);
	host_start(hosts);
	EXPECT(AWAIT(hosts->node, MINUTE));
	task_sleep(SECOND);
	EXPECT(permits_block_at(first.from_ms));
	EXPECT(!permits_block_at(first.from_ms + 1));
	EXPECT(permits_block_at(first.until_ms));
}

static uint64_t lost_view;

/* Every node stops sending once it has the notarization. */
static bool drops_finalization(const struct host *from, const struct host *to,
			       uint8_t kind)
{
	return consensus_view(from->node->consensus) > lost_view;
}

/* One notarized block follows the backup. Its proposer recovers only the header
 * from the forgotten sign log, in which a compaction may have dropped the
 * payload. */
static void roll_back_one_block(bool keeps_payload)
{
	plan();
	world_set("consensus.heartbeat_ms", 0);
	world_set("checkpoint.ms", 200);
	start();
	task_sleep(5 * SECOND);
	host_stop(hosts);
	EXPECT(operator_back_up(hosts));
	host_start(hosts);
	task_sleep(5 * SECOND);
	oracle.may_lose_from = oracle.height + 1;
	lost_view = consensus_view(hosts->node->consensus);

	struct host *forgetful = &hosts[(lost_view + 2) % FOUNDERS];
	const struct host *gone = &hosts[(lost_view + 3) % FOUNDERS];

	network.drops = drops_finalization;

	const struct submission *s = clients_probe(hosts);

	task_sleep(100 * MS);
	if (!keeps_payload)
		sign_log_compact(forgetful);
	task_sleep(100 * MS);
	EXPECT(consensus_view(forgetful->node->consensus) == lost_view + 1);
	network.drops = NULL;
	EACH_NODE (h) {
		host_kill(h);
		if (h == gone || !oracle_is_validator(h))
			continue;
		operator_restore_from(h, hosts);
		if (h != forgetful)
			operator_replace_sign_log(h, false);
		host_start(h);
	}
	EXPECT(resume_network(RISK_ROLLBACK, NULL) &&
	       liveness_check_finality());
	EXPECT(keeps_payload ? s->height > 0 : has_gap());
}

DIRECTED_TEST(loss_of_a_block_is_repaired_from_a_forgotten_sign_log)
{
	roll_back_one_block(true);
}

DIRECTED_TEST(loss_of_a_payload_is_noticed_by_its_proposer)
{
	roll_back_one_block(false);
}

/* Returns the height of the backup. */
static uint64_t back_up_before_empty_blocks(void)
{
	host_stop(hosts);
	EXPECT(operator_back_up(hosts));

	const uint64_t height = operator_backup_height(hosts);

	host_start(hosts);
	EXPECT(AWAIT(oracle.height > height + 3, LIVENESS_LIMIT));
	return height;
}

/* All validators restore one backup, and keep their sign logs. The first
 * `complete` logs lack no block, so those nodes rebuild the empty blocks after
 * the backup. Their finalization belongs to a block whose body is lost. */
static void roll_back_after_empty_blocks(unsigned complete)
{
	plan();
	world_set("consensus.heartbeat_ms", 1000);
	start();
	task_sleep(SECOND / 2);

	const uint64_t restored = back_up_before_empty_blocks();

	for (struct host *h = hosts + complete; h < hosts + FOUNDERS; h++) {
		host_stop(h);
		finalise(hosts, 3);
		host_start(h);
		EXPECT(liveness_check_finality());
	}
	oracle.may_lose_from = restored + 1;
	EACH_NODE (h)
		host_kill(h);
	for (struct host *h = hosts; h < hosts + FOUNDERS; h++) {
		operator_restore_from(h, hosts);
		host_start(h);
	}
	task_sleep(RESUME_PATIENCE);

	const uint64_t rebuilt = commit_durable_height(hosts->node);

	EXPECT(rebuilt > restored);
	for (const struct host *h = hosts; h < hosts + FOUNDERS; h++)
		EXPECT(commit_durable_height(h->node) == rebuilt);
	EXPECT(resume_network(RISK_ROLLBACK, NULL) &&
	       liveness_check_finality());
	for (const struct host *h = hosts; h < hosts + FOUNDERS; h++)
		EXPECT(h->data_losses == 1);
}

/* Neither half is a quorum, so different heights would halt the network. */
DIRECTED_TEST(loss_after_empty_blocks_that_two_validators_rebuild)
{
	roll_back_after_empty_blocks(2);
}

DIRECTED_TEST(loss_after_empty_blocks_that_one_validator_rebuilds)
{
	roll_back_after_empty_blocks(1);
}

static struct host *const PRUNED = &hosts[FOUNDERS - 1];

static bool drops_blocks_to_pruned(const struct host *from,
				   const struct host *to, uint8_t kind)
{
	return to == PRUNED &&
	       (kind == WIRE_SYNC_BLOCKS || kind == WIRE_PROPOSAL);
}

/* Three validators rebuild empty blocks, and lose the proof with their sign
 * logs before the fourth has it. The fourth cannot serve a full download. */
DIRECTED_TEST(loss_of_a_proof_is_repaired_when_the_lowest_validator_prunes)
{
	plan();
	world_set("consensus.heartbeat_ms", 1000);
	world_set("checkpoint.ms", 2000);
	host_configure(PRUNED, "keep", "10s");
	start();
	EXPECT(AWAIT(commit_base(PRUNED->node) > 0, LIVENESS_LIMIT));

	const uint64_t restored = back_up_before_empty_blocks();

	finalise(hosts, 3);
	oracle.may_lose_from = restored + 1;
	EACH_NODE (h)
		host_kill(h);
	network.drops = drops_blocks_to_pruned;
	for (struct host *h = hosts; h < hosts + FOUNDERS; h++) {
		operator_restore_from(h, hosts);
		if (h == PRUNED)
			operator_replace_sign_log(h, false);
		host_start(h);
	}
	task_sleep(RESUME_PATIENCE);
	EXPECT(!operator_resume(PRUNED));
	for (struct host *h = hosts; h < PRUNED; h++) {
		EXPECT(AWAIT(!resume_report(h).obstacle, MINUTE));
		EXPECT(!operator_resume(h));
	}
	task_sleep(RESUME_PATIENCE);
	network.drops = NULL;
	task_sleep(RESUME_PATIENCE);
	EXPECT(commit_durable_height(hosts->node) > restored);
	EXPECT(commit_durable_height(PRUNED->node) == restored);
	EXPECT(commit_base(PRUNED->node) > 0);

	EXPECT(resume_network(RISK_ROLLBACK, hosts) &&
	       liveness_check_finality());
	EXPECT(has_gap() && commit_base(hosts->node) == 0);
}

/* With --first, this searches losses at a tenth of the cost of a seed. */
DIRECTED_TEST(loss_at_random)
{
	sim.is_steady = false;
	plan_with(PROTOCOL_VERSION, 1 + (unsigned)sim_below(NODES));
	crowd_add_voters(VOTERS);
	network.delay = UINT64_C(200) << sim_below(10);
	if (sim_one_in(3))
		world_set("consensus.heartbeat_ms", 0);
	EACH_NODE (h)
		h->sync_delay = UINT64_C(200) << sim_below(8);
	start();
	losses_inject(true);
	liveness_check_checkpoints();
	readback_check();
}

/* --- A recovery that is unfinished when another validator stops --- */

static void lose_sign_log(struct host *h)
{
	host_kill(h);
	operator_replace_sign_log(h, false);
	host_start(h);
	EXPECT(AWAIT(h->node, MINUTE));
}

/* The network halts until the operator confirms, and loses nothing. */
static void expect_confirmation_resumes(struct host *h, struct host *absent)
{
	task_sleep(MINUTE);

	const struct submission *s = clients_probe(&hosts[2]);
	const struct recovery_report report = resume_report(h);

	EXPECT(!AWAIT(s->height, MINUTE));
	EXPECT(report.evidence == DOUBT_SIGN_LOG && report.silent_count == 1 &&
	       host_with_key(&report.silent[0].key) == absent);
	EXPECT(resume_after_lost_logs(host_bit(h)));
	EXPECT(AWAIT(s->height, MINUTE) && h->confirmations == 1);
	host_start(absent);
	EXPECT(liveness_check_finality());
	EXPECT(!has_gap() && oracle.evidence == 0);
}

static bool has_old_log(const struct host *h)
{
	struct consensus_status status;

	consensus_status(h->node->consensus, &status);
	return status.log_is_old;
}

/* The crash comes after the responses, and before their record is written. */
DIRECTED_TEST(loss_of_a_recoverys_record_needs_a_confirmation)
{
	plan();
	world_set("consensus.heartbeat_ms", 0);
	start();
	lose_sign_log(hosts);
	task_sleep(3 * SECOND);
	EXPECT(has_old_log(hosts));

	const char *path = host_path(hosts, "keys/sign.log");
	const size_t size = disk_synced_size(path);

	hosts->disk_stalled_until = NEVER;
	EXPECT(AWAIT(!has_old_log(hosts), MINUTE));
	host_cut_power(hosts);
	MUST(truncate(host_path(hosts, "keys/sign.log"), (off_t)size));
	hosts->disk_stalled_until = 0;
	host_kill(&hosts[1]);
	host_start(hosts);
	expect_confirmation_resumes(hosts, &hosts[1]);
}

/* After the restart, the node cannot tell that it never signed in the epoch. */
DIRECTED_TEST(loss_of_an_elected_observers_log_needs_a_confirmation)
{
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, 1, FOUNDERS);
	growth_plan();
	start();
	lose_sign_log(hosts);
	EXPECT(liveness_check_finality());
	growth_elect(0);
	hosts->slow_disk_delay = 200 * MS;
	EXPECT(AWAIT(oracle_is_validator(hosts), LIVENESS_LIMIT));
	host_kill(hosts);
	hosts->slow_disk_delay = 0;
	host_kill(&hosts[1]);
	host_start(hosts);
	expect_confirmation_resumes(hosts, &hosts[1]);
}

/* --- A founder that is lost soon after the others have joined --- */

static bool has_certificate(const struct host *h, uint64_t height)
{
	const struct store_key key = key_checkpoint(height);

	return blockstore_has(h->node->store, &key);
}

static bool drops_requests(const struct host *from, const struct host *to,
			   uint8_t kind)
{
	return kind == WIRE_CHECKPOINT_REQUEST;
}

/* Nobody can certify the old checkpoint again. Its blocks survive, and a later
 * checkpoint proves their ballots. New receipts for them prove the inclusion,
 * but not the result. */
DIRECTED_TEST(loss_of_a_founders_certificate_loses_no_ballot)
{
	struct host *founder = &hosts[FOUNDERS - 1];

	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, FOUNDERS - 1, 1);
	growth_plan();
	crowd_add_voters(VOTERS);
	world_found();
	EXPECT(liveness_check_finality());
	clients_send(founder, world.probe_key, &MOTION_PAYLOAD,
		     ADMIN_WAIT_FINALIZED, HOUR);
	EXPECT(AWAIT(crowd_vote(founder), MINUTE));
	finalise(founder, 3);

	const uint64_t height = oracle.checkpoint_height;

	finalise(founder, 10);
	network.drops = drops_requests;
	growth_join(founder);
	EXPECT(liveness_check_finality());
	growth_elect(0);
	growth_await_validators();
	finalise(hosts, 1);
	EXPECT(has_certificate(founder, height));
	host_cut_power(founder);
	network.drops = NULL;
	EXPECT(liveness_check_finality());
	EXPECT(!AWAIT(has_certificate(hosts, height), MINUTE) && !has_gap());
	oracle.uncertified_height = height;
	EXPECT(readback_check() == VOTERS + 1);
}
