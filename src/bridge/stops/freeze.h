/* Protection of decisions during a freeze of the gateway.
 *
 * A frozen gateway delays every chain batch that it receives, and lifting the
 * freeze cancels them. Validators therefore neither sign nor relay a chain
 * batch meanwhile, except for a request for other guards. SPEC main-chain 5. */
#ifndef BCAI_BRIDGE_STOPS_FREEZE_H
#define BCAI_BRIDGE_STOPS_FREEZE_H

#include <stdbool.h>
#include <stdint.h>

struct bridge_chain;
struct chain_batch;
struct chain_task;

/* Whether the task must wait for the end of the freeze. */
bool freeze_keeps_back(const struct chain_task *t);
/* Whether a freeze since the task's creation is ruled out, or cannot be read.
 * Requests the gateway's state otherwise. */
bool freeze_allows_signing(struct chain_task *t);
/* Report the chain batches that cannot simply wait, so that the state replaces
 * them. */
void freeze_report(struct bridge_chain *c);
/* Request the postponement of one chain batch. */
void freeze_report_nonce(struct bridge_chain *c, uint64_t nonce);
/* Whether the state must not yet learn that this chain batch did not run,
 * because it would create the replacement too early. */
bool freeze_defers_outcome(const struct bridge_chain *c,
			   const struct chain_batch *b);

#endif
