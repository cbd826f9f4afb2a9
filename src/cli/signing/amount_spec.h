/* Amounts of an EVM asset, as --limit and the actions take them:
 *
 *   10coins, 2.5tokens   whole units, converted with the asset's decimals
 *   10e18, 2500000       base units
 *
 * `unit` is "coin" or "token". */
#ifndef BCAI_CLI_SIGNING_AMOUNT_SPEC_H
#define BCAI_CLI_SIGNING_AMOUNT_SPEC_H

#include "base/u256.h"

#define DECIMALS_UNKNOWN (-1)

bool amount_spec_has_unit(const char *amount, const char *unit);
/* Returns false for an invalid amount, and for whole units of an asset whose
 * decimals are unknown. */
bool amount_spec_parse(struct u256 *out, const char *amount, const char *unit,
		       int decimals);
/* Whether valid base units were probably meant as whole units, or were computed
 * for a token with 18 decimals. If so, writes the amount in whole units. */
bool amount_spec_is_suspect(char whole[U256_DECIMAL_BYTES], const char *amount,
			    int decimals);
/* The unit for parsing an amount of the chain's coin: "ETH" if `amount` uses
 * that name, and otherwise "coin". */
const char *amount_spec_coin(const char *amount, uint64_t chain);

#endif
