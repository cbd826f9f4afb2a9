/* After a start every rule is ok, which is no reason for an all-clear: whether
 * what was told before it may still be so. No I/O and no clock. */
#ifndef BCAI_NODE_NOTIFY_STALE_ALERTS_H
#define BCAI_NODE_NOTIFY_STALE_ALERTS_H

#include "monitor/readings.h"
#include "node/monitor/alerts.h"

/* A condition has had the time to hold again: rules ask that something has
 * waited for 30 s. */
#define STALE_ALERTS_SETTLE_S 45u

/* What the node sees now; all is borrowed. */
struct stale_alerts {
	uint64_t up_s;
	uint32_t drill_s;
	bool is_syncing;
	const struct readings *readings;
	const struct node_alert *rows; /* of alerts_list */
	size_t count;
};

/* Of an alert that began `age_s` ago and has not fired since the start;
 * `label` is "" for a rule without one. */
bool stale_alerts_remains(const struct stale_alerts *d, const struct rule *rule,
			  const char *label, uint64_t age_s);

#endif
