/* Has this node the time to check every signature that comes? Reckoned from
 * what comes and from what a check takes here by the clock, so that processors
 * which other programs use count as none. Time is an argument. */
#ifndef BCAI_NODE_MEMPOOL_STRAIN_H
#define BCAI_NODE_MEMPOOL_STRAIN_H

#include <stdbool.h>
#include <stdint.h>

struct strain {
	uint32_t threads;
	uint64_t checks, checks_us; /* the latest; older ones fade */
	uint64_t slowest_us; /* from a job's queueing to its end; fades */
	uint64_t backlog_us; /* if all were checked */
	uint64_t at_us;
};

void strain_init(struct strain *s, uint32_t threads);
/* Checking so many signatures took that long, after that wait. */
void strain_measure(struct strain *s, uint32_t signatures, uint64_t took_us,
		    uint64_t waited_us);
/* What checking so many would take. */
uint64_t strain_cost_us(const struct strain *s, uint32_t signatures);
/* So many have come. True when there is no time for them, for all that came
 * before. */
bool strain_add(struct strain *s, uint32_t signatures, uint64_t now_us);

#endif
