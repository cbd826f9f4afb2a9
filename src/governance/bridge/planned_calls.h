/* The calls of a passed proposal whose chain batch does not exist yet. */
#ifndef BCAI_GOVERNANCE_BRIDGE_PLANNED_CALLS_H
#define BCAI_GOVERNANCE_BRIDGE_PLANNED_CALLS_H

#include "governance/bridge/mainchain.h"

/* Like governance_batch_calls(), for a queued proposal. Returns 0 if it calls
 * nothing on this chain. */
uint32_t governance_planned_calls(const struct governance *g,
				  const struct chain_state *chain,
				  uint32_t proposal,
				  struct chain_call out[LIMIT_EXECUTED_ACTIONS],
				  uint8_t **memory);

#endif
