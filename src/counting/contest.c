/* Election and exclusion of the candidates of a transferable vote. */
#include "counting/contest.h"

#include "counting/method.h"

#include <string.h>

#define DECISION_WORK_PER_OPTION UINT64_C(64)

bool contest_init(struct contest *t, struct count *c)
{
	struct count_round *drop = NULL;

	for (uint32_t i = 0; i < c->rules.options; i++) {
		t->continuing[i] = c->marked[i];
		if (c->marked[i] || c->rules.withdrawn[i])
			continue;
		if (!drop)
			drop = count_add_round(c, COUNT_STEP_DROP,
					       COUNT_REASON_NO_SUPPORT,
					       COUNT_NO_OPTION);
		count_list_add(&drop->excluded, i);
	}
	t->history = count_alloc(c, count_rounds_max(c),
				 c->rules.options * sizeof(*t->history));
	return t->history != NULL;
}

void contest_pass(struct count *c,
		  void (*visit)(struct count *c,
				const struct stored_ballot *ballot),
		  void (*then)(struct count *c))
{
	c->work += DECISION_WORK_PER_OPTION * c->rules.options;
	count_pass(c, visit, then);
}

unsigned __int128 contest_total(const struct contest *t, const struct count *c)
{
	unsigned __int128 total = 0;

	for (uint32_t i = 0; i < c->rules.options; i++)
		total += t->votes[i];
	return total;
}

void contest_record(struct contest *t, const struct count *c,
		    struct count_round *round)
{
	round->votes =
		t->history + (round - c->result.rounds) * c->rules.options;
	memcpy(round->votes, t->votes, c->rules.options * sizeof(*t->votes));
	round->quota = t->quota;
	round->exhausted = t->valid - contest_total(t, c);
}

uint32_t contest_leader(const struct contest *t, const struct count *c,
			unsigned __int128 minimum)
{
	uint32_t leader = COUNT_NO_OPTION;

	for (uint32_t i = 0; i < c->rules.options; i++) {
		uint32_t candidate = c->rules.tie_order[i];

		if (t->continuing[candidate] &&
		    t->votes[candidate] >= minimum) {
			leader = candidate;
			minimum = t->votes[candidate] + 1;
		}
	}
	return leader;
}

void contest_elect(struct contest *t, struct count *c,
		   struct count_round *round, unsigned __int128 minimum)
{
	while (c->result.winners.count < c->rules.seats) {
		uint32_t leader = contest_leader(t, c, minimum);

		if (leader == COUNT_NO_OPTION)
			return;
		t->continuing[leader] = false;
		count_elect(c, round, leader);
	}
}

struct count_round *contest_exclude(struct contest *t, struct count *c,
				    uint32_t candidate, enum count_tie tie)
{
	struct count_round *round = count_add_round(
		c, COUNT_STEP_EXCLUDE, COUNT_REASON_FEWEST_VOTES, candidate);

	round->tie = tie;
	count_list_add(&round->excluded, candidate);
	t->continuing[candidate] = false;
	return round;
}

bool contest_try_finish(struct contest *t, struct count *c)
{
	uint32_t vacant = c->rules.seats - c->result.winners.count;
	uint32_t continuing = 0;

	for (uint32_t i = 0; i < c->rules.options; i++)
		continuing += t->continuing[i];
	if (vacant > 0 && continuing > vacant)
		return false;
	if (vacant > 0 && continuing > 0) {
		struct count_round *round = count_add_round(
			c, COUNT_STEP_ELECT, COUNT_REASON_REMAINING,
			COUNT_NO_OPTION);

		contest_elect(t, c, round, 0);
	}
	c->next = NULL;
	return true;
}
