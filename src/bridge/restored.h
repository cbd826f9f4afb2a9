/* A validator's precautions after a restore, when the gateway may have messages
 * that the state has lost. SPEC authority 4.1. */
#ifndef BCAI_BRIDGE_RESTORED_H
#define BCAI_BRIDGE_RESTORED_H

#include <stdbool.h>
#include <stdint.h>

struct bridge_chain;
struct chain_task;

/* Whether the chain batch cannot repeat a lost one. Otherwise sets the task's
 * problem, and its objection if the chain batch must be cancelled. */
bool restored_allows_signing(struct chain_task *t);
/* Whether the report of a foreign release must wait, because an earlier
 * unsettled nonce may change which withdrawals are waiting. */
bool restored_defers_release(const struct bridge_chain *c, uint64_t nonce);
/* Report the delayed decision for which withdrawals wait. The gateway may
 * retry it for weeks, but its nonce cannot hide a lost release. */
void restored_report_delay(struct bridge_chain *c);
/* Whether pending withdrawals wait for the outcome of this chain batch. */
bool restored_blocks_withdrawals(const struct chain_task *t);
/* Whether an unknown anchor in this EVM block may be from the lost blocks. */
bool restored_may_explain_anchor(const struct bridge_chain *c, uint64_t block);

#endif
