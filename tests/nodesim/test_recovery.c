/* Recoveries in a network that has grown from its founders to four validators.
 */
#include "node/api/receipts.h"
#include "node/epoch/later_epoch.h"
#include "storage/signed_epochs.h"
#include "tests/nodesim/clock_jumps.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/growth.h"
#include "tests/nodesim/rpc_client.h"
#include "tests/nodesim/sealed.h"
#include "tests/nodesim/sign_log.h"

#include <stdlib.h>
#include <string.h>

#define FOUNDER (&hosts[3])

/* Each founder has a backup and a copy from before the growth. */
static void grow(unsigned founders, bool is_private)
{
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, FOUNDERS - founders,
			    founders);
	world_set("epoch.length_ms", 24 * HOUR / MS);
	growth_plan();
	if (is_private)
		world_make_private();
	world_found();
	EXPECT(liveness_check_finality());
	for (struct host *h = FOUNDER + 1 - founders; h <= FOUNDER; h++) {
		host_stop(h);
		EXPECT(operator_back_up(h));
		operator_copy_directory(h);
		host_start(h);
	}
	growth_join(FOUNDER);
	EXPECT(liveness_check_finality());
	for (unsigned i = FOUNDERS; i < NODES; i++)
		host_kill(&hosts[i]);
	growth_elect(0);
	growth_await_validators();
	finalise(hosts, 3);
}

DIRECTED_TEST(grown_private_network_outlives_its_founder)
{
	grow(1, true);
	host_kill(FOUNDER);
	for (struct host *h = hosts; h < FOUNDER; h++)
		restart(h);
	EXPECT(liveness_check_finality());
}

static void recover_sign_log(struct host *h)
{
	host_kill(h);
	operator_replace_sign_log(h, false);
	host_start(h);
	EXPECT(liveness_check_finality());
	liveness_check_signing();
	finalise(h, 3);
	host_stop(h);
}

/* With an unknown history, it would wait for the absent validator. */
static void expect_quorum_with(struct host *h)
{
	host_kill(&hosts[1]);
	host_start(h);
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(recovered_history_stays_known_after_a_wipe)
{
	plan_with(PROTOCOL_VERSION, FOUNDERS + 1);
	start();
	leave(&hosts[FOUNDERS]);
	recover_sign_log(FOUNDER);
	operator_wipe(FOUNDER, true);
	expect_quorum_with(FOUNDER);
}

DIRECTED_TEST(recovered_history_stays_known_after_a_missed_epoch)
{
	plan_with(PROTOCOL_VERSION, FOUNDERS + 1);
	start();
	recover_sign_log(FOUNDER);
	leave(&hosts[FOUNDERS]);
	expect_quorum_with(FOUNDER);
}

DIRECTED_TEST(observer_with_a_lost_sign_log_is_elected_without_a_halt)
{
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, 1, FOUNDERS);
	growth_plan();
	start();
	recover_sign_log(hosts);
	expect_quorum_with(hosts);
	growth_elect(0);
	growth_await_validators();
	EXPECT(liveness_check_finality());
	restart(hosts);
	EXPECT(liveness_check_finality());
}

/* --- Old data --- */

/* `init` and `key recover-sign-log` on a new machine. */
static void init_founder_again(bool confirms)
{
	host_kill(FOUNDER);
	operator_replace_machine(FOUNDER);
	world_install(FOUNDER);
	operator_replace_sign_log(FOUNDER, confirms);
	host_start(FOUNDER);
	EXPECT(AWAIT(FOUNDER->node, MINUTE));
}

static void expect_founder_validates(void)
{
	network_heal();
	EXPECT(liveness_check_finality());
	liveness_check_signing();
	expect_quorum_with(FOUNDER);
}

static void expect_founder_waits(void)
{
	task_sleep(40 * SECOND);
	EXPECT(commit_final_height(FOUNDER->node) == 0);
	EXPECT(!reports_health_row(FOUNDER, "signing").ok);
}

DIRECTED_TEST(private_node_without_database_needs_no_founder)
{
	grow(1, true);
	host_kill(FOUNDER);
	host_kill(&hosts[2]);
	operator_remove_database(&hosts[2]);
	MUST(signed_epochs_remove(hosts[2].name, NULL));
	host_start(&hosts[2]);
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(reachable_founder_ignores_a_false_confirmation)
{
	grow(1, true);
	init_founder_again(true);
	expect_founder_validates();
}

DIRECTED_TEST(unreachable_founder_waits_for_a_confirmation)
{
	grow(1, false);
	network_isolate(FOUNDER);
	init_founder_again(false);
	expect_founder_waits();
	expect_founder_validates();
}

DIRECTED_TEST(founder_returns_from_an_unmodified_old_copy)
{
	grow(1, true);
	host_kill(FOUNDER);
	task_sleep(MINUTE);
	operator_start_from_copy(FOUNDER);
	host_start(FOUNDER);
	expect_founder_validates();
}

DIRECTED_TEST(two_founders_return_from_backups_before_the_growth)
{
	grow(2, true);
	for (struct host *h = FOUNDER - 1; h <= FOUNDER; h++) {
		host_kill(h);
		EXPECT(operator_restore_machine(h));
		operator_replace_sign_log(h, true);
		host_start(h);
	}
	expect_founder_validates();
	EXPECT(FOUNDER->node->recovery.saved.gap_until_ms == 0);
}

static bool withholds_blocks(const struct host *from, const struct host *to,
			     uint8_t kind)
{
	return kind == WIRE_SYNC_BLOCKS;
}

DIRECTED_TEST(only_validator_waits_for_the_blocks_of_a_peer_that_restarts)
{
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, FOUNDERS - 1, 1);
	start();
	finalise(FOUNDER, 3);
	network.drops = withholds_blocks;
	init_founder_again(true);
	operator_add_peer(FOUNDER, hosts);
	task_sleep(10 * SECOND);
	network_isolate(FOUNDER);
	expect_founder_waits();
	network.drops = NULL;
	network_heal();
	EXPECT(liveness_check_finality());
}

static bool leaves_only_hello(const struct host *from, const struct host *to,
			      uint8_t kind)
{
	return to == FOUNDER;
}

/* The peer has blocks, but only its HELLO reports them. */
static void connect_stalled_peer(bool is_added_first)
{
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, FOUNDERS - 1, 1);
	start();
	finalise(FOUNDER, 3);
	task_sleep(SECOND);
	network.drops = leaves_only_hello;
	network_isolate(FOUNDER);
	init_founder_again(true);
	if (is_added_first) {
		operator_add_peer(FOUNDER, hosts);
		expect_founder_waits();
	}
	network_heal();
	EXPECT(AWAIT(net_peer_is_up(FOUNDER->node->net, host_key(hosts)),
		     MINUTE));
}

static void expect_founder_fetches_blocks(void)
{
	expect_founder_waits();
	EXPECT(recovery_evidence(FOUNDER->node) == DOUBT_PEER_AHEAD);
	network.drops = NULL;
	network_heal();
	if (!hosts->node)
		host_start(hosts);
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(stalled_peer_keeps_the_only_validator_paused)
{
	connect_stalled_peer(true);
	expect_founder_fetches_blocks();
}

DIRECTED_TEST(stalled_peer_counts_if_it_is_added_while_connected)
{
	connect_stalled_peer(false);
	operator_add_peer(FOUNDER, hosts);
	expect_founder_fetches_blocks();
}

DIRECTED_TEST(stalled_peer_counts_after_it_has_disconnected)
{
	connect_stalled_peer(true);
	host_kill(hosts);
	expect_founder_fetches_blocks();
}

DIRECTED_TEST(stalled_peer_that_is_not_configured_causes_no_wait)
{
	connect_stalled_peer(false);
	FOUNDER->is_forking = true;
	EXPECT(AWAIT(commit_final_height(FOUNDER->node) > 0, 10 * SECOND));
}

static bool leaves_only_tips(const struct host *from, const struct host *to,
			     uint8_t kind)
{
	return to == FOUNDER && kind != WIRE_TIP;
}

DIRECTED_TEST(stalled_peer_counts_until_the_first_signature)
{
	connect_stalled_peer(false);
	EXPECT(AWAIT(!recovery_holds(FOUNDER->node), MINUTE));
	operator_add_peer(FOUNDER, hosts);
	network.drops = leaves_only_tips;
	EXPECT(host_enter(hosts));
	sync_tell_peer(hosts->node, host_key(FOUNDER));
	host_leave();
	expect_founder_fetches_blocks();
}

DIRECTED_TEST(stalled_peer_keeps_an_old_copy_paused)
{
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, FOUNDERS - 1, 1);
	start();
	finalise(FOUNDER, 3);
	host_stop(FOUNDER);
	operator_copy_directory(FOUNDER);
	host_start(FOUNDER);
	EXPECT(liveness_check_finality());
	finalise(FOUNDER, 10);
	task_sleep(MINUTE);
	host_kill(FOUNDER);
	network.drops = withholds_blocks;
	operator_start_from_copy(FOUNDER);
	host_start(FOUNDER);
	EXPECT(AWAIT(FOUNDER->node, MINUTE));
	operator_add_peer(FOUNDER, hosts);
	task_sleep(MINUTE);
	EXPECT(recovery_evidence(FOUNDER->node) == DOUBT_PEER_AHEAD);
	host_kill(hosts);
	restart(FOUNDER);
	task_sleep(MINUTE);
	EXPECT(strstr(reports_health_row(FOUNDER, "signing").text,
		      "later blocks"));
	host_start(hosts);
	network.drops = NULL;
	EXPECT(liveness_check_finality());
	EXPECT(!strstr(reports_health_row(FOUNDER, "synced").text, "peers at"));
}

DIRECTED_TEST(only_validator_of_a_later_epoch_needs_a_confirmation)
{
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, FOUNDERS - 2, 2);
	start();
	leave(FOUNDER - 1);
	finalise(FOUNDER, 3);
	network_isolate(FOUNDER);
	init_founder_again(false);
	expect_founder_waits();
	network_heal();
	task_sleep(MINUTE);
	EXPECT(FOUNDER->node && FOUNDER->node->voters.count == 1);
	EXPECT(recovery_holds(FOUNDER->node));
}

/* --- Lost history --- */

static const struct proposal *motion(void)
{
	return governance_proposal(ledger_governance(FOUNDER->node->ledger), 1);
}

static void open_motion_alone(void)
{
	struct payload payload = SEALED_MOTION;

	payload.submit.privacy = PRIVACY_PUBLIC;
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, FOUNDERS - 1, 1);
	world_set("standard.delay_ms", 0);
	world_set("standard.voting_ms", 2 * MINUTE / MS);

	const struct secret_key *voter = sealed_add_voter();

	start();
	EACH_NODE (h)
		if (h != FOUNDER)
			host_kill(h);
	clients_send(FOUNDER, voter, &payload, ADMIN_WAIT_FINALIZED, HOUR);
	EXPECT(AWAIT(motion() && motion()->state == STATE_VOTING, MINUTE));
}

static void await_new_block(void)
{
	const uint64_t now_ms = sim_wall_ms();

	EXPECT(AWAIT(FOUNDER->node, MINUTE));
	clients_probe(FOUNDER);
	EXPECT(AWAIT(commit_durable_time_ms(FOUNDER->node) >= now_ms, MINUTE));
}

DIRECTED_TEST(a_restart_of_the_only_validator_records_no_gap)
{
	open_motion_alone();
	host_kill(FOUNDER);
	task_sleep(70 * SECOND);
	host_start(FOUNDER);
	await_new_block();
	EXPECT(gap_last(ledger_governance(FOUNDER->node->ledger)).until_ms ==
	       0);
}

/* The slow disk and token spread the crashes over the steps of the recovery. */
DIRECTED_TEST(a_gap_is_recorded_once_despite_a_crash)
{
	uint64_t recorded_ms = 0;

	open_motion_alone();
	host_stop(FOUNDER);
	EXPECT(operator_back_up(FOUNDER));
	FOUNDER->is_forking = true;
	task_sleep(3 * MINUTE);
	for (uint64_t delay = 0; delay < 1500 * MS; delay += 50 * MS) {
		EXPECT(operator_restore_machine(FOUNDER));
		operator_replace_sign_log(FOUNDER, true);
		FOUNDER->token_delay = 100 * MS;
		host_start(FOUNDER);
		FOUNDER->slow_disk_delay = 50 * MS;
		EXPECT(AWAIT(
			FOUNDER->node &&
				FOUNDER->node->recovery.saved.gap_until_ms > 0,
			MINUTE));
		task_sleep(delay);
		recorded_ms = commit_durable_time_ms(FOUNDER->node) >=
					      motion()->conditions.restored_ms
				      ? motion()->conditions.restored_ms
				      : 0;
		restart(FOUNDER);
		await_new_block();

		const struct history_gap gap =
			gap_last(ledger_governance(FOUNDER->node->ledger));

		EXPECT(motion()->state == STATE_VOTING);
		EXPECT(motion()->conditions.lost_from_ms == gap.from_ms);
		EXPECT(motion()->voting_end_ms ==
		       gap.until_ms + 2 * MINUTE / MS);
		EXPECT(recorded_ms == 0 || recorded_ms == gap.until_ms);
		host_kill(FOUNDER);
	}
	EXPECT(recorded_ms > 0);
}

DIRECTED_TEST(one_validator_of_several_cannot_record_a_gap)
{
	const struct block_header marked = {.evidence = BLOCK_GAP_MARK};

	plan();
	start();
	recover_sign_log(FOUNDER);
	EXPECT(gap_last(ledger_governance(hosts->node->ledger)).until_ms == 0);
	EXPECT(!lost_history_permits(hosts->node, &marked));
}

/* The first `count` validators return to backups that are `blocks` apart. They
 * start `delay` apart, the oldest backup last. */
static void roll_back(uint32_t protocol, unsigned count, unsigned blocks,
		      uint64_t delay)
{
	plan_with(protocol, FOUNDERS);
	start();
	for (struct host *h = hosts; h < hosts + count; h++) {
		host_stop(h);
		EXPECT(operator_back_up(h));
		host_start(h);
		EXPECT(liveness_check_finality());
		finalise(h, blocks);
	}
	task_sleep(SECOND);
	EACH_NODE (h) {
		host_kill(h);
		h->is_forking = count == FOUNDERS;
	}
	task_sleep(MINUTE);
	for (unsigned i = FOUNDERS; i-- > 0;) {
		if (i < count) {
			EXPECT(operator_restore_machine(&hosts[i]));
			operator_replace_sign_log(&hosts[i], true);
		}
		host_start(&hosts[i]);
		task_sleep(delay);
	}
	task_sleep(MINUTE);
}

/* The gap must cover the outage, so no second mark has replaced it. */
static void expect_gap(bool is_recorded)
{
	for (struct host *h = hosts; h <= FOUNDER; h++) {
		const struct recovery_file *f = &h->node->recovery.saved;
		const struct history_gap gap =
			is_recorded
				? gap_last(ledger_governance(h->node->ledger))
				: (struct history_gap){f->gap_from_ms,
						       f->gap_until_ms};

		EXPECT(f->is_gap_local == !is_recorded);
		EXPECT(gap.until_ms >= gap.from_ms + MINUTE / MS);
	}
}

DIRECTED_TEST(validators_restored_together_record_a_gap)
{
	roll_back(PROTOCOL_VERSION, FOUNDERS, 1, 0);
	expect_gap(true);
}

DIRECTED_TEST(validators_restored_in_turn_record_a_gap)
{
	roll_back(PROTOCOL_VERSION, FOUNDERS, 40, 30 * SECOND);
	expect_gap(true);
}

DIRECTED_TEST(restored_validators_report_a_gap_before_version_11)
{
	roll_back(PROTOCOL_HISTORY_GAPS - 1, FOUNDERS, 40, 30 * SECOND);
	expect_gap(false);
}

DIRECTED_TEST(an_intact_validator_follows_a_restored_quorum)
{
	roll_back(PROTOCOL_VERSION, FOUNDERS - 1, 1, 0);
	EXPECT(liveness_check_finality());
	EXPECT(hosts->node->recovery.saved.is_gap_local !=
	       (gap_last(ledger_governance(FOUNDER->node->ledger)).until_ms >
		0));
}

DIRECTED_TEST(restored_validators_below_a_quorum_report_no_gap)
{
	roll_back(PROTOCOL_VERSION, FOUNDERS - 2, 1, 0);
	EXPECT(liveness_check_finality());
	EXPECT(gap_last(ledger_governance(hosts->node->ledger)).until_ms == 0);
	EXPECT(hosts->node->recovery.saved.gap_until_ms == 0);
}

/* --- The operator's confirmation --- */

static struct recovery_report report_of(struct host *h)
{
	struct recovery_report report;

	EXPECT(host_enter(h));
	recovery_report(h->node, &report);
	host_leave();
	sim_log("%s reports: %s; %s", h->name, report.text,
		report.obstacle ? report.obstacle : "");
	return report;
}

static void resume(struct host *h, enum doubt evidence, enum recovery_risk risk)
{
	EXPECT(report_of(h).evidence == evidence);
	EXPECT(report_of(h).risk == risk);

	const bool replaces_log = recovery_current(h->node).replaces_log;

	MUST(operator_resume(h));
	if (replaces_log) {
		EXPECT(AWAIT(h->node && !h->node->recovery.restarts, MINUTE));
		oracle_forget_statements(h);
		sign_log_on_start(h);
	}
}

static uint64_t gap_end(const struct host *h)
{
	return gap_last(ledger_governance(h->node->ledger)).until_ms;
}

static void lose_disk(struct host *h)
{
	host_kill(h);
	operator_remove_database(h);
	operator_replace_sign_log(h, true);
	host_start(h);
}

DIRECTED_TEST(confirmation_resumes_three_keys_of_four)
{
	plan();
	start();
	host_kill(FOUNDER);
	host_kill(&hosts[1]);
	lose_disk(&hosts[2]);
	task_sleep(MINUTE);
	EXPECT(operator_resume(&hosts[2]) == ERR_NOT_READY);
	host_start(&hosts[1]);
	task_sleep(MINUTE);
	EXPECT(report_of(&hosts[2]).silent_count == 1);
	EXPECT(operator_resume(hosts) == ERR_NOT_READY);
	resume(&hosts[2], DOUBT_SIGN_LOG, RISK_DOUBLE_SIGN);
	host_cut_power(&hosts[2]);
	host_start(&hosts[2]);
	EXPECT(liveness_check_finality());
	EXPECT(gap_end(hosts) == 0);
	EXPECT(AWAIT(!hosts[2].node->recovery.saved.is_confirmed, MINUTE));
}

DIRECTED_TEST(confirmation_beyond_the_tolerance_records_a_gap)
{
	plan();
	start();
	host_kill(FOUNDER);
	/* Each validator gets to propose the first block. */
	for (unsigned round = 0; round < FOUNDERS; round++) {
		const uint64_t lost_ms = sim_wall_ms();

		task_sleep(SECOND);
		lose_disk(&hosts[1]);
		lose_disk(&hosts[2]);
		for (unsigned i = 1; i <= 2; i++) {
			/* A restart forgets the earlier reports. */
			restart(hosts);
			restart(&hosts[i]);
			task_sleep(30 * SECOND);
			resume(&hosts[i], DOUBT_SIGN_LOG, RISK_ROLLBACK);
		}
		EXPECT(liveness_check_finality());
		EXPECT(gap_end(hosts) > lost_ms);
		finalise(hosts, round);
	}
}

static bool splits_in_pairs(const struct host *from, const struct host *to,
			    uint8_t kind)
{
	return (from - hosts) / 2 != (to - hosts) / 2;
}

static uint32_t next_leader(const struct node *n)
{
	return electorate_leader(&n->voters, consensus_view(n->consensus));
}

/* Only the absent validator has the leader's block and votes. The oracle
 * compares every block, and `is_byzantine` excuses only the second vote. */
DIRECTED_TEST(confirmation_survives_the_return_of_a_forgotten_vote)
{
	struct host *const leader = &hosts[2];

	plan();
	start();
	EXPECT(AWAIT(next_leader(leader->node) == leader->node->me &&
			     leader->node->recovery.still_s > 0,
		     MINUTE));
	network.drops = splits_in_pairs;
	task_sleep(20 * SECOND);

	const uint64_t view = consensus_view(FOUNDER->node->consensus);

	network_isolate(FOUNDER);
	lose_disk(leader);
	leader->is_byzantine = true;
	task_sleep(SECOND);
	network.drops = NULL;
	task_sleep(30 * SECOND);
	EXPECT(consensus_view(leader->node->consensus) == view);
	resume(leader, DOUBT_SIGN_LOG, RISK_DOUBLE_SIGN);
	EXPECT(AWAIT(consensus_view(hosts->node->consensus) > view, MINUTE));
	network_heal();
	EXPECT(liveness_check_finality());
	liveness_check_signing();
	EXPECT(leader->node && gap_end(hosts) == 0);
	finalise(FOUNDER, 5);
}

static bool leaves_votes_to_founder(const struct host *from,
				    const struct host *to, uint8_t kind)
{
	return (kind == WIRE_VOTE || kind == WIRE_CERTIFICATE) &&
	       (to != FOUNDER || from == hosts);
}

DIRECTED_TEST(confirmation_survives_a_certificate_with_a_forgotten_vote)
{
	plan();
	start();
	task_sleep(2 * SECOND);

	const uint64_t view = consensus_view(hosts->node->consensus);

	network.drops = leaves_votes_to_founder;
	EXPECT(AWAIT(consensus_view(FOUNDER->node->consensus) > view, MINUTE));

	const struct certificate *known = consensus_certificate(
		FOUNDER->node->consensus, VOTE_NOTARIZE, view);

	EXPECT(known && voter_set_has(&known->voters, hosts[2].node->me));
	host_kill(FOUNDER);
	lose_disk(&hosts[2]);
	network.drops = NULL;
	task_sleep(30 * SECOND);
	EXPECT(consensus_view(hosts[2].node->consensus) == view);
	resume(&hosts[2], DOUBT_SIGN_LOG, RISK_DOUBLE_SIGN);
	host_start(FOUNDER);
	EXPECT(liveness_check_finality());
	liveness_check_signing();
	finalise(FOUNDER, 5);
}

/* All validators return to backups, and the first `kept` keep their logs. */
static void roll_back_with_logs(unsigned kept, unsigned lost_blocks)
{
	plan();
	start();
	task_sleep(SECOND);
	for (struct host *h = hosts; h <= FOUNDER; h++) {
		host_stop(h);
		EXPECT(operator_back_up(h));
		host_start(h);
	}
	EXPECT(liveness_check_finality());
	finalise(hosts, lost_blocks);
	EACH_NODE (h) {
		host_kill(h);
		h->is_forking = true;
	}
	for (struct host *h = hosts; h <= FOUNDER; h++) {
		EXPECT(operator_restore(h));
		if (h >= hosts + kept)
			operator_replace_sign_log(h, false);
		host_start(h);
	}
	for (struct host *h = hosts; h <= FOUNDER; h++) {
		task_sleep(30 * SECOND);
		if (h == hosts || report_of(h).evidence == DOUBT_LOST_BLOCKS)
			resume(h, DOUBT_LOST_BLOCKS, RISK_ROLLBACK);
	}
	task_sleep(30 * SECOND);
	for (struct host *h = hosts; h <= FOUNDER; h++) {
		EXPECT(report_of(h).evidence == DOUBT_NONE);
		EXPECT(gap_end(h) > 0 && gap_end(h) == gap_end(hosts));
	}
}

DIRECTED_TEST(confirmation_ends_a_rollback_with_one_forgotten_log)
{
	roll_back_with_logs(1, 10);
}

DIRECTED_TEST(confirmation_ends_a_rollback_with_all_logs_kept)
{
	roll_back_with_logs(FOUNDERS, 3);
}

DIRECTED_TEST(confirmation_ends_a_rollback_with_a_log_beyond_the_window)
{
	roll_back_with_logs(1, CONSENSUS_DEFAULT_WINDOW + 20);
}

/* The only validator has a backup and a copy. Its configured observer has later
 * blocks. Both are stopped. */
static void outdate_only_validator(void)
{
	open_motion_alone();
	host_start(hosts);
	operator_add_peer(FOUNDER, hosts);
	task_sleep(SECOND);
	host_stop(FOUNDER);
	EXPECT(operator_back_up(FOUNDER));
	operator_copy_directory(FOUNDER);
	host_start(FOUNDER);
	EXPECT(liveness_check_finality());
	finalise(FOUNDER, 30);
	task_sleep(SECOND);
	host_kill(hosts);
	host_kill(FOUNDER);
}

static void expect_no_wait_beside_the_observer(void)
{
	await_new_block();
	EXPECT(gap_end(FOUNDER) > 0);
	host_kill(FOUNDER);
	host_start(hosts);
	task_sleep(2 * MINUTE);
	host_start(FOUNDER);
	task_sleep(20 * SECOND);
	await_new_block();
	EXPECT(report_of(FOUNDER).evidence == DOUBT_NONE);
	EXPECT(!reports_health_row(hosts, "history").ok);
}

DIRECTED_TEST(confirmation_is_not_needed_after_a_crash_without_the_observer)
{
	outdate_only_validator();
	task_sleep(HOUR);
	host_start(FOUNDER);
	await_new_block();
	EXPECT(gap_end(FOUNDER) == 0);
}

static void restore_without_observer(void)
{
	outdate_only_validator();
	EXPECT(operator_restore(FOUNDER));
	operator_replace_sign_log(FOUNDER, true);
	host_start(FOUNDER);
	task_sleep(5 * MINUTE);
	EXPECT(recovery_holds(FOUNDER->node));
	EXPECT(report_of(FOUNDER).silent_count == 1);
}

DIRECTED_TEST(confirmation_is_not_needed_if_the_observer_returns)
{
	restore_without_observer();
	host_start(hosts);
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(confirmation_gives_up_a_lost_observer)
{
	restore_without_observer();
	FOUNDER->is_forking = true;
	resume(FOUNDER, DOUBT_SIGN_LOG, RISK_ROLLBACK);
	expect_no_wait_beside_the_observer();
}

/* The observer has more abandoned blocks than the validator has new ones. */
static void roll_back_beside_the_observer(void)
{
	restore_without_observer();
	FOUNDER->is_forking = true;
	resume(FOUNDER, DOUBT_SIGN_LOG, RISK_ROLLBACK);
	await_new_block();
	EXPECT(AWAIT(!FOUNDER->node->recovery.saved.is_confirmed, MINUTE));
}

DIRECTED_TEST(a_claim_after_a_rollback_does_not_refute_the_sign_log)
{
	roll_back_beside_the_observer();

	const uint64_t end_ms = gap_end(FOUNDER);

	host_stop(FOUNDER);
	network.drops = withholds_blocks;
	host_start(hosts);
	host_start(FOUNDER);
	EXPECT(AWAIT(FOUNDER->node && recovery_evidence(FOUNDER->node) ==
					      DOUBT_PEER_AHEAD,
		     10 * SECOND));
	network.drops = NULL;
	task_sleep(MINUTE);
	await_new_block();
	EXPECT(gap_end(FOUNDER) == end_ms);
}

DIRECTED_TEST(an_abandoned_peer_is_remembered_until_it_is_wiped)
{
	roll_back_beside_the_observer();
	host_start(hosts);
	task_sleep(10 * SECOND);
	network.drops = withholds_blocks;
	restart(FOUNDER);
	task_sleep(10 * SECOND);
	EXPECT(!recovery_holds(FOUNDER->node));
	network.drops = NULL;
	host_kill(hosts);
	operator_remove_database(hosts);
	hosts->is_forking = true;
	host_start(hosts);
	EXPECT(AWAIT(FOUNDER->node->recovery.abandoned.count == 0, 2 * MINUTE));
}

DIRECTED_TEST(confirmation_replaces_the_kept_log_of_the_only_validator)
{
	outdate_only_validator();
	EXPECT(operator_restore(FOUNDER));
	FOUNDER->is_forking = true;
	host_start(FOUNDER);
	task_sleep(30 * SECOND);
	resume(FOUNDER, DOUBT_LOST_BLOCKS, RISK_ROLLBACK);
	task_sleep(10 * SECOND);
	expect_no_wait_beside_the_observer();
}

static void meet_conflict_after(uint64_t time)
{
	outdate_only_validator();
	operator_start_from_copy(FOUNDER);
	FOUNDER->is_forking = true;
	host_start(FOUNDER);
	await_new_block();
	task_sleep(time);
	host_start(hosts);
	EXPECT(AWAIT(recovery_holds(FOUNDER->node), 10 * SECOND));
	host_kill(hosts);
	restart(FOUNDER);
	task_sleep(30 * SECOND);
	EXPECT(recovery_holds(FOUNDER->node));
	EXPECT(!reports_health_row(FOUNDER, "history").ok);
	resume(FOUNDER, DOUBT_CONFLICT, RISK_ROLLBACK);
	expect_no_wait_beside_the_observer();
}

DIRECTED_TEST(confirmation_abandons_a_longer_history_of_an_observer)
{
	meet_conflict_after(0);
}

DIRECTED_TEST(confirmation_abandons_a_shorter_history_of_an_observer)
{
	meet_conflict_after(5 * MINUTE);
}

DIRECTED_TEST(conflict_is_found_after_a_lost_response)
{
	outdate_only_validator();
	operator_start_from_copy(FOUNDER);
	FOUNDER->is_forking = true;
	host_start(FOUNDER);
	await_new_block();
	task_sleep(5 * MINUTE);
	network.drops = withholds_blocks;
	host_start(hosts);
	task_sleep(20 * SECOND);
	EXPECT(report_of(FOUNDER).evidence == DOUBT_NONE);
	network.drops = NULL;
	task_sleep(40 * SECOND);
	EXPECT(report_of(FOUNDER).evidence == DOUBT_CONFLICT);
}

/* Returns the first height at which the histories differ. */
static uint64_t interrupt_search_for_branch(void)
{
	outdate_only_validator();
	operator_start_from_copy(FOUNDER);
	FOUNDER->is_forking = true;
	host_start(FOUNDER);
	EXPECT(AWAIT(FOUNDER->node, MINUTE));

	const uint64_t branch = commit_durable_height(FOUNDER->node) + 1;

	await_new_block();
	task_sleep(5 * MINUTE);
	host_start(hosts);
	while (FOUNDER->node->recovery.saved.conflict_height == 0)
		task_sleep(100);
	network.drops = withholds_blocks;
	task_sleep(8 * SECOND);
	EXPECT(FOUNDER->node->recovery.saved.conflict_height > branch);
	return branch;
}

DIRECTED_TEST(gap_covers_a_branch_that_was_not_found)
{
	const uint64_t branch = interrupt_search_for_branch();

	task_sleep(30 * SECOND);

	const struct recovery_report report = report_of(FOUNDER);

	EXPECT(strstr(report.text, "if you confirm: #1"));
	resume(FOUNDER, DOUBT_CONFLICT, RISK_ROLLBACK);

	json_auto_t *vote = rpc_client_get(FOUNDER, "proposal.get",
					   json_pack("{si}", "proposal", 1));

	EXPECT(json_object_get(vote, "reported_loss_ms"));
	EXPECT(FOUNDER->node->recovery.saved.gap_from_ms <=
	       lost_history_time_of(FOUNDER->node, branch - 1));
}

DIRECTED_TEST(confirmation_waits_for_the_branch_of_a_conflict)
{
	const uint64_t branch = interrupt_search_for_branch();

	EXPECT(report_of(FOUNDER).is_pending);
	network.drops = NULL;
	task_sleep(4 * SECOND);
	EXPECT(FOUNDER->node->recovery.saved.conflict_height == branch);
	EXPECT(FOUNDER->node->recovery.saved.common_height == branch - 1);
	EXPECT(!report_of(FOUNDER).obstacle);
}

DIRECTED_TEST(confirmation_does_not_cover_a_later_fork)
{
	meet_conflict_after(0);
	host_kill(hosts);
	operator_remove_database(hosts);
	hosts->is_forking = true;
	host_start(hosts);
	host_stop(FOUNDER);
	operator_copy_directory(FOUNDER);
	host_start(FOUNDER);
	EXPECT(AWAIT(FOUNDER->node, MINUTE));

	const uint64_t copied = commit_final_height(FOUNDER->node);

	task_sleep(3 * MINUTE);
	host_kill(hosts);
	host_kill(FOUNDER);
	operator_start_from_copy(FOUNDER);
	host_start(FOUNDER);
	task_sleep(5 * MINUTE);
	host_start(hosts);
	EXPECT(AWAIT(recovery_holds(FOUNDER->node), MINUTE));
	EXPECT(FOUNDER->node->recovery.saved.conflict_height == copied + 1);
}

DIRECTED_TEST(confirmation_abandons_blocks_from_a_clock_jump)
{
	time_servers_are_down = true;
	outdate_only_validator();
	FOUNDER->is_forking = hosts->is_forking = true;
	clock_jumps_set(24 * HOUR / MS, false);
	host_start(FOUNDER);
	host_start(hosts);
	task_sleep(2 * MINUTE);
	EXPECT(commit_durable_time_ms(hosts->node) > sim_wall_ms() + HOUR / MS);
	host_kill(FOUNDER);
	host_kill(hosts);
	clock_jumps_set(0, false);
	EXPECT(operator_restore(FOUNDER));
	operator_replace_sign_log(FOUNDER, true);
	host_start(FOUNDER);
	task_sleep(30 * SECOND);
	resume(FOUNDER, DOUBT_SIGN_LOG, RISK_ROLLBACK);
	task_sleep(5 * MINUTE);
	clock_jumps_set(48 * HOUR / MS, false);
	host_start(hosts);
	task_sleep(2 * MINUTE);
	EXPECT(!reports_health_row(hosts, "history").ok);
	EXPECT(report_of(FOUNDER).evidence == DOUBT_NONE);
}

/* The observer reports the height of abandoned blocks, and serves no proof. */
DIRECTED_TEST(unproven_height_only_delays_a_restart)
{
	restore_without_observer();
	FOUNDER->is_forking = true;
	resume(FOUNDER, DOUBT_SIGN_LOG, RISK_ROLLBACK);
	await_new_block();
	task_sleep(2 * SECOND);

	const uint64_t gap_ms = gap_end(FOUNDER);

	host_kill(FOUNDER);
	network.drops = withholds_blocks;
	host_start(hosts);
	task_sleep(2 * MINUTE);
	host_start(FOUNDER);
	task_sleep(100 * SECOND);
	EXPECT(report_of(FOUNDER).evidence == DOUBT_PEER_AHEAD);
	await_new_block();
	EXPECT(report_of(FOUNDER).evidence == DOUBT_NONE);
	EXPECT(gap_end(FOUNDER) == gap_ms);
}

DIRECTED_TEST(unproven_height_keeps_a_restored_validator_paused)
{
	connect_stalled_peer(true);
	task_sleep(5 * MINUTE);
	expect_founder_fetches_blocks();
}

static bool stalls_after_some_blocks(const struct host *from,
				     const struct host *to, uint8_t kind)
{
	return kind == WIRE_SYNC_BLOCKS && FOUNDER->node &&
	       commit_final_height(FOUNDER->node) > 20;
}

DIRECTED_TEST(partly_proven_height_keeps_an_old_copy_paused)
{
	outdate_only_validator();
	host_start(FOUNDER);
	host_start(hosts);
	EXPECT(liveness_check_finality());
	finalise(FOUNDER, 600);
	host_kill(FOUNDER);
	task_sleep(MINUTE);
	operator_start_from_copy(FOUNDER);
	network.drops = stalls_after_some_blocks;
	host_start(FOUNDER);
	task_sleep(3 * MINUTE);
	restart(FOUNDER);
	task_sleep(3 * MINUTE);
	EXPECT(commit_final_height(FOUNDER->node) > 20);
	EXPECT(recovery_holds(FOUNDER->node));
	network.drops = NULL;
	EXPECT(liveness_check_finality());
}

/* Both are configured. The backup and the copy are far behind the sign log. */
static void run_with_two_observers(void)
{
	outdate_only_validator();
	host_start(FOUNDER);
	host_start(hosts);
	host_start(hosts + 1);
	EXPECT(AWAIT(FOUNDER->node, MINUTE));
	operator_add_peer(FOUNDER, hosts + 1);
	EXPECT(liveness_check_finality());
	host_stop(FOUNDER);
	operator_copy_directory(FOUNDER);
	host_start(FOUNDER);
	EXPECT(liveness_check_finality());
	finalise(FOUNDER, 300);
	task_sleep(SECOND);
}

/* The first observer has blocks beyond the copy, and the second has more. */
static void expect_copy_waits_for_second_observer(uint64_t downtime)
{
	host_stop(hosts);
	finalise(FOUNDER, 10);
	task_sleep(SECOND);
	host_kill(FOUNDER);
	host_stop(hosts + 1);
	host_start(hosts);
	task_sleep(downtime);
	operator_start_from_copy(FOUNDER);
	host_start(FOUNDER);
	task_sleep(3 * MINUTE);
	EXPECT(recovery_holds(FOUNDER->node));
	EXPECT(report_of(FOUNDER).silent_count == 1);
	EXPECT(!report_of(FOUNDER).obstacle);
	host_start(hosts + 1);
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(outdated_copy_waits_for_all_configured_observers)
{
	run_with_two_observers();
	expect_copy_waits_for_second_observer(2 * MINUTE);
}

DIRECTED_TEST(recent_copy_waits_for_all_configured_observers)
{
	run_with_two_observers();
	task_sleep(10 * SECOND);
	host_stop(FOUNDER);
	operator_copy_directory(FOUNDER);
	host_start(FOUNDER);
	task_sleep(12 * SECOND);
	expect_copy_waits_for_second_observer(SECOND);
}

DIRECTED_TEST(one_block_beyond_the_sign_log_shows_an_outdated_copy)
{
	open_motion_alone();
	for (struct host *h = hosts; h < hosts + 2; h++) {
		host_start(h);
		operator_add_peer(FOUNDER, h);
	}
	EXPECT(liveness_check_finality());
	task_sleep(SECOND);
	host_stop(FOUNDER);
	operator_copy_directory(FOUNDER);

	const uint64_t copied = commit_durable_height(hosts->node);

	host_start(FOUNDER);
	EXPECT(AWAIT(commit_durable_height(hosts->node) > copied, MINUTE));
	EXPECT(commit_durable_height(hosts->node) == copied + 1);
	expect_copy_waits_for_second_observer(2 * MINUTE);
}

DIRECTED_TEST(intact_log_needs_only_one_of_the_configured_observers)
{
	run_with_two_observers();
	host_stop(FOUNDER);
	host_stop(hosts + 1);
	task_sleep(2 * MINUTE);
	EXPECT(operator_restore(FOUNDER));
	host_start(FOUNDER);
	EXPECT(AWAIT(FOUNDER->node, MINUTE));
	operator_add_peer(FOUNDER, hosts + 1);
	task_sleep(MINUTE);
	await_new_block();
	EXPECT(gap_end(FOUNDER) == 0);
}

static void meet_minor_validator_after(uint64_t idle, unsigned blocks)
{
	struct host *const minor = FOUNDER - 1;

	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, FOUNDERS - 2, 2);
	for (unsigned i = 0; i < 2; i++) {
		struct genesis_validator *v = &world.genesis.validators[i];

		v->weight = public_key_equal(&v->key, host_key(minor)) ? 1 : 10;
	}
	start();
	host_stop(FOUNDER);
	operator_copy_directory(FOUNDER);
	host_start(FOUNDER);
	EXPECT(liveness_check_finality());
	finalise(FOUNDER, 10);
	EACH_NODE (h)
		host_kill(h);
	operator_start_from_copy(FOUNDER);
	FOUNDER->is_forking = minor->is_forking = true;
	host_start(FOUNDER);
	task_sleep(idle);
	for (unsigned i = 0; i < blocks; i++) {
		task_sleep(SECOND);
		await_new_block();
	}
	/* A conflicting certificate can stop either node. */
	FOUNDER->may_meet_fork = minor->may_meet_fork = true;
	host_start(minor);
	task_sleep(10 * SECOND);
	host_kill(minor);
	restart(FOUNDER);
	task_sleep(30 * SECOND);
	EXPECT(FOUNDER->node);
	EXPECT(recovery_holds(FOUNDER->node));
	EXPECT(report_of(FOUNDER).evidence >= DOUBT_CONFLICT);
	resume(FOUNDER, report_of(FOUNDER).evidence, RISK_ROLLBACK);
	task_sleep(10 * SECOND);
	await_new_block();
	EXPECT(gap_end(FOUNDER) > 0);
}

DIRECTED_TEST(minor_validator_proves_a_shorter_history)
{
	meet_minor_validator_after(0, 30);
}

DIRECTED_TEST(minor_validator_proves_a_longer_history)
{
	meet_minor_validator_after(0, 2);
}

DIRECTED_TEST(minor_validator_proves_a_conflict_after_idle_blocks)
{
	meet_minor_validator_after(5 * MINUTE, 0);
}

DIRECTED_TEST(confirmation_cannot_abandon_a_running_set)
{
	grow(1, true);
	network.drops = withholds_blocks;
	init_founder_again(true);
	task_sleep(MINUTE);
	EXPECT(report_of(FOUNDER).evidence == DOUBT_LATER_SET);
	EXPECT(operator_resume(FOUNDER) == ERR_NOT_READY);
}

/* --- Epoch proofs --- */

/* The message that proves the node's epoch 1; valid until the next call. */
static struct writer first_proof(struct host *h)
{
	static uint8_t message[4096];
	struct admin_bytes proof;
	struct writer w;

	EXPECT(host_enter(h));
	MUST(backend_epoch_proof(h->node, 1, &proof));
	host_leave();
	writer_init(&w, message, sizeof(message));
	write_blob(&w, proof.data, proof.size);
	free(proof.data);
	EXPECT(!w.bad);
	return w;
}

/* A stranger delivers it, because the node's other links may be blocked. */
static void deliver(const struct host *h, const uint8_t *message, size_t size)
{
	network_send_proof(&hosts[NODES], h, (struct bytes){message, size});
	task_sleep(10 * MS);
}

static void cut_off(const struct host *h)
{
	EACH_NODE (other)
		network_block(h, other);
}

DIRECTED_TEST(only_an_intact_epoch_proof_counts)
{
	grow(1, true);
	cut_off(FOUNDER);
	init_founder_again(false);

	const struct writer proof = first_proof(hosts);

	for (size_t i = 0; i < proof.size; i++) {
		deliver(FOUNDER, proof.data, i);
		proof.data[i] ^= 1;
		deliver(FOUNDER, proof.data, proof.size);
		deliver(hosts, proof.data, proof.size);
		proof.data[i] ^= 1;
		REQUIRE(!later_epoch_is_proven(FOUNDER->node) &&
				!later_epoch_is_proven(hosts->node),
			"agreement: byte %zu of an epoch proof is not verified",
			i);
	}
	deliver(FOUNDER, proof.data, proof.size);
	EXPECT(later_epoch_is_proven(FOUNDER->node));
}

DIRECTED_TEST(an_epoch_proof_survives_a_power_loss)
{
	grow(1, true);
	cut_off(FOUNDER);
	init_founder_again(true);

	const struct writer proof = first_proof(hosts);

	deliver(FOUNDER, proof.data, proof.size);
	host_cut_power(FOUNDER);
	host_start(FOUNDER);
	expect_founder_waits();
	expect_founder_validates();
}

DIRECTED_TEST(confirmation_abandons_a_later_set_permanently)
{
	grow(1, true);
	cut_off(FOUNDER);
	init_founder_again(true);

	const struct writer proof = first_proof(hosts);

	deliver(FOUNDER, proof.data, proof.size);
	task_sleep(MINUTE);
	EXPECT(commit_final_height(FOUNDER->node) == 0);
	FOUNDER->is_forking = true;
	resume(FOUNDER, DOUBT_LATER_SET, RISK_ROLLBACK);
	task_sleep(10 * SECOND);
	restart(FOUNDER);
	await_new_block();
	deliver(FOUNDER, proof.data, proof.size);
	await_new_block();
	EXPECT(gap_end(FOUNDER) > 0);
}

/* The proof arrives between the confirmation and the first signature. */
DIRECTED_TEST(confirmation_does_not_cover_a_later_set)
{
	grow(1, true);
	host_kill(&hosts[1]);
	cut_off(FOUNDER);
	init_founder_again(false);
	task_sleep(30 * SECOND + 500 * MS);

	const struct writer proof = first_proof(hosts);

	resume(FOUNDER, DOUBT_SIGN_LOG, RISK_ROLLBACK);
	deliver(FOUNDER, proof.data, proof.size);
	network_heal();
	task_sleep(MINUTE);
	EXPECT(FOUNDER->node->voters.count == FOUNDERS);
	EXPECT(report_of(FOUNDER).evidence == DOUBT_SIGN_LOG);
	EXPECT(report_of(FOUNDER).silent_count == 1);
}

/* Submit a sibling of the founder's last block, finalised with its key. */
static void submit_sibling(bool ends_epoch)
{
	struct node *n = FOUNDER->node;
	uint8_t header[BLOCK_HEADER_BYTES], proof[CERTIFICATE_BYTES_MAX];
	uint8_t statement[STATEMENT_BYTES];
	struct wire_sync_block block = {.header = {header, sizeof(header)}};
	struct wire_sync_blocks m = {.blocks = &block, .count = 1};
	struct signature signature;
	struct certificate c = {.count = 1, .signatures = &signature};
	struct block_header h;
	struct writer w;

	EXPECT(host_enter(FOUNDER));
	MUST(blockstore_header(n->store, &h, commit_durable_height(n)));
	h.time_ms++;
	h.set_change.b[0] = ends_epoch;
	writer_init(&w, header, sizeof(header));
	block_header_write(&w, &h);
	c.what = (struct statement){
		.kind = VOTE_FINALIZE, .epoch = h.epoch, .view = h.view};
	block_digest(&c.what.digest, &n->genesis_hash, &h);
	statement_bytes(statement, &n->genesis_hash, &c.what);
	sign_message(&signature, FOUNDER->key, statement, sizeof(statement));
	voter_set_add(&c.voters, n->me);
	writer_init(&w, proof, sizeof(proof));
	certificate_write(&w, &c);
	m.certificate = (struct bytes){proof, w.size};
	network_send(network_of(hosts), FOUNDERS - 1,
		     wire_kind_class(WIRE_SYNC_BLOCKS), WIRE_SYNC_BLOCKS,
		     wire_encode_sync_blocks(node_arena(n, 4096), &m));
	host_leave();
	task_sleep(SECOND);
}

/* Epoch proofs publish such blocks, although the network has discarded them. */
DIRECTED_TEST(discarded_block_after_an_epoch_is_no_conflict)
{
	world_plan_founders(PRESET_NONE, PROTOCOL_VERSION, FOUNDERS - 1, 1);
	start();
	task_sleep(SECOND);
	submit_sibling(true);
	EXPECT(report_of(FOUNDER).evidence == DOUBT_NONE);
	submit_sibling(false);
	EXPECT(report_of(FOUNDER).evidence == DOUBT_CONFLICT);
}

static bool leaves_only_blocks(const struct host *from, const struct host *to,
			       uint8_t kind)
{
	return to == FOUNDER && kind != WIRE_PROPOSAL && kind != WIRE_BATCH;
}

DIRECTED_TEST(an_epoch_proof_finalises_the_last_block)
{
	plan_with(PROTOCOL_VERSION, FOUNDERS + 1);
	start();
	network.drops = leaves_only_blocks;
	leave(&hosts[FOUNDERS]);
	task_sleep(SECOND);
	cut_off(FOUNDER);
	EXPECT(FOUNDER->node->voters.epoch == 0);

	const struct writer proof = first_proof(hosts);

	deliver(FOUNDER, proof.data, proof.size);
	EXPECT(AWAIT(FOUNDER->node->voters.epoch == 1, 10 * SECOND));
}

/* --- A false confirmation on an unreachable node --- */

static void fork_founder(bool is_private)
{
	grow(1, is_private);
	cut_off(FOUNDER);
	FOUNDER->is_forking = true;
	init_founder_again(true);
	EXPECT(AWAIT(commit_final_height(FOUNDER->node) > 1, MINUTE));
}

static void expect_fork_ends(void)
{
	network_heal();
	EXPECT(AWAIT(FOUNDER->exit_error == ERR_OTHER_HISTORY, 10 * SECOND));
	cut_off(FOUNDER);
	EXPECT(!AWAIT(FOUNDER->node, 10 * SECOND));
	host_kill(FOUNDER);
	EXPECT(liveness_check_finality());

	FOUNDER->is_forking = false;
	operator_replace_machine(FOUNDER);
	world_install(FOUNDER);
	operator_join(FOUNDER, host_bit(hosts), false);
	operator_replace_sign_log(FOUNDER, true);
	host_start(FOUNDER);
	expect_founder_validates();
}

static void change_validators_of_fork(void)
{
	const struct action action = {
		.kind = ACTION_VALIDATORS,
		.validators = {.key = *host_key(FOUNDER), .weight = 2}};
	const struct payload motion = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_CONSTITUTIONAL,
			   .title = {(const uint8_t *)"Weight", 6},
			   .actions = {&action, 1}},
	};
	const struct ballot ballot = {1, CHOICE_FOR};
	const struct payload vote = {.kind = PAYLOAD_VOTE,
				     .vote = {&ballot, 1}};

	clients_send(FOUNDER, world.probe_key, &motion, ADMIN_WAIT_FINALIZED,
		     HOUR);
	task_sleep(2 * SECOND);
	clients_send(FOUNDER, world.probe_key, &vote, ADMIN_WAIT_FINALIZED,
		     HOUR);
	EXPECT(AWAIT(FOUNDER->node->voters.epoch == 1, MINUTE));
	task_sleep(SECOND);
}

DIRECTED_TEST(private_fork_stops_on_proof)
{
	fork_founder(true);
	expect_fork_ends();
}

DIRECTED_TEST(private_fork_with_its_own_epoch_stops_on_proof)
{
	fork_founder(true);
	change_validators_of_fork();
	expect_fork_ends();
}

DIRECTED_TEST(public_fork_stops_on_proof)
{
	fork_founder(false);
	expect_fork_ends();
}

DIRECTED_TEST(public_fork_with_its_own_epoch_stops_on_proof)
{
	fork_founder(false);
	change_validators_of_fork();
	expect_fork_ends();
}

DIRECTED_TEST(longer_public_fork_stops_on_proof)
{
	fork_founder(false);
	change_validators_of_fork();
	while (commit_final_height(FOUNDER->node) < oracle.height + 8) {
		clients_probe(FOUNDER);
		task_sleep(200 * MS);
	}
	expect_fork_ends();
}

DIRECTED_TEST(a_founders_other_epoch_does_not_stop_the_network)
{
	fork_founder(true);
	change_validators_of_fork();

	const struct writer proof = first_proof(FOUNDER);

	host_kill(FOUNDER);
	for (struct host *h = hosts; h < FOUNDER; h++)
		deliver(h, proof.data, proof.size);
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(node_with_a_proof_downloads_no_fork)
{
	struct host *const wiped = &hosts[2];

	fork_founder(false);
	change_validators_of_fork();
	host_kill(wiped);
	operator_remove_database(wiped);
	MUST(signed_epochs_remove(wiped->name, NULL));
	cut_off(wiped);
	host_start(wiped);
	EXPECT(AWAIT(wiped->node, MINUTE));

	const struct writer proof = first_proof(hosts);

	deliver(wiped, proof.data, proof.size);
	network_heal();
	cut_off(&hosts[0]);
	cut_off(&hosts[1]);
	task_sleep(30 * SECOND);
	EXPECT(net_peer_is_up(wiped->node->net, host_key(FOUNDER)));
	EXPECT(commit_final_height(wiped->node) == 0);
}
