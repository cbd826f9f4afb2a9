/* Delayed chain batches that this relayer cannot send, although the gateway
 * would accept them (SPEC main-chain 5). For example, the fee may exceed an
 * endpoint's cap, the gas may not fit into a block, or its simulation may
 * always time out.
 *
 * The gateway never sees such a chain batch fail, so no retry period ends its
 * turn. After an hour of refusals it yields within this relayer. Gateway
 * version 4 still enforces its turn, until this module calls setAside().
 *
 * Obstacles that affect every transaction, such as an empty payer, do not
 * count, because later chain batches could not be sent either. */
#ifndef BCAI_BRIDGE_RELAY_BATCH_UNSENT_H
#define BCAI_BRIDGE_RELAY_BATCH_UNSENT_H

#include <stdbool.h>
#include <stdint.h>

struct chain_task;

struct batch_unsent {
	uint64_t since_s; /* the chain's time at the first refusal, or 0 */
	bool yields;
};

/* Record a refused transaction or a failed simulation. Returns whether it
 * yields. */
bool batch_unsent_note(struct chain_task *t);
void batch_unsent_poll(struct chain_task *t);
/* Forget the refusals, and stop sending setAside(). */
void batch_unsent_reset(struct chain_task *t);

#endif
