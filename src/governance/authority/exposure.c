#include "governance/authority/exposure.h"

#include "governance/authority/protection.h"
#include "governance/internal.h"
#include "governance/proposals/dates.h"

/* SPEC consensus 10: a heartbeat can cause two empty blocks. */
#define BLOCKS_PER_HEARTBEAT 2U
#define BLOCKS_PER_BALLOT    4U
#define SPARE_BLOCKS	     20U

static uint64_t technical(const struct governance *g, enum param_type which)
{
	return governance_param_type(&g->params, TYPE_TECHNICAL, which);
}

/* `least` prevails over `most`. */
static uint64_t clamp(uint64_t value, uint64_t least, uint64_t most)
{
	if (value > most)
		value = most;
	return value > least ? value : least;
}

/* Dates can only lengthen the estimate, and only within their bounds. */
static uint64_t ms_until_end(const struct governance *g,
			     struct vote_offsets dates)
{
	const struct date_bounds bounds =
		dates_bounds(&g->params, TYPE_TECHNICAL);
	const uint64_t opens_ms =
		clamp(dates.starts_ms, technical(g, PARAM_TYPE_DELAY_MS),
		      bounds.delay_max_ms);

	return clamp(dates.ends_ms,
		     opens_ms + technical(g, PARAM_TYPE_VOTING_MS),
		     bounds.delay_max_ms + bounds.voting_max_ms);
}

static uint64_t ms_until_execution(const struct governance *g,
				   struct vote_offsets dates)
{
	return ms_until_end(g, dates) + technical(g, PARAM_TYPE_TIMELOCK_MS);
}

static uint64_t heartbeat_of(const struct governance *g)
{
	return g->settings.network.value[NETWORK_CONSENSUS_HEARTBEAT_MS];
}

/* Without a heartbeat, a running deadline causes a block every hour. */
static uint64_t pace_ms(uint64_t heartbeat_ms)
{
	return heartbeat_ms ? heartbeat_ms : MS_HOUR;
}

uint64_t exposure_idle_ms(uint64_t blocks, uint64_t heartbeat_ms)
{
	const uint64_t pace = pace_ms(heartbeat_ms);

	return blocks > UINT64_MAX / pace ? UINT64_MAX : blocks * pace;
}

bool exposure_is_too_far(uint64_t blocks, uint64_t heartbeat_ms,
			 uint64_t vote_ms)
{
	const uint64_t ms = exposure_idle_ms(blocks, heartbeat_ms);

	return ms > vote_ms && ms - vote_ms > EXPOSURE_YEAR_MS;
}

/* An upgrade fails if its height is reached before the execution. The margin
 * covers a late extension of the vote, and a ballot from every account. */
static uint64_t blocks_until_execution(const struct governance *g,
				       struct vote_offsets dates)
{
	const uint64_t ms = ms_until_execution(g, dates);

	return BLOCKS_PER_HEARTBEAT * (ms + ms / 4) / pace_ms(heartbeat_of(g)) +
	       BLOCKS_PER_BALLOT * (uint64_t)g->accounts.count + SPARE_BLOCKS;
}

static uint64_t since_submission(const struct proposal *p, uint64_t date_ms)
{
	return date_ms > p->submitted_ms ? date_ms - p->submitted_ms : 0;
}

/* A proposal whose height has passed, or is out of reach, must not keep members
 * from proposing one that works. */
static bool can_activate(const struct governance *g, const struct proposal *p,
			 uint64_t target, uint64_t height)
{
	const struct vote_offsets dates = {since_submission(p, p->starts_ms),
					   since_submission(p, p->ends_ms)};

	return target > height &&
	       (target - height <= blocks_until_execution(g, dates) ||
		!exposure_is_too_far(target - height, heartbeat_of(g),
				     ms_until_execution(g, dates)));
}

static bool proposes(const struct governance *g, const struct entry *e,
		     const struct exposure *x, uint64_t height)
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
		return actions.list->upgrade.version >= x->wanted &&
		       actions.list->upgrade.version <= PROTOCOL_VERSION &&
		       can_activate(g, &e->p, actions.list->upgrade.height,
				    height);
	return governance_param_find_bytes(actions.list->parameter.key) ==
	       PARAM_MEMBERS_PROTECTION;
}

static uint32_t find_proposal(const struct governance *g,
			      const struct exposure *x, uint64_t height)
{
	for (uint32_t i = 0; i < g->entry_count && i < EXPOSURE_RECENT; i++)
		if (proposes(g, entry_of(g, g->entry_count - i), x, height))
			return g->entry_count - i;
	return 0;
}

struct exposure exposure_of(const struct governance *g, uint64_t height,
			    uint32_t wanted, struct vote_offsets dates)
{
	static const uint8_t KEY[] = "members.protection";
	const uint32_t protocol = governance_protocol(g, height + 1);
	struct exposure x = {
		.protocol = protocol,
		.wanted = wanted,
		.needs_upgrade = protocol < wanted,
		.lacks_thresholds = protocol < PROTOCOL_REQUIRED_THRESHOLDS,
		.needs_protection =
			governance_counts_heads(g) && !protection_applies(g),
	};

	if (x.needs_upgrade) {
		x.has_remedy = g->settings.upgrade.version < wanted;
		x.type = TYPE_TECHNICAL;
		x.action = (struct action){
			ACTION_UPGRADE,
			.upgrade = {.version = PROTOCOL_VERSION,
				    .height = height + blocks_until_execution(
							       g, dates)}};
	} else if (x.needs_protection) {
		x.has_remedy =
			!g->settings.change[PARAM_MEMBERS_PROTECTION].pending;
		x.type = TYPE_CONSTITUTIONAL;
		x.action = (struct action){
			ACTION_PARAMETER,
			.parameter = {{KEY, sizeof(KEY) - 1}, 1}};
	}
	if (x.has_remedy)
		x.proposal = find_proposal(g, &x, height);
	return x;
}

void exposure_advise(const struct governance *g, uint64_t height,
		     const struct payload *payload, struct err_text *text)
{
	if (text && !text->hint &&
	    payload_since(payload) > governance_protocol(g, height))
		text->hint = HINT_ACTIVATE_VERSION;
}
