/* Conversion between call data and arguments, for any function signature.
 *
 * An array or tuple is a JSON array, and every other value is a string: an
 * address, a decimal number, "true", "false", bytes as "0x…", or text. Time and
 * memory are linear in the size of the input. */
#ifndef BCAI_ADMIN_JSON_ABI_VALUES_H
#define BCAI_ADMIN_JSON_ABI_VALUES_H

#include "admin/json/abi_signature.h"
#include "base/error.h"
#include "base/u256.h"

#include <jansson.h>

/* Read decimal or "0x" digits. Exponents are invalid, because the Safe
 * Transaction Builder reads "1e18" as a hexadecimal number. */
bool abi_number_parse(struct u256 *out, const char *digits);

/* Write the selector and the arguments.
 *
 * ERR_MALFORMED  names the argument that does not match its type
 * ERR_TOO_LARGE  `w` is full */
enum err abi_encode(struct writer *w, const struct abi_signature *signature,
		    const json_t *arguments, struct err_text *text) MUST_USE;

/* Return the arguments, or NULL unless encoding them gives exactly `data`. */
json_t *abi_decode(const struct abi_signature *signature, struct bytes data);

#endif
