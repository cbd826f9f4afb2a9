/* Periodic dry runs of passed decisions, from the start of the timelock until
 * their execution, so that operators can remove an obstacle in time.
 *
 * Each decision is simulated alone on the latest state, so it counts as failing
 * even if an earlier decision will fund it. The results of proposals in their
 * timelock only feed alerts. Those of tasks also inform batch_order.h. */
#ifndef BCAI_BRIDGE_FORECAST_H
#define BCAI_BRIDGE_FORECAST_H

#include "bridge/dry_run.h"

struct bridge_chain;

#define FORECAST_PROPOSALS 32u

struct forecast {
	/* Proposals in their timelock. Later, their tasks have the dry runs. */
	struct forecast_entry {
		uint32_t proposal; /* 0: unused */
		struct dry_run run;
	} entries[FORECAST_PROPOSALS];
	uint64_t height; /* of the ledger at the last search for proposals */
};

void forecast_poll(struct bridge_chain *c);
/* The number of decisions that would fail. If there is any, `text` describes
 * the first decision. */
unsigned forecast_failures(const struct bridge_chain *c, struct err_text *text);

#endif
