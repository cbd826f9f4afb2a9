/* What a transaction pays: arithmetic without the chain.
 *
 * Wei of a unit of gas fit 64 bits and saturate; sums have 256. */
#ifndef BCAI_CHAIN_FEES_H
#define BCAI_CHAIN_FEES_H

#include "base/u256.h"

/* What a payer should have coins for: ten payments to new holders of a token.
 */
#define FEES_GAS_LOW   UINT64_C(10000000)
#define FEES_BYTES_LOW 20000u /* their data, where that has a price */
/* Most gas of one transaction: EIP-7825. */
#define FEES_GAS_MAX UINT64_C(16777216)

struct fees { /* wei of a unit of gas */
	uint64_t tip;
	uint64_t cap; /* in all */
};

/* For a transaction that replaces none: `tip`, and room for the base fee to
 * double. False when not even the base fee of now fits below `most`. */
bool fees_first(struct fees *out, uint64_t base, uint64_t tip, uint64_t most);
/* To replace one with the fees `before`: both at least 12.5% more, and no less
 * than the first would have now. False when that is above `most`. */
bool fees_raise(struct fees *out, const struct fees *before, uint64_t base,
		uint64_t tip, uint64_t most);

/* What to allow for a transaction that was estimated. */
uint64_t fees_gas(uint64_t estimate);
/* gas * wei + value; 2^256 - 1 when it does not fit. */
void fees_cost(struct u256 *out, uint64_t gas, uint64_t wei,
	       const struct u256 *value);

#endif
