/* Encoder for the arguments of a contract call as people type them, on the
 * command line or in the Safe Transaction Builder. */
#ifndef BCAI_CLI_SIGNING_CALL_ARGUMENTS_H
#define BCAI_CLI_SIGNING_CALL_ARGUMENTS_H

#include "admin/json/abi_values.h"
#include "base/arena.h"

/* A new string for a string without its surrounding blanks, a boolean, or a
 * whole number below 2^53. Returns JSON null for anything else, because a
 * larger number may have been rounded. */
json_t *call_argument_scalar(const json_t *value);

/* Encode call data into the arena. An array or tuple is a JSON array, or text
 * such as `[1, "a", [true]]`. Returns the errors of abi_encode(). */
enum err call_arguments_encode(struct bytes *out, struct arena *arena,
			       const struct abi_signature *signature,
			       const json_t *arguments,
			       struct err_text *text) MUST_USE;

/* The first argument, or NULL, in which a tuple has a quoted "false" or "0" for
 * a bool. The Transaction Builder encodes those strings as true. */
const struct abi_type *
call_arguments_find_quoted_false(const struct abi_signature *signature,
				 const json_t *arguments);

/* Like call_arguments_encode(), with one word of the command line for each
 * argument. A word can also be in double quotes, or an amount such as 1.5e18.
 */
enum err call_arguments_encode_words(struct bytes *out, struct arena *arena,
				     const struct abi_signature *signature,
				     char *const *words,
				     struct err_text *text) MUST_USE;

#endif
