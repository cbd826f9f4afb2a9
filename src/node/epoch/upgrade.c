#include "node/epoch/upgrade.h"

#include "base/clock.h"
#include "base/hex.h"
#include "base/log.h"
#include "base/protocol.h"
#include "node/commit/commit.h"
#include "node/state.h"
#include "node/sync/sync.h"

/* Others may be so many blocks ahead of what is known here. */
#define NEAR_BLOCKS 64u

const struct upgrade_plan *upgrade_plan(const struct node *n)
{
	return &governance_settings(ledger_governance(n->ledger))->upgrade;
}

enum urgency upgrade_urgency(const struct node *n)
{
	return urgency_of(upgrade_plan(n), protocol_version_supported(),
			  commit_durable_height(n));
}

bool upgrade_waits(const struct node *n)
{
	return upgrade_plan(n)->height == UPGRADE_WAITS;
}

static bool is_next(const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_set *next =
		governance_validators(g, governance_running_epoch(g) + 1);

	return next && next->protocol >= upgrade_plan(n)->version;
}

void upgrade_when(char out[UPGRADE_WHEN_BYTES], const struct node *n)
{
	const struct upgrade_plan *plan = upgrade_plan(n);
	uint64_t height = commit_durable_height(n);
	uint64_t from = upgrade_plan_from(plan);
	bool waits = upgrade_waits(n);

	if (height < from)
		snprintf(out, UPGRADE_WHEN_BYTES, "%s height %llu (in %llu %s)",
			 waits ? "at an epoch transition, not before" : "from",
			 (unsigned long long)from,
			 (unsigned long long)(from - height),
			 from - height == 1 ? "block" : "blocks");
	else if (waits)
		snprintf(out, UPGRADE_WHEN_BYTES, "%s",
			 is_next(n) ? "from the next consensus epoch"
				    : "once validators with more than two "
				      "thirds of the weight support it");
	else
		snprintf(out, UPGRADE_WHEN_BYTES, "since height %llu",
			 (unsigned long long)from);
}

uint32_t upgrade_lacking(const struct node *n, struct public_key *out,
			 uint32_t max)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct upgrade_plan *plan = upgrade_plan(n);
	uint32_t count = 0;

	for (uint32_t i = 0; upgrade_waits(n) && i < n->voters.count; i++) {
		const struct public_key *key = &n->voters.voters[i].key;

		if (governance_spoken(g, key) >= plan->version)
			continue;
		if (count < max)
			out[count] = *key;
		count++;
	}
	return count;
}

void upgrade_remind(struct node *n)
{
	const struct upgrade_plan *plan = upgrade_plan(n);
	enum urgency u = upgrade_urgency(n);
	char build[2 * HASH_BYTES + 1], when[UPGRADE_WHEN_BYTES];

	if (u == URGENCY_NONE && n->upgrade.version > 0) {
		log_info(NODE,
			 "upgrade no longer needed: protocol version %u is "
			 "no longer scheduled",
			 n->upgrade.version);
		n->upgrade = (struct urgency_told){0};
	}
	if (!urgency_tell(&n->upgrade, plan->version, u, clock_mono_ms()))
		return;
	hex_encode(build, plan->build.b, HASH_BYTES);
	upgrade_when(when, n);
	log_write(LOG_NODE, u >= URGENCY_URGENT ? LOG_ERROR : LOG_WARN,
		  "UPGRADE %s: protocol version %u is required %s; this "
		  "release supports up to version %u; install a release that "
		  "supports it (the proposal names build %s)",
		  u == URGENCY_MISSED	? "MISSED"
		  : u == URGENCY_URGENT ? "NEEDED NOW"
					: "NEEDED",
		  plan->version, when, protocol_version_supported(), build);
}

/* --- At the height --- */

static uint32_t needed_at(const struct node *n, uint64_t height)
{
	return governance_protocol(ledger_governance(n->ledger), height);
}

bool upgrade_is_beyond(const struct node *n, uint64_t height)
{
	return needed_at(n, height) > protocol_version_supported();
}

enum err upgrade_check(const struct node *n, uint64_t height,
		       struct err_text *text)
{
	const struct upgrade_plan *plan = upgrade_plan(n);
	char build[2 * HASH_BYTES + 1];

	if (!upgrade_is_beyond(n, height + 1))
		return ERR_OK;
	hex_encode(build, plan->build.b, HASH_BYTES);
	return err_set(text, ERR_PROTOCOL_OLD,
		       "from height %llu the network requires protocol version "
		       "%u; this release supports up to version %u and stopped "
		       "at height %llu; install %s%s",
		       (unsigned long long)(plan->version ? plan->height : 1),
		       needed_at(n, height + 1), protocol_version_supported(),
		       (unsigned long long)height,
		       plan->version ? "build " : "a newer release",
		       plan->version ? build : "");
}

void upgrade_stop_if_due(struct node *n)
{
	struct err_text text = {""};

	if (upgrade_check(n, commit_durable_height(n), &text) != ERR_OK)
		node_fail(n, ERR_PROTOCOL_OLD, "%s", text.text);
}

/* An epoch may have begun that this node has not heard of. */
bool upgrade_may_blame(const struct node *n)
{
	const struct upgrade_plan *plan = upgrade_plan(n);
	uint64_t seen = commit_final_height(n) > n->sync.target
				? commit_final_height(n)
				: n->sync.target;

	return !upgrade_is_beyond(n, seen + NEAR_BLOCKS) &&
	       (plan->version <= protocol_version_supported() ||
		seen + NEAR_BLOCKS < upgrade_plan_from(plan));
}

bool upgrade_may_accuse(const struct node *n)
{
	return sync_is_current(n) && upgrade_may_blame(n);
}
