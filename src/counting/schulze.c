/* The Schulze method, with the default option of Debian's constitution (SPEC
 * counting 8).
 *
 * Every step handles one ballot or one row of a matrix, so the count can pause
 * inside the cubic search for the strongest paths. */
#include "base/assert.h"
#include "counting/count.h"
#include "counting/method.h"
#include "counting/store.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct schulze {
	uint64_t ranked[COUNT_OPTIONS_MAX]; /* weight that ranks the option */
	/* Not withdrawn, dropped, elected or the default option. */
	bool remaining[COUNT_OPTIONS_MAX];
	/* The number of remaining options that beat the option by a path. */
	uint32_t defeats[COUNT_OPTIONS_MAX];
	unsigned __int128 *paths; /* strengths, indexed like `pairwise` */
	uint32_t row, via;
};

static size_t cell(const struct count *c, uint32_t a, uint32_t b)
{
	return (size_t)a * c->rules.options + b;
}

static uint64_t preferring(const struct count *c, uint32_t a, uint32_t b)
{
	return c->result.pairwise[cell(c, a, b)];
}

/* Charge the current row and advance. Returns true after the last row. */
static bool end_row(struct count *c)
{
	struct schulze *s = c->state;

	c->work += c->rules.options;
	if (++s->row == c->rules.options)
		s->row = 0;
	return s->row == 0;
}

static bool beats_by_path(const struct count *c, uint32_t a, uint32_t b)
{
	const struct schulze *s = c->state;

	return s->paths[cell(c, a, b)] > s->paths[cell(c, b, a)];
}

static void elect(struct count *c, uint32_t winner, enum count_tie tie)
{
	struct schulze *s = c->state;
	enum count_reason reason = COUNT_REASON_BEATS_ALL;
	struct count_round *round;

	s->remaining[winner] = false;
	for (uint32_t other = 0; other < c->rules.options; other++) {
		if (!s->remaining[other])
			continue;
		if (preferring(c, winner, other) <=
		    preferring(c, other, winner))
			reason = COUNT_REASON_STRONGEST_PATHS;
		if (beats_by_path(c, winner, other)) {
			assert(s->defeats[other] > 0);
			s->defeats[other]--;
		}
	}
	round = count_add_round(c, COUNT_STEP_ELECT, reason, winner);
	round->tie = tie;
	count_elect(c, round, winner);
}

/* Every option that was not dropped beats the default option, which therefore
 * wins only if all of them were dropped. */
static void finish(struct count *c)
{
	uint32_t option = c->rules.default_option;

	if (option != COUNT_NO_OPTION && c->result.winners.count == 0) {
		struct count_round *round = count_add_round(
			c, COUNT_STEP_ELECT, COUNT_REASON_DEFAULT_WINS, option);

		count_elect(c, round, option);
	}
	c->next = NULL;
}

/* Defeats by path are transitive, so a remaining option is always unbeaten. */
static void fill_seat(struct count *c)
{
	const struct schulze *s = c->state;
	uint32_t winner = COUNT_NO_OPTION;
	enum count_tie tie = COUNT_TIE_NONE;

	for (uint32_t i = 0; i < c->rules.options; i++) {
		uint32_t option = c->rules.tie_order[i];

		if (!s->remaining[option] || s->defeats[option] > 0)
			continue;
		if (winner == COUNT_NO_OPTION)
			winner = option;
		else
			tie = COUNT_TIE_ORDER;
	}
	if (winner == COUNT_NO_OPTION ||
	    c->result.winners.count == c->rules.seats) {
		finish(c);
		return;
	}
	c->work += c->rules.options;
	elect(c, winner, tie);
}

static void count_defeats(struct count *c)
{
	struct schulze *s = c->state;

	for (uint32_t other = 0; other < c->rules.options; other++) {
		if (beats_by_path(c, other, s->row))
			s->defeats[s->row]++;
	}
	if (end_row(c))
		c->next = fill_seat;
}

/* One row of the Floyd-Warshall algorithm for widest paths. */
static void widen_paths(struct count *c)
{
	struct schulze *s = c->state;
	unsigned __int128 *paths = &s->paths[cell(c, s->row, 0)];
	const unsigned __int128 *onward = &s->paths[cell(c, s->via, 0)];
	unsigned __int128 first = paths[s->via];

	for (uint32_t to = 0; first > 0 && to < c->rules.options; to++) {
		unsigned __int128 strength =
			first < onward[to] ? first : onward[to];

		if (strength > paths[to])
			paths[to] = strength;
	}
	if (!end_row(c))
		return;
	if (++s->via == c->rules.options)
		c->next = count_defeats;
}

/* A strength orders links by more winning votes, then by fewer opposing votes.
 * It is 0 if there is no link. */
static void add_links(struct count *c)
{
	struct schulze *s = c->state;

	for (uint32_t to = 0; to < c->rules.options; to++) {
		unsigned __int128 winning = preferring(c, s->row, to);
		uint64_t opposing = preferring(c, to, s->row);

		if (s->remaining[s->row] && s->remaining[to] &&
		    winning > opposing)
			s->paths[cell(c, s->row, to)] =
				winning * COUNT_WEIGHT_MAX - opposing;
	}
	if (end_row(c))
		c->next = widen_paths;
}

static bool has_majority(const struct count *c, uint32_t option)
{
	struct count_ratio ratio = c->rules.ratios[option];
	unsigned __int128 in_favour =
		preferring(c, option, c->rules.default_option);
	unsigned __int128 against =
		preferring(c, c->rules.default_option, option);

	if (in_favour <= against)
		return false;
	in_favour *= ratio.denominator;
	against *= ratio.numerator;
	return c->rules.strict_ratios ? in_favour > against
				      : in_favour >= against;
}

static void drop(struct count *c, uint32_t option, enum count_reason reason)
{
	struct count_round *round =
		count_add_round(c, COUNT_STEP_DROP, reason, option);

	count_list_add(&round->excluded, option);
}

static void drop_options(struct count *c)
{
	struct schulze *s = c->state;
	const struct count_rules *rules = &c->rules;
	bool has_default = rules->default_option != COUNT_NO_OPTION;

	for (uint32_t option = 0; option < rules->options; option++) {
		if (rules->withdrawn[option] || option == rules->default_option)
			continue;
		if (s->ranked[option] == 0)
			drop(c, option, COUNT_REASON_NO_SUPPORT);
		else if (has_default &&
			 preferring(c, option, rules->default_option) <
				 rules->quorum)
			drop(c, option, COUNT_REASON_BELOW_QUORUM);
		else if (has_default && !has_majority(c, option))
			drop(c, option, COUNT_REASON_BELOW_MAJORITY);
		else
			s->remaining[option] = true;
	}
	c->work += rules->options;
	c->next = add_links;
}

/* Turn a row of the sums of add_ballot() into preferences. */
static void complete_pairwise(struct count *c)
{
	const struct schulze *s = c->state;
	uint64_t *row = &c->result.pairwise[cell(c, s->row, 0)];

	for (uint32_t other = 0; other < c->rules.options; other++) {
		if (!c->rules.ignores_unranked)
			row[other] = s->ranked[s->row] - row[other];
	}
	if (end_row(c))
		c->next = drop_options;
}

/* During the pass, cell (a, b) sums the ballots that rank a, but not above b.
 * This way a ballot costs nothing for the options that it omits. If unranked
 * options are ignored, the cell sums the preferences themselves. */
static void add_ballot(struct count *c, const struct stored_ballot *ballot)
{
	const bool sums_above = c->rules.ignores_unranked;
	struct schulze *s = c->state;

	for (uint32_t i = 0; i < ballot->length; i++) {
		uint64_t *row =
			&c->result.pairwise[cell(c, ballot->options[i], 0)];

		s->ranked[ballot->options[i]] += ballot->weight;
		for (uint32_t j = 0; j < ballot->length; j++)
			row[ballot->options[j]] +=
				(ballot->values[j] > ballot->values[i]) ==
						sums_above
					? ballot->weight
					: 0;
	}
	c->work += (uint64_t)ballot->length * ballot->length;
}

bool count_schulze_start(struct count *c)
{
	size_t cells = (size_t)c->rules.options * c->rules.options;
	struct schulze *s = count_alloc(c, 1, sizeof(*s));

	if (!s)
		return false;
	s->paths = count_alloc(c, cells, sizeof(*s->paths));
	c->result.pairwise = count_alloc(c, cells, sizeof(*c->result.pairwise));
	if (!s->paths || !c->result.pairwise)
		return false;
	c->state = s;
	count_pass(c, add_ballot, complete_pairwise);
	return true;
}
