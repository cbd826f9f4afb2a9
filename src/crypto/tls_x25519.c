#include "crypto/tls_x25519.h"

#include "base/assert.h"

#include <sodium.h>
#include <string.h>

void nettle_curve25519_mul_g(uint8_t *out, const uint8_t *scalar)
{
	const int failed = crypto_scalarmult_curve25519_base(out, scalar);

	assert(!failed);
}

void nettle_curve25519_mul(uint8_t *out, const uint8_t *scalar,
			   const uint8_t *point)
{
	if (crypto_scalarmult_curve25519(out, scalar, point) != 0)
		memset(out, 0, crypto_scalarmult_curve25519_BYTES);
}
