/* The order in which this relayer executes delayed chain batches, and the chain
 * batches that a failing chain batch blocks (SPEC main-chain 5).
 *
 * A delayed chain batch is "due" when its delay has ended. It is relayed only
 * when no chain batch with a lower nonce must precede it, so waits never form a
 * cycle. An earlier chain batch "yields" while it fails beyond the retry period
 * or cannot be sent, and gets its place back as soon as it would succeed.
 *
 * A payment can be made after any later decision, but a call could undo a later
 * call. A call therefore yields to another call only if the gateway has set it
 * aside, because the gateway then ends it as overtaken. Otherwise its failure
 * is settled first.
 *
 * A chain batch that is set aside needs no turn within the limits. It waits
 * only for chain batches that can run now, so a later call can afford to wait
 * for it.
 *
 * Gateway version 4 enforces the order of the first attempts. The order of
 * retries, and of chain batches that earlier versions delayed, depends on this
 * module and does not bind other relayers. */
#ifndef BCAI_BRIDGE_RELAY_BATCH_ORDER_H
#define BCAI_BRIDGE_RELAY_BATCH_ORDER_H

#include <stdbool.h>

struct chain_task;

struct batch_order {
	bool only_pays; /* every call is a payment from the treasury */
	bool calls_gateway;
	bool uses_treasury; /* a call targets it, or takes coins from it */
	/* The last attempt to relay it failed or was put off. Later chain
	 * batches that need no delay then do not wait for it. */
	bool is_obstructed;
	bool is_blocked;    /* by an earlier chain batch, at the last check */
	bool is_superseded; /* a later call became ready while this call was */
};

void batch_order_init(struct chain_task *t);
void batch_order_poll(struct chain_task *t);
/* The chain batch that must be tried before `t`, or NULL. */
const struct chain_task *batch_predecessor(const struct chain_task *t);
/* A chain batch that has yielded to `t` and lacks a dry run as recent as that
 * of `t`, or NULL. Starts that dry run, because the end of one obstacle can
 * make both succeed. */
const struct chain_task *batch_order_unchecked(const struct chain_task *t);
/* Whether a later chain batch needs the failing `t` to be settled. */
bool batch_blocks_another(const struct chain_task *t);

#endif
