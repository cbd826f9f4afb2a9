/* The growth of a network from its founders to at least four validators, as in
 * doc/operations/grow.md. */
#ifndef BCAI_NODESIM_GROWTH_H
#define BCAI_NODESIM_GROWTH_H

#include "governance/governance.h"
#include "tests/nodesim/host.h"

/* Let the probe account pass the election alone. Call it before the start. */
void growth_plan(void);
/* Every other node joins through this founder. */
void growth_join(struct host *sponsor);
/* Vote for a proposal, which is executed later. */
void growth_pass(enum proposal_type type, const struct action *actions,
		 uint32_t count);
/* Pass one proposal that adds the first FOUNDERS hosts, and removes the hosts
 * in `removed`. The validator set changes later. */
void growth_elect(unsigned removed);
/* In some runs, close the ports of nodes that are about to be elected. */
void growth_close_ports_sometimes(void);
/* Wait until the elected nodes validate. If the function above has closed
 * ports, first check that the network runs on, and open them. */
void growth_await_validators(void);
/* The validator leaves by its own transaction. */
void growth_leave(struct host *h);
/* From now on, the operators of a private network connect each observer to the
 * validators that never leave. They add no validator as a peer. */
void growth_admit_observers(void);

#endif
