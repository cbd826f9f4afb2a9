#include "tests/nodesim/losses.h"

#include "admin/json/json.h"
#include "governance/authority/gap.h"
#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/growth.h"
#include "tests/nodesim/holds.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/operator.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/remote.h"
#include "tests/nodesim/resume.h"
#include "tests/nodesim/returns.h"
#include "tests/nodesim/rpc_client.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#define EVERYBODY ((1U << NODES) - 1)

static char summary[160];
static struct host *returning;

const char *losses_summary(void)
{
	return summary;
}

static void note(const char *event)
{
	const size_t used = strlen(summary);

	sim_log("loss: %s", event);
	snprintf(summary + used, sizeof(summary) - used, ", %s", event);
}

/* --- Before the loss --- */

static void open_vote(struct host *h)
{
	const struct submission *s =
		clients_send(h, world.probe_key, &MOTION_PAYLOAD,
			     ADMIN_WAIT_FINALIZED, HOUR);

	AWAIT(s->error || s->code || oracle_vote(s->proposal)->planned_end_ms,
	      10 * SECOND);
}

/* Returns the height of the backup. */
static uint64_t back_up(struct host *h)
{
	const uint64_t deadline = sim.now + LIVENESS_LIMIT;

	for (bool is_done = false; !is_done;) {
		REQUIRE(sim.now < deadline, "storage: %s makes no backup",
			h->name);
		host_stop(h);
		is_done = operator_back_up(h);
		host_start(h);
		liveness_check_finality();
	}
	return operator_backup_height(h);
}

/* The loss may interrupt a block. */
static void cast_ballots(struct host *h)
{
	crowd_vote(h);
	task_sleep(sim_below(sim_one_in(2) ? 100 * MS : 8 * SECOND));
}

/* A node serves a block only with a finalization of it or of a later block. A
 * power loss can come between the two writes. */
static uint64_t provable_height(const struct host *h)
{
	uint64_t height = commit_durable_height(h->node);

	for (; height > commit_base(h->node); height--) {
		const struct store_key key = key_finalization(height);

		if (blockstore_has(h->node->store, &key))
			break;
	}
	return height;
}

static void cut_power(unsigned members)
{
	EACH_NODE (h) {
		if (members & host_bit(h))
			host_cut_power(h);
	}
}

/* --- After the loss --- */

void losses_check_reported_gaps(unsigned members)
{
	EACH_NODE (h) {
		if (!(members & host_bit(h)))
			continue;

		json_auto_t *status =
			rpc_client_get(h, "node.status", json_object());

		REQUIRE(json_get_number(status, "lost_from_ms") <=
					oracle.lost.from_ms &&
				json_get_number(status, "restored_ms") >=
					oracle.lost.until_ms,
			"history: the gap of %s does not cover the lost blocks",
			h->name);
	}
}

static void check_gap(const struct host *h)
{
	const struct governance *g = ledger_governance(h->node->ledger);
	struct history_gap gap = gap_last(g);

	if (governance_protocol(g, oracle.lost.height) < PROTOCOL_HISTORY_GAPS)
		lost_history_local_gap(h->node, &gap);
	lost_history_extend_gap(h->node, &gap);
	REQUIRE(gap.from_ms <= oracle.lost.from_ms &&
			gap.until_ms >= oracle.lost.until_ms,
		"recovery: the blocks from %" PRIu64
		" on are lost, but %s has no gap that covers them",
		oracle.lost.height, h->name);
}

/* These nodes may have abandoned blocks, or votes for them. */
static void wipe_and_start(unsigned members)
{
	EACH_NODE (h) {
		if (!(members & host_bit(h)))
			continue;
		operator_wipe(h, h < hosts + ARCHIVES || sim_one_in(2));
		if (oracle_is_validator(h))
			operator_replace_sign_log(h, false);
		host_start(h);
	}
}

/* A vote from before the loss can make a stopped node necessary. */
static void check_outcome(struct host *witness, const struct host *source)
{
	if (!resume_network(RISK_ROLLBACK, source) ||
	    !liveness_check_finality()) {
		note("no quorum of keys");
		if (returning)
			returns_cancel(returning);
		returning = NULL;
		wipe_and_start(~liveness_enabled_hosts());
		resume_network(RISK_ROLLBACK, source);
		liveness_check_finality();
	}
	if (oracle.lost.height > 0) {
		check_gap(witness);
		losses_check_reported_gaps(host_bit(witness));
		note("gap");
		clients_repeat_lost_probes(witness);
	}
	oracle.lost.height = oracle.may_lose_from = 0;
}

/* Stopped observers boot with their abandoned blocks, and prove them. */
static void show_abandoned_blocks(unsigned members)
{
	members &= ~liveness_enabled_hosts() & ~oracle_validator_hosts();
	EACH_NODE (h) {
		if (!(members & host_bit(h)) || h->is_running)
			continue;
		h->is_forking = h->may_meet_fork = true;
		host_start_once(h);
	}
	task_sleep(40 * SECOND);
}

static void stop_abandoned_observers(void)
{
	EACH_NODE (h) {
		if (!h->is_enabled && h->may_meet_fork) {
			host_kill(h);
			h->is_forking = h->may_meet_fork = false;
		}
	}
}

/* Neither the abandoned blocks nor their backups may stop a validator. */
static void check_abandoned_history(unsigned gone)
{
	note("abandoned observers");
	show_abandoned_blocks(~gone);
	liveness_check_finality();
	EACH_NODE (h) {
		if (h->is_enabled) {
			host_stop(h);
			host_start(h);
		}
	}
	task_sleep(10 * SECOND);
	liveness_check_finality();
	stop_abandoned_observers();
}

static void restart_observers(unsigned gone)
{
	wipe_and_start(~liveness_enabled_hosts() & ~gone);
	liveness_check_finality();
}

static void schedule_return(struct loss loss)
{
	if (!loss.gone || loss.return_delay == 0)
		return;
	returning = &hosts[__builtin_ctz(loss.gone)];
	returns_schedule(returning, loss.return_delay);
}

static void check_return(void)
{
	if (returning)
		note(returns_check(returning) ? "return with abandoned blocks"
					      : "return");
	returning = NULL;
}

/* --- The losses --- */

void losses_replace_disks(struct loss loss)
{
	struct host *first = &hosts[__builtin_ctz(loss.disks)];

	open_vote(hosts);
	cast_ballots(hosts);
	note(loss.disks == host_bit(first) ? "lost disk" : "lost disks");
	cut_power(loss.gone | loss.disks);
	task_sleep(2 * SECOND + sim_below(10 * SECOND));

	const bool is_tolerated = oracle_is_quorum(~loss.disks);

	if (!is_tolerated)
		oracle.may_lose_from = commit_durable_height(hosts->node) + 1;
	EACH_NODE (h) {
		if (!(loss.disks & host_bit(h)))
			continue;
		operator_replace_machine(h);
		world_install(h);
		operator_join(h, host_bit(hosts),
			      h < hosts + ARCHIVES || sim_one_in(2));
		operator_replace_sign_log(h, false);
		host_start(h);
	}
	if (is_tolerated)
		resume_after_lost_logs(loss.disks);
	else
		schedule_return(loss);
	check_outcome(first, NULL);
	check_return();
}

static bool has_any_certificate(uint64_t height)
{
	const struct store_key key = key_checkpoint(height);

	EACH_NODE (h) {
		if (h->is_enabled && h->node &&
		    blockstore_has(h->node->store, &key))
			return true;
	}
	return false;
}

/* A certificate that the backup lacks forms again only if a quorum can vote.
 * Except for the backup's source, that needs all blocks. SPEC ledger 6.2. */
static void waive_lost_certificates(const struct host *source, uint64_t height)
{
	unsigned voters = host_bit(source);

	EACH_NODE (h) {
		if (h->is_enabled && h->node && commit_base(h->node) == 0)
			voters |= host_bit(h);
	}
	if (!source->node || oracle_is_quorum(voters))
		return;
	for (; height > commit_base(source->node); height--) {
		if (oracle_is_checkpoint(height) &&
		    !has_any_certificate(height)) {
			note("lost certificate");
			oracle_waive_checkpoint(height);
		}
	}
}

void losses_roll_back(struct loss loss)
{
	unsigned validators = oracle_validator_hosts();
	struct host *source = &hosts[__builtin_ctz(validators)];

	open_vote(source);

	const uint64_t height = back_up(source);

	validators |= oracle_validator_hosts();
	if (loss.is_gone_early)
		cut_power(loss.gone);
	if (loss.leaver) {
		growth_leave(loss.leaver);
		AWAIT(!oracle_is_validator(loss.leaver), MINUTE);
	}
	cast_ballots(source);
	validators |= oracle_validator_hosts();
	note(loss.forgotten ? "rollback with a forgotten sign log"
			    : "rollback");
	cut_power(EVERYBODY);
	oracle.may_lose_from = height + 1;
	task_sleep(10 * SECOND + sim_below(2 * MINUTE));
	schedule_return(loss);
	EACH_NODE (h) {
		if (!(validators & ~loss.gone & host_bit(h)))
			continue;
		operator_restore_from(h, source);
		if (!(loss.forgotten & host_bit(h)))
			operator_replace_sign_log(h, validators == host_bit(h));
		host_start(h);
		task_sleep(sim_below(8 * SECOND));
	}
	holds_expect_backups(loss.forgotten);
	check_outcome(source, source);
	holds_expect_backups(0);
	waive_lost_certificates(source, height);
	if (loss.observers_return)
		check_abandoned_history(loss.gone);
	restart_observers(loss.gone);
	check_return();
}

/* An observer whose last block is not provable counts as lost, once the
 * validator has had time to fetch its other blocks. */
static void return_observers(const struct recovery_report *report)
{
	bool are_all_provable = true;

	for (uint32_t i = 0; i < report->silent_count; i++)
		host_start(host_with_key(&report->silent[i].key));
	task_sleep(RESUME_PATIENCE);
	EACH_NODE (h) {
		if (h->node && !oracle_is_validator(h) &&
		    oracle.lost.height == 0 &&
		    provable_height(h) < commit_durable_height(h->node)) {
			host_stop(h);
			are_all_provable = false;
		}
	}
	if (are_all_provable)
		resume_network(RISK_NONE, NULL);
}

void losses_restore_sole(struct host *h, bool observer_survives)
{
	struct host *observer = &hosts[h == hosts];

	open_vote(h);

	uint64_t height = back_up(h);

	cast_ballots(h);
	note(observer_survives ? "restore with an observer"
			       : "restore without its observer");
	if (observer_survives)
		height = MAX(height, provable_height(observer));
	cut_power(EVERYBODY);
	oracle.may_lose_from = height + 1;
	task_sleep(10 * SECOND + sim_below(2 * MINUTE));
	operator_replace_machine(h);
	world_install(h);
	operator_restore_from(h, h);
	host_set_bootstrap(h, host_bit(observer));
	operator_replace_sign_log(h, true);
	host_start(h);
	task_sleep(RESUME_PATIENCE);

	const struct recovery_report report = resume_report(h);

	REQUIRE(report.silent_count > 0,
		"recovery: %s does not wait for its observer", h->name);
	if (observer_survives)
		return_observers(&report);
	check_outcome(h, NULL);
	EACH_NODE (peer) {
		if (world.is_private && peer != h)
			operator_admit(h, peer);
	}
	restart_observers(0);
}

static void take_snapshots(unsigned members)
{
	EACH_NODE (h) {
		if (members & host_bit(h))
			host_stop(h);
	}
	EACH_NODE (h) {
		if (members & host_bit(h)) {
			operator_copy_directory(h);
			host_start(h);
		}
	}
	liveness_check_finality();
}

static void start_from_snapshots(unsigned members)
{
	cut_power(EVERYBODY);
	oracle.may_lose_from = 1;
	task_sleep(10 * SECOND + sim_below(2 * MINUTE));
	EACH_NODE (h) {
		if (members & host_bit(h)) {
			operator_start_from_copy(h);
			oracle_forget_statements(h);
			host_start(h);
		}
	}
}

/* The transaction would give a careless validator something to sign. */
static void reveal(enum revelation revelation, struct host *witness)
{
	if (revelation == BY_LATE_BACKUPS) {
		task_sleep(2 * MINUTE + 2 * SECOND);
		EACH_NODE (h)
			REQUIRE(!h->node || !recovery_holds(h->node),
				"history: %s still waits for the storage",
				h->name);
	}
	if (revelation != BY_BACKUPS)
		liveness_check_finality();
	remote.is_unreachable = false;
	if (revelation == BY_OBSERVERS)
		show_abandoned_blocks(EVERYBODY);
	task_sleep(revelation == BY_LATE_BACKUPS ? 3 * MINUTE : 10 * SECOND);
	clients_probe(witness);
	task_sleep(MINUTE);
}

unsigned losses_return_to_snapshots(enum revelation revelation)
{
	const unsigned validators = oracle_validator_hosts();
	const unsigned backed_up = revelation == BY_OBSERVERS ? 0 : validators;
	const uint32_t epoch = oracle.validators.epoch;
	struct host *witness = &hosts[__builtin_ctz(validators)];

	remote.pauses_uploads = true;
	open_vote(witness);
	take_snapshots(validators);
	cast_ballots(witness);
	if (oracle.validators.epoch != epoch || oracle.has_next_validators) {
		/* The final audit requires that no ballot is pending. */
		liveness_check_finality();
		liveness_check_accepted();
		return 0;
	}
	note("snapshots");
	EACH_NODE (h) {
		if (backed_up & host_bit(h))
			remote_upload(h);
	}
	remote.is_unreachable = revelation == BY_LATE_BACKUPS;
	start_from_snapshots(validators);
	holds_begin_accident(backed_up);
	reveal(revelation, witness);

	const unsigned informed = holds_informed_hosts();

	REQUIRE((informed & backed_up) == backed_up,
		"history: a validator has not listed its backups");
	note(informed ? "held" : "unnoticed");
	stop_abandoned_observers();
	resume_network(RISK_ROLLBACK, NULL);
	liveness_check_finality();
	losses_check_reported_gaps(informed);
	clients_repeat_lost_probes(witness);
	oracle.lost.height = oracle.may_lose_from = 0;
	holds_end_accident();
	remote.pauses_uploads = false;
	if (informed == validators)
		check_abandoned_history(0);
	restart_observers(0);
	return informed;
}

/* --- For the search --- */

/* Returns 0 for an empty set. */
static unsigned any_of(unsigned members)
{
	unsigned chosen = 0;

	while (members && !chosen)
		chosen = members & 1U << sim_below(NODES);
	return chosen;
}

static void roll_back_at_random(struct loss loss)
{
	const unsigned present = oracle_validator_hosts() & ~loss.gone;
	const unsigned leaver = host_bit(&hosts[TWINNED]);

	for (uint64_t i = sim_below(3); i > 0; i--)
		loss.forgotten |= any_of(present);
	if ((present & leaver) && present != leaver &&
	    (!loss.gone || oracle_is_quorum(present & ~leaver) ||
	     oracle.validators.count > FOUNDERS) &&
	    sim_one_in(3))
		loss.leaver = &hosts[TWINNED];
	loss.is_gone_early = !loss.leaver && sim_one_in(4);
	loss.observers_return = sim_one_in(2);
	losses_roll_back(loss);
}

void losses_inject(bool may_lose_blocks)
{
	liveness_check_signing();

	const unsigned validators = oracle_validator_hosts();

	if (may_lose_blocks && sim_one_in(3)) {
		losses_return_to_snapshots(
			remote.is_configured
				? (enum revelation)sim_below(BY_OBSERVERS + 1)
				: BY_OBSERVERS);
		return;
	}

	struct loss loss = {.gone = any_of(validators >> ARCHIVES << ARCHIVES)};

	if (sim_one_in(4) || !oracle_is_quorum(~loss.gone))
		loss.gone = 0;
	if (loss.gone)
		note("lost validator");
	/* The operators confirm after about half a minute. */
	if (loss.gone && !sim_one_in(4))
		loss.return_delay =
			sim_one_in(3) ? 1 + sim_below(MINUTE)
				      : 40 * SECOND + sim_below(2 * MINUTE);

	const unsigned others = validators & ~loss.gone & ~host_bit(hosts);

	if (may_lose_blocks && sim_one_in(2)) {
		roll_back_at_random(loss);
	} else if (oracle.validators.count == 1) {
		losses_restore_sole(&hosts[__builtin_ctz(validators)],
				    !may_lose_blocks || sim_one_in(2));
	} else {
		loss.disks = any_of(others);
		if (may_lose_blocks)
			loss.disks |= any_of(others);
		losses_replace_disks(loss);
	}
}
