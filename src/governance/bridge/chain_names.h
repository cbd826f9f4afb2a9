/* Names of well-known EVM chains and their coins, for display and input only.
 * tests/lib/call_vectors.json keeps them equal to those of the web app. */
#ifndef BCAI_GOVERNANCE_BRIDGE_CHAIN_NAMES_H
#define BCAI_GOVERNANCE_BRIDGE_CHAIN_NAMES_H

#include "base/u256.h"

struct chain_label {
	char text[48];
};

struct coin_amount {
	char text[U256_DECIMAL_BYTES + sizeof(" coins")];
};

/* "Ethereum (chain 1)", or "chain 31337". */
struct chain_label chain_label(uint64_t chain);
/* "1.5 ETH", or "1.5 coins". */
struct coin_amount coin_amount(uint64_t chain, const struct u256 *wei);
/* "Ethereum" and "ETH". Both return NULL for an unknown chain. */
const char *chain_known_name(uint64_t chain);
const char *chain_known_coin(uint64_t chain);
/* "ETH", or "coins". */
const char *chain_coins(uint64_t chain);

#endif
