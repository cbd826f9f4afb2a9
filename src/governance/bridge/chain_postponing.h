/* Replacement of chain batches that a temporary obstacle would otherwise end.
 *
 * A signed deadline cannot be extended, so the chain batch is cancelled, and
 * its work gets a new nonce once that is settled. SPEC main-chain 5. */
#ifndef BCAI_GOVERNANCE_BRIDGE_CHAIN_POSTPONING_H
#define BCAI_GOVERNANCE_BRIDGE_CHAIN_POSTPONING_H

#include "governance/bridge/chains.h"

/* A quorum has reported that a freeze blocks the chain batch. */
void postpone_for_freeze(struct governance *g, struct chain_batch_entry *b);
/* Postpone a proposal's new chain batch if it would overtake a postponed
 * decision. */
void postpone_for_order(struct governance *g, struct chain_batch_entry *b);
/* Schedule the work of a chain batch again, if its new outcome calls for that.
 * Sets `postponed` to the result. */
bool postponed_batch_replace(struct governance *g, struct chain_batch_entry *b);

/* The proposal's last chain batch for the same work as `b`. */
struct chain_batch_entry *attempt_latest(const struct governance *g,
					 const struct chain_batch *b);
/* The outcome of `b`, except that a settled chain batch counts as executed if
 * an earlier attempt at its work was executed. */
enum chain_outcome attempt_effect(const struct chain_batch_entry *b);

/* Whether the proposal may have had a chain batch in blocks that a restore has
 * lost. It must then get no further chain batch. SPEC authority 4.1. */
bool attempt_may_be_lost(const struct governance *g,
			 const struct chain_entry *c, const struct proposal *p);

#endif
