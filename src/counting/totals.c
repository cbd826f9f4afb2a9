/* Single choice, approval, score and points: the highest totals win (SPEC
 * counting 7).
 *
 * The four methods differ only in the ballots that they accept. */
#include "counting/totals.h"

#include "counting/count.h"
#include "counting/method.h"
#include "counting/store.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

bool count_totals_alloc(struct count *c)
{
	c->result.totals =
		count_alloc(c, c->rules.options, sizeof(*c->result.totals));
	return c->result.totals != NULL;
}

/* A total is below 2^60 * 2^32. */
void count_totals_add(struct count *c, const struct stored_ballot *ballot)
{
	for (uint32_t i = 0; i < ballot->length; i++) {
		uint32_t value = ballot->values ? ballot->values[i] : 1;

		c->result.totals[ballot->options[i]] +=
			(unsigned __int128)ballot->weight * value;
	}
}

uint32_t count_totals_take(struct count *c, bool taken[COUNT_OPTIONS_MAX],
			   enum count_tie *tie)
{
	const unsigned __int128 *totals = c->result.totals;
	uint32_t best = COUNT_NO_OPTION;

	*tie = COUNT_TIE_NONE;
	for (uint32_t i = 0; i < c->rules.options; i++) {
		uint32_t option = c->rules.tie_order[i];

		if (taken[option] || c->rules.withdrawn[option])
			continue;
		if (best == COUNT_NO_OPTION || totals[option] > totals[best]) {
			best = option;
			*tie = COUNT_TIE_NONE;
		} else if (totals[option] == totals[best] && totals[best] > 0) {
			*tie = COUNT_TIE_ORDER;
		}
	}
	if (best != COUNT_NO_OPTION) {
		taken[best] = true;
		c->work += c->rules.options;
	}
	return best;
}

static void fill_seat(struct count *c)
{
	enum count_tie tie;
	uint32_t option = count_totals_take(c, c->state, &tie);
	struct count_round *round;

	if (option == COUNT_NO_OPTION) {
		c->next = NULL;
		return;
	}
	if (c->result.totals[option] == 0) {
		round = count_add_round(c, COUNT_STEP_DROP,
					COUNT_REASON_NO_SUPPORT, option);
		count_list_add(&round->excluded, option);
		return;
	}
	round = count_add_round(c, COUNT_STEP_ELECT, COUNT_REASON_MOST_VOTES,
				option);
	round->tie = tie;
	count_elect(c, round, option);
	if (c->result.winners.count == c->rules.seats)
		c->next = NULL;
}

bool count_totals_start(struct count *c)
{
	c->state = count_alloc(c, COUNT_OPTIONS_MAX, sizeof(bool));
	if (!c->state || !count_totals_alloc(c))
		return false;
	count_pass(c, count_totals_add, fill_seat);
	return true;
}
