/* Queries of an endpoint's transaction pool, with which a command avoids
 * replacing a wallet's other pending transaction. */
#ifndef BCAI_CLI_EVM_POOL_CHECK_H
#define BCAI_CLI_EVM_POOL_CHECK_H

#include "chain/journal.h"
#include "cli/evm/chain_client.h"

/* Set *found if a pending or mined transaction of the order's payer has this
 * nonce and its hash is not in own[0..count). If the endpoint refuses these
 * queries, *found is false. */
enum err pool_has_other(struct chain_client *c, bool *found,
			const struct chain_order *order, uint64_t nonce,
			const struct hash *own, unsigned count,
			struct err_text *text) MUST_USE;
/* Whether the pending transaction with a->nonce makes exactly the order's call.
 * If so, set a->tx and a->fees. `is_occupied` is the result of
 * pool_has_other(), which can miss a transaction below the base fee. */
bool pool_has_order(struct chain_client *c, struct chain_attempt *a,
		    const struct chain_order *order, bool is_occupied);

#endif
