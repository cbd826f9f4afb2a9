/* Counts calls, and slows routine looks so that a day stays within a budget.
 *
 * Pure; times are monotonic. Each call is a debt, paid off at nine tenths of
 * the budget a day. Intervals stretch as the debt nears the last tenth, so any
 * 24 hours hold at most the budget, however many look and whatever a look
 * costs. The exceptions: what is not paced, and one look an hour. */
#ifndef BCAI_CHAIN_BUDGET_H
#define BCAI_CHAIN_BUDGET_H

#include <stdint.h>

#define CHAIN_BUDGET_SLOTS 96u /* of a day */

struct chain_budget {
	uint64_t per_day; /* 0: none */
	uint64_t since_ms;
	uint64_t spent_ms; /* when the rest was brought up to date */
	double debt;
	uint64_t slot[CHAIN_BUDGET_SLOTS];
};

void chain_budget_init(struct chain_budget *b, uint64_t per_day,
		       uint64_t now_ms);
void chain_budget_spend(struct chain_budget *b, unsigned calls,
			uint64_t now_ms);
/* In the last 24 hours, to a quarter of an hour. */
uint64_t chain_budget_calls(const struct chain_budget *b, uint64_t now_ms);
/* In a day that goes on like the last hour. */
uint64_t chain_budget_rate(const struct chain_budget *b, uint64_t now_ms);
/* At least `interval_ms`; never stretched beyond an hour. */
uint64_t chain_budget_pace(const struct chain_budget *b, uint64_t interval_ms,
			   uint64_t now_ms);

#endif
