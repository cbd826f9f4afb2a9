/* Greedy budget selection: projects are funded in order of their totals (SPEC
 * counting 9). */
#include "counting/budget.h"
#include "counting/count.h"
#include "counting/method.h"
#include "counting/totals.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct greedy {
	bool taken[COUNT_OPTIONS_MAX];
	bool stopped;
};

static void decide_project(struct count *c)
{
	struct greedy *g = c->state;
	enum count_tie tie;
	uint32_t project = count_totals_take(c, g->taken, &tie);

	if (project == COUNT_NO_OPTION) {
		c->next = NULL;
	} else if (c->result.totals[project] == 0) {
		count_budget_skip(c, project, COUNT_REASON_NO_SUPPORT, tie);
	} else if (g->stopped) {
		count_budget_skip(c, project, COUNT_REASON_STOPPED, tie);
	} else if (count_budget_fits(c, c->result.spent, project)) {
		count_budget_fund(c, project, COUNT_REASON_FITS, tie);
	} else {
		count_budget_skip(c, project, COUNT_REASON_OVER_BUDGET, tie);
		g->stopped = c->rules.stop_at_first_misfit;
	}
}

bool count_greedy_start(struct count *c)
{
	c->state = count_alloc(c, 1, sizeof(struct greedy));
	if (!c->state || !count_totals_alloc(c))
		return false;
	count_pass(c, count_totals_add, decide_project);
	return true;
}
