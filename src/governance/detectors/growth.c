/* Detector for fast growth of the membership, by which a registrar could
 * outvote the members. SPEC detectors 2.15. */
#include "governance/internal.h"

/* Continued growth is reported again each time it has doubled. */
static bool is_reported(const struct governance *g, uint64_t since_ms,
			uint32_t joined)
{
	const struct alert *last =
		governance_alert(g, g->watchers.growth_alert);

	return last && last->time_ms >= since_ms &&
	       joined < 2 * last->figure[0];
}

void watch_joined(struct governance *g, uint32_t account)
{
	const struct governance_params *params = &g->params;
	const uint64_t now_ms = g->advance.time_ms;
	const uint64_t window_ms =
		governance_param_global(params, PARAM_REGISTER_APPEAL_MS);
	const uint64_t since_ms = now_ms > window_ms ? now_ms - window_ms : 0;
	const uint32_t joined = joins_since(&g->roll, since_ms);
	const uint32_t voters = g->accounts.total.voters;
	const uint64_t others = voters > joined ? voters - joined : 0;
	const struct register_act *act = access_act(g, account);
	struct alert a = {
		.kind = DETECT_GROWTH,
		.account_count = 1,
		.account = {act->author},
		.figure = {joined, others, window_ms},
	};

	/* In other networks an invitation gives no voting power. */
	if (!rule_applies(g, PROTOCOL_GROWTH_ALERT) ||
	    !governance_counts_heads(g))
		return;
	if (joined >= governance_param_global(params,
					      PARAM_DETECT_GROWTH_MEMBERS) &&
	    (uint64_t)joined * BP_ONE >=
		    others * governance_param_global(params,
						     PARAM_DETECT_GROWTH_BP) &&
	    !is_reported(g, since_ms, joined))
		watch_raise(g, 0, &a);
}
