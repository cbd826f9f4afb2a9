/* Services of the counting engine for the methods. */
#include "counting/method.h"

#include "base/assert.h"

#include <stdlib.h>

void *count_alloc(struct count *c, size_t items, size_t item_bytes)
{
	assert(!c->started && c->allocation_count < COUNT_ALLOCATIONS_MAX);

	/* calloc() may return NULL for zero items. */
	void *memory = calloc(items ? items : 1, item_bytes);

	c->allocations[c->allocation_count++] = memory;
	return memory;
}

void count_pass(struct count *c,
		void (*visit)(struct count *c,
			      const struct stored_ballot *ballot),
		void (*then)(struct count *c))
{
	c->visit = visit;
	c->cursor = 0;
	c->next = then;
}

struct count_round *count_add_round(struct count *c, enum count_step step,
				    enum count_reason reason, uint32_t option)
{
	assert(c->result.round_count < count_rounds_max(c));

	struct count_round *round = &c->result.rounds[c->result.round_count++];

	*round = (struct count_round){
		.step = step,
		.reason = reason,
		.option = option,
	};
	return round;
}

void count_list_add(struct count_list *list, uint32_t option)
{
	assert(list->count < COUNT_OPTIONS_MAX && option < COUNT_OPTIONS_MAX);
	list->options[list->count++] = (uint8_t)option;
}

void count_elect(struct count *c, struct count_round *round, uint32_t option)
{
	count_list_add(&round->elected, option);
	count_list_add(&c->result.winners, option);
}
