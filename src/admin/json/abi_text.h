/* Contract calls as text for voters. */
#ifndef BCAI_ADMIN_JSON_ABI_TEXT_H
#define BCAI_ADMIN_JSON_ABI_TEXT_H

#include "base/bytes.h"

/* The signature of the well-known function with the selector of `data`, or an
 * empty signature. */
struct bytes abi_known_signature(struct bytes data);

/* Return "f(to: 0x…, 5) [named by the proposer]", complete and in printable
 * ASCII, or NULL unless the arguments encode to exactly `data`. The caller
 * frees it. `signature` can be empty.
 *
 * A well-known function takes precedence, because a proposer can find a
 * harmless name that has the selector of `approve`. */
char *abi_call_text(struct bytes signature, struct bytes data);
/* The same, with `known` in place of the result of abi_known_signature(). */
char *abi_call_text_as(struct bytes known, struct bytes signature,
		       struct bytes data);

struct chain_call;

/* Replace a result of chain_call_describe() if the treasury makes the call, or
 * if only the proposer's signature decodes it. `call` is a result of
 * call_as_proposed(). */
void abi_call_reword(char *words, size_t size, const struct chain_call *call);

#endif
