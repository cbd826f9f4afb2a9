#include "node/driver/countdown_pause.h"

#include "base/clock.h"
#include "base/log.h"
#include "governance/meetings/meeting.h"
#include "node/state.h"

/* A countdown can outlast its meeting. */
static bool has_countdown(const struct governance *g)
{
	for (uint32_t number = governance_meeting_count(g); number > 0;
	     number--) {
		const struct meeting *m = governance_meeting(g, number);

		for (uint32_t i = 0; i < m->item_count; i++)
			if (item_is_closing(
				    governance_proposal(g, m->items[i])))
				return true;
	}
	return false;
}

/* The pause counts from now, because the sign log can have a later block than
 * the state. */
void countdown_pause(const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const uint64_t interval_ms =
		governance_settings(g)
			->network.value[NETWORK_CONSENSUS_INTERVAL_MS];

	if (!node_is_validator(n) || !has_countdown(g))
		return;
	log_info(NODE, "pausing briefly, so that the restart does not shorten "
		       "the countdown of a meeting's item");
	clock_sleep_ms(MEETING_PAUSE_MS + interval_ms + 1);
	ev_now_update(n->loop);
}
