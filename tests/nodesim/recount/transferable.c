/* Scottish STV, instant run-off and Meek STV. SPEC counting 4 to 6. */
#include "base/arena.h"
#include "tests/nodesim/recount/poll.h"

#include <stdlib.h>
#include <string.h>

#define NOBODY		   POLL_OPTIONS_MAX
#define STV_UNIT	   100000U
#define MEEK_UNIT	   1000000000U
#define MEEK_DISTRIBUTIONS 10000U

struct race {
	const struct poll *poll;
	const struct count_rules *rules;
	uint64_t weight;     /* of the ballots that are not blank */
	uint64_t continuing; /* one bit for each candidate */
	struct count_list winners;
	wide quota, votes[NOBODY + 1];
	wide rounds[NOBODY + 1][NOBODY + 1]; /* STV: the votes of each round */
	uint32_t round_count;
	wide keep[NOBODY + 1]; /* Meek */
};

static uint64_t bit(uint32_t candidate)
{
	return UINT64_C(1) << candidate;
}

static uint32_t favourite(const struct poll_account *a, uint64_t among)
{
	uint32_t best = NOBODY;

	for (uint32_t i = 0; among >> i; i++) {
		if ((among & bit(i)) && a->marks[i] &&
		    (best == NOBODY || a->marks[i] < a->marks[best]))
			best = i;
	}
	return best;
}

static void begin(struct race *r, const struct poll *poll)
{
	*r = (struct race){poll, &poll->rules};
	for (uint32_t i = 0; i < r->rules->options; i++) {
		if (poll_total(poll, i)) {
			r->continuing |= bit(i);
			r->keep[i] = MEEK_UNIT;
		}
	}
	EACH_ACCOUNT (a, poll) {
		if (favourite(a, r->continuing) != NOBODY)
			r->weight += a->weight;
	}
}

/* Whether x has more votes than y, or had more when they last differed. */
static bool leads(const struct race *r, uint32_t x, uint32_t y, uint32_t rounds)
{
	const wide *votes = r->votes;

	while (votes[x] == votes[y] && rounds > 0)
		votes = r->rounds[--rounds];
	return votes[x] > votes[y];
}

static uint32_t strongest(const struct race *r, uint64_t among, uint32_t rounds)
{
	uint32_t best = NOBODY;

	for (uint32_t i = 0; i < r->rules->options; i++) {
		const uint32_t c = r->rules->tie_order[i];

		if ((among & bit(c)) &&
		    (best == NOBODY || leads(r, c, best, rounds)))
			best = c;
	}
	return best;
}

static uint32_t weakest(const struct race *r)
{
	uint32_t last = NOBODY;

	for (uint64_t left = r->continuing; left; left &= ~bit(last))
		last = strongest(r, left, r->round_count);
	return last;
}

/* Returns whether anybody was elected. */
static bool elect(struct race *r, wide quota)
{
	const uint32_t before = r->winners.count;

	while (r->continuing && r->winners.count < r->rules->seats) {
		const uint32_t c = strongest(r, r->continuing, 0);

		if (r->votes[c] < quota)
			break;
		r->continuing &= ~bit(c);
		r->winners.options[r->winners.count++] = (uint8_t)c;
	}
	return r->winners.count > before;
}

static bool try_to_end(struct race *r)
{
	if ((uint32_t)__builtin_popcountll(r->continuing) + r->winners.count <=
	    r->rules->seats)
		elect(r, 0);
	return !r->continuing || r->winners.count == r->rules->seats;
}

/* --- Scottish STV, which with one seat also gives the winner of a run-off ---
 */

struct held_ballot {
	uint32_t holder;
	wide value;
};

static void give(struct race *r, struct held_ballot *b,
		 const struct poll_account *a)
{
	b->holder = favourite(a, r->continuing);
	r->votes[b->holder] += b->value * a->weight;
}

static void transfer(struct race *r, struct held_ballot *ballots)
{
	const uint32_t top = strongest(r, ~r->continuing, r->round_count);
	const wide votes = r->votes[top];
	const bool has_surplus = top != NOBODY && votes > r->quota;
	const uint32_t from = has_surplus ? top : weakest(r);

	memcpy(r->rounds[r->round_count++], r->votes, sizeof(r->votes));
	r->continuing &= ~bit(from);
	r->votes[from] = has_surplus ? r->quota : 0;
	for (uint32_t i = 0; i < r->poll->count; i++) {
		struct held_ballot *b = &ballots[i];

		if (b->holder != from)
			continue;
		if (has_surplus)
			b->value = b->value * (votes - r->quota) / votes;
		give(r, b, &r->poll->accounts[i]);
	}
}

struct count_list poll_stv(const struct poll *poll)
{
	struct held_ballot *ballots = mem_alloc(poll->count * sizeof(*ballots));
	struct race r;

	begin(&r, poll);
	r.quota = (wide)(r.weight / (r.rules->seats + 1) + 1) * STV_UNIT;
	for (uint32_t i = 0; i < poll->count; i++) {
		ballots[i].value = STV_UNIT;
		give(&r, &ballots[i], &poll->accounts[i]);
	}
	for (elect(&r, r.quota); !try_to_end(&r); elect(&r, r.quota))
		transfer(&r, ballots);
	free(ballots);
	return r.winners;
}

/* --- Meek --- */

static wide divide_up(wide a, wide b)
{
	return (a + b - 1) / b;
}

/* Returns the surplus of the elected candidates. */
static wide distribute(struct race *r)
{
	wide all = 0;
	wide elected = 0;

	memset(r->votes, 0, sizeof(r->votes));
	EACH_ACCOUNT (a, r->poll) {
		uint64_t left = a->weight ? bit(r->rules->options) - 1 : 0;
		wide rest = MEEK_UNIT;

		for (uint32_t c; (c = favourite(a, left)) != NOBODY;
		     left &= ~bit(c)) {
			const wide kept =
				divide_up(rest * r->keep[c], MEEK_UNIT);

			r->votes[c] += kept * a->weight;
			all += kept * a->weight;
			rest -= kept;
		}
	}
	r->quota = all / (r->rules->seats + 1) + 1;
	for (uint32_t i = 0; i < r->winners.count; i++)
		elected += r->votes[r->winners.options[i]];

	const wide needed = r->quota * r->winners.count;

	return elected > needed ? elected - needed : 0;
}

static void exclude(struct race *r, wide margin)
{
	const wide limit = r->votes[weakest(r)] + margin;
	uint32_t last = NOBODY;

	for (uint32_t i = 0; i < r->rules->options; i++) {
		const uint32_t c = r->rules->tie_order[i];

		if ((r->continuing & bit(c)) && r->votes[c] <= limit)
			last = c;
	}
	r->continuing &= ~bit(last);
	r->keep[last] = 0;
}

static void update_keep_factors(struct race *r)
{
	for (uint32_t i = 0; i < r->winners.count; i++) {
		const uint32_t c = r->winners.options[i];
		const wide p = divide_up(r->keep[c] * r->quota, MEEK_UNIT);

		r->keep[c] = p >= r->votes[c]
				     ? MEEK_UNIT
				     : divide_up(p * MEEK_UNIT, r->votes[c]);
	}
}

static void run_meek_round(struct race *r)
{
	wide previous = ~(wide)0;

	for (uint32_t i = 0; i < MEEK_DISTRIBUTIONS; i++) {
		if (i > 0)
			update_keep_factors(r);

		const wide surplus = distribute(r);
		const bool may_stall = r->weight <= 1U << 24 ||
				       surplus <= (wide)r->weight * 1000;

		if (elect(r, r->quota))
			return;
		if (surplus < 1000 || (surplus >= previous && may_stall)) {
			exclude(r, surplus);
			return;
		}
		previous = surplus;
	}
	exclude(r, 0);
}

struct count_list poll_meek(const struct poll *poll)
{
	struct race r;

	begin(&r, poll);
	distribute(&r);
	elect(&r, r.quota);
	while (!try_to_end(&r))
		run_meek_round(&r);
	return r.winners;
}
