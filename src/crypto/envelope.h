/* Passphrase encryption of arbitrary data, with the same scheme as for key
 * files (keystore.h). The layout, with sizes in bytes:
 *
 *   salt 16  nonce 24  secretbox
 *
 * The Argon2id cost parameters are fixed, so that a crafted file cannot demand
 * more time or memory. */
#ifndef BCAI_CRYPTO_ENVELOPE_H
#define BCAI_CRYPTO_ENVELOPE_H

#include "base/bytes.h"
#include "crypto/passphrase.h"

#define ENVELOPE_EXTRA_BYTES ((size_t)56)

/* `out` must be ENVELOPE_EXTRA_BYTES larger than `clear`. Can return
 * ERR_NO_MEMORY. */
enum err envelope_seal(uint8_t *out, struct bytes clear,
		       const struct passphrase *passphrase) MUST_USE;
/* `sealed` must have at least ENVELOPE_EXTRA_BYTES, and the output is shorter
 * by that amount. Returns ERR_KEY_PASSPHRASE for a wrong passphrase or modified
 * data, or ERR_NO_MEMORY. */
enum err envelope_open(uint8_t *out, struct bytes sealed,
		       const struct passphrase *passphrase) MUST_USE;

/* Derive a secretbox key, which the caller frees with sodium_free. Returns NULL
 * if Argon2id runs out of memory. */
uint8_t *envelope_key(const struct passphrase *passphrase, const uint8_t *salt,
		      uint32_t passes, uint32_t memory_kib);

#endif
