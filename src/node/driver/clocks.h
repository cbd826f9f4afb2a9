/* Comparison of the validators' clocks, and the time that consensus uses. */
#ifndef BCAI_NODE_DRIVER_CLOCKS_H
#define BCAI_NODE_DRIVER_CLOCKS_H

#include "base/lasting.h"
#include "consensus/electorate.h"

struct node;

/* The offset of a clock, and the state of its log warning. */
struct clock_told {
	struct public_key key;
	int64_t apart_ms; /* ahead of the median; 0 if unknown */
	struct lasting wrong;
};

struct clocks_state {
	int64_t own_ms;	    /* wall clock minus monotonic clock */
	bool known;	    /* a quorum has reported its clocks */
	bool is_split;	    /* at least half of them are far from the median */
	int64_t median_ms;  /* their median minus monotonic clock */
	int64_t went_by_ms; /* likewise, the time that timers were set by */
	struct clock_told own, of[VOTERS_MAX];
	struct lasting early; /* block time is ahead of the median */
};

/* The time for blocks and deadlines. It also updates network_time_ms(), which
 * differs only while the validator waits for its clock. */
uint64_t clocks_now_ms(struct node *n);
/* Whether a pending checkpoint needs further blocks, because block time is
 * ahead and so advances by only 1 ms with each block. */
bool clocks_need_block(struct node *n);
/* Get how far the local clock is ahead of the validators' median. Returns false
 * if too few validators have reported their time. */
bool clocks_ahead_ms(const struct node *n, int64_t *ahead_ms);
/* True if the best round trip to every measured validator is at most
 * `trip_ms`. */
bool clocks_are_within(const struct node *n, uint32_t trip_ms);
void clocks_on_second(struct node *n);
/* Validators have new indexes, so their measurements are dropped. */
void clocks_on_epoch(struct node *n);
/* Write the text of the `clock` health check, including other validators with
 * wrong clocks. Returns false if the local clock is wrong, no majority of the
 * clocks agrees, or block time is ahead of the validators' clocks. */
bool clocks_look(const struct node *n, char *out, size_t size);

#endif
