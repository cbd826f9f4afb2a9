/* Interface between the counting engine and the methods.
 *
 * A method is a chain of steps. The engine calls `next` until the method sets
 * it to NULL, and can pause before every step and every ballot of a pass. A
 * step must therefore be short, and add its cost to `work`. */
#ifndef BCAI_COUNTING_METHOD_H
#define BCAI_COUNTING_METHOD_H

#include "counting/count.h"
#include "counting/store.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define COUNT_ALLOCATIONS_MAX 16

struct count {
	struct count_rules rules;
	struct count_store store;
	struct count_result result;
	bool marked[COUNT_OPTIONS_MAX]; /* on at least one stored ballot */

	/* Written by the method. */
	void *state;
	void (*next)(struct count *c);
	uint64_t work;

	/* Private to the engine. */
	void (*visit)(struct count *c, const struct stored_ballot *ballot);
	uint32_t cursor;
	uint64_t granted;
	bool started;
	void *allocations[COUNT_ALLOCATIONS_MAX];
	unsigned allocation_count;
};

/* Each method has a start function, which allocates its memory and sets `state`
 * and `next`. It reads no ballots, and returns false if memory runs out. */
bool count_stv_start(struct count *c);
bool count_meek_start(struct count *c);
bool count_totals_start(struct count *c);
bool count_schulze_start(struct count *c);
bool count_greedy_start(struct count *c);
bool count_equal_shares_start(struct count *c);

/* Zeroed memory that count_free() releases, or NULL. For start functions. */
void *count_alloc(struct count *c, size_t items, size_t item_bytes);

/* Call `visit` for every ballot, and continue with the step `then`. The engine
 * charges one unit of work for each ballot and each mark; `visit` may add more.
 */
void count_pass(struct count *c,
		void (*visit)(struct count *c,
			      const struct stored_ballot *ballot),
		void (*then)(struct count *c));

static inline uint32_t count_rounds_max(const struct count *c)
{
	return 2 * c->rules.options + 2;
}

/* Append a round to the result. */
struct count_round *count_add_round(struct count *c, enum count_step step,
				    enum count_reason reason, uint32_t option);

void count_list_add(struct count_list *list, uint32_t option);

/* Append `option` to the winners and to the options that `round` elects. */
void count_elect(struct count *c, struct count_round *round, uint32_t option);

/* Call this only between passes, where the work does not depend on the order of
 * the ballots. A method that stops iterating because of it sets `bounded`. */
static inline bool count_is_at_limit(const struct count *c)
{
	return c->work >= c->rules.work_limit;
}

#endif
