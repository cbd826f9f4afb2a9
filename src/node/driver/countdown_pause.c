#include "node/driver/countdown_pause.h"

#include "base/clock.h"
#include "base/log.h"
#include "governance/meetings/meetings.h"
#include "node/state.h"

/* The pause counts from now, because the sign log can have a later block than
 * the state. */
void countdown_pause(const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const uint64_t interval_ms =
		governance_settings(g)
			->network.value[NETWORK_CONSENSUS_INTERVAL_MS];

	if (!node_is_validator(n) ||
	    countdown_next_block_ms(g, 0) == UINT64_MAX)
		return;
	log_info(NODE, "pausing briefly, so that the restart does not shorten "
		       "the countdown of a meeting's item");
	clock_sleep_ms(MEETING_PAUSE_MS + interval_ms + 1);
	ev_now_update(n->loop);
}
