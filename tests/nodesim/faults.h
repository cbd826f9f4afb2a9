/* The random faults of a run. */
#ifndef BCAI_NODESIM_FAULTS_H
#define BCAI_NODESIM_FAULTS_H

#include "tests/nodesim/host.h"

/* Inject faults for `duration`, not counting downtimes of hours. Any number of
 * nodes can fail, but only `unreliable` loses data or has a very wrong clock.
 * It must have less than a third of the weight, or be NULL. */
void faults_inject(struct host *unreliable, uint64_t duration);
/* End all faults, and start every node except `absent`, which may be NULL. */
void faults_end(const struct host *absent);

#endif
