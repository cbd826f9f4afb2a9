#include "tests/nodesim/liveness.h"

#include "node/api/backend.h"
#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

unsigned liveness_enabled_hosts(void)
{
	unsigned members = 0;

	EACH_NODE (h)
		members |= (unsigned)h->is_enabled << h->identity;
	return members;
}

/* A pending change of the validator set can make a stopped node necessary. */
static bool lacks_quorum(void)
{
	return oracle.height > 0 && !oracle_is_quorum(liveness_enabled_hosts());
}

static bool is_ready(struct host *h, struct err_text *why)
{
	struct node *n = host_enter(h);
	enum err e = err_set(why, ERR_NOT_READY, "it does not respond");

	if (n) {
		e = NODE_BACKEND.ready(n, why);
		host_leave();
	}
	return e == ERR_OK;
}

bool liveness_check_finality(void)
{
	const struct submission *probes[NODES] = {0};
	struct err_text why;

	sim_log("check finality");
	EACH_NODE (h) {
		REQUIRE(!h->is_enabled ||
				AWAIT(is_ready(h, &why) || lacks_quorum(),
				      LIVENESS_LIMIT),
			"finality: %s does not become ready: %s", h->name,
			why.text);
		if (lacks_quorum())
			return false;
		if (h->is_enabled)
			probes[h->identity] = clients_probe(h);
	}
	EACH_NODE (h) {
		const struct submission *s = probes[h->identity];

		if (!s)
			continue;
		AWAIT(s->answered || lacks_quorum(), LIVENESS_LIMIT);
		REQUIRE(clients_is_confirmed(s) || lacks_quorum(),
			"finality: %s does not finalise tx %u: %s", h->name,
			clients_number(s),
			s->answered ? error_name(s->error) : "no response");
	}
	return !lacks_quorum();
}

static bool is_any_recovering(void)
{
	char text[ERR_TEXT_BYTES];

	EACH_NODE (h) {
		if (h->node &&
		    (h->node->voters.epoch != oracle.validators.epoch ||
		     recovery_explain(h->node, text)))
			return true;
	}
	return false;
}

void liveness_check_signing(void)
{
	REQUIRE(AWAIT(!is_any_recovering(), LIVENESS_LIMIT),
		"finality: a validator does not resume signing");
}

static bool is_certified(const struct host *h, uint64_t height)
{
	const struct store_key key = key_checkpoint(height);

	return h->node && (height <= commit_base(h->node) ||
			   blockstore_has(h->node->store, &key));
}

void liveness_check_checkpoints(void)
{
	const uint64_t last = oracle.height;

	sim_log("check the checkpoints");
	EACH_NODE (h) {
		for (uint64_t height = 1; h->is_enabled && height <= last;
		     height++)
			REQUIRE(!oracle_is_checkpoint(height) ||
					AWAIT(is_certified(h, height),
					      LIVENESS_LIMIT),
				"checkpoints: %s has no certificate of height "
				"%" PRIu64,
				h->name, height);
	}
}

void liveness_check_accepted(void)
{
	const struct submission *lost;

	REQUIRE(AWAIT(!(lost = clients_find_lost()), MINUTE),
		"outcome: %s accepted tx %u and lost it", lost->host->name,
		clients_number(lost));
}

bool liveness_check_vote(struct host *h, uint64_t tolerance)
{
	const struct submission *s =
		clients_send(h, world.probe_key, &MOTION_PAYLOAD,
			     ADMIN_WAIT_FINALIZED, HOUR);
	const uint64_t drift_ms =
		world.genesis.network.value[NETWORK_CONSENSUS_DRIFT_MS];
	const struct vote_times *vote;

	REQUIRE(AWAIT(s->answered || lacks_quorum(), LIVENESS_LIMIT),
		"finality: %s does not finalise a proposal", h->name);
	if (lacks_quorum())
		return false;
	REQUIRE(s->proposal, "set-up: the timed proposal failed with %s",
		error_name(s->error ? s->error : s->code));
	vote = oracle_vote(s->proposal);
	AWAIT(vote->closed_ms || lacks_quorum(), LIVENESS_LIMIT);
	if (lacks_quorum())
		return false;
	REQUIRE(vote->closed_ms, "deadline: vote %u does not end", s->proposal);
	REQUIRE(vote->closed_ms + drift_ms >= vote->planned_end_ms &&
			vote->closed_ms <=
				vote->planned_end_ms + tolerance / MS,
		"deadline: vote %u ended %" PRId64 " ms after its planned end",
		s->proposal, (int64_t)(vote->closed_ms - vote->planned_end_ms));
	return true;
}
