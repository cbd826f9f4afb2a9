/* Check for alerts that were announced before a restart.
 *
 * After a start every rule is ok, but that does not show that the problem is
 * gone. This module decides whether an earlier alert may still apply. It does
 * no I/O and reads no clock. */
#ifndef BCAI_NODE_NOTIFY_STALE_ALERTS_H
#define BCAI_NODE_NOTIFY_STALE_ALERTS_H

#include "monitor/readings.h"
#include "node/monitor/alerts.h"

/* Time for a condition to become true again after a start. Some rules need a
 * wait time of 30 s to build up first. */
#define STALE_ALERTS_SETTLE_S 45u

/* The node's current state. All pointers are borrowed. */
struct stale_alerts {
	uint64_t up_s;
	uint32_t drill_s;
	bool is_syncing;
	const struct readings *readings;
	const struct node_alert *rows; /* from alerts_list() */
	size_t count;
};

/* Returns true if an alert that began `age_s` ago, and has not fired since the
 * node started, may still apply. `label` is "" for a rule without a label. */
bool stale_alerts_remains(const struct stale_alerts *d, const struct rule *rule,
			  const char *label, uint64_t age_s);

#endif
