/* X25519 from libsodium for the TLS handshakes of the daemon.
 *
 * GnuTLS computes a key exchange with these two functions of Nettle, and has no
 * interface to replace them. They dominate a resumed handshake, and libsodium
 * takes half the time. The dynamic linker prefers a program's own
 * definitions, so only the daemon links this file. If GnuTLS stops calling the
 * functions, they have no effect.
 *
 * All arguments have 32 bytes, as in RFC 7748. */
#ifndef BCAI_CRYPTO_TLS_X25519_H
#define BCAI_CRYPTO_TLS_X25519_H

#include <stdint.h>

void nettle_curve25519_mul_g(uint8_t *out, const uint8_t *scalar);
/* The result is zero for a point of small order, and GnuTLS then aborts the
 * handshake. */
void nettle_curve25519_mul(uint8_t *out, const uint8_t *scalar,
			   const uint8_t *point);

#endif
