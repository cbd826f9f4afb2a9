/* Has this node the time to check every signature that comes? Reckoned from
 * what comes and from what a check takes here by the clock, so that processors
 * which other programs use count as none. Time is an argument. */
#ifndef BCAI_NODE_MEMPOOL_VERIFY_LOAD_H
#define BCAI_NODE_MEMPOOL_VERIFY_LOAD_H

#include <stdbool.h>
#include <stdint.h>

struct verify_load {
	uint32_t threads;
	uint64_t checks, checks_us; /* the latest; older ones fade */
	uint64_t slowest_us; /* from a job's queueing to its end; fades */
	uint64_t backlog_us; /* if all were checked */
	uint64_t at_us;
};

void verify_load_init(struct verify_load *s, uint32_t threads);
/* Checking so many signatures took that long, after that wait. */
void verify_load_measure(struct verify_load *s, uint32_t signatures,
			 uint64_t took_us, uint64_t waited_us);
/* What checking so many would take. */
uint64_t verify_load_cost_us(const struct verify_load *s, uint32_t signatures);
/* So many have come. True when there is no time for them, for all that came
 * before. */
bool verify_load_add(struct verify_load *s, uint32_t signatures,
		     uint64_t now_us);

#endif
