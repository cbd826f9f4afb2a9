/* Meek STV by the Proportional Representation Foundation's reference rule, with
 * a bound on the iterations (SPEC counting 6).
 *
 * Votes are below 2^90 and a keep factor is below 2^30, so their product fits
 * 128 bits. */
#include "counting/contest.h"
#include "counting/method.h"

#include <string.h>

#define MEEK_DECIMALS	   9
#define MEEK_ONE	   UINT64_C(1000000000)
#define NEGLIGIBLE_SURPLUS 1000 /* a millionth of a vote */

/* Iterations in one round, before and after the work limit is reached. */
#define ITERATIONS_MAX	    10000U
#define ITERATIONS_AT_LIMIT 4U

/* The largest weight for which the reference rule applies unchanged. It covers
 * every election with one vote for each ballot. */
#define REFERENCE_WEIGHT_MAX COUNT_BALLOTS_MAX
/* Above it, a stalled surplus must be within this fraction of all votes. */
#define STALL_DIVISOR 1000000U

struct meek {
	struct contest contest;
	uint64_t keep[COUNT_OPTIONS_MAX];
	uint32_t iterations; /* completed in this round */
	unsigned __int128 previous_surplus;
};

static void end_iteration(struct count *c);

static void distribute(struct count *c, const struct stored_ballot *ballot)
{
	struct meek *m = c->state;
	uint64_t left = MEEK_ONE;

	for (uint32_t i = 0; i < ballot->length && left > 0; i++) {
		uint8_t candidate = ballot->options[i];
		uint64_t kept =
			(left * m->keep[candidate] + MEEK_ONE - 1) / MEEK_ONE;

		m->contest.votes[candidate] +=
			(unsigned __int128)ballot->weight * kept;
		left -= kept;
	}
}

static void begin_iteration(struct count *c)
{
	struct meek *m = c->state;

	memset(m->contest.votes, 0,
	       c->rules.options * sizeof(*m->contest.votes));
	contest_pass(c, distribute, end_iteration);
}

static void begin_round(struct count *c)
{
	struct meek *m = c->state;

	m->iterations = 0;
	if (!contest_try_finish(&m->contest, c))
		begin_iteration(c);
}

static void update_quota(struct contest *t, const struct count *c)
{
	t->quota = contest_total(t, c) / (c->rules.seats + 1) + 1;
}

static unsigned __int128 total_surplus(const struct contest *t,
				       const struct count_list *elected)
{
	unsigned __int128 needed = t->quota * elected->count;
	unsigned __int128 votes = 0;

	for (uint32_t i = 0; i < elected->count; i++)
		votes += t->votes[elected->options[i]];
	return votes > needed ? votes - needed : 0;
}

static void update_keep_factors(struct meek *m,
				const struct count_list *elected)
{
	for (uint32_t i = 0; i < elected->count; i++) {
		uint8_t candidate = elected->options[i];
		unsigned __int128 votes = m->contest.votes[candidate];
		unsigned __int128 product =
			(m->keep[candidate] * m->contest.quota + MEEK_ONE - 1) /
			MEEK_ONE;

		/* Rounding can leave an elected candidate below the quota, but
		 * nobody may keep more than they receive. */
		if (product >= votes)
			m->keep[candidate] = MEEK_ONE;
		else
			m->keep[candidate] =
				(uint64_t)((product * MEEK_ONE + votes - 1) /
					   votes);
	}
}

/* Candidates within `margin` of the fewest votes are tied. */
static struct count_round *exclude_lowest(struct meek *m, struct count *c,
					  unsigned __int128 margin)
{
	struct contest *t = &m->contest;
	unsigned __int128 fewest = t->valid;
	uint32_t loser = 0;
	uint32_t tied = 0;

	for (uint32_t i = 0; i < c->rules.options; i++)
		if (t->continuing[i] && t->votes[i] < fewest)
			fewest = t->votes[i];
	for (uint32_t i = 0; i < c->rules.options; i++) {
		uint32_t candidate = c->rules.tie_order[i];

		if (t->continuing[candidate] &&
		    t->votes[candidate] <= fewest + margin) {
			loser = candidate;
			tied++;
		}
	}
	m->keep[loser] = 0;
	return contest_exclude(t, c, loser,
			       tied > 1 ? COUNT_TIE_ORDER : COUNT_TIE_NONE);
}

/* With token-sized weights, a voter could make a large surplus stall for one
 * iteration, and so let the tie order exclude a strong candidate. */
static bool has_stalled(const struct meek *m, unsigned __int128 surplus)
{
	unsigned __int128 valid = m->contest.valid;

	return m->iterations > 1 && surplus >= m->previous_surplus &&
	       (valid / MEEK_ONE <= REFERENCE_WEIGHT_MAX ||
		surplus <= valid / STALL_DIVISOR);
}

static void end_iteration(struct count *c)
{
	struct meek *m = c->state;
	struct contest *t = &m->contest;
	uint32_t limit =
		count_is_at_limit(c) ? ITERATIONS_AT_LIMIT : ITERATIONS_MAX;
	struct count_round *round;

	m->iterations++;
	update_quota(t, c);

	unsigned __int128 surplus = total_surplus(t, &c->result.winners);

	if (contest_leader(t, c, t->quota) != COUNT_NO_OPTION) {
		round = count_add_round(c, COUNT_STEP_ITERATE,
					COUNT_REASON_REACHED_QUOTA,
					COUNT_NO_OPTION);
		contest_elect(t, c, round, t->quota);
	} else if (surplus < NEGLIGIBLE_SURPLUS || has_stalled(m, surplus)) {
		round = exclude_lowest(m, c, surplus);
	} else if (m->iterations >= limit) {
		/* The surplus may still be large. As a margin it would let the
		 * tie order exclude a strong candidate. */
		round = exclude_lowest(m, c, 0);
		c->result.bounded = true;
	} else {
		m->previous_surplus = surplus;
		update_keep_factors(m, &c->result.winners);
		begin_iteration(c);
		return;
	}
	contest_record(t, c, round);
	begin_round(c);
}

static void record_first_preferences(struct count *c)
{
	struct meek *m = c->state;
	struct contest *t = &m->contest;
	struct count_round *round = count_add_round(
		c, COUNT_STEP_COUNT, COUNT_REASON_FIRST_PREFERENCES,
		COUNT_NO_OPTION);

	t->valid = contest_total(t, c);
	update_quota(t, c);
	contest_record(t, c, round);
	contest_elect(t, c, round, t->quota);
	begin_round(c);
}

bool count_meek_start(struct count *c)
{
	struct meek *m = count_alloc(c, 1, sizeof(*m));

	if (!m || !contest_init(&m->contest, c))
		return false;
	c->state = m;
	c->result.decimals = MEEK_DECIMALS;
	for (uint32_t i = 0; i < c->rules.options; i++)
		m->keep[i] = MEEK_ONE;
	contest_pass(c, distribute, record_first_preferences);
	return true;
}
