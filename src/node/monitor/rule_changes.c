/* Log lines for blocks that change the timing or the protocol version, or that
 * extend deadlines after a halt. */
#include "node/monitor/internal.h"

#include "base/log.h"
#include "governance/param_value.h"

#include <inttypes.h>

static void log_event(const struct governance_event *e, uint64_t height)
{
	struct governance_param_info info;

	if (e->kind == EVENT_HALT)
		log_info(NODE,
			 "the network resumed at height %" PRIu64 " after a "
			 "halt; running deadlines are extended by %" PRIu64
			 " ms",
			 height, e->amount);
	if (e->kind != EVENT_PARAMETER || e->from < EVENT_NETWORK_PARAMETER)
		return;
	network_param_info(&info, e->from - EVENT_NETWORK_PARAMETER);
	log_info(NODE, "timing changed at height %" PRIu64 ": %s is %s", height,
		 info.name,
		 param_format(info.unit, e->amount, TOKEN_UNIT_UNKNOWN).text);
}

void rule_changes_log(struct node *n, const struct ledger_update *up)
{
	const struct governance *g = ledger_governance(n->ledger);
	const uint64_t height = up->block.height;
	const uint32_t next = governance_protocol(g, height + 1);
	const uint32_t before = n->monitor->protocol
					? n->monitor->protocol
					: governance_protocol(g, height);

	for (size_t i = 0; i < up->event_count; i++)
		log_event(&up->events[i], height);
	if (next != before)
		log_info(NODE,
			 "protocol version %" PRIu32 " is active from height "
			 "%" PRIu64,
			 next, height + 1);
	n->monitor->protocol = next;
}
