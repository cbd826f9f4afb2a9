/* The RPC calls that a node may spend on reading anchors: a tenth of
 * `calls_per_day`, or else 3,000, in any 24 hours.
 *
 * A third is reserved for new blocks and spread over the day, so that old
 * blocks never delay the check of a new anchor. The other two thirds can be
 * spent immediately, so that most gateways are proven within seconds.
 *
 * The module does no I/O. Times are milliseconds since 1970, because the counts
 * outlive the process. */
#ifndef BCAI_CHAIN_SCAN_ALLOWANCE_H
#define BCAI_CHAIN_SCAN_ALLOWANCE_H

#include <stdbool.h>
#include <stdint.h>

/* The current hour, and the 24 hours before it. */
#define SCAN_HOURS 25U

enum scan_share { SCAN_NEW, SCAN_OLD, SCAN_SHARES };

struct scan_spending {
	uint64_t last_ms;	    /* of the last call */
	uint32_t calls[SCAN_HOURS]; /* the hour of last_ms comes first */
	/* The time after last_ms that an even pace needs for the calls. */
	uint64_t ahead_ms;
};

/* Start with zeros, and set `budget`. */
struct scan_allowance {
	uint64_t budget; /* calls_per_day; 0: none */
	struct scan_spending spent[SCAN_SHARES];
};

uint64_t scan_allowance_per_day(const struct scan_allowance *a,
				enum scan_share share);
/* The calls that the share can still pay for. */
uint64_t scan_allowance_left(const struct scan_allowance *a,
			     enum scan_share share, uint64_t now_ms);
/* The most calls that one reading of new blocks should take from SCAN_NEW. */
uint64_t scan_allowance_burst(const struct scan_allowance *a);
/* Whether the share is spent evenly enough to last the day. SCAN_NEW may be one
 * burst ahead of an even pace. */
bool scan_allowance_is_on_pace(const struct scan_allowance *a,
			       enum scan_share share, uint64_t now_ms);
void scan_allowance_spend(struct scan_allowance *a, enum scan_share share,
			  uint64_t calls, uint64_t now_ms);
/* Call this before the others. If the clock was set back, the calls count as
 * spent now, so that the scan does not wait for the wrong date to return. */
void scan_allowance_follow_clock(struct scan_allowance *a, uint64_t now_ms);

#endif
