#include "crypto/table_hash.h"

#include <sodium.h>
#include <string.h>

static unsigned char secret[crypto_shorthash_KEYBYTES];

uint32_t table_hash_words[4][256];

/* A constructor, so that no table can exist before the secret does and no
 * program can forget to draw it. randombytes_buf() needs sodium_init() only to
 * be thread-safe, and there is one thread at this point. */
__attribute__((constructor)) static void draw_secret(void)
{
	randombytes_buf(secret, sizeof(secret));
	randombytes_buf(table_hash_words, sizeof(table_hash_words));
}

uint32_t table_hash(const void *key, size_t size)
{
	unsigned char digest[crypto_shorthash_BYTES];
	uint32_t value;

	crypto_shorthash(digest, key, size, secret);
	memcpy(&value, digest, sizeof(value));
	return value;
}
