/* Scottish STV and instant run-off (SPEC counting 5).
 *
 * Votes are below 2^77 and a ballot's value is below 2^17, so their product
 * fits 128 bits. */
#include "counting/contest.h"
#include "counting/method.h"

#define STV_DECIMALS 5
#define STV_ONE	     100000U
#define EXHAUSTED    UINT16_MAX

struct ballot_state {
	uint32_t value;	 /* for each unit of weight */
	uint16_t holder; /* a candidate, or EXHAUSTED */
	uint16_t next_mark;
};

struct stv {
	struct contest contest;
	uint32_t one;		   /* a whole vote */
	struct count_round *round; /* in progress */
	struct ballot_state *ballots;
};

static void give_to_next_preference(struct stv *s,
				    const struct stored_ballot *ballot)
{
	struct ballot_state *state = &s->ballots[ballot->index];

	while (state->next_mark < ballot->length) {
		uint8_t candidate = ballot->options[state->next_mark++];

		if (s->contest.continuing[candidate]) {
			state->holder = candidate;
			s->contest.votes[candidate] +=
				(unsigned __int128)ballot->weight *
				state->value;
			return;
		}
	}
	state->holder = EXHAUSTED;
}

static void count_first_preference(struct count *c,
				   const struct stored_ballot *ballot)
{
	struct stv *s = c->state;

	s->ballots[ballot->index].value = s->one;
	give_to_next_preference(s, ballot);
}

static void transfer(struct count *c, const struct stored_ballot *ballot)
{
	struct stv *s = c->state;
	struct ballot_state *state = &s->ballots[ballot->index];

	if (state->holder != s->round->option)
		return;
	if (s->round->step == COUNT_STEP_SURPLUS) {
		unsigned __int128 surplus = s->round->amount;

		state->value = (uint32_t)(surplus * state->value /
					  (s->contest.quota + surplus));
	}
	give_to_next_preference(s, ballot);
}

enum extreme { FEWEST, MOST };

/* Reduce `list` to its candidates with the fewest or most `votes`. */
static void narrow(struct count_list *list, const unsigned __int128 *votes,
		   enum extreme extreme)
{
	unsigned __int128 best = votes[list->options[0]];
	uint32_t kept = 0;

	for (uint32_t i = 0; i < list->count; i++) {
		uint8_t candidate = list->options[i];

		if (extreme == MOST ? votes[candidate] > best
				    : votes[candidate] < best) {
			best = votes[candidate];
			kept = 0;
		}
		if (votes[candidate] == best)
			list->options[kept++] = candidate;
	}
	list->count = kept;
}

/* Choose from `list`, which is in tie order and not empty. */
static uint32_t choose(const struct count *c, enum count_tie *tie,
		       struct count_list *list, enum extreme extreme)
{
	const struct count_round *rounds = c->result.rounds;

	*tie = COUNT_TIE_NONE;
	for (uint32_t i = c->result.round_count; i > 0 && rounds[i - 1].votes;
	     i--) {
		narrow(list, rounds[i - 1].votes, extreme);
		if (list->count == 1)
			return list->options[0];
		*tie = COUNT_TIE_EARLIER_ROUND;
	}
	*tie = COUNT_TIE_ORDER;
	return list->options[extreme == MOST ? 0 : list->count - 1];
}

/* Take the largest surplus from its candidate, or else all votes from the
 * lowest candidate. */
static struct count_round *begin_transfer(struct contest *t, struct count *c)
{
	struct count_list with_surplus = {0};
	struct count_list continuing = {0};
	struct count_round *round;
	enum count_tie tie;

	for (uint32_t i = 0; i < c->rules.options; i++) {
		uint32_t candidate = c->rules.tie_order[i];

		if (t->continuing[candidate])
			count_list_add(&continuing, candidate);
		else if (t->votes[candidate] > t->quota)
			count_list_add(&with_surplus, candidate);
	}
	if (with_surplus.count > 0) {
		uint32_t highest = choose(c, &tie, &with_surplus, MOST);

		round = count_add_round(c, COUNT_STEP_SURPLUS,
					COUNT_REASON_LARGEST_SURPLUS, highest);
		round->tie = tie;
		round->amount = t->votes[highest] - t->quota;
	} else {
		uint32_t lowest = choose(c, &tie, &continuing, FEWEST);

		round = contest_exclude(t, c, lowest, tie);
		round->amount = t->votes[lowest];
	}
	round->has_amount = true;
	t->votes[round->option] -= round->amount;
	return round;
}

static void end_round(struct count *c)
{
	struct stv *s = c->state;
	struct contest *t = &s->contest;
	unsigned __int128 total = contest_total(t, c);
	bool is_first = s->round->step == COUNT_STEP_COUNT;

	if (is_first)
		t->valid = total;
	if (is_first || c->rules.method == COUNT_IRV)
		t->quota = (total / s->one / (c->rules.seats + 1) + 1) * s->one;
	contest_record(t, c, s->round);
	contest_elect(t, c, s->round, t->quota);
	if (contest_try_finish(t, c))
		return;
	s->round = begin_transfer(t, c);
	contest_pass(c, transfer, end_round);
}

bool count_stv_start(struct count *c)
{
	struct stv *s = count_alloc(c, 1, sizeof(*s));
	bool has_fractions = c->rules.method == COUNT_STV;

	if (!s || !contest_init(&s->contest, c))
		return false;
	c->state = s;
	c->result.decimals = has_fractions ? STV_DECIMALS : 0;
	s->one = has_fractions ? STV_ONE : 1;
	s->ballots = count_alloc(c, c->store.ballots, sizeof(*s->ballots));
	s->round = count_add_round(c, COUNT_STEP_COUNT,
				   COUNT_REASON_FIRST_PREFERENCES,
				   COUNT_NO_OPTION);
	contest_pass(c, count_first_preference, end_round);
	return s->ballots != NULL;
}
