/* The number of guards who have voted to freeze a gateway, or to lift its
 * freeze. The contract has no getter for it, so it is read from storage. */
#ifndef BCAI_CLI_EVM_FREEZE_VOTES_H
#define BCAI_CLI_EVM_FREEZE_VOTES_H

#include "cli/evm/gateway.h"

/* Count the valid votes that agree with the vote which g->from has just cast.
 * Returns 0 if they cannot be read. */
uint32_t freeze_votes_count(struct gateway *g);

#endif
