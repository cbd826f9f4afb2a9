/* One simulation run. A seed determines the network, its faults and its
 * Byzantine validators; the run checks every invariant. */
#ifndef BCAI_SIM_SEED_H
#define BCAI_SIM_SEED_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

struct totals {
	uint64_t seeds;
	uint64_t steps;
	uint64_t messages;
	uint64_t blocks;
	uint64_t turns; /* Number of completed epochs. */
	uint64_t evidence;
};

/* Run one seed and add its statistics to `totals`. Events are written to
 * `trace` unless it is NULL. If an invariant is violated, print the violation
 * and how to replay it. A network that has not recovered after `steps_max`
 * steps is abandoned, which does not count as a failure. */
bool seed_run(uint64_t seed, uint64_t steps_max, FILE *trace,
	      struct totals *totals);

#endif
