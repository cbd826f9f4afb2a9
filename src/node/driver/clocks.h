/* Comparison of the validators' clocks, and the time that consensus uses. */
#ifndef BCAI_NODE_DRIVER_CLOCKS_H
#define BCAI_NODE_DRIVER_CLOCKS_H

#include "base/lasting.h"
#include "consensus/electorate.h"

struct node;

/* Of a clock, and what the log was told of it. */
struct clock_told {
	struct public_key key;
	int64_t apart_ms; /* ahead of the median; 0, too: it is not known */
	struct lasting wrong;
};

struct clocks_state {
	int64_t own_ms;	    /* this machine's, less the monotonic clock */
	bool known;	    /* a quorum tells what its clocks show */
	int64_t median_ms;  /* of them, less the monotonic clock */
	int64_t went_by_ms; /* the same of what the loop's timers go by */
	struct clock_told own, of[VOTERS_MAX];
	struct lasting early; /* block time is ahead of the median */
};

/* What time it is for blocks and deadlines. All else goes by clock_wall_ms().
 */
uint64_t clocks_now_ms(struct node *n);
/* How far this machine's clock is ahead of the validators' median; false: too
 * few of them tell. */
bool clocks_ahead_ms(const struct node *n, int64_t *ahead_ms);
/* Did the quickest ping to each validator that is measured take no longer? */
bool clocks_are_within(const struct node *n, uint32_t trip_ms);
void clocks_on_second(struct node *n);
/* Validators have new indexes, so their measurements are dropped. */
void clocks_on_epoch(struct node *n);
/* In words, with others that are wrong. False: this machine's is, or block time
 * is ahead of all. */
bool clocks_look(const struct node *n, char *out, size_t size);

#endif
