/* Reads of an address or a transaction that clients request. They are cached
 * and limited as bridge/reading/shared_reads.h describes, which also lists the
 * errors.
 */
#ifndef BCAI_BRIDGE_READING_LOOKUPS_H
#define BCAI_BRIDGE_READING_LOOKUPS_H

#include "governance/bridge/mainchain.h"

#include <jansson.h>

struct bridge_chain;

/* The result of chain.account. */
enum err lookup_account(struct bridge_chain *c, json_t **result,
			const struct evm_address *address) MUST_USE;
/* An array of the treasury's payments, {token, to, amount}, in the transaction
 * that settled the nonce of `batch`. Other uses of assets have null fields. */
enum err lookup_payments(struct bridge_chain *c, json_t **result,
			 const struct chain_batch *batch) MUST_USE;

#endif
