/* Reader of the treasury's balance of the native coin or a token, at the latest
 * block. If the treasury is the module of a Safe, it is the Safe's balance. */
#ifndef BCAI_BRIDGE_READING_BALANCES_H
#define BCAI_BRIDGE_READING_BALANCES_H

#include "base/error.h"

#include <jansson.h>
#include <stdint.h>

struct bridge_chain;
struct evm_address;

/* As shared_read_get. */
enum err balance_get(struct bridge_chain *c, json_t **result,
		     const struct evm_address *token, uint64_t since_ms,
		     bool is_local) MUST_USE;

/* The results of a token's symbol() and decimals(); JSON null if unusable. */
json_t *balance_symbol(const json_t *answer);
json_t *balance_decimals(const json_t *answer);

#endif
