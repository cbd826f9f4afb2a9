/* Directed tests of restarts, downtimes and lost data. */
#include "tests/nodesim/directed.h"

#include "base/clock.h"
#include "db/deferred_votes.h"
#include "db/join_stage.h"
#include "node/commit/repacker.h"
#include "node/sync/snapshots.h"
#include "tests/nodesim/disk.h"

DIRECTED_TEST(a_former_validator_starts_with_an_expired_batch)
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

DIRECTED_TEST(tokens_sign_a_checkpoint_after_a_restart)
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

DIRECTED_TEST(a_stopping_node_leaves_the_outcome_unknown)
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

DIRECTED_TEST(an_observer_catches_up_after_two_hours)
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

DIRECTED_TEST(twins_are_excluded)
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

static bool withholds_checkpoints(const struct host *from,
				  const struct host *to, uint8_t kind)
{
	return to == hosts &&
	       (kind == WIRE_CHECKPOINT || kind == WIRE_CHECKPOINT_VOTE);
}

DIRECTED_TEST(an_archive_gets_the_last_certificate_before_a_long_halt)
{
	plan();
	for (unsigned i = 1; i < NODES; i++)
		host_configure(&hosts[i], "keep", "60s");
	start();
	network.drops = withholds_checkpoints;
	finalise(hosts, 4);
	task_sleep(3 * SECOND);
	sim.now += HOUR;
	finalise(hosts, 8);
	network.drops = NULL;
	liveness_check_checkpoints();
	EXPECT(AWAIT(commit_base(hosts[1].node) > 0, LIVENESS_LIMIT));
}

static const struct host *only_source;

static bool withholds_certificates_of_others(const struct host *from,
					     const struct host *to,
					     uint8_t kind)
{
	return to == hosts && kind == WIRE_CHECKPOINT && from != only_source;
}

/* One pass over the missing certificates asks only three of the four peers. The
 * last checkpoint is requested in another way, so a later one follows. */
DIRECTED_TEST(a_missing_certificate_is_requested_from_every_peer)
{
	plan();
	world_set("consensus.heartbeat_ms", 0);
	start();
	host_kill(&hosts[NODES - 1]);
	for (unsigned i = 1; i < NODES - 1; i++) {
		task_sleep(MINUTE);
		network.drops = withholds_checkpoints;
		finalise(&hosts[1], 1);
		task_sleep(10 * SECOND);
		only_source = NULL;
		network.drops = withholds_certificates_of_others;
		finalise(&hosts[1], 1);
		task_sleep(10 * SECOND);
		restart(hosts);
		only_source = &hosts[i];
		liveness_check_checkpoints();
	}
}

static bool withholds_checkpoints_of_n2(const struct host *from,
					const struct host *to, uint8_t kind)
{
	return from == &hosts[2] &&
	       (kind == WIRE_CHECKPOINT || kind == WIRE_CHECKPOINT_VOTE);
}

static bool withholds_checkpoints_and_votes(const struct host *from,
					    const struct host *to, uint8_t kind)
{
	return withholds_checkpoints_of_n2(from, to, kind) ||
	       (to == &hosts[2] && kind == WIRE_CHECKPOINT_VOTE);
}

static bool withholds_requests(const struct host *from, const struct host *to,
			       uint8_t kind)
{
	return kind == WIRE_CHECKPOINT_REQUEST;
}

/* All three validators are needed. The votes of one are lost, and it prunes the
 * checkpoints before a request reaches it. */
static void prune_before_peers_have_the_vote(bool forms_certificate)
{
	uint64_t height;

	plan_with(PROTOCOL_VERSION, 3);
	host_configure(&hosts[2], "keep", "10s");
	start();
	network.drops = forms_certificate ? withholds_checkpoints_of_n2
					  : withholds_checkpoints_and_votes;
	finalise(hosts, 2);
	height = oracle.height;
	EXPECT(AWAIT(oracle.checkpoint_height >= height, MINUTE));
	task_sleep(SECOND);
	if (!forms_certificate) {
		finalise(hosts, 1);
		restart(&hosts[0]);
		restart(&hosts[1]);
	}
	restart(&hosts[2]);
	network.drops = withholds_requests;
	EXPECT(liveness_check_finality());
	for (unsigned i = 0; i < 20; i++) {
		finalise(hosts, 1);
		task_sleep(SECOND);
	}
	EXPECT(commit_base(hosts[2].node) > height + 2);
	network.drops = NULL;
	liveness_check_checkpoints();
}

DIRECTED_TEST(a_validator_repeats_its_vote_from_a_pruned_certificate)
{
	prune_before_peers_have_the_vote(true);
}

DIRECTED_TEST(a_validator_repeats_its_vote_for_a_pruned_open_checkpoint)
{
	prune_before_peers_have_the_vote(false);
}

DIRECTED_TEST(an_interrupted_state_sync_is_not_reported_as_damage)
{
	struct host *h = &hosts[FOUNDERS];

	plan();
	start();
	finalise(hosts, 3);
	for (unsigned syncs = 1; syncs <= 24; syncs++) {
		host_kill(h);
		operator_wipe(h, false);
		host_start(h);
		for (unsigned i = 0; i < syncs; i++)
			disk_await_sync(h, MINUTE);
		host_cut_power(h);
		operator_back_up(h);
	}
}

static bool drops_batches_of_n3(const struct host *from, const struct host *to,
				uint8_t kind)
{
	return from == &hosts[3] && kind == WIRE_BATCH;
}

static void prune_beyond(uint64_t height)
{
	EACH_NODE (peer) {
		while (peer->node && commit_base(peer->node) <= height) {
			finalise(hosts, 1);
			task_sleep(SECOND);
		}
	}
}

/* Let a validator without blocks accept a transaction, after its peers have
 * pruned the first block. */
static const struct submission *accept_when_stranded(struct host *h)
{
	host_kill(h);
	prune_beyond(1);
	operator_remove_database(h);
	host_start(h);
	EXPECT(AWAIT(h->node, MINUTE));
	return have_accepted(h, HOUR);
}

static void start_pruning(void)
{
	plan();
	EACH_NODE (h)
		host_configure(h, "keep", "10s");
	start();
}

static bool drops_transactions_of_n3(const struct host *from,
				     const struct host *to, uint8_t kind)
{
	return from == &hosts[3] &&
	       (kind == WIRE_BATCH || kind == WIRE_TX_FORWARD);
}

/* After two epoch changes, no block can list the former validator's batch. */
DIRECTED_TEST(a_former_validator_keeps_an_accepted_transaction)
{
	struct host *h = &hosts[3];

	plan();
	host_configure(h, "keep", "10s");
	start();
	host_kill(h);
	leave(h);
	leave(&hosts[2]);
	network.drops = drops_transactions_of_n3;
	host_start(h);
	EXPECT(AWAIT(h->node, MINUTE));

	const struct submission *s = have_accepted(h, HOUR);

	EXPECT(AWAIT(h->node && h->node->voters.epoch == 2, MINUTE));
	for (unsigned restarts = 0; restarts < 2; restarts++) {
		const uint64_t height = oracle.height;

		for (unsigned i = 0; i < 25; i++) {
			finalise(hosts, 1);
			task_sleep(10 * SECOND);
		}
		EXPECT(commit_base(h->node) > height);
		restart(h);
	}
	EXPECT(!s->height);
	network.drops = NULL;
	EXPECT(AWAIT(s->height, MINUTE));
}

/* Another validator's batch has finalised the only transaction. */
DIRECTED_TEST(a_start_does_not_propose_a_spent_batch)
{
	struct host *h = &hosts[3];

	plan();
	start();
	network.drops = drops_batches_of_n3;

	const struct submission *s = have_accepted(h, HOUR);
	struct submission copy = *s;

	copy.host = hosts;
	clients_repeat(&copy);
	EXPECT(AWAIT(s->height && commit_durable_height(h->node) >= s->height,
		     MINUTE));
	restart(h);
	network.drops = NULL;
	EXPECT(AWAIT(h->node, MINUTE));
	finalise(h, 8);
	EXPECT(!s->was_skipped);
}

DIRECTED_TEST(state_sync_keeps_an_accepted_transaction)
{
	struct host *h = &hosts[3];

	start_pruning();
	for (unsigned syncs = 0; syncs <= 24; syncs++) {
		network.drops = drops_batches_of_n3;

		const struct submission *s = accept_when_stranded(h);

		EXPECT(AWAIT(file_is_there(h->name, JOIN_FOLDER), MINUTE));
		for (unsigned i = 0; i < syncs; i++)
			disk_await_sync(h, SECOND);
		if (syncs > 0) {
			host_cut_power(h);
			host_start(h);
		}
		EXPECT(AWAIT(h->node && commit_base(h->node) > 0, MINUTE));
		EXPECT(!s->height && !file_is_there(h->name, "own-batches"));
		network.drops = NULL;
		EXPECT(AWAIT(s->height, MINUTE));
	}
}

DIRECTED_TEST(state_sync_drops_a_batch_that_a_skipped_block_has_listed)
{
	struct host *h = &hosts[3];

	start_pruning();

	const struct submission *s = accept_when_stranded(h);

	EXPECT(AWAIT(s->height, MINUTE));
	host_kill(h);
	prune_beyond(s->height);
	host_start(h);
	EXPECT(AWAIT(file_is_there(h->name, "own-batches"), MINUTE));
	EXPECT(AWAIT(h->node && commit_base(h->node) > s->height, MINUTE));
	EXPECT(txpool_count(h->node->txpool) == 0);
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(snapshots_continue_after_a_suspension_inside_one)
{
	struct host *h = &hosts[FOUNDERS];

	plan();
	host_configure(h, "keep", "10s");
	world_start();
	EXPECT(AWAIT(h->node, MINUTE));
	clients_probe(hosts);
	while (!file_is_there(h->name, SNAPSHOT_FOLDER) && sim.now < MINUTE)
		disk_await_sync(h, SECOND);
	EXPECT(!snapshots_newest(h->node));
	sim.now += HOUR;
	finalise(hosts, 30);
	EXPECT(commit_base(h->node) > 10);
}

DIRECTED_TEST(the_pause_after_a_slow_snapshot_does_not_fail_health)
{
	struct host *h = &hosts[FOUNDERS];

	plan();
	host_configure(h, "keep", "10s");
	world_start();
	EXPECT(AWAIT(h->node, MINUTE));
	h->slow_disk_delay = 2 * SECOND;
	clients_probe(hosts);
	EXPECT(AWAIT(snapshots_newest(h->node), MINUTE));
	h->slow_disk_delay = 0;
	EXPECT(snapshots_pause_end_ms(h->node) > clock_mono_ms() + 35000);
	for (unsigned i = 0; i < 90; i++) {
		finalise(hosts, 1);
		task_sleep(SECOND);
		EXPECT(reports_health_row(h, "keep").ok);
	}
	EXPECT(commit_base(h->node) > oracle.height / 2);
}

/* Whether the node has just left a view of validator 3 that is not finalised.
 */
static bool has_left_view_of_last_founder(const struct node *n)
{
	const uint64_t view = consensus_view(n->consensus) - 1;

	return view > consensus_root(n->consensus)->view &&
	       electorate_leader(&n->voters, view) == hosts[3].node->me;
}

/* The tokens leave time to kill the voters before they sign FINALIZE. */
DIRECTED_TEST(restarted_voters_serve_an_empty_block_without_its_leader)
{
	plan();
	set_token_delays(90 * MS);
	start();
	host_kill(hosts);
	task_sleep(10 * SECOND);
	EXPECT(AWAIT(!has_left_view_of_last_founder(hosts[1].node), MINUTE));
	EXPECT(AWAIT(has_left_view_of_last_founder(hosts[1].node), MINUTE));
	task_sleep(10 * MS);
	EACH_NODE (h)
		host_kill(h);
	faults_end(&hosts[3]);
	EXPECT(liveness_check_finality());
}

static bool stalls_repacking;

WRAP(repacker_wake);
void wrap_repacker_wake(struct repacker *r)
{
	if (!stalls_repacking)
		real_repacker_wake(r);
}

/* Start the network, and end two votes that the host defers. */
static void defer_two_votes(struct host *h)
{
	const struct payload motion = {
		PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD,
			   .title = {(const uint8_t *)"It", 2}}};
	const struct ballot ballots[] = {{.proposal = 1, .choice = CHOICE_FOR},
					 {.proposal = 2, .choice = CHOICE_FOR}};
	const struct payload vote = {PAYLOAD_VOTE,
				     .vote = {.ballots = ballots, .count = 2}};

	world_set("standard.delay_ms", 0);
	start();
	stalls_repacking = true;
	for (unsigned i = 0; i < 2; i++)
		clients_send(h, world.probe_key, &motion, ADMIN_WAIT_FINALIZED,
			     HOUR);
	task_sleep(10 * SECOND);
	clients_send(h, world.probe_key, &vote, ADMIN_WAIT_FINALIZED, HOUR);
	EXPECT(AWAIT(ledger_is_deferred(h->node->ledger, 1) &&
			     ledger_is_deferred(h->node->ledger, 2),
		     HOUR));
	finalise(h, 2);
	EXPECT(deferred_vote_find(h->node->store, 1) == ERR_OK);
	EXPECT(deferred_vote_find(h->node->store, 2) == ERR_OK);
}

static bool has_stored_both(const struct host *h)
{
	for (uint32_t number = 1; number <= 2; number++)
		if (!h->node || ballot_index_has(h->node->store, number) ||
		    deferred_vote_find(h->node->store, number) != ERR_NOT_FOUND)
			return false;
	return true;
}

DIRECTED_TEST(deferred_votes_are_stored_after_a_power_cut)
{
	struct host *h = &hosts[1];

	plan();
	defer_two_votes(h);
	host_cut_power(h);
	EXPECT(operator_back_up(h));
	host_start(h);
	EXPECT(liveness_check_finality());
	EXPECT(has_stored_both(h));
	liveness_check_checkpoints();
}

/* Its disk becomes full between the writes of two deferred votes. */
static struct host *disk_to_fill;

WRAP(ledger_release_deferred);
void wrap_ledger_release_deferred(struct ledger *l)
{
	real_ledger_release_deferred(l);
	if (sim.host == disk_to_fill)
		disk_to_fill->is_disk_full = true;
}

DIRECTED_TEST(deferred_votes_are_stored_after_a_full_disk)
{
	struct host *h = &hosts[1];

	plan();
	defer_two_votes(h);
	stalls_repacking = false;
	disk_to_fill = h;
	clients_probe(h);
	EXPECT(AWAIT(!h->node, MINUTE));
	task_sleep(MINUTE);
	h->is_disk_full = false;
	h->checks_db = true;
	EXPECT(AWAIT(has_stored_both(h), LIVENESS_LIMIT));
	EXPECT(liveness_check_finality());
}

DIRECTED_TEST(deferred_votes_outlast_the_pruning_of_their_blocks)
{
	struct host *h = &hosts[1];

	plan();
	host_configure(h, "keep", "10s");
	defer_two_votes(h);

	const uint64_t closed = commit_durable_height(h->node);

	for (unsigned i = 0; i < 20 && commit_base(h->node) <= closed; i++) {
		finalise(h, 2);
		task_sleep(10 * SECOND);
	}
	EXPECT(commit_base(h->node) > closed);
	EXPECT(ledger_is_deferred(h->node->ledger, 1));
	stalls_repacking = false;
	finalise(h, 1);
	EXPECT(AWAIT(has_stored_both(h), MINUTE));
	h->checks_db = true;
	restart(h);
	EXPECT(liveness_check_finality());
}

static struct consensus_status consensus_of(const struct host *h)
{
	struct consensus_status status = {0};

	if (h->node)
		consensus_status(h->node->consensus, &status);
	return status;
}

/* Since the copy was made, the validator has signed only a NULLIFY vote. If it
 * forgot that vote, it could sign FINALIZE in the same view. */
DIRECTED_TEST(a_nullify_vote_reveals_an_outdated_sign_log)
{
	plan();
	world_set("consensus.heartbeat_ms", 0);
	start();
	task_sleep(2 * MINUTE);

	const struct consensus_status idle = consensus_of(hosts);
	const struct host *leader =
		host_with_key(&oracle.validators.list[idle.leader].key);
	struct host *h = &hosts[(leader->identity + 1) % FOUNDERS];

	host_stop(h);
	operator_copy_directory(h);
	host_start(h);
	EXPECT(AWAIT(consensus_of(h).may_sign, MINUTE));
	host_kill(&hosts[leader->identity]);
	host_kill(&hosts[(leader->identity + 2) % FOUNDERS]);
	clients_probe(h);
	task_sleep(20 * SECOND);
	EXPECT(consensus_of(h).view == idle.view);
	host_kill(h);
	operator_start_from_copy(h);
	host_start(h);
	EXPECT(AWAIT(consensus_of(h).log_is_old, MINUTE));
	faults_end(NULL);
	EXPECT(liveness_check_finality());
}
