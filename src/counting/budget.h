/* Rounds that fund or skip a project, shared by the budget methods. */
#ifndef BCAI_COUNTING_BUDGET_H
#define BCAI_COUNTING_BUDGET_H

#include "counting/count.h"
#include "counting/method.h"

#include <stdbool.h>
#include <stdint.h>

/* Whether the budget covers `project` after `spent`. */
static inline bool count_budget_fits(const struct count *c, uint64_t spent,
				     uint32_t project)
{
	return c->rules.costs[project] <= c->rules.budget - spent;
}

/* Elect `project`, which must fit, and add its cost to the money spent. */
void count_budget_fund(struct count *c, uint32_t project,
		       enum count_reason reason, enum count_tie tie);
void count_budget_skip(struct count *c, uint32_t project,
		       enum count_reason reason, enum count_tie tie);

#endif
