/* Validators that return with their old data after a rollback. */
#include "governance/authority/gap.h"
#include "node/epoch/later_epoch.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/resume.h"
#include "tests/nodesim/returns.h"
#include "tests/nodesim/rpc_client.h"

#include <stdlib.h>
#include <string.h>

#define ABSENT (&hosts[FOUNDERS - 1])

/* Without heartbeats, this needs transactions. Otherwise it sends none, because
 * many lost nonces would block the account. */
static void make_blocks(uint64_t count)
{
	for (const uint64_t end = oracle.height + count; oracle.height < end;) {
		const uint64_t height = oracle.height;

		if (oracle.heartbeat_ms == 0)
			clients_probe(hosts);
		EXPECT(AWAIT(oracle.height != height, LIVENESS_LIMIT));
	}
}

static void start_with(uint32_t protocol, unsigned validators)
{
	plan_with(protocol, validators);
	world_set("consensus.heartbeat_ms", 1000);
	start();
}

static void back_up(void)
{
	make_blocks(2);
	host_stop(hosts);
	EXPECT(operator_back_up(hosts));
	host_start(hosts);
	EXPECT(liveness_check_finality());
}

/* For a network without heartbeats. After a rollback, the first view is
 * nullified, and the first validator then proposes the marked block. */
static void back_up_before_leading(void)
{
	const struct node *n = hosts->node;

	task_sleep(20 * SECOND);
	while (electorate_leader(&n->voters,
				 consensus_view(n->consensus) + 1) != n->me) {
		make_blocks(1);
		task_sleep(20 * SECOND);
	}
	host_stop(hosts);
	EXPECT(operator_back_up(hosts));
	host_start(hosts);
	task_sleep(10 * SECOND);
}

static void start_and_back_up(uint32_t protocol, unsigned validators)
{
	start_with(protocol, validators);
	back_up();
}

/* Steps 1 to 4 of the procedure, on all validators that are not `absent`. */
static void restore(unsigned validators, unsigned absent)
{
	EACH_NODE (h)
		host_cut_power(h);
	oracle.lost.height = 0;
	oracle.may_lose_from = operator_backup_height(hosts) + 1;
	task_sleep(MINUTE);
	for (struct host *h = hosts; h < hosts + validators; h++) {
		if (absent & host_bit(h))
			continue;
		operator_restore_from(h, hosts);
		operator_replace_sign_log(h, false);
		host_start(h);
	}
	task_sleep(RESUME_PATIENCE);
}

static void confirm(struct host *h)
{
	EXPECT(resume_report(h).risk == RISK_ROLLBACK);
	MUST(operator_resume(h));
	h->confirmations++;
}

static bool delays_third(const struct host *from, const struct host *to,
			 uint8_t kind)
{
	if (kind == WIRE_PROPOSAL)
		return to == &hosts[2];
	return from == &hosts[2] &&
	       (kind == WIRE_VOTE || kind == WIRE_CERTIFICATE);
}

/* Only the first two validators have voted for the marked block when the absent
 * validator returns. */
static void return_during_notarization(void)
{
	confirm(&hosts[2]);
	task_sleep(5 * SECOND);
	network.drops = delays_third;
	confirm(hosts);
	confirm(&hosts[1]);
	task_sleep(5 * SECOND);
	EXPECT(consensus_last_supported(hosts[1].node->consensus) &&
	       !consensus_last_supported(hosts[2].node->consensus));
	returns_schedule(ABSENT, 0);
	task_sleep(10 * SECOND);
	network.drops = NULL;
	EXPECT(resume_network(RISK_ROLLBACK, NULL));
	EXPECT(!returns_check(ABSENT) && oracle.lost.height == 0);
}

static void finish_rollback(void)
{
	EXPECT(resume_network(RISK_ROLLBACK, NULL) &&
	       liveness_check_finality());
	EXPECT(oracle.lost.height > 0);
	clients_repeat_lost_probes(hosts);
}

static uint64_t reported_start_ms(struct host *h)
{
	json_auto_t *status = rpc_client_get(h, "node.status", json_object());

	return json_get_number(status, "lost_from_ms");
}

static void expect_unharmed(unsigned validators)
{
	EXPECT(oracle.validators.count == validators && oracle.evidence == 0);
	EACH_NODE (h)
		EXPECT(!h->is_enabled ||
		       resume_report(h).evidence == DOUBT_NONE);
}

/* The new history has `earlier` blocks at the return, and then passes the end
 * of the abandoned history while the validator is still running. */
static void return_after_rollback(uint32_t protocol, uint64_t lost,
				  uint64_t earlier)
{
	start_and_back_up(protocol, FOUNDERS);
	make_blocks(lost);
	restore(FOUNDERS, host_bit(ABSENT));
	finish_rollback();
	make_blocks(earlier);
	returns_schedule(ABSENT, 0);
	task_sleep(5 * SECOND);
	make_blocks(lost);
	EXPECT(strstr(reports_health_row(hosts, "history").text,
		      RECOVERY_REJOIN));
	EXPECT(reports_health_row(hosts, "history").ok);
	EXPECT(returns_check(ABSENT));
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_at_views_that_were_just_reused)
{
	return_after_rollback(PROTOCOL_VERSION, 20, 0);
}

DIRECTED_TEST(return_within_the_window_of_views)
{
	return_after_rollback(PROTOCOL_VERSION, 100, 0);
}

DIRECTED_TEST(return_from_beyond_the_window_of_views)
{
	return_after_rollback(PROTOCOL_VERSION, CONSENSUS_DEFAULT_WINDOW + 128,
			      0);
}

DIRECTED_TEST(return_to_a_longer_history)
{
	return_after_rollback(PROTOCOL_VERSION, 10, 200);
}

DIRECTED_TEST(return_before_protocol_version_11)
{
	return_after_rollback(PROTOCOL_HISTORY_GAPS - 1, 40, 0);
}

DIRECTED_TEST(return_to_validators_that_restart)
{
	start_and_back_up(PROTOCOL_VERSION, FOUNDERS);
	make_blocks(60);
	restore(FOUNDERS, host_bit(ABSENT));
	finish_rollback();
	for (struct host *h = hosts; h < ABSENT; h++)
		host_kill(h);
	returns_schedule(ABSENT, 0);
	for (struct host *h = hosts; h < ABSENT; h++) {
		task_sleep(10 * SECOND);
		host_start(h);
	}
	EXPECT(returns_check(ABSENT));
	expect_unharmed(FOUNDERS);
}

static bool hides_checkpoints(const struct host *from, const struct host *to,
			      uint8_t kind)
{
	return to == ABSENT &&
	       (kind == WIRE_CHECKPOINT_VOTE || kind == WIRE_CHECKPOINT);
}

/* Any admitted peer could send it, for example one that syncs from the genesis.
 * Returns false if the new history has no checkpoint at that height. */
static bool deliver_certificate(uint64_t height)
{
	const struct store_key key = key_checkpoint(height);
	struct node *n = host_enter(hosts);
	const struct public_key sender = *secret_key_public(n->key);
	uint8_t *raw = NULL;
	size_t size = 0;
	const bool exists = !blockstore_get(n->store, &key, &raw, &size);

	host_leave();
	if (exists && (n = host_enter(ABSENT))) {
		checkpoints_on_certificate(n, &sender,
					   (struct bytes){raw, size});
		host_leave();
	}
	free(raw);
	return exists;
}

/* The node lacks the certificates of its abandoned checkpoints. */
DIRECTED_TEST(return_meets_other_checkpoints_without_exiting)
{
	plan();
	world_set("checkpoint.blocks", 1);
	start();
	back_up();

	const uint64_t first = oracle.height + 1;
	unsigned delivered = 0;

	network.drops = hides_checkpoints;
	for (unsigned i = 0; i < 4; i++)
		finalise(hosts, 1);
	task_sleep(100 * MS);

	const uint64_t last = oracle.height;

	restore(FOUNDERS, host_bit(ABSENT));
	finish_rollback();
	while (oracle.height <= last)
		finalise(hosts, 1);
	returns_schedule(ABSENT, 0);
	task_sleep(20 * SECOND);
	for (uint64_t height = first; height <= last; height++)
		delivered += deliver_certificate(height);
	task_sleep(SECOND);
	EXPECT(delivered > 0 && ABSENT->node);
	network.drops = NULL;
	EXPECT(returns_check(ABSENT));
	expect_unharmed(FOUNDERS);
}

/* The operator skips the step that replaces the sign log, while the new history
 * is still short. */
static void return_with_old_log(uint64_t lost, bool is_full)
{
	start_and_back_up(PROTOCOL_VERSION, FOUNDERS);
	for (const uint64_t end = oracle.height + lost; oracle.height < end;)
		finalise(hosts, 1);
	restore(FOUNDERS, host_bit(ABSENT));
	finish_rollback();
	operator_wipe(ABSENT, is_full);
	returns_schedule(ABSENT, 0);
	make_blocks(lost + 20);
	returns_check(ABSENT);
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_after_a_full_wipe_with_the_old_sign_log)
{
	return_with_old_log(60, true);
}

DIRECTED_TEST(return_after_state_sync_with_the_old_sign_log)
{
	return_with_old_log(60, false);
}

/* --- Before the marked block --- */

static uint64_t prepare_confirmations(uint32_t protocol)
{
	start_and_back_up(protocol, FOUNDERS);
	make_blocks(30);
	task_sleep(100 * MS);
	restore(FOUNDERS, host_bit(ABSENT));
	return oracle.height;
}

/* Without a quorum of confirmations, no new block exists yet. */
static void return_after_confirmations(unsigned count)
{
	const uint64_t height = prepare_confirmations(PROTOCOL_VERSION);

	for (unsigned i = 0; i < count; i++)
		confirm(&hosts[i]);
	task_sleep(10 * SECOND);
	returns_schedule(ABSENT, 0);
	EXPECT(!returns_check(ABSENT));
	EXPECT(oracle.lost.height == 0 && oracle.height > height);
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_before_any_confirmation_loses_no_block)
{
	return_after_confirmations(0);
}

DIRECTED_TEST(return_after_one_confirmation_loses_no_block)
{
	return_after_confirmations(1);
}

DIRECTED_TEST(return_after_two_confirmations_loses_no_block)
{
	return_after_confirmations(2);
}

/* The returning validator and the one that has not voted have no more than
 * f of the weight, and the others are no quorum without the second absentee. */
DIRECTED_TEST(return_of_one_of_two_absent_validators_splits_nobody)
{
	static const uint64_t WEIGHTS[] = {2, 2, 1, 1, 1};

	plan_with(PROTOCOL_VERSION, COUNT(WEIGHTS));
	for (unsigned i = 0; i < COUNT(WEIGHTS); i++) {
		struct genesis_validator *v = &world.genesis.validators[i];

		v->weight = WEIGHTS[host_with_key(&v->key) - hosts];
	}
	world_set("consensus.heartbeat_ms", 0);
	start();
	back_up_before_leading();
	make_blocks(10);
	task_sleep(SECOND);
	restore(COUNT(WEIGHTS), host_bit(ABSENT) | host_bit(ABSENT + 1));
	return_during_notarization();
	expect_unharmed(COUNT(WEIGHTS));
}

static const struct host *informed;

/* Only one validator learns that the marked block is finalised. */
static bool hides_finalization(const struct host *from, const struct host *to,
			       uint8_t kind)
{
	const struct consensus *c = from->node->consensus;

	if (from >= ABSENT || to == ABSENT || to == informed)
		return false;
	return (kind == WIRE_VOTE || kind == WIRE_CERTIFICATE ||
		kind == WIRE_SYNC_BLOCKS || kind == WIRE_PROPOSAL) &&
	       (oracle.lost.height > 0 ||
		consensus_last_own_finalize(c) > consensus_root(c)->view);
}

static void return_during_finalization(uint32_t protocol)
{
	prepare_confirmations(protocol);
	informed = hosts;
	network.drops = hides_finalization;
	for (struct host *h = hosts; h < ABSENT; h++)
		confirm(h);
	EXPECT(AWAIT(oracle.lost.height > 0, MINUTE));
	EXPECT(commit_final_height(hosts[1].node) < oracle.lost.height);
	returns_schedule(ABSENT, 0);
	task_sleep(20 * SECOND);
	EXPECT(commit_final_height(hosts[1].node) < oracle.lost.height);
	network.drops = NULL;
	EXPECT(returns_check(ABSENT));
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_while_the_marked_block_is_finalised)
{
	return_during_finalization(PROTOCOL_VERSION);
}

DIRECTED_TEST(return_while_an_unmarked_block_is_finalised)
{
	return_during_finalization(PROTOCOL_HISTORY_GAPS - 1);
}

/* --- Epochs, and repeated rollbacks --- */

static void return_from_epoch(bool is_repeated)
{
	struct host *leaver = &hosts[FOUNDERS];

	start_and_back_up(PROTOCOL_VERSION, FOUNDERS + 1);
	leave(leaver);
	make_blocks(40);
	restore(FOUNDERS + 1, host_bit(ABSENT));
	finish_rollback();
	if (is_repeated)
		leave(leaver);
	returns_schedule(ABSENT, 0);
	make_blocks(60);
	/* A node without data must not meet the abandoned epoch. */
	operator_wipe(&hosts[NODES - 1], false);
	host_start(&hosts[NODES - 1]);
	EXPECT(returns_check(ABSENT));
	expect_unharmed(FOUNDERS + !is_repeated);
}

DIRECTED_TEST(return_stays_outvoted_when_the_set_changes)
{
	start_and_back_up(PROTOCOL_VERSION, FOUNDERS + 1);
	make_blocks(2);
	restore(FOUNDERS + 1, host_bit(ABSENT));
	finish_rollback();
	make_blocks(20);
	returns_schedule(ABSENT, 0);
	EXPECT(AWAIT(ABSENT->node && ABSENT->node->recovery.is_outvoted,
		     MINUTE));
	leave(&hosts[FOUNDERS]);
	EXPECT(AWAIT(ABSENT->node && later_epoch_is_proven(ABSENT->node),
		     MINUTE));
	EXPECT(!AWAIT(ABSENT->node && !ABSENT->node->recovery.is_outvoted,
		      MINUTE));
	EXPECT(returns_check(ABSENT));
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_from_an_abandoned_epoch)
{
	return_from_epoch(false);
}

DIRECTED_TEST(return_from_an_epoch_that_both_histories_have)
{
	return_from_epoch(true);
}

/* Any of these messages could reveal the old votes of the third validator.
 * Without proposals, no new block ends its doubt. */
static bool hides_votes_of_third(const struct host *from, const struct host *to,
				 uint8_t kind)
{
	return kind == WIRE_PROPOSAL ||
	       (to == &hosts[2] &&
		(kind == WIRE_RECORDS || kind == WIRE_CERTIFICATE ||
		 kind == WIRE_VOTE));
}

/* One restored validator has recovered its votes from the others, which is no
 * quorum for a new block. Its key has also signed in the epoch that returns. */
static void return_with_lost_epoch(bool restarts)
{
	start_and_back_up(PROTOCOL_VERSION, FOUNDERS + 1);
	make_blocks(20);
	leave(&hosts[FOUNDERS]);
	make_blocks(20);
	restore(FOUNDERS + 1, host_bit(ABSENT));
	confirm(&hosts[2]);
	task_sleep(10 * SECOND);
	EXPECT(resume_report(&hosts[2]).evidence == DOUBT_NONE);
	network.drops = hides_votes_of_third;
	if (restarts) {
		host_stop(&hosts[2]);
		host_start(&hosts[2]);
		task_sleep(10 * SECOND);
	}
	returns_schedule(ABSENT, 0);
	task_sleep(10 * SECOND);
	EXPECT(hosts[2].node && hosts[2].node->voters.epoch == 1);
	EXPECT(resume_report(&hosts[2]).evidence == DOUBT_SIGN_LOG);
	EXPECT(hosts[2].node->recovery.saved.replaces_log);
	if (restarts) {
		host_cut_power(&hosts[2]);
		host_start(&hosts[2]);
		task_sleep(SECOND);
	}
	/* A further lost epoch would need a recovery too. */
	EXPECT(hosts[2].node->recovery.returned_until_ms > 0);
	network.drops = NULL;
	EXPECT(!returns_check(ABSENT) && oracle.lost.height == 0);
	EXPECT(!hosts[2].node->recovery.saved.replaces_log);
	host_stop(&hosts[2]);
	host_start(&hosts[2]);
	task_sleep(SECOND);
	EXPECT(hosts[2].node->recovery.returned_until_ms == 0);
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_with_a_lost_epoch_repeats_the_recovery)
{
	return_with_lost_epoch(false);
}

DIRECTED_TEST(return_with_a_lost_epoch_repeats_the_recovery_across_restarts)
{
	return_with_lost_epoch(true);
}

/* One validator misses both rollbacks, or only the second. */
static void return_after_two_rollbacks(bool has_seen_first)
{
	start_and_back_up(PROTOCOL_VERSION, FOUNDERS);
	make_blocks(30);
	restore(FOUNDERS, has_seen_first ? 0 : host_bit(ABSENT));
	finish_rollback();
	make_blocks(30);
	restore(FOUNDERS, host_bit(ABSENT));
	finish_rollback();
	returns_schedule(ABSENT, 0);
	make_blocks(60);
	EXPECT(returns_check(ABSENT));
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_after_two_rollbacks_to_one_backup)
{
	return_after_two_rollbacks(false);
}

DIRECTED_TEST(return_from_the_first_of_two_rollbacks)
{
	return_after_two_rollbacks(true);
}

/* --- Lost disks --- */

static void lose_disk(struct host *h)
{
	operator_remove_database(h);
	operator_replace_sign_log(h, false);
	host_start(h);
}

/* The first validator confirms nothing, because its data is intact. */
static void return_after_lost_disks(uint32_t protocol)
{
	plan_with(protocol, FOUNDERS);
	start();
	EACH_NODE (h) {
		if (h == hosts || h > ABSENT)
			host_stop(h);
	}
	task_sleep(SECOND);
	finalise(&hosts[1], 5);
	EACH_NODE (h)
		host_kill(h);
	host_start(hosts);
	EXPECT(AWAIT(hosts->node, MINUTE));
	oracle.may_lose_from = commit_durable_height(hosts->node) + 1;
	lose_disk(&hosts[1]);
	lose_disk(&hosts[2]);
	task_sleep(RESUME_PATIENCE);
	EXPECT(strstr(resume_report(hosts).text, "run this command there"));
	finish_rollback();
	EXPECT(reported_start_ms(hosts) > 0);
	returns_schedule(ABSENT, 0);
	EXPECT(returns_check(ABSENT));
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_after_two_lost_disks)
{
	return_after_lost_disks(PROTOCOL_VERSION);
}

DIRECTED_TEST(return_after_two_lost_disks_before_protocol_version_11)
{
	return_after_lost_disks(PROTOCOL_HISTORY_GAPS - 1);
}

/* --- Abandoned votes without an abandoned block --- */

/* A validator sends its FINALIZE vote before it supports the next block. */
static bool drops_finalize_votes(const struct host *from, const struct host *to,
				 uint8_t kind)
{
	const struct consensus *c = from->node->consensus;
	const struct block_header *last = consensus_last_supported(c);

	return kind == WIRE_VOTE && last && last->view < consensus_view(c);
}

/* Blocks are notarized after the backup, but none is finalised. */
static void restore_after_notarizations(void)
{
	plan();
	world_set("consensus.heartbeat_ms", 0);
	start();
	back_up_before_leading();

	const uint64_t view = consensus_view(ABSENT->node->consensus);

	network.drops = drops_finalize_votes;
	for (unsigned i = 0; i < 12; i++) {
		clients_probe(hosts);
		task_sleep(100 * MS);
	}
	EXPECT(consensus_view(ABSENT->node->consensus) > view + 8 &&
	       oracle.height == operator_backup_height(hosts));
	EACH_NODE (h)
		host_kill(h);
	network.drops = NULL;
	restore(FOUNDERS, host_bit(ABSENT));
}

DIRECTED_TEST(return_with_abandoned_certificates_only)
{
	restore_after_notarizations();
	EXPECT(resume_network(RISK_ROLLBACK, NULL) && oracle.height > 0);
	returns_schedule(ABSENT, 0);
	task_sleep(20 * SECOND);
	make_blocks(20);
	EXPECT(!returns_check(ABSENT));
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_with_certificates_that_contradict_new_votes)
{
	restore_after_notarizations();

	return_during_notarization();
	expect_unharmed(FOUNDERS);
}

/* --- Snapshots of machines, without a confirmation --- */

static void return_to_snapshots(uint64_t blocks_before_return)
{
	start_with(PROTOCOL_VERSION, FOUNDERS);
	for (struct host *h = hosts; h < ABSENT; h++)
		host_stop(h);
	for (struct host *h = hosts; h < ABSENT; h++) {
		operator_copy_directory(h);
		host_start(h);
	}
	oracle.may_lose_from = 1;
	EXPECT(liveness_check_finality());
	make_blocks(20);
	EACH_NODE (h)
		host_kill(h);
	for (struct host *h = hosts; h < ABSENT; h++) {
		operator_start_from_copy(h);
		oracle_forget_statements(h);
		host_start(h);
	}
	EXPECT(liveness_check_finality());
	make_blocks(blocks_before_return);
	returns_schedule(ABSENT, 0);
	task_sleep(MINUTE);

	unsigned doubting = 0;

	for (struct host *h = hosts; h < ABSENT; h++) {
		if (resume_report(h).evidence != DOUBT_CONFLICT)
			continue;
		EXPECT(!reports_health_row(h, "history").ok &&
		       recovery_holds(h->node));
		confirm(h);
		EXPECT(reported_start_ms(h) > 0);
		doubting++;
	}
	make_blocks(30);
	EXPECT(doubting >= 2 && returns_check(ABSENT));
	expect_unharmed(FOUNDERS);
}

DIRECTED_TEST(return_proves_blocks_that_snapshots_have_lost)
{
	return_to_snapshots(160);
}

DIRECTED_TEST(return_soon_after_snapshots_removes_nobody)
{
	return_to_snapshots(0);
}

/* --- The reported gap --- */

/* Returns whether the start of the first gap is still reported. */
static bool reports_first_of_two_gaps(uint32_t protocol, uint64_t pause)
{
	start_and_back_up(protocol, FOUNDERS);
	restore(FOUNDERS, 0);
	finish_rollback();

	const uint64_t first_ms = reported_start_ms(hosts);

	EACH_NODE (h)
		host_kill(h);
	task_sleep(pause);
	for (struct host *h = hosts; h <= ABSENT; h++)
		host_start(h);
	back_up();
	restore(FOUNDERS, 0);
	finish_rollback();
	restart(hosts);
	EXPECT(liveness_check_finality());
	EXPECT(first_ms > 0 && reported_start_ms(hosts) >= first_ms);
	return reported_start_ms(hosts) == first_ms;
}

DIRECTED_TEST(a_second_gap_keeps_the_start_of_the_first)
{
	EXPECT(reports_first_of_two_gaps(PROTOCOL_VERSION, 0));
}

DIRECTED_TEST(a_second_unrecorded_gap_keeps_the_start_of_the_first)
{
	EXPECT(reports_first_of_two_gaps(PROTOCOL_HISTORY_GAPS - 1, 0));
}

DIRECTED_TEST(a_gap_after_the_notice_of_the_first_is_reported_alone)
{
	EXPECT(!reports_first_of_two_gaps(PROTOCOL_VERSION, HOUR * 24 * 15));
}

/* --- The stop of the returning node --- */

DIRECTED_TEST(return_to_a_single_validator_stops_nobody)
{
	start_and_back_up(PROTOCOL_VERSION, FOUNDERS);
	make_blocks(20);
	restore(FOUNDERS, host_bit(ABSENT));
	finish_rollback();
	operator_wipe(&hosts[FOUNDERS], true);
	host_start(&hosts[FOUNDERS]);
	network_block(ABSENT, &hosts[1]);
	network_block(ABSENT, &hosts[2]);
	returns_schedule(ABSENT, 0);
	task_sleep(MINUTE);
	EXPECT(quarantine_conflict(ABSENT->node, host_key(hosts)) > 0);
	EXPECT(!recovery_holds(ABSENT->node) && !recovery_holds(hosts->node));
	network_heal();
	EXPECT(returns_check(ABSENT));
}
