/* Token amounts as text, for error messages. */
#ifndef BCAI_GOVERNANCE_TOKEN_TEXT_H
#define BCAI_GOVERNANCE_TOKEN_TEXT_H

#include <stdint.h>

#define TOKEN_TEXT_BYTES sizeof("18,446,744,073,709.551615 tokens")

/* Format micro-tokens exactly, as "1 token" or "12,500.25 tokens". Returns
 * `out`. */
const char *token_text(char out[TOKEN_TEXT_BYTES], uint64_t micro);

#endif
