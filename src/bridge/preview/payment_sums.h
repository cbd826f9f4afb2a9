/* The payments among a chain batch's calls, and their totals for each asset.
 * The module does no I/O. */
#ifndef BCAI_BRIDGE_PREVIEW_PAYMENT_SUMS_H
#define BCAI_BRIDGE_PREVIEW_PAYMENT_SUMS_H

#include "governance/bridge/mainchain.h"

struct asset_payment {
	struct evm_address asset; /* zeros: the native coin */
	struct evm_address to;	  /* of the largest payment */
	struct u256 amount;	  /* a total saturates */
	struct u256 largest;
	uint32_t count; /* of payments */
};

struct payment_sums {
	struct asset_payment totals[LIMIT_EXECUTED_ACTIONS];
	uint32_t count;
};

/* Returns false unless the call is a payment from the treasury, which includes
 * the treasury's own call of a token's transfer(). */
bool payment_of_call(struct asset_payment *out, const struct chain_call *call,
		     const struct chain_contracts *ours);
/* Whether the call targets the treasury, or takes coins from it. */
bool call_uses_treasury(const struct chain_call *call,
			const struct chain_contracts *ours);
/* Further assets are ignored once `sums` is full. */
void payment_sums_add(struct payment_sums *sums, const struct asset_payment *p);

#endif
