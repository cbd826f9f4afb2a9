/* The scenario that a seed generates. */
#include "tests/nodesim/bridge.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/clock_jumps.h"
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/faults.h"
#include "tests/nodesim/growth.h"
#include "tests/nodesim/late_copy.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/losses.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/operator.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/readback.h"
#include "tests/nodesim/recount/recount.h"
#include "tests/nodesim/recovery.h"
#include "tests/nodesim/remote.h"
#include "tests/nodesim/reports.h"
#include "tests/nodesim/resume.h"
#include "tests/nodesim/scenario.h"
#include "tests/nodesim/sealed.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#define OLDEST_PROTOCOL 8u

uint64_t scenario_seconds = 200;

/* The founder through which the other nodes join. */
static struct host *sponsor;

/* A twin needs three correct validators from the start. Otherwise the founders
 * often include TWINNED, because that host usually loses data. */
static void choose_founders(enum preset preset, uint32_t protocol,
			    bool has_twin)
{
	unsigned count = FOUNDERS;
	unsigned first = 0;

	if (!has_twin) {
		count = sim_one_in(3) ? 1 : 1 + (unsigned)sim_below(FOUNDERS);
		first = sim_one_in(3) ? TWINNED + 1 - count
				      : (unsigned)sim_below(NODES + 1 - count);
	}
	world_plan_founders(preset, protocol, first, count);
	hosts[TWINNED].is_byzantine = hosts[NODES].is_byzantine = has_twin;
	sponsor = &hosts[first];
	if (sim_one_in(2))
		world_make_private();
	if (world_grows())
		growth_plan();
}

/* Every quorum has an archive node, so that no node is stranded permanently. */
static void choose_network(enum preset preset)
{
	const bool has_many_tokens = sim_one_in(4);
	uint32_t protocol = PROTOCOL_VERSION;

	if (sim_one_in(2))
		protocol =
			OLDEST_PROTOCOL +
			(uint32_t)sim_below(PROTOCOL_VERSION - OLDEST_PROTOCOL);
	choose_founders(preset, protocol, sim_one_in(6));
	network.delay = UINT64_C(200) << sim_below(10);
	if (sim_one_in(5))
		world_set("consensus.heartbeat_ms", 0);
	if (sim_one_in(4))
		world_set("checkpoint.ms", 200);
	EACH_HOST (h) {
		h->sync_delay = UINT64_C(200) << sim_below(8);
		if (has_many_tokens || sim_one_in(6))
			h->token_delay = MS << sim_below(7);
		if (h >= hosts + ARCHIVES && h != sponsor && sim_one_in(3))
			host_configure(h, "keep", "10s");
	}
}

/* With the generator's short wait, faults make many votes expire. */
static void plan_sealed_votes(void)
{
	sealed_add_voter();
	/* A secret vote without a quorum is not decrypted. */
	if (world.genesis.governance.value[PARAM_MEMBERS_EQUAL])
		world_set("standard.quorum_bp", 1);
	if (!sim_one_in(4))
		world_set("trustee.wait_ms", SEALED_LONG_WAIT_MS);
	if (sim_one_in(2))
		sealed_trustees[sim_below(FOUNDERS)].conduct =
			CONDUCT_LIES_SOMETIMES;
}

/* An absent node may have responded before it left. */
static bool awaits_absent_node(struct host *h)
{
	const struct recovery_report report = resume_report(h);

	for (uint32_t i = 0; i < report.silent_count; i++)
		if (!host_with_key(&report.silent[i].key)->is_enabled)
			return report.evidence != DOUBT_NONE;
	return false;
}

/* An observer that has lost its sign log rebuilds it when it takes a seat. If
 * the absent node's response is needed for that, the operator confirms. */
static void resume_new_validators(void)
{
	EACH_NODE (h) {
		const unsigned others = liveness_enabled_hosts() & ~host_bit(h);

		if (h->node && h >= hosts + FOUNDERS && h->has_lost_sign_log &&
		    !oracle_is_quorum(others) && awaits_absent_node(h))
			resume_after_lost_logs(host_bit(h));
	}
}

/* The others must recover without help from the absent node. After a loss of
 * data, that node can only be the one which lost them. */
static void recover_without_one(struct host *unreliable)
{
	struct host *absent = &hosts[ARCHIVES + sim_below(NODES - ARCHIVES)];

	if (unreliable->data_losses > 0 || unreliable->is_byzantine)
		absent = unreliable;
	sim_log("%s stays away", absent->name);
	host_kill(absent);
	host_kill(&hosts[NODES]);
	faults_end(absent);
	resume_new_validators();

	const uint32_t epoch = oracle.validators.epoch;

	liveness_check_finality();
	/* SPEC consensus 17. A stale log can stay stale in the next epoch. */
	if (oracle.validators.epoch != epoch)
		resume_new_validators();
	/* Without a quorum, that check does not wait for a frozen node. */
	EACH_NODE (h) {
		if (h->frozen_until > sim.now)
			task_sleep(h->frozen_until - sim.now);
	}
}

static void recover(void)
{
	faults_end(hosts[TWINNED].is_byzantine ? &hosts[TWINNED] : NULL);
	REQUIRE(liveness_check_finality(),
		"finality: the correct nodes are no quorum");
}

static void back_up(struct host *h)
{
	if (!h->is_enabled || h->is_byzantine)
		return;
	host_stop(h);
	recovery_prepare(h);
	host_start(h);
}

/* A sole validator's confirmation is true now, but must not outlast the growth.
 */
static void run_founders(struct host *unreliable)
{
	liveness_check_finality();
	clock_jumps_step();
	if (world.founders == host_bit(sponsor) && sim_one_in(6)) {
		host_stop(sponsor);
		operator_replace_sign_log(sponsor, true);
		host_start(sponsor);
		liveness_check_finality();
	}
	back_up(unreliable);
}

/* Founders beyond the first four hosts are voted out, leave, or stay. */
static void elect_validators(void)
{
	const unsigned extra = world.founders >> FOUNDERS << FOUNDERS;
	const unsigned removed = extra & (unsigned)sim_below(1U << NODES);

	growth_close_ports_sometimes();
	growth_elect(removed);
	if (sim_one_in(4)) {
		task_sleep(2 * SECOND + sim_below(6 * SECOND));
		faults_inject(NULL, 5 * SECOND);
		faults_end(NULL);
	}
	growth_await_validators();
	growth_admit_observers();
	recover();
	EACH_NODE (h) {
		if ((extra & ~removed & host_bit(h)) && !sim_one_in(4))
			growth_leave(h);
	}
}

/* One node at a time loses data, so it need not be the unreliable node. */
static void check_recovery(struct host *unreliable)
{
	if (unreliable->is_byzantine)
		return;

	struct host *h =
		sim_one_in(3) ? &hosts[ARCHIVES + sim_below(NODES - ARCHIVES)]
			      : unreliable;

	recovery_check(h, h == sponsor || sim_one_in(4)
				  ? &hosts[sim_below(NODES)]
				  : sponsor);
}

/* The model of the gateway cannot follow a rollback of the ledger. */
static void lose_permanently(void)
{
	liveness_check_checkpoints();
	losses_inject(!bridge_is_planned());
}

static void found_and_grow(struct host *unreliable)
{
	world_found();
	if (world_grows())
		run_founders(unreliable);
	growth_join(sponsor);
	if (!world_grows()) {
		growth_admit_observers();
		return;
	}
	recover();
	if (oracle.validators.count == 1 && !bridge_is_planned() &&
	    sim_one_in(3))
		lose_permanently();
	if (sim_one_in(2))
		back_up(unreliable);
	elect_validators();
	/* Until then, a founder may have the only copy of a certificate. */
	liveness_check_checkpoints();
	if (world.is_private || sim_one_in(2))
		check_recovery(unreliable);
	/* These losses are repaired, and excuse no later failure. */
	EACH_NODE (h)
		h->data_losses = 0;
}

void scenario_search(void)
{
	const enum preset preset = (enum preset)sim_below(PRESET_COUNT);
	struct host *unreliable = &hosts[TWINNED];
	const uint64_t fault_time = 20 * SECOND + sim_below(MINUTE);
	bool has_sealed_votes, timed_vote, checked_reports;
	uint64_t end;

	choose_network(preset);
	if (!unreliable->is_byzantine && sim_one_in(4))
		unreliable = &hosts[FOUNDERS];
	has_sealed_votes = world.genesis.protocol >= PROTOCOL_HIDDEN_VOTES;
	if (has_sealed_votes)
		plan_sealed_votes();
	bridge_plan_sometimes();
	crowd_plan();
	clock_jumps_plan();
	late_copy_plan();
	if (!sim_one_in(3))
		remote_plan();
	found_and_grow(unreliable);
	crowd_generate(true);
	late_copy_generate(true);
	bridge_generate();
	sealed_generate(has_sealed_votes);
	clients_generate(200 * MS + sim_below(400 * MS));
	task_sleep(sim_below(10 * SECOND));
	faults_inject(unreliable, fault_time);
	clients_generate(0);
	crowd_generate(false);
	late_copy_generate(false);
	sealed_generate(false);
	bridge_stop_generating();
	end = sim.now - fault_time + scenario_seconds * SECOND;

	recover_without_one(unreliable);
	/* Older protocol versions count a slow block as a halt. */
	timed_vote = hosts->node &&
		     liveness_check_vote(
			     hosts, oracle.protocol >= PROTOCOL_TIME_ADVANCES
					    ? 20 * SECOND
					    : MINUTE);
	recover();
	liveness_check_accepted();
	sealed_check_liveness();
	if (sim_one_in(4))
		check_recovery(unreliable);
	checked_reports = reports_check_outage();
	recover();
	clock_jumps_step();
	bridge_check_liveness();
	if (!unreliable->is_byzantine && !sim_one_in(3))
		lose_permanently();
	task_wait(NULL, end);
	liveness_check_checkpoints();
	readback_check();
	sim_pass("preset %s, %s, founded by %d, protocol %u to %u, %" PRIu64
		 " blocks, %u transactions, %u recounted, %u sealed and %u "
		 "secret votes, %u "
		 "epochs%s%s%s%s%s, "
		 "trace %016" PRIx64,
		 preset_name(preset), world.is_private ? "private" : "public",
		 __builtin_popcount(world.founders), world.genesis.protocol,
		 oracle.protocol, oracle.height, clients_finalised_count(),
		 recount_count(), sealed_opened_count(PRIVACY_SEALED),
		 sealed_opened_count(PRIVACY_SECRET),
		 oracle.validators.epoch + 1, bridge_summary(),
		 losses_summary(), oracle.evidence ? ", evidence" : "",
		 timed_vote ? "" : ", no timed vote",
		 checked_reports ? "" : ", reports inconclusive", sim.trace);
}
