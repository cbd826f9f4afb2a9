/* Daily budget of RPC calls: counts calls and slows down routine polling.
 *
 * Each call adds to a debt, which is paid off at 90% of the budget per day.
 * Polling intervals grow as the debt approaches the remaining 10%. As a result,
 * no 24-hour period exceeds the budget, regardless of the number of pollers and
 * the cost of a poll. There are two exceptions: calls that are not paced, and
 * one poll per hour, which is always allowed.
 *
 * The module does no I/O; the caller passes monotonic times. */
#ifndef BCAI_CHAIN_BUDGET_H
#define BCAI_CHAIN_BUDGET_H

#include <stdint.h>

#define CHAIN_BUDGET_SLOTS 96u /* per day */

struct chain_budget {
	uint64_t per_day; /* 0: unlimited */
	uint64_t since_ms;
	uint64_t spent_ms; /* last update of `debt` and `slot` */
	double debt;
	uint64_t slot[CHAIN_BUDGET_SLOTS];
};

void chain_budget_init(struct chain_budget *b, uint64_t per_day,
		       uint64_t now_ms);
void chain_budget_spend(struct chain_budget *b, unsigned calls,
			uint64_t now_ms);
/* Number of calls in the last 24 hours, with a resolution of 15 minutes. */
uint64_t chain_budget_calls(const struct chain_budget *b, uint64_t now_ms);
/* Calls per day, extrapolated from the last hour. */
uint64_t chain_budget_rate(const struct chain_budget *b, uint64_t now_ms);
/* Return the polling interval to use: at least `interval_ms`, and never
 * extended beyond one hour. */
uint64_t chain_budget_pace(const struct chain_budget *b, uint64_t interval_ms,
			   uint64_t now_ms);

#endif
