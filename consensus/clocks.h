/* Consensus time: the local clock, clamped to a range around the median of the
 * validators' clocks (SPEC consensus 15). The functions are pure; the host
 * supplies the clock readings. */
#ifndef BCAI_CONSENSUS_CLOCKS_H
#define BCAI_CONSENSUS_CLOCKS_H

#include "consensus/electorate.h"

#include <stdbool.h>
#include <stdint.h>

/* Lower and upper bound of a validator's clock minus the local clock. */
struct clock_reading {
	bool known;
	int64_t low_ms, high_ms;
};

/* Compute how far the median, weighted by voting power, is ahead of the local
 * clock. `readings` has an entry for each validator, including this node.
 * Returns false if the known readings add up to less than a quorum, because a
 * faulty validator could then determine the median. */
bool clocks_median(int64_t *ahead_ms, const struct electorate *voters,
		   const struct clock_reading *readings);

/* Offset of a reading from a reference clock that is `ahead_ms` ahead of the
 * local clock. Returns the value closest to zero that the bounds allow. */
int64_t clocks_apart(const struct clock_reading *reading, int64_t ahead_ms);

/* Clamp the local time to within a quarter of the drift bound of the median. */
uint64_t clocks_hold(uint64_t own_ms, uint64_t median_ms, uint64_t drift_ms);

/* Clocks agree if they differ by at most a quarter of the drift bound. A clock
 * is wrong if it is off by more than half the bound, because a validator that
 * is equally far off in the other direction would reject its blocks. */
bool clocks_agree(int64_t apart_ms, uint64_t drift_ms);
bool clocks_is_wrong(int64_t apart_ms, uint64_t drift_ms);

#endif
