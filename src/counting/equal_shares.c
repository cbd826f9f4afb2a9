/* The Method of Equal Shares for approval ballots, with the Add1 completion
 * (SPEC counting 10).
 *
 * A run gives each unit of weight the same share of money, and funds projects
 * from the balances of their supporters. Add1 repeats the run with rising
 * shares. Balances are stored per unit of weight, so a ballot of weight w
 * rounds exactly like w ballots.
 *
 * Money is scaled by the power of ten that gives the budget 38 digits. A share
 * of twice the budget pays for any project and ends the count, so shares stay
 * below 2.1 * 10^38 < 2^128. */
#include "counting/budget.h"
#include "counting/count.h"
#include "counting/fraction.h"
#include "counting/method.h"
#include "counting/store.h"
#include "counting/totals.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define RADIX		    10U
#define BUDGET_DIGITS	    38U
#define RUNS_MAX	    20000U
#define SUPPORTERS_PER_STEP 256U
#define COMPARISON_WORK	    4U

/* A share with this many digits in whole units rises by one whole unit. */
#define WHOLE_DIGITS_MIN 2U
#define WHOLE_DIGITS_MAX 4U
/* Any other share rises by one in this significant digit. */
#define INCREMENT_DIGIT 3U

struct project {
	size_t first_supporter; /* index into `supporters` */
	uint32_t supporter_count;
	bool open; /* neither funded nor found unaffordable in this run */
	/* Effective votes divided by the scale. They never rise during a run,
	 * so a value that is not `current` is an upper bound. */
	struct count_fraction votes;
	bool current;
	unsigned __int128 payment; /* per unit of weight; valid if `current` */
};

struct run {
	unsigned __int128 share;
	uint64_t spent;
	struct count_list order;
	bool funded[COUNT_OPTIONS_MAX];
	enum count_tie ties[COUNT_OPTIONS_MAX];
	bool interrupted;
};

/* The cost that is left after the supporters who cannot pay in full have given
 * their balances, and the weight of the other supporters. */
struct split {
	unsigned __int128 cost;
	uint64_t weight;
};

struct equal_shares {
	struct project projects[COUNT_OPTIONS_MAX];
	uint32_t *supporters;	     /* ballot indices, grouped by project */
	unsigned __int128 *balances; /* per ballot */
	unsigned decimals;
	unsigned __int128 scale, increment;
	struct run run, accepted;
	uint32_t runs;

	/* The sweep over the supporters of one project. */
	uint32_t project, swept;
	struct split split, next_split;
};

static void begin_run(struct count *c);
static void select_project(struct count *c);

static unsigned digits(unsigned __int128 value)
{
	unsigned count = 1;

	for (; value >= RADIX; value /= RADIX)
		count++;
	return count;
}

static unsigned __int128 power_of_ten(unsigned exponent)
{
	unsigned __int128 power = 1;

	for (unsigned i = 0; i < exponent; i++)
		power *= RADIX;
	return power;
}

static unsigned __int128 divide_up(unsigned __int128 amount, uint64_t weight)
{
	return (amount + weight - 1) / weight;
}

static bool is_eligible(const struct count *c, uint64_t spent, uint32_t project)
{
	return c->result.totals[project] > 0 &&
	       count_budget_fits(c, spent, project);
}

static enum count_reason skip_reason(const struct count *c, uint32_t project)
{
	const struct equal_shares *s = c->state;

	if (c->result.totals[project] == 0)
		return COUNT_REASON_NO_SUPPORT;
	if (!count_budget_fits(c, s->accepted.spent, project))
		return COUNT_REASON_OVER_BUDGET;
	return s->accepted.interrupted ? COUNT_REASON_STOPPED
				       : COUNT_REASON_UNAFFORDABLE;
}

static void write_result(struct count *c)
{
	const struct equal_shares *s = c->state;
	const struct run *run = &s->accepted;
	struct count_result *result = &c->result;

	for (uint32_t i = 0; i < run->order.count; i++) {
		uint32_t project = run->order.options[i];

		count_budget_fund(c, project, COUNT_REASON_BEST_VALUE,
				  run->ties[project]);
	}
	for (uint32_t i = 0; i < c->rules.options; i++) {
		if (!run->funded[i] && !c->rules.withdrawn[i])
			count_budget_skip(c, i, skip_reason(c, i),
					  COUNT_TIE_NONE);
	}
	result->share = run->share;
	result->share_decimals = s->decimals;
	while (result->share_decimals > 0 && result->share % RADIX == 0) {
		result->share /= RADIX;
		result->share_decimals--;
	}
	c->next = NULL;
}

/* End the count with the previous run, or with the part of the first run that
 * is done. */
static void interrupt_run(struct count *c)
{
	struct equal_shares *s = c->state;

	if (s->runs == 1) {
		s->accepted = s->run;
		s->accepted.interrupted = true;
	}
	c->next = write_result;
}

static bool needs_another_run(const struct count *c)
{
	const struct equal_shares *s = c->state;
	uint64_t spent = 0;

	if (c->rules.completion == COUNT_COMPLETION_NONE)
		return false;
	if (c->rules.completion == COUNT_COMPLETION_EXHAUSTIVE)
		spent = s->run.spent;
	for (uint32_t i = 0; i < c->rules.options; i++) {
		if (!s->run.funded[i] && is_eligible(c, spent, i))
			return true;
	}
	return false;
}

static void accept_run(struct count *c)
{
	struct equal_shares *s = c->state;

	s->accepted = s->run;
	c->next = write_result;
	if (!needs_another_run(c))
		return;
	if (s->runs == RUNS_MAX) {
		c->result.bounded = true;
		return;
	}
	s->run = (struct run){.share = s->accepted.share + s->increment};
	c->next = begin_run;
}

/* Return the next supporters of the sweep, and charge them. `swept` returns to
 * 0 with the last supporter. */
static const uint32_t *next_supporters(struct count *c, uint32_t *count)
{
	struct equal_shares *s = c->state;
	const struct project *p = &s->projects[s->project];
	const uint32_t *ballots = &s->supporters[p->first_supporter + s->swept];

	*count = p->supporter_count - s->swept;
	if (*count > SUPPORTERS_PER_STEP) {
		*count = SUPPORTERS_PER_STEP;
		s->swept += SUPPORTERS_PER_STEP;
	} else {
		s->swept = 0;
	}
	c->work += *count;
	return ballots;
}

static void collect_payments(struct count *c)
{
	struct equal_shares *s = c->state;
	unsigned __int128 payment = s->projects[s->project].payment;
	uint32_t count;
	const uint32_t *ballots = next_supporters(c, &count);

	for (uint32_t i = 0; i < count; i++) {
		unsigned __int128 *balance = &s->balances[ballots[i]];

		*balance -= *balance < payment ? *balance : payment;
	}
	if (s->swept == 0)
		c->next = select_project;
}

static void fund(struct count *c, uint32_t project, enum count_tie tie)
{
	struct equal_shares *s = c->state;

	if (!count_budget_fits(c, s->run.spent, project)) {
		interrupt_run(c);
		return;
	}
	s->run.spent += c->rules.costs[project];
	s->run.funded[project] = true;
	s->run.ties[project] = tie;
	count_list_add(&s->run.order, project);
	s->projects[project].open = false;
	for (uint32_t i = 0; i < c->rules.options; i++)
		s->projects[i].current = false;
	s->project = project;
	c->next = collect_payments;
}

static struct split even_split(const struct count *c, uint32_t project)
{
	const struct equal_shares *s = c->state;

	return (struct split){
		.cost = c->rules.costs[project] * s->scale,
		.weight = (uint64_t)c->result.totals[project],
	};
}

static void end_price_sweep(struct count *c)
{
	struct equal_shares *s = c->state;
	struct project *p = &s->projects[s->project];
	unsigned __int128 cost = c->rules.costs[s->project];

	if (s->next_split.weight == 0) {
		p->open = false;
		c->next = select_project;
	} else if (s->next_split.weight == s->split.weight) {
		/* Rounding down keeps a project affordable whose supporters
		 * have exactly its cost left. */
		p->payment = s->split.cost / s->split.weight;
		p->votes.numerator = cost * s->split.weight;
		p->votes.denominator = s->split.cost;
		p->current = true;
		c->next = select_project;
	} else {
		s->split = s->next_split;
		s->next_split = even_split(c, s->project);
	}
}

/* Find the supporters who cannot pay their part of the current split. Their
 * balances add up to less than the cost, so the products cannot overflow.
 * Repeating this sweep replaces the usual sort by balance. */
static void price_project(struct count *c)
{
	struct equal_shares *s = c->state;
	unsigned __int128 part = divide_up(s->split.cost, s->split.weight);
	uint32_t count;
	const uint32_t *ballots = next_supporters(c, &count);

	for (uint32_t i = 0; i < count; i++) {
		unsigned __int128 balance = s->balances[ballots[i]];
		uint64_t weight;

		if (balance >= part)
			continue;
		weight = count_store_get(&c->store, ballots[i]).weight;
		s->next_split.cost -= balance * weight;
		s->next_split.weight -= weight;
	}
	if (s->swept == 0)
		end_price_sweep(c);
}

/* List the open projects with the most effective votes, in the tie order. */
static void find_leaders(const struct count *c, struct count_list *leaders)
{
	const struct equal_shares *s = c->state;
	const struct count_fraction *most = NULL;

	leaders->count = 0;
	for (uint32_t i = 0; i < c->rules.options; i++) {
		const struct project *p = &s->projects[c->rules.tie_order[i]];
		int order;

		if (!p->open)
			continue;
		order = most ? count_fraction_compare(&p->votes, most) : 1;
		if (order > 0) {
			most = &p->votes;
			leaders->count = 0;
		}
		if (order >= 0)
			count_list_add(leaders, c->rules.tie_order[i]);
	}
}

static uint32_t break_tie(const struct count *c, enum count_tie *tie,
			  const struct count_list *leaders)
{
	const uint64_t *costs = c->rules.costs;
	const unsigned __int128 *totals = c->result.totals;
	uint32_t best = leaders->options[0];

	*tie = leaders->count > 1 ? COUNT_TIE_COST : COUNT_TIE_NONE;
	for (uint32_t i = 1; i < leaders->count; i++) {
		uint32_t other = leaders->options[i];

		if (costs[other] > costs[best])
			continue;
		if (costs[other] < costs[best]) {
			best = other;
			*tie = COUNT_TIE_COST;
		} else if (totals[other] > totals[best]) {
			best = other;
			*tie = COUNT_TIE_VOTES;
		} else if (totals[other] == totals[best]) {
			*tie = COUNT_TIE_ORDER;
		} else if (*tie == COUNT_TIE_COST) {
			*tie = COUNT_TIE_VOTES;
		}
	}
	return best;
}

/* Only leaders are priced, because pricing cannot raise another project. */
static void select_project(struct count *c)
{
	struct equal_shares *s = c->state;
	struct count_list leaders;
	enum count_tie tie;
	uint32_t best;

	c->work += (uint64_t)COMPARISON_WORK * c->rules.options;
	find_leaders(c, &leaders);
	if (leaders.count == 0) {
		accept_run(c);
		return;
	}
	if (count_is_at_limit(c)) {
		c->result.bounded = true;
		interrupt_run(c);
		return;
	}
	for (uint32_t i = 0; i < leaders.count; i++) {
		if (s->projects[leaders.options[i]].current)
			continue;
		s->project = leaders.options[i];
		s->split = even_split(c, s->project);
		s->next_split = s->split;
		c->next = price_project;
		return;
	}
	best = break_tie(c, &tie, &leaders);
	fund(c, best, tie);
}

static void give_share(struct count *c, const struct stored_ballot *ballot)
{
	struct equal_shares *s = c->state;

	s->balances[ballot->index] = s->run.share;
}

static void begin_run(struct count *c)
{
	struct equal_shares *s = c->state;

	s->runs++;
	for (uint32_t i = 0; i < c->rules.options; i++) {
		struct project *p = &s->projects[i];

		p->open = is_eligible(c, 0, i);
		p->current = false;
		p->votes.numerator = c->result.totals[i];
		p->votes.denominator = s->scale;
	}
	count_pass(c, give_share, select_project);
}

static void index_supporter(struct count *c, const struct stored_ballot *ballot)
{
	struct equal_shares *s = c->state;

	for (uint32_t i = 0; i < ballot->length; i++) {
		struct project *p = &s->projects[ballot->options[i]];

		s->supporters[--p->first_supporter] = ballot->index;
	}
}

/* Each project's range of `supporters` is filled from its end. */
static void begin_index(struct count *c)
{
	struct equal_shares *s = c->state;
	size_t end = 0;

	for (uint32_t i = 0; i < c->rules.options; i++) {
		end += s->projects[i].supporter_count;
		s->projects[i].first_supporter = end;
	}
	count_pass(c, index_supporter, begin_run);
}

static void add_ballot(struct count *c, const struct stored_ballot *ballot)
{
	struct equal_shares *s = c->state;

	count_totals_add(c, ballot);
	for (uint32_t i = 0; i < ballot->length; i++)
		s->projects[ballot->options[i]].supporter_count++;
}

/* With token weights, one unit of money for each unit of weight can exceed the
 * budget many times, and with money in base units it can be negligible. The
 * increment then follows the size of the share, which has at least 19 digits.
 */
static unsigned __int128 choose_increment(unsigned __int128 share,
					  unsigned decimals)
{
	unsigned length = digits(share);

	if (length >= decimals + WHOLE_DIGITS_MIN &&
	    length <= decimals + WHOLE_DIGITS_MAX)
		return power_of_ten(decimals);
	return power_of_ten(length - INCREMENT_DIGIT);
}

static void set_first_share(struct count *c)
{
	struct equal_shares *s = c->state;
	unsigned __int128 budget = c->rules.budget * s->scale;
	unsigned __int128 share;

	if (c->result.weight == 0)
		return;
	if (c->rules.completion == COUNT_COMPLETION_NONE) {
		s->run.share = divide_up(budget, c->result.weight);
		return;
	}
	share = budget / c->result.weight;
	s->increment =
		choose_increment(share, s->decimals + c->rules.money_decimals);
	s->run.share = share - share % s->increment;
}

bool count_equal_shares_start(struct count *c)
{
	struct equal_shares *s = count_alloc(c, 1, sizeof(*s));

	if (!s)
		return false;
	s->supporters = count_alloc(c, c->store.marks, sizeof(*s->supporters));
	s->balances = count_alloc(c, c->store.ballots, sizeof(*s->balances));
	if (!s->supporters || !s->balances || !count_totals_alloc(c))
		return false;
	s->decimals = BUDGET_DIGITS - digits(c->rules.budget);
	s->scale = power_of_ten(s->decimals);
	c->state = s;
	set_first_share(c);
	count_pass(c, add_ballot, begin_index);
	return true;
}
