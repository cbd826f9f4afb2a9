/* The subgroup of prime order q of Ed25519, with base G, on libsodium's public
 * functions. SPEC hidden-votes 2.
 *
 * A point is *valid* if it is a canonical encoding of a member of the subgroup
 * other than the identity. No function asserts on its input: an operation that
 * meets an unusable point sets *bad, never clears it, and returns the identity.
 * Scalars must be reduced, so check received ones with scalar_is_reduced. */
#ifndef BCAI_CRYPTO_GROUP_H
#define BCAI_CRYPTO_GROUP_H

#include "crypto/group_types.h"

#include <stdbool.h>
#include <stddef.h>

#define GROUP_IDENTITY ((struct group_point){{1}})

/* The secret randomness of a prover. */
struct group_seed {
	uint8_t b[GROUP_BYTES];
};

/* Test libsodium's subgroup check; crypto_init calls this. Some releases accept
 * points with a component of order 2. With those, and before this call, every
 * check costs one more multiplication, so that all nodes give the same
 * verdicts. Returns false if the verdicts are wrong even then. */
bool group_init(void);

bool scalar_is_reduced(struct group_scalar s);
bool scalar_equal(struct group_scalar a, struct group_scalar b);
struct group_scalar scalar_of(uint32_t number);
/* A little-endian number of up to 64 bytes, modulo q. */
struct group_scalar scalar_reduce(const uint8_t *bytes, size_t size);
/* The network's hash with 64 bytes of output, modulo q. */
struct group_scalar scalar_hash(const char *domain, const void *data,
				size_t size);
struct group_scalar scalar_add(struct group_scalar a, struct group_scalar b);
struct group_scalar scalar_sub(struct group_scalar a, struct group_scalar b);
struct group_scalar scalar_mul(struct group_scalar a, struct group_scalar b);
/* Returns 0 for 0. */
struct group_scalar scalar_invert(struct group_scalar s);

bool point_is_valid(struct group_point p);
bool point_equal(struct group_point a, struct group_point b);
/* These accept every point of the curve, also outside the subgroup. */
struct group_point point_add(bool *bad, struct group_point a,
			     struct group_point b);
struct group_point point_sub(bool *bad, struct group_point a,
			     struct group_point b);
/* s * G. */
struct group_point point_base(struct group_scalar s);
/* s * p for a received point, which this checks to be valid. */
struct group_point point_mul(bool *bad, struct group_scalar s,
			     struct group_point p);
/* s * p for a computed sum, which may also be the identity. */
struct group_point point_mul_sum(bool *bad, struct group_scalar s,
				 struct group_point p);

/* Overwrite secrets with zeros. */
void group_wipe(void *secret, size_t size);

#endif
