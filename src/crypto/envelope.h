/* Any bytes under a passphrase, protected as a key's seed is (keystore.h):
 *
 *	salt 16  nonce 24  secretbox
 *
 * The costs of Argon2id are fixed, so that no file can ask for more. */
#ifndef BCAI_CRYPTO_ENVELOPE_H
#define BCAI_CRYPTO_ENVELOPE_H

#include "base/bytes.h"
#include "crypto/passphrase.h"

#define ENVELOPE_EXTRA_BYTES ((size_t)56)

/* `out` takes ENVELOPE_EXTRA_BYTES more than `clear`. ERR_NO_MEMORY. */
enum err envelope_seal(uint8_t *out, struct bytes clear,
		       const struct passphrase *passphrase) MUST_USE;
/* `sealed` has at least those, and `out` takes that much less.
 * ERR_KEY_PASSPHRASE, also for changed bytes; ERR_NO_MEMORY. */
enum err envelope_open(uint8_t *out, struct bytes sealed,
		       const struct passphrase *passphrase) MUST_USE;

/* The key of a secretbox, for sodium_free; NULL when Argon2id had no memory. */
uint8_t *envelope_key(const struct passphrase *passphrase, const uint8_t *salt,
		      uint32_t passes, uint32_t memory_kib);

#endif
