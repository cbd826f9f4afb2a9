/* Jumps of all clocks, and the hosts' reports of synchronisation. A host
 * reports synchronisation while its clock is right and the time servers
 * respond. */
#ifndef BCAI_NODESIM_CLOCK_JUMPS_H
#define BCAI_NODESIM_CLOCK_JUMPS_H

#include <stdbool.h>
#include <stdint.h>

/* If this is set before the start, the hosts accept a jump after a minute by
 * default. */
extern bool time_servers_are_down;

/* Set clock_jumps on all hosts, before they start. */
void clock_jumps_configure(const char *mode);
/* Give all clocks this error, while the nodes run or across a power loss. */
void clock_jumps_set(int64_t error_ms, bool reboots);
/* Keep the error for `duration`, and correct it. Block time must not be ahead,
 * and the network must resume without an operator. */
void clock_jumps_check(int64_t error_ms, bool reboots, uint64_t duration);

/* Decide whether this seed has jumps. */
void clock_jumps_plan(void);
/* In those seeds, check one random jump. */
void clock_jumps_step(void);

#endif
