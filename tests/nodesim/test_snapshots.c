/* Validators that return to snapshots of their machines, and the evidence that
 * must or must not stop them. */
#include "tests/nodesim/directed.h"
#include "tests/nodesim/losses.h"
#include "tests/nodesim/remote.h"
#include "tests/nodesim/resume.h"

static void start_with_storage(uint32_t protocol, unsigned validators)
{
	plan_with(protocol, validators);
	remote_plan();
	start();
}

static void expect_all_held(unsigned validators, enum revelation revelation)
{
	start_with_storage(PROTOCOL_VERSION, validators);
	EXPECT(losses_return_to_snapshots(revelation) ==
	       (1U << validators) - 1);
}

DIRECTED_TEST(a_later_backup_stops_the_only_validator)
{
	expect_all_held(1, BY_BACKUPS);
}

DIRECTED_TEST(later_backups_stop_several_validators)
{
	expect_all_held(FOUNDERS, BY_BACKUPS);
}

DIRECTED_TEST(a_later_backup_counts_after_the_storage_returns)
{
	expect_all_held(1, BY_LATE_BACKUPS);
}

/* The ledger's gap begins only after the blocks that were signed meanwhile. */
DIRECTED_TEST(a_later_backup_extends_the_gap_that_others_record)
{
	resume_leave_unattended(host_bit(hosts));
	expect_all_held(FOUNDERS, BY_LATE_BACKUPS);
	EXPECT(hosts->confirmations == 0);
}

static void expect_held_after_pruning(int64_t clock_error_ms)
{
	plan();
	world_set("consensus.heartbeat_ms", 1000);
	world_set("checkpoint.ms", 200);
	host_configure(&hosts[FOUNDERS - 1], "keep", "10s");
	remote_plan();
	start();
	hosts[FOUNDERS - 1].clock_error_ms = clock_error_ms;
	EXPECT(losses_return_to_snapshots(BY_LATE_BACKUPS) ==
	       (1U << FOUNDERS) - 1);
}

DIRECTED_TEST(a_later_backup_counts_after_its_height_is_pruned)
{
	expect_held_after_pruning(0);
}

DIRECTED_TEST(a_later_backup_counts_on_a_pruned_node_whose_clock_is_ahead)
{
	expect_held_after_pruning(3600 * 1000);
}

DIRECTED_TEST(a_proof_of_lost_blocks_stops_several_validators)
{
	expect_all_held(2, BY_OBSERVERS);
}

DIRECTED_TEST(abandoned_blocks_and_backups_do_not_halt_a_rollback)
{
	start_with_storage(PROTOCOL_VERSION, FOUNDERS);
	losses_roll_back((struct loss){.observers_return = true});
}

DIRECTED_TEST(abandoned_blocks_do_not_halt_an_unrecorded_rollback)
{
	start_with_storage(PROTOCOL_HISTORY_GAPS - 1, FOUNDERS);
	losses_roll_back((struct loss){.observers_return = true});
}

/* The copy has neither the local gap nor the dismissal of the backup. */
DIRECTED_TEST(a_copy_from_before_an_unrecorded_rollback_needs_a_confirmation)
{
	start_with_storage(PROTOCOL_HISTORY_GAPS - 1, FOUNDERS);
	losses_return_to_snapshots(BY_BACKUPS);
	host_kill(hosts);
	EXPECT(operator_return_to_copy(hosts));
	host_start(hosts);
	EXPECT(AWAIT(resume_report(hosts).evidence == DOUBT_LATER_BACKUP,
		     MINUTE));
	liveness_check_signing();
}

static void outdate_all_hosts(void)
{
	for (unsigned i = 0; i < FOUNDERS; i++) {
		host_stop(&hosts[i]);
		operator_copy_directory(&hosts[i]);
		host_start(&hosts[i]);
		EXPECT(liveness_check_finality());
	}
	finalise(hosts, 3);
	for (unsigned i = 0; i < FOUNDERS; i++)
		remote_upload(&hosts[i]);
	task_sleep(SECOND);
	EACH_NODE (h)
		host_kill(h);
	oracle.may_lose_from = 1;
	task_sleep(MINUTE);
	for (unsigned i = 0; i < FOUNDERS; i++) {
		operator_start_from_copy(&hosts[i]);
		oracle_forget_statements(&hosts[i]);
		host_start(&hosts[i]);
	}
}

/* Two new blocks are older than the last confirmation, but are not lost. */
static void confirm_late(uint32_t protocol)
{
	struct host *late = &hosts[FOUNDERS - 1];

	start_with_storage(protocol, FOUNDERS);
	remote.pauses_uploads = true;
	outdate_all_hosts();
	task_sleep(RESUME_PATIENCE);
	for (struct host *h = hosts; h < late; h++)
		EXPECT(operator_resume(h) == ERR_OK);
	for (struct host *h = hosts; h < late; h++)
		network_stall(h, late, sim.now + 8 * SECOND);
	EXPECT(AWAIT(oracle.lost.height > 0, 2 * SECOND));
	finalise(hosts, 1);
	EXPECT(oracle.height > oracle.lost.height &&
	       commit_final_height(late->node) < oracle.lost.height);
	EXPECT(operator_resume(late) == ERR_OK);
	EXPECT(liveness_check_finality());
	losses_check_reported_gaps(host_bit(late));
}

DIRECTED_TEST(a_late_confirmation_reports_an_unrecorded_gap)
{
	confirm_late(PROTOCOL_HISTORY_GAPS - 1);
}

DIRECTED_TEST(a_late_confirmation_reports_the_recorded_gap)
{
	confirm_late(PROTOCOL_VERSION);
}

/* The first host returns to a snapshot that lacks blocks of its backup. */
static void outdate_first_host(unsigned validators)
{
	start_with_storage(PROTOCOL_VERSION, validators);
	host_stop(hosts);
	operator_copy_directory(hosts);
	host_start(hosts);
	EXPECT(liveness_check_finality());
	finalise(hosts, 3);
	remote_upload(hosts);
	task_sleep(SECOND);
	host_kill(hosts);
	operator_start_from_copy(hosts);
	oracle_forget_statements(hosts);
}

DIRECTED_TEST(peers_that_supply_the_blocks_of_a_backup_end_the_hold)
{
	outdate_first_host(FOUNDERS);
	EACH_NODE (h)
		network_block(hosts, h);
	host_start(hosts);
	task_sleep(RESUME_PATIENCE);
	EXPECT(resume_report(hosts).evidence == DOUBT_LATER_BACKUP);
	network_heal();
	EXPECT(liveness_check_finality());
	liveness_check_signing();
}

DIRECTED_TEST(a_restart_does_not_hide_a_later_backup)
{
	outdate_first_host(1);
	EACH_NODE (h)
		host_kill(h);
	oracle.may_lose_from = 1;
	remote.is_unreachable = true;
	host_start(hosts);
	EXPECT(liveness_check_finality());
	finalise(hosts, 20);
	remote.is_unreachable = false;
	for (unsigned i = 0; i < 2; i++) {
		restart(hosts);
		task_sleep(3 * MINUTE);
		EXPECT(recovery_holds(hosts->node) &&
		       resume_report(hosts).evidence == DOUBT_LATER_BACKUP);
		remote.is_unreachable = true;
	}
}
