#include "crypto/envelope.h"

#include "base/assert.h"

#include <sodium.h>

#define PASSES	   3u
#define MEMORY_KIB (256u * 1024u)
#define NONCE_AT   crypto_pwhash_SALTBYTES
#define BOX_AT	   (NONCE_AT + crypto_secretbox_NONCEBYTES)

_Static_assert(BOX_AT + crypto_secretbox_MACBYTES == ENVELOPE_EXTRA_BYTES,
	       "salt, nonce and tag");

uint8_t *envelope_key(const struct passphrase *passphrase, const uint8_t *salt,
		      uint32_t passes, uint32_t memory_kib)
{
	uint8_t *key = sodium_malloc(crypto_secretbox_KEYBYTES);
	size_t size;
	const char *bytes = passphrase_bytes(passphrase, &size);

	assert(key);
	if (crypto_pwhash(key, crypto_secretbox_KEYBYTES, bytes, size, salt,
			  passes, (size_t)memory_kib * 1024,
			  crypto_pwhash_ALG_ARGON2ID13) != 0) {
		sodium_free(key);
		return NULL;
	}
	return key;
}

enum err envelope_seal(uint8_t *out, struct bytes clear,
		       const struct passphrase *passphrase)
{
	uint8_t *key;

	randombytes_buf(out, BOX_AT);
	key = envelope_key(passphrase, out, PASSES, MEMORY_KIB);
	if (!key)
		return ERR_NO_MEMORY;
	crypto_secretbox_easy(out + BOX_AT, clear.data, clear.size,
			      out + NONCE_AT, key);
	sodium_free(key);
	return ERR_OK;
}

enum err envelope_open(uint8_t *out, struct bytes sealed,
		       const struct passphrase *passphrase)
{
	uint8_t *key;
	int refused;

	assert(sealed.size >= ENVELOPE_EXTRA_BYTES);
	key = envelope_key(passphrase, sealed.data, PASSES, MEMORY_KIB);
	if (!key)
		return ERR_NO_MEMORY;
	refused = crypto_secretbox_open_easy(out, sealed.data + BOX_AT,
					     sealed.size - BOX_AT,
					     sealed.data + NONCE_AT, key);
	sodium_free(key);
	if (refused && passphrase_next(passphrase))
		return envelope_open(out, sealed, passphrase_next(passphrase));
	return refused ? ERR_KEY_PASSPHRASE : ERR_OK;
}
