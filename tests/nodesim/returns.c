#include "tests/nodesim/returns.h"

#include "node/state.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/operator.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/reports.h"
#include "tests/nodesim/resume.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#include <inttypes.h>
#include <string.h>

static struct {
	uint64_t due; /* 0: no boot is planned */
	uint64_t height;
	unsigned evidence;
} returns[NODES];

static void *boot(void *host)
{
	struct host *h = host;

	task_wait(NULL, returns[h->identity].due);
	if (returns[h->identity].due == 0)
		return NULL;
	sim_log("%s returns unchanged", h->name);
	returns[h->identity].evidence = oracle.evidence;
	h->is_forking = true;
	host_start_once(h);
	if (AWAIT(h->node || !h->is_running, MINUTE) && h->node)
		returns[h->identity].height = commit_durable_height(h->node);
	return NULL;
}

void returns_schedule(struct host *h, uint64_t delay)
{
	returns[h->identity].due = sim.now + delay;
	task_spawn(NULL, boot, h);
}

void returns_cancel(struct host *h)
{
	returns[h->identity].due = 0;
	host_kill(h);
	h->is_forking = false;
}

bool returns_can_mislead(const struct host *h)
{
	if (oracle_is_validator(h) || oracle.unrecorded_rollbacks == 0)
		return false;
	EACH_NODE (other) {
		if (other->is_forking && returns[other->identity].due > 0)
			return true;
	}
	return false;
}

static bool has_abandoned_blocks(const struct host *h)
{
	if (!h->node)
		return true;

	const struct ledger_block last = *ledger_last_block(h->node->ledger);

	/* The oracle ignores this node, which may be the first to apply a new
	 * block. */
	if (last.height == oracle.height + 1) {
		sim_log("%s is one block ahead", h->name);
		task_sleep(SECOND);
	}
	return last.height > 0 && !oracle_has_block(last.height, &last.digest);
}

/* The header of the next block identifies its parent. */
static bool can_show_block(const struct host *peer, uint64_t height)
{
	return !peer->node || commit_base(peer->node) <= height;
}

/* Whether the running validators of its own set suffice to stop the node. */
static bool must_stop(const struct host *h)
{
	const struct electorate *set = &h->node->voters;
	uint64_t weight = 0;
	unsigned count = 0;

	for (uint32_t i = 0; i < set->count; i++) {
		const struct host *peer = host_with_key(&set->voters[i].key);

		if (peer->is_enabled && oracle_is_validator(peer) &&
		    can_show_block(peer, commit_durable_height(h->node))) {
			weight += set->voters[i].weight;
			count++;
		}
	}
	sim_log("validators with weight %" PRIu64 " of %" PRIu64
		" can show %s another history",
		weight, set->total, h->name);
	return node_is_validator(h->node) && oracle_is_validator(h) &&
	       count > 1 && 3 * weight > set->total;
}

static void check_stop(struct host *h)
{
	if (!h->node || !must_stop(h))
		return;
	REQUIRE(AWAIT(!h->node || h->node->recovery.is_outvoted, MINUTE),
		"return: %s keeps signing an abandoned history", h->name);
	if (!h->node)
		return;
	REQUIRE(recovery_holds(h->node) &&
			strstr(reports_health_row(h, "signing").text,
			       RECOVERY_REJOIN) &&
			!reports_health_row(h, "history").ok,
		"return: %s does not name the procedure", h->name);
	REQUIRE(commit_durable_height(h->node) >= returns[h->identity].height,
		"return: %s has lost blocks", h->name);
}

static void rejoin(struct host *h)
{
	host_stop(h);
	h->is_forking = false;
	operator_wipe(h, h < hosts + ARCHIVES || sim_one_in(2));
	operator_replace_sign_log(h, false);
}

bool returns_check(struct host *h)
{
	task_wait(NULL, returns[h->identity].due);
	/* These blocks also take the new history past a few abandoned views. */
	for (unsigned round = 0; round < 3; round++) {
		task_sleep(4 * SECOND);
		liveness_check_finality();
	}

	const bool is_abandoned = has_abandoned_blocks(h);

	if (is_abandoned) {
		check_stop(h);
		rejoin(h);
	}
	h->is_forking = false;
	host_start(h);
	if (liveness_check_finality() && is_abandoned)
		resume_network(RISK_DOUBLE_SIGN, NULL);
	REQUIRE(oracle.evidence == returns[h->identity].evidence,
		"return: the return of %s has caused evidence", h->name);
	returns[h->identity].due = 0;
	return is_abandoned;
}
