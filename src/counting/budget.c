/* Rounds that fund or skip a project. */
#include "counting/budget.h"

#include "base/assert.h"
#include "counting/count.h"
#include "counting/method.h"

#include <stdbool.h>
#include <stdint.h>

static struct count_round *add_round(struct count *c, enum count_step step,
				     uint32_t project, enum count_reason reason,
				     enum count_tie tie)
{
	struct count_round *round = count_add_round(c, step, reason, project);

	round->tie = tie;
	round->has_amount = true;
	round->amount = c->rules.costs[project];
	return round;
}

void count_budget_fund(struct count *c, uint32_t project,
		       enum count_reason reason, enum count_tie tie)
{
	struct count_round *round =
		add_round(c, COUNT_STEP_FUND, project, reason, tie);

	assert(count_budget_fits(c, c->result.spent, project));
	c->result.spent += c->rules.costs[project];
	count_elect(c, round, project);
}

void count_budget_skip(struct count *c, uint32_t project,
		       enum count_reason reason, enum count_tie tie)
{
	struct count_round *round =
		add_round(c, COUNT_STEP_SKIP, project, reason, tie);

	count_list_add(&round->excluded, project);
}
