/* Group operations that accept zero and the identity, unlike libsodium's. */
#include "crypto/group.h"

#include "base/assert.h"

#include <sodium.h>
#include <string.h>

#define WIDE_BYTES crypto_core_ed25519_NONREDUCEDSCALARBYTES

/* Written only by group_init, before there are threads. */
static bool library_is_strict;

bool scalar_equal(struct group_scalar a, struct group_scalar b)
{
	return sodium_memcmp(a.b, b.b, GROUP_BYTES) == 0;
}

struct group_scalar scalar_reduce(const uint8_t *bytes, size_t size)
{
	uint8_t wide[WIDE_BYTES] = {0};
	struct group_scalar s;

	assert(size <= sizeof(wide));
	memcpy(wide, bytes, size);
	crypto_core_ed25519_scalar_reduce(s.b, wide);
	group_wipe(wide, sizeof(wide));
	return s;
}

bool scalar_is_reduced(struct group_scalar s)
{
	return scalar_equal(s, scalar_reduce(s.b, GROUP_BYTES));
}

struct group_scalar scalar_of(uint32_t number)
{
	struct group_scalar s = {{0}};

	for (size_t i = 0; i < sizeof(number); i++)
		s.b[i] = (uint8_t)(number >> (8 * i));
	return s;
}

struct group_scalar scalar_hash(const char *domain, const void *data,
				size_t size)
{
	uint8_t wide[WIDE_BYTES];
	struct group_scalar s;

	crypto_generichash(wide, sizeof(wide), data, size,
			   (const uint8_t *)domain, strlen(domain));
	crypto_core_ed25519_scalar_reduce(s.b, wide);
	group_wipe(wide, sizeof(wide));
	return s;
}

struct group_scalar scalar_add(struct group_scalar a, struct group_scalar b)
{
	struct group_scalar sum;

	crypto_core_ed25519_scalar_add(sum.b, a.b, b.b);
	return sum;
}

struct group_scalar scalar_sub(struct group_scalar a, struct group_scalar b)
{
	struct group_scalar difference;

	crypto_core_ed25519_scalar_sub(difference.b, a.b, b.b);
	return difference;
}

struct group_scalar scalar_mul(struct group_scalar a, struct group_scalar b)
{
	struct group_scalar product;

	crypto_core_ed25519_scalar_mul(product.b, a.b, b.b);
	return product;
}

struct group_scalar scalar_invert(struct group_scalar s)
{
	struct group_scalar inverse;

	return crypto_core_ed25519_scalar_invert(inverse.b, s.b) == 0
		       ? inverse
		       : scalar_of(0);
}

bool point_equal(struct group_point a, struct group_point b)
{
	return memcmp(a.b, b.b, GROUP_BYTES) == 0;
}

static struct group_point failed(bool *bad)
{
	*bad = true;
	return GROUP_IDENTITY;
}

struct group_point point_add(bool *bad, struct group_point a,
			     struct group_point b)
{
	struct group_point sum;

	return crypto_core_ed25519_add(sum.b, a.b, b.b) == 0 ? sum
							     : failed(bad);
}

struct group_point point_sub(bool *bad, struct group_point a,
			     struct group_point b)
{
	struct group_point difference;

	return crypto_core_ed25519_sub(difference.b, a.b, b.b) == 0
		       ? difference
		       : failed(bad);
}

/* Whether (q - 1) * p + p is the identity, if the library does not ensure it.
 */
static bool has_prime_order(struct group_point p)
{
	struct group_point product;
	bool bad = false;

	if (library_is_strict)
		return true;

	const struct group_scalar last = scalar_sub(scalar_of(0), scalar_of(1));

	if (crypto_scalarmult_ed25519_noclamp(product.b, last.b, p.b) != 0)
		return false;
	return point_equal(point_add(&bad, product, p), GROUP_IDENTITY) && !bad;
}

bool point_is_valid(struct group_point p)
{
	return crypto_core_ed25519_is_valid_point(p.b) == 1 &&
	       has_prime_order(p);
}

struct group_point point_base(struct group_scalar s)
{
	struct group_point product;

	return crypto_scalarmult_ed25519_base_noclamp(product.b, s.b) == 0
		       ? product
		       : GROUP_IDENTITY;
}

struct group_point point_mul(bool *bad, struct group_scalar s,
			     struct group_point p)
{
	struct group_point product;

	if (sodium_is_zero(s.b, GROUP_BYTES))
		return point_is_valid(p) ? GROUP_IDENTITY : failed(bad);
	if (crypto_scalarmult_ed25519_noclamp(product.b, s.b, p.b) != 0 ||
	    !has_prime_order(p))
		return failed(bad);
	return product;
}

struct group_point point_mul_sum(bool *bad, struct group_scalar s,
				 struct group_point p)
{
	return point_equal(p, GROUP_IDENTITY) ? p : point_mul(bad, s, p);
}

void group_wipe(void *secret, size_t size)
{
	sodium_memzero(secret, size);
}

static bool is_refused(struct group_point p)
{
	bool bad = false;

	point_mul(&bad, scalar_of(2), p);
	return bad && !point_is_valid(p);
}

bool group_init(void)
{
	const struct group_point base = point_base(scalar_of(1));
	const struct group_point order_4 = {{0}};
	bool bad = false;
	const struct group_point plus_4 = point_add(&bad, base, order_4);
	const struct group_point plus_2 = point_add(&bad, plus_4, order_4);

	library_is_strict = true;
	if (!is_refused(plus_2)) {
		library_is_strict = false;
		bad |= !is_refused(plus_2);
	}
	return !bad && point_is_valid(base) && is_refused(plus_4) &&
	       is_refused(GROUP_IDENTITY);
}
