/* The candidates and their votes in a transferable vote: the part that Scottish
 * STV, instant run-off and Meek share (SPEC counting 4). */
#ifndef BCAI_COUNTING_CONTEST_H
#define BCAI_COUNTING_CONTEST_H

#include "counting/count.h"
#include "counting/store.h"

#include <stdbool.h>
#include <stdint.h>

/* Figures are in units of 10^-decimals, and below 2^90. */
struct contest {
	bool continuing[COUNT_OPTIONS_MAX]; /* neither elected nor excluded */
	unsigned __int128 votes[COUNT_OPTIONS_MAX];
	unsigned __int128 quota;
	unsigned __int128 valid;    /* the sum of the first preferences */
	unsigned __int128 *history; /* memory for the votes of all rounds */
};

/* Set up a zeroed contest, and drop the candidates that no ballot ranks.
 * Returns false if memory runs out. */
bool contest_init(struct contest *t, struct count *c);

/* count_pass(), plus the work of the decision that follows the pass. */
void contest_pass(struct count *c,
		  void (*visit)(struct count *c,
				const struct stored_ballot *ballot),
		  void (*then)(struct count *c));

unsigned __int128 contest_total(const struct contest *t, const struct count *c);

/* Copy the current figures into `round`. */
void contest_record(struct contest *t, const struct count *c,
		    struct count_round *round);

/* The continuing candidate with the most votes, if they are at least `minimum`;
 * otherwise COUNT_NO_OPTION. */
uint32_t contest_leader(const struct contest *t, const struct count *c,
			unsigned __int128 minimum);

/* Elect the continuing candidates with at least `minimum` votes, while seats
 * are vacant. */
void contest_elect(struct contest *t, struct count *c,
		   struct count_round *round, unsigned __int128 minimum);

/* Exclude `candidate` in a new round. */
struct count_round *contest_exclude(struct contest *t, struct count *c,
				    uint32_t candidate, enum count_tie tie);

/* End the count and return true if no seat is contested any more. */
bool contest_try_finish(struct contest *t, struct count *c);

#endif
