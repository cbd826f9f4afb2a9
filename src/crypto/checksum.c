#include "crypto/checksum.h"

#include "base/bytes.h"

#include <sodium.h>

uint64_t checksum_bytes(const void *data, size_t size)
{
	static const uint8_t KEY[crypto_shorthash_siphash24_KEYBYTES];
	uint8_t digest[crypto_shorthash_siphash24_BYTES];
	struct reader r;

	crypto_shorthash_siphash24(digest, data, size, KEY);
	reader_init(&r, digest, sizeof(digest));
	return read_u64(&r);
}
