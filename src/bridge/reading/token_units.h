/* Cache of tokens' decimals and symbols, for notifications. It does not use the
 * allowance of shared_reads.h, which the public can exhaust. */
#ifndef BCAI_BRIDGE_READING_TOKEN_UNITS_H
#define BCAI_BRIDGE_READING_TOKEN_UNITS_H

#include "bridge/preview/payment_sums.h"

#include <stdio.h>

#define TOKEN_UNITS_KEPT 64u

struct bridge_chain;

struct token_unit {
	struct evm_address token;
	bool asking;
	uint64_t used_ms, answered_ms; /* monotonic; 0: never */
	int decimals;		       /* -1: unknown */
	char symbol[24];
};

/* Print an amount such as "1.5 ETH" or "9000 DAI (token 0x…)", or base units if
 * the decimals cannot be read. Returns false if the first response for the
 * token is still awaited. */
bool token_units_print(FILE *out, struct bridge_chain *c,
		       const struct asset_payment *p);

#endif
