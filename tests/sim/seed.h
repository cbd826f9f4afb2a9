/* One seed: a network, its faults and its misbehaving validators, and whether
 * all that must hold did. */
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
	uint64_t turns; /* Epochs that ended. */
	uint64_t evidence;
};

/* Adds to `totals`; tells `trace` what happens, unless it is NULL. When
 * something does not hold it prints what, and how to replay it. A
 * network that has not recovered after `steps_max` is given up, and not called
 * bad. */
bool seed_run(uint64_t seed, uint64_t steps_max, FILE *trace,
	      struct totals *totals);

#endif
