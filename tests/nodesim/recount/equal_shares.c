/* The Method of Equal Shares with the completion add1. SPEC counting 10. Unlike
 * the product, this prices every project before each selection. */
#include "base/arena.h"
#include "tests/nodesim/recount/poll.h"

#include <stdlib.h>
#include <sys/param.h>

#define RUNS_MAX 20000U

struct market {
	const struct count_rules *rules;
	wide scale;		       /* of all money */
	wide totals[POLL_OPTIONS_MAX]; /* 0: not eligible */
	uint32_t count;
	struct payer {
		const uint32_t *marks;
		uint64_t weight;
		wide balance;
	} accounts[];
};

struct price {
	uint8_t project;
	wide rest, payers; /* R and F; no payers: unaffordable */
};

static wide power_of_ten(unsigned exponent)
{
	wide power = 1;

	while (exponent-- > 0)
		power *= 10;
	return power;
}

static struct price price_of(const struct market *m, uint8_t project)
{
	const struct price full = {project, m->rules->costs[project] * m->scale,
				   m->totals[project]};
	struct price p = full;

	for (wide before = 0; p.payers > 0 && p.payers != before;) {
		const wide due = (p.rest + p.payers - 1) / p.payers;

		before = p.payers;
		p = full;
		EACH_ACCOUNT (a, m) {
			if (a->marks[project] && a->balance < due) {
				p.rest -= a->balance * a->weight;
				p.payers -= a->weight;
			}
		}
	}
	return p;
}

struct ratio {
	wide top, bottom;
};

/* The sign of x - y, by continued fractions, because products would overflow.
 */
static int compare(struct ratio x, struct ratio y)
{
	while (x.bottom > 0 && y.bottom > 0) {
		const struct ratio inverse = {x.bottom, x.top % x.bottom};

		if (x.top / x.bottom != y.top / y.bottom)
			return x.top / x.bottom > y.top / y.bottom ? 1 : -1;
		x = (struct ratio){y.bottom, y.top % y.bottom};
		y = inverse;
	}
	return (x.bottom == 0) - (y.bottom == 0);
}

static bool is_better(const struct market *m, struct price x, struct price y)
{
	const uint64_t *costs = m->rules->costs;
	const int order =
		compare((struct ratio){costs[x.project] * x.payers, x.rest},
			(struct ratio){costs[y.project] * y.payers, y.rest});

	if (order != 0)
		return order > 0;
	if (costs[x.project] != costs[y.project])
		return costs[x.project] < costs[y.project];
	return m->totals[x.project] > m->totals[y.project];
}

static struct price select_project(const struct market *m,
				   const bool *is_funded)
{
	struct price best = {0};

	for (uint32_t i = 0; i < m->rules->options; i++) {
		if (is_funded[m->rules->tie_order[i]])
			continue;

		const struct price p = price_of(m, m->rules->tie_order[i]);

		if (p.payers && (!best.payers || is_better(m, p, best)))
			best = p;
	}
	return best;
}

/* Returns false if the run would exceed the budget. */
static bool run(struct count_list *funded, struct market *m, wide share)
{
	bool is_funded[POLL_OPTIONS_MAX] = {0};
	uint64_t spent = 0;

	EACH_ACCOUNT (a, m)
		a->balance = share;
	for (struct price p; (p = select_project(m, is_funded)).payers;) {
		const wide payment = p.rest / p.payers;

		spent += m->rules->costs[p.project];
		if (spent > m->rules->budget)
			return false;
		is_funded[p.project] = true;
		funded->options[funded->count++] = p.project;
		EACH_ACCOUNT (a, m)
			a->balance -=
				a->marks[p.project] * MIN(a->balance, payment);
	}
	return true;
}

static wide increment_of(const struct market *m, wide share)
{
	const wide unit = power_of_ten(m->rules->money_decimals);
	const wide units = share / m->scale / unit;
	wide increment = 1;

	if (units >= 10 && units < 10000)
		return unit * m->scale;
	while (share / increment >= 1000)
		increment *= 10;
	return increment;
}

static struct count_list complete(struct market *m, wide share)
{
	const wide increment = increment_of(m, share);
	struct count_list winners = {0};
	uint32_t eligible = 0;

	for (uint32_t i = 0; i < m->rules->options; i++)
		eligible += m->totals[i] > 0;
	for (uint32_t i = 0; i < RUNS_MAX && winners.count < eligible; i++) {
		struct count_list funded = {0};

		if (!run(&funded, m, (share / increment + i) * increment))
			return i == 0 ? funded : winners;
		winners = funded;
	}
	return winners;
}

struct count_list poll_equal_shares(const struct poll *poll)
{
	const struct count_rules *rules = &poll->rules;
	struct market *m =
		mem_alloc(sizeof(*m) + poll->count * sizeof(*m->accounts));
	struct count_list winners = {0};
	uint64_t weight = 0;

	m->rules = rules;
	m->scale = 1;
	while (rules->budget * m->scale < power_of_ten(37))
		m->scale *= 10;
	for (uint32_t i = 0; i < rules->options; i++) {
		if (rules->costs[i] <= rules->budget)
			m->totals[i] = poll_total(poll, i);
	}
	EACH_ACCOUNT (a, poll) {
		weight += a->weight;
		if (a->weight > 0)
			m->accounts[m->count++] =
				(struct payer){a->marks, a->weight};
	}
	if (weight > 0)
		winners = complete(m, rules->budget * m->scale / weight);
	free(m);
	return winners;
}
