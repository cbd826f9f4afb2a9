/* Periodic dry runs of passed decisions, from the start of the timelock until
 * their execution, so that operators can remove an obstacle in time.
 *
 * Each decision is simulated alone on the latest state, so it counts as failing
 * even if an earlier decision will fund it. The results of proposals in their
 * timelock only feed alerts. Those of tasks also inform batch_order.h. */
#ifndef BCAI_BRIDGE_PREVIEW_FORECAST_H
#define BCAI_BRIDGE_PREVIEW_FORECAST_H

#include "bridge/preview/dry_run.h"

struct bridge_chain;

#define FORECAST_PROPOSALS 32u

struct forecast {
	/* Proposals in their timelock. Later, their tasks have the dry runs. */
	struct forecast_entry {
		uint32_t proposal; /* 0: unused */
		struct dry_run run;
	} entries[FORECAST_PROPOSALS];
	/* The total of the decisions that would succeed alone. */
	struct {
		uint32_t proposals[FORECAST_PROPOSALS];
		uint32_t count;
		struct dry_run run;
	} together;
	uint64_t height; /* of the ledger at the last search for proposals */
};

void forecast_poll(struct bridge_chain *c);
/* Repeat a task's dry run if it is old. */
void forecast_refresh(struct chain_task *t);
/* The dry run of a proposal in its timelock, or NULL. */
const struct dry_run *forecast_of(struct bridge_chain *c, uint32_t proposal);
/* Whether payments that would succeed alone exceed the treasury together. */
bool forecast_shortfall(const struct bridge_chain *c, struct err_text *text);
/* The number of decisions that would fail. If there is any, `text` describes
 * the first decision. */
unsigned forecast_failures(const struct bridge_chain *c, struct err_text *text);

#endif
