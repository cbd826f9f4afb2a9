/* The scenario that a seed generates. */
#include "tests/nodesim/clients.h"
#include "tests/nodesim/crowd.h"
#include "tests/nodesim/faults.h"
#include "tests/nodesim/late_copy.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/readback.h"
#include "tests/nodesim/reports.h"
#include "tests/nodesim/scenario.h"
#include "tests/nodesim/sealed.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#define OLDEST_PROTOCOL 8u
#define ARCHIVES	2u

uint64_t scenario_seconds = 200;

/* Every quorum has an archive node, so that no node is stranded permanently. */
static void choose_network(enum preset preset)
{
	const bool has_many_tokens = sim_one_in(4);
	uint32_t protocol = PROTOCOL_VERSION;

	if (sim_one_in(2))
		protocol =
			OLDEST_PROTOCOL +
			(uint32_t)sim_below(PROTOCOL_VERSION - OLDEST_PROTOCOL);
	world_plan(preset, protocol, FOUNDERS);
	network.delay = UINT64_C(200) << sim_below(10);
	if (sim_one_in(5))
		world_set("consensus.heartbeat_ms", 0);
	if (sim_one_in(4))
		world_set("checkpoint.ms", 200);
	EACH_HOST (h) {
		h->sync_delay = UINT64_C(200) << sim_below(8);
		if (has_many_tokens || sim_one_in(6))
			h->token_delay = MS << sim_below(7);
		if (h >= hosts + ARCHIVES && sim_one_in(3))
			host_configure(h, "keep", "10s");
	}
	hosts[TWINNED].is_byzantine = hosts[NODES].is_byzantine = sim_one_in(6);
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
	liveness_check_finality();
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
	crowd_plan();
	late_copy_plan();
	world_start();
	crowd_generate(true);
	late_copy_generate(true);
	sealed_generate(has_sealed_votes);
	clients_generate(200 * MS + sim_below(400 * MS));
	task_sleep(sim_below(10 * SECOND));
	faults_inject(unreliable, fault_time);
	clients_generate(0);
	crowd_generate(false);
	late_copy_generate(false);
	sealed_generate(false);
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
	checked_reports = reports_check_outage();
	recover();
	task_wait(NULL, end);
	liveness_check_checkpoints();
	readback_check();
	sim_pass("preset %s, protocol %u to %u, %" PRIu64
		 " blocks, %u transactions, %u sealed and %u secret votes, %u "
		 "epochs%s%s%s, "
		 "trace %016" PRIx64,
		 preset_name(preset), world.genesis.protocol, oracle.protocol,
		 oracle.height, clients_finalised_count(),
		 sealed_opened_count(PRIVACY_SEALED),
		 sealed_opened_count(PRIVACY_SECRET),
		 oracle.validators.epoch + 1,
		 oracle.evidence ? ", evidence" : "",
		 timed_vote ? "" : ", no timed vote",
		 checked_reports ? "" : ", reports inconclusive", sim.trace);
}
