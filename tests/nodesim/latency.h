/* Measurements of the time to finality, for directed tests. */
#ifndef BCAI_NODESIM_LATENCY_H
#define BCAI_NODESIM_LATENCY_H

#include "tests/nodesim/clients.h"

/* Wait until the transaction is finalised, and return the time that it took. */
uint64_t latency_of(const struct submission *s);
/* For `duration`, finalise transactions through each running node in turn, and
 * return the longest latency. `faulty` gets none, and may be NULL. */
uint64_t latency_during(uint64_t duration, const struct host *faulty);

#endif
