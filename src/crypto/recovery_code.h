/* The decoder of a member's recovery code, which src/web/me/code-format.js
 * writes: a seed and a checksum in Crockford's base 32. */
#ifndef BCAI_CRYPTO_RECOVERY_CODE_H
#define BCAI_CRYPTO_RECOVERY_CODE_H

#include "crypto/passphrase.h"
#include "crypto/sign.h"

/* The key of a code that was entered like a passphrase, or NULL. Ignores case
 * and separators, and corrects one character that looks like another. The
 * caller frees the key. */
struct secret_key *recovery_code_key(const struct passphrase *entered);

#endif
