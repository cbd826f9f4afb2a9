/* A validator's own decisions about cancelling chain batches (SPEC main-chain
 * 5). The state does not know the gateway's version, the chain batches that it
 * delays, or the vault's real balance, so the rules that depend on them are
 * applied here. */
#ifndef BCAI_BRIDGE_STOPS_CANCELLATIONS_H
#define BCAI_BRIDGE_STOPS_CANCELLATIONS_H

#include <stdbool.h>

struct chain_batch;
struct bridge_chain;
struct chain_task;

/* Whether a chain batch is being cancelled only because of its deadline, which
 * does not apply if the gateway has already delayed it. */
bool batch_may_outlive_deadline(const struct bridge_chain *c,
				const struct chain_batch *b);
/* Whether it is an emergency that is set aside, and must no longer be relayed
 * even if it would succeed, because the incident may be over. */
bool emergency_is_too_late(const struct chain_task *t);
/* Object to an emergency that is set aside, and is too late or still fails
 * after its deadline. */
void cancellation_poll(struct chain_task *t);
/* Whether this validator should sign the cancellation of the chain batch of a
 * CHAIN_BATCH task, although the state does not require it. */
bool cancellation_is_needed(const struct chain_task *t);
/* Whether this validator withholds its signature from a CHAIN_CANCEL task. */
bool cancellation_is_withheld(struct chain_task *t);

#endif
