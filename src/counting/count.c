/* The counting engine: input of ballots, and execution of a method in slices.
 */
#include "counting/count.h"

#include "base/assert.h"
#include "counting/method.h"
#include "counting/store.h"

#include <stdlib.h>

static enum err no_memory(struct err_text *why)
{
	return err_set(why, ERR_NO_MEMORY, "not enough memory for the count");
}

enum err count_new(struct count **out, const struct count_rules *rules,
		   struct err_text *why)
{
	enum err e = count_check_rules(rules, why);

	*out = NULL;
	if (e != ERR_OK)
		return e;

	struct count *c = calloc(1, sizeof(*c));

	if (!c)
		return no_memory(why);
	c->rules = *rules;
	c->store.has_values = rules->method == COUNT_SCHULZE ||
			      rules->method == COUNT_SCORE ||
			      rules->points != 0;
	*out = c;
	return ERR_OK;
}

void count_free(struct count *c)
{
	if (!c)
		return;
	for (unsigned i = 0; i < c->allocation_count; i++)
		free(c->allocations[i]);
	count_store_fini(&c->store);
	free(c);
}

/* SPEC counting 2: keep only the marks of a valid ballot that have an effect.
 */
static bool store_ballot(struct count *c, const struct count_ballot *ballot)
{
	bool by_rank = count_method_is_transferable(c->rules.method);
	uint8_t order[COUNT_OPTIONS_MAX] = {0};
	uint8_t options[COUNT_OPTIONS_MAX];
	uint32_t values[COUNT_OPTIONS_MAX];
	struct stored_ballot stored = {
		.weight = ballot->weight,
		.options = options,
		.values = values,
	};

	for (size_t i = 0; i < ballot->mark_count; i++)
		order[by_rank ? ballot->marks[i].value - 1 : i] = (uint8_t)i;
	for (size_t i = 0; i < ballot->mark_count; i++) {
		struct count_mark mark = ballot->marks[order[i]];

		if (mark.value == 0 || c->rules.withdrawn[mark.option])
			continue;
		options[stored.length] = (uint8_t)mark.option;
		values[stored.length++] = mark.value;
	}
	if (!count_store_add(&c->store, &stored))
		return false;
	for (uint32_t i = 0; i < stored.length; i++)
		c->marked[options[i]] = true;
	return true;
}

enum err count_add(struct count *c, const struct count_ballot *ballot,
		   struct err_text *why)
{
	enum err e = count_check_ballot(&c->rules, ballot, why);

	assert(!c->started);
	if (e != ERR_OK || ballot->weight == 0)
		return e;
	if (c->store.ballots == COUNT_BALLOTS_MAX)
		return err_set(why, ERR_TOO_LARGE,
			       "a count takes at most %u ballots",
			       COUNT_BALLOTS_MAX);
	if (ballot->weight > COUNT_WEIGHT_MAX - c->result.weight)
		return err_set(why, ERR_TOO_LARGE,
			       "the total weight of the ballots exceeds 2^60");
	if (!store_ballot(c, ballot))
		return no_memory(why);
	c->result.ballots++;
	c->result.weight += ballot->weight;
	return ERR_OK;
}

static bool start_method(struct count *c)
{
	switch (c->rules.method) {
	case COUNT_STV:
	case COUNT_IRV:
		return count_stv_start(c);
	case COUNT_MEEK:
		return count_meek_start(c);
	case COUNT_SINGLE:
	case COUNT_APPROVAL:
	case COUNT_SCORE:
	case COUNT_POINTS:
		return count_totals_start(c);
	case COUNT_SCHULZE:
		return count_schulze_start(c);
	case COUNT_GREEDY:
		return count_greedy_start(c);
	case COUNT_EQUAL_SHARES:
		return count_equal_shares_start(c);
	}
	return false;
}

enum err count_start(struct count *c, struct err_text *why)
{
	assert(!c->started);
	c->result.rounds =
		count_alloc(c, count_rounds_max(c), sizeof(*c->result.rounds));
	if (!c->result.rounds || !start_method(c))
		return no_memory(why);
	c->started = true;
	return ERR_OK;
}

static void continue_pass(struct count *c)
{
	while (c->cursor < c->store.ballots && c->work <= c->granted) {
		struct stored_ballot ballot =
			count_store_get(&c->store, c->cursor++);

		c->work += 1 + ballot.length;
		c->visit(c, &ballot);
	}
	if (c->cursor == c->store.ballots)
		c->visit = NULL;
}

/* SPEC counting 3: the last step may overdraw the allowance. The count ends
 * only when that work is granted too, so its end does not depend on the steps'
 * sizes. */
static bool is_finished(const struct count *c)
{
	return c->started && !c->visit && !c->next && c->work <= c->granted;
}

bool count_run(struct count *c, uint64_t allowance)
{
	assert(c->started);
	if (__builtin_add_overflow(c->granted, allowance, &c->granted))
		c->granted = UINT64_MAX;
	while (c->work <= c->granted && (c->visit || c->next)) {
		if (c->visit)
			continue_pass(c);
		else
			c->next(c);
	}
	return is_finished(c);
}

uint64_t count_work(const struct count *c)
{
	return c->work < c->granted ? c->work : c->granted;
}

const struct count_rules *count_rules(const struct count *c)
{
	return &c->rules;
}

const struct count_result *count_result(const struct count *c)
{
	return is_finished(c) ? &c->result : NULL;
}
