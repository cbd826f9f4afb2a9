/* A validator's precautions after a restore, when the gateway may have messages
 * that the state has lost. SPEC authority 4.1. */
#ifndef BCAI_BRIDGE_SIGNING_RESTORED_H
#define BCAI_BRIDGE_SIGNING_RESTORED_H

#include <stdbool.h>
#include <stdint.h>

struct bridge_chain;
struct chain_task;
struct counter_reading;

/* Whether the chain batch cannot repeat a lost one. Otherwise sets the task's
 * problem, and its objection if the chain batch must be cancelled. */
bool restored_allows_signing(struct chain_task *t);
/* Whether the report of a foreign release must wait, because an earlier
 * unsettled nonce may change which withdrawals are waiting. */
bool restored_defers_release(const struct bridge_chain *c, uint64_t nonce);
/* Whether withdrawals wait for a decision, and a report that the gateway delays
 * it would end that wait. Sets *nonce to its nonce. */
bool restored_awaits_delay(const struct bridge_chain *c, uint64_t *nonce);
/* Whether the reading shows that the gateway delays that decision, and has used
 * no nonce that the state lacks. */
bool restored_shows_delay(const struct bridge_chain *c,
			  const struct counter_reading *r);
/* Report that delay once it is finalised. The gateway may retry the decision
 * for weeks, but no lost release can take its nonce any more. */
void restored_report_delay(struct bridge_chain *c);
/* Whether a withdrawal is due, and can leave only after this chain batch is
 * settled. */
bool restored_blocks_withdrawals(const struct chain_task *t);
/* Whether an unknown anchor in this EVM block may be from the lost blocks. */
bool restored_may_explain_anchor(const struct bridge_chain *c, uint64_t block);

#endif
