/* A validator that misses a rollback, and then boots with its old data.
 *
 * Its process runs without being enabled, so the checks of liveness require
 * that the other nodes continue without it. */
#ifndef BCAI_NODESIM_RETURNS_H
#define BCAI_NODESIM_RETURNS_H

#include "tests/nodesim/host.h"

/* Boot the stopped host after `delay`, while the scenario continues. */
void returns_schedule(struct host *h, uint64_t delay);
/* Stop the host again, or prevent its boot. */
void returns_cancel(struct host *h);
/* Wait for the boot, and check that it harms nobody. A node with abandoned
 * blocks must keep them, stop signing and name the procedure, which its
 * operator then follows. Any other node must continue without help. Returns
 * whether the node had abandoned blocks. */
bool returns_check(struct host *h);
/* Whether `h` is an observer, a node is returning, and the run has had a
 * rollback that the ledger does not record. The observer may then be unable to
 * determine that this node's validator set is abandoned. */
bool returns_can_mislead(const struct host *h);

#endif
