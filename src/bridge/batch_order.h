/* The order in which this relayer executes delayed chain batches, and the chain
 * batches that a failing chain batch blocks (SPEC main-chain 5).
 *
 * The gateway orders only the delayed chain batches that call the gateway, so
 * these rules do not bind other relayers. */
#ifndef BCAI_BRIDGE_BATCH_ORDER_H
#define BCAI_BRIDGE_BATCH_ORDER_H

#include <stdbool.h>

struct chain_task;

struct batch_order {
	bool only_pays; /* every call is a payment from the treasury */
	bool calls_gateway;
	bool is_superseded; /* a later call became ready while this call was */
};

void batch_order_init(struct chain_task *t);
void batch_order_poll(struct chain_task *t);
/* Whether it is an emergency, a release of stake or a request for guards. */
bool batch_is_urgent(const struct chain_task *t);
/* The chain batch that must be tried before the delayed `t`, or NULL. */
const struct chain_task *batch_predecessor(const struct chain_task *t);
/* Whether a later chain batch needs the failing `t` to be settled. */
bool batch_blocks_another(const struct chain_task *t);

#endif
