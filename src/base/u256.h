/* Amounts of the main chain: 256 bits, big-endian, as an EVM keeps them.
 *
 * Carried, compared and shown, never added: whoever calculates is the chain. */
#ifndef BCAI_BASE_U256_H
#define BCAI_BASE_U256_H

#include "base/bytes.h"

#include <stdbool.h>
#include <stdint.h>

#define U256_BYTES	32
#define U256_TEXT_BYTES 79 /* 78 decimal digits and a NUL */

struct u256 {
	uint8_t b[U256_BYTES];
};

bool u256_is_zero(const struct u256 *v);

/* The bytes without zeros in front; empty for 0. Lent. */
struct bytes u256_minimal(const struct u256 *v);
/* False for more than 32 bytes, or a zero in front. */
bool u256_from_minimal(struct u256 *out, struct bytes minimal);

/* Decimal digits. */
void u256_format(char out[U256_TEXT_BYTES], const struct u256 *v);

/* For people: in units of 10^places, without zeros at the end. Coins have 18
 * places: "1.5". */
#define U256_COIN_PLACES   18u
#define U256_DECIMAL_BYTES (U256_TEXT_BYTES + 2)
void u256_format_decimal(char out[U256_DECIMAL_BYTES], const struct u256 *v,
			 unsigned places);
/* From people: digits, or "1.5e18". False when it is no whole number. */
bool u256_parse_amount(struct u256 *out, const char *text);

#endif
