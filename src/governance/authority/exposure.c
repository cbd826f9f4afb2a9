#include "governance/authority/exposure.h"

#include "governance/authority/eligibility.h"
#include "governance/authority/protection.h"
#include "governance/internal.h"

/* SPEC consensus 10: a heartbeat can cause two empty blocks. */
#define BLOCKS_PER_HEARTBEAT 2U
#define BLOCKS_PER_BALLOT    4U
#define SPARE_BLOCKS	     20U
#define RECENT_PROPOSALS     256U

static uint64_t technical(const struct governance *g, enum param_type which)
{
	return governance_param_type(&g->params, TYPE_TECHNICAL, which);
}

/* An upgrade fails if its height is reached before the execution. The margin
 * covers a late extension of the vote, and a ballot from every account. Without
 * a heartbeat, a running deadline causes a block every hour. */
static uint64_t blocks_until_execution(const struct governance *g)
{
	const uint64_t heartbeat_ms =
		g->settings.network.value[NETWORK_CONSENSUS_HEARTBEAT_MS];
	const uint64_t ms = technical(g, PARAM_TYPE_DELAY_MS) +
			    technical(g, PARAM_TYPE_VOTING_MS) +
			    technical(g, PARAM_TYPE_TIMELOCK_MS);

	return BLOCKS_PER_HEARTBEAT * (ms + ms / 4) /
		       (heartbeat_ms ? heartbeat_ms : MS_HOUR) +
	       BLOCKS_PER_BALLOT * (uint64_t)g->accounts.count + SPARE_BLOCKS;
}

static bool proposes(const struct entry *e, const struct exposure *x)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	if (e->p.type != x->type || e->p.action_count != 1 ||
	    !(proposal_is_open(&e->p) || e->p.state == STATE_DECRYPTING ||
	      e->p.state == STATE_QUEUED))
		return false;
	contents_actions(e, &actions, storage);
	if (actions.count != 1 || actions.list->kind != x->action.kind)
		return false;
	if (x->needs_upgrade)
		return actions.list->upgrade.version ==
		       x->action.upgrade.version;
	return governance_param_find_bytes(actions.list->parameter.key) ==
	       PARAM_MEMBERS_PROTECTION;
}

static uint32_t find_proposal(const struct governance *g,
			      const struct exposure *x)
{
	for (uint32_t i = 0; i < g->entry_count && i < RECENT_PROPOSALS; i++)
		if (proposes(entry_of(g, g->entry_count - i), x))
			return g->entry_count - i;
	return 0;
}

struct exposure exposure_of(const struct governance *g, uint64_t height)
{
	static const uint8_t KEY[] = "members.protection";
	struct exposure x = {
		.needs_upgrade = governance_protocol(g, height + 1) <
				 PROTOCOL_REQUIRED_THRESHOLDS,
		.needs_protection =
			governance_counts_heads(g) && !protection_applies(g),
	};

	if (x.needs_upgrade) {
		x.has_remedy = g->settings.upgrade.version <
			       PROTOCOL_REQUIRED_THRESHOLDS;
		x.type = TYPE_TECHNICAL;
		x.action = (struct action){
			ACTION_UPGRADE,
			.upgrade = {.version = PROTOCOL_REQUIRED_THRESHOLDS,
				    .height = height +
					      blocks_until_execution(g)}};
	} else if (x.needs_protection) {
		x.has_remedy =
			!g->settings.change[PARAM_MEMBERS_PROTECTION].pending;
		x.type = TYPE_CONSTITUTIONAL;
		x.action = (struct action){
			ACTION_PARAMETER,
			.parameter = {{KEY, sizeof(KEY) - 1}, 1}};
	}
	if (x.has_remedy)
		x.proposal = find_proposal(g, &x);
	return x;
}

uint32_t exposure_expired_members(const struct governance *g)
{
	uint32_t count = 0;

	if (!protection_applies(g) || links_are_separate(g))
		return 0;
	for (uint32_t i = 0; i < g->accounts.count; i++)
		count += governance_member_state(g, i) == MEMBER_EXPIRED &&
			 eligibility_is_listed(g, i);
	return count;
}
