/* Invariants that must be true within a time limit, once faults have ended. */
#ifndef BCAI_NODESIM_LIVENESS_H
#define BCAI_NODESIM_LIVENESS_H

#include "tests/nodesim/host.h"

#define LIVENESS_LIMIT (5 * MINUTE)

/* The hosts that the scenario has not stopped, one bit each. */
unsigned liveness_enabled_hosts(void);
/* Each of them catches up and finalises a transaction, for as long as they are
 * a quorum. Returns false if they are not. */
bool liveness_check_finality(void);
/* Each is in the current epoch, and has recovered its signing history. */
void liveness_check_signing(void);
/* Each has the certificates of all checkpoints in its blocks. */
void liveness_check_checkpoints(void);
/* Every accepted transaction is finalised, or has become invalid. */
void liveness_check_accepted(void);
/* A new vote ends at its planned time, at most `tolerance` late. Returns false
 * if the quorum is lost. */
bool liveness_check_vote(struct host *h, uint64_t tolerance);

#endif
