/* Tests of the signature validity rule. Each pinned case matches its
 * description, and a library that accepts or rejects any case differently is
 * refused. */
#include "base/hex.h"
#include "crypto/sign_rule.h"

#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

/* ---- Points and scalars ---- */

struct point {
	uint8_t b[32];
};

struct scalar {
	uint8_t b[32];
};

static const struct point identity = {{1}};
/* 2^252 + 27742317777372353535851937790883648493 */
static const struct scalar group_order = {
	{0xed, 0xd3, 0xf5, 0x5c, 0x1a, 0x63, 0x12, 0x58, 0xd6, 0x9c, 0xf7,
	 0xa2, 0xde, 0xf9, 0xde, 0x14, 0,    0,	   0,	 0,    0,    0,
	 0,    0,    0,	   0,	 0,    0,    0,	   0,	 0,    0x10}};

static struct point add(struct point a, struct point b)
{
	struct point sum;

	assert_int_equal(crypto_core_ed25519_add(sum.b, a.b, b.b), 0);
	return sum;
}

/* Uses double-and-add, because the library refuses to multiply points of small
 * order. */
static struct point times(const struct scalar *n, struct point p)
{
	struct point sum = identity;

	for (int bit = 255; bit >= 0; bit--) {
		sum = add(sum, sum);
		if (n->b[bit / 8] >> bit % 8 & 1)
			sum = add(sum, p);
	}
	return sum;
}

static struct point times_small(uint8_t n, struct point p)
{
	return times(&(struct scalar){{n}}, p);
}

static struct point base_times(struct scalar n)
{
	struct point p;

	assert_int_equal(crypto_scalarmult_ed25519_base_noclamp(p.b, n.b), 0);
	return p;
}

static bool is_same(struct point a, struct point b)
{
	return memcmp(a.b, b.b, sizeof(a.b)) == 0;
}

/* The group order times any point is of order 8 or less. */
static struct point of_order_8(void)
{
	for (uint8_t y = 2; y < 255; y++) {
		struct point p = {{y}}, sum;

		if (crypto_core_ed25519_add(sum.b, p.b, identity.b) != 0)
			continue;
		p = times(&group_order, p);
		if (!is_same(times_small(4, p), identity))
			return p;
	}
	fail_msg("no point of order 8");
	return identity;
}

static struct scalar scalar_of(uint8_t seed)
{
	uint8_t wide[64];
	struct scalar n;

	memset(wide, seed, sizeof(wide));
	crypto_core_ed25519_scalar_reduce(n.b, wide);
	return n;
}

/* The challenge hash of a signature, for R and the key as they are encoded. */
static struct scalar challenge(const struct point *r, const struct point *key)
{
	crypto_hash_sha512_state h;
	uint8_t wide[64];
	struct scalar n;

	crypto_hash_sha512_init(&h);
	crypto_hash_sha512_update(&h, r->b, sizeof(r->b));
	crypto_hash_sha512_update(&h, key->b, sizeof(key->b));
	crypto_hash_sha512_update(&h, (const uint8_t *)SIGN_RULE_MESSAGE,
				  strlen(SIGN_RULE_MESSAGE));
	crypto_hash_sha512_final(&h, wide);
	crypto_core_ed25519_scalar_reduce(n.b, wide);
	return n;
}

/* ---- Reconstruction of the cases ---- */

/* Key = a·B + key_shift·T and R = r·B + r_shift·T, where T has order 8, unless
 * `key` and `r_sent` give points of small order instead. S = r + h·a. `left` is
 * (h·key_shift + r_shift) mod 8, which is 0 if the equation is satisfied
 * without the cofactor. */
struct recipe {
	uint8_t a, r; /* seeds of scalars; 0: the scalar 0 */
	uint8_t key_shift, r_shift, left;
	const char *key, *r_sent;
	bool raised; /* S + group order */
};

/* Two ways to write (0, 1) that are not canonical: y + p, and a negative 0. */
#define ONE_AND_P                                                              \
	"eeffffffffffffffffffffffffffffff"                                     \
	"ffffffffffffffffffffffffffffff7f"
#define ONE_WITH_SIGN                                                          \
	"01000000000000000000000000000000"                                     \
	"00000000000000000000000000000080"

static const struct recipe recipes[SIGN_CASES] = {
	{.a = 1, .r = 2},
	{.a = 1, .r = 2, .key_shift = 1},
	{.a = 1, .r = 2, .key_shift = 1, .r_shift = 3},
	{.a = 1, .r = 2, .r_shift = 1, .left = 1},
	{.a = 1, .r = 2, .key_shift = 1, .left = 1},
	{.a = 1, .r = 2, .raised = true},
	{.r = 2},
	{.r = 2, .key_shift = 1},
	{.r = 2, .key = ONE_AND_P},
	{.r = 2, .key = ONE_WITH_SIGN},
	{.a = 1, .key_shift = 1, .r_shift = 1},
	{.a = 1, .r_sent = ONE_AND_P},
	{.a = 1, .r_sent = ONE_WITH_SIGN},
};

static struct point shifted(uint8_t seed, uint8_t shift)
{
	struct point p = seed ? base_times(scalar_of(seed)) : identity;

	return add(p, times_small(shift, of_order_8()));
}

static struct point as_sent(const char *hex)
{
	struct point p;

	assert_true(hex_decode(p.b, sizeof(p.b), hex, strlen(hex)));
	return p;
}

static struct scalar response(uint8_t r, struct scalar h, uint8_t a)
{
	static const struct scalar zero;
	struct scalar s = r ? scalar_of(r) : zero;
	struct scalar product, of_key = a ? scalar_of(a) : zero;

	crypto_core_ed25519_scalar_mul(product.b, h.b, of_key.b);
	crypto_core_ed25519_scalar_add(s.b, s.b, product.b);
	return s;
}

/* Uses the first seed for r (or for a, if there is no r) that gives the
 * remainder which the recipe requires. */
static void make(struct sign_case *out, const struct recipe *recipe)
{
	struct recipe x = *recipe;
	struct point key, r;
	struct scalar h, s;

	for (;; *(x.r ? &x.r : &x.a) += 1) {
		assert_true(x.r < 255 && x.a < 255);
		key = x.key ? as_sent(x.key) : shifted(x.a, x.key_shift);
		r = x.r_sent ? as_sent(x.r_sent) : shifted(x.r, x.r_shift);
		h = challenge(&r, &key);
		if (((h.b[0] * x.key_shift + x.r_shift) & 7) == x.left)
			break;
	}
	s = response(x.r, h, x.a);
	if (x.raised)
		sodium_add(s.b, group_order.b, sizeof(s.b));
	memcpy(out->key.b, key.b, sizeof(key.b));
	memcpy(out->signature.b, r.b, sizeof(r.b));
	memcpy(out->signature.b + 32, s.b, sizeof(s.b));
}

static void print_case(size_t index, const struct sign_case *c)
{
	char key[65], r[65], s[65];

	hex_encode(key, c->key.b, 32);
	hex_encode(r, c->signature.b, 32);
	hex_encode(s, c->signature.b + 32, 32);
	print_message("case %zu would be\n\t \"%s\",\n\t \"%s\",\n\t \"%s\"\n",
		      index, key, r, s);
}

static void each_pinned_case_matches_its_recipe(void **state)
{
	size_t other = 0;

	(void)state;
	for (size_t i = 0; i < SIGN_CASES; i++) {
		struct sign_case pinned, made;

		sign_case_get(&pinned, i);
		make(&made, &recipes[i]);
		if (public_key_equal(&pinned.key, &made.key) &&
		    memcmp(&pinned.signature, &made.signature,
			   SIGNATURE_BYTES) == 0)
			continue;
		print_case(i, &made);
		other++;
	}
	assert_int_equal(other, 0);
}

/* ---- Libraries with other rules ---- */

/* Replaces libsodium's function throughout the program. */
static sign_judge *library;
static bool as_installed(const struct public_key *key, const void *message,
			 size_t size, const struct signature *signature)
{
	return crypto_sign_ed25519_verify_detached(signature->b, message, size,
						   key->b) == 0;
}

int crypto_sign_verify_detached(const unsigned char *sig,
				const unsigned char *m, unsigned long long size,
				const unsigned char *pk)
{
	struct public_key key;
	struct signature signature;

	memcpy(key.b, pk, sizeof(key.b));
	memcpy(signature.b, sig, sizeof(signature.b));
	return (library ? library : as_installed)(&key, m, (size_t)size,
						  &signature)
		       ? 0
		       : -1;
}

static bool has_small_order(struct point p)
{
	return is_same(times_small(8, p), identity);
}

/* Multiplies the remainder by the cofactor, so R may be shifted. */
static bool with_cofactor(const struct public_key *key, const void *message,
			  size_t size, const struct signature *signature)
{
	struct point a, r, left;
	struct scalar s, h;

	memcpy(a.b, key->b, sizeof(a.b));
	memcpy(r.b, signature->b, sizeof(r.b));
	memcpy(s.b, signature->b + 32, sizeof(s.b));
	assert_int_equal(size, strlen(SIGN_RULE_MESSAGE));
	assert_memory_equal(message, SIGN_RULE_MESSAGE, size);
	if (sodium_compare(s.b, group_order.b, sizeof(s.b)) >= 0 ||
	    has_small_order(a) || has_small_order(r))
		return false;
	h = challenge(&r, &a);
	left = add(r, times(&h, a));
	crypto_core_ed25519_sub(left.b, base_times(s).b, left.b);
	return has_small_order(left);
}

static void the_linked_library_follows_the_networks_rule(void **state)
{
	(void)state;
	library = NULL;
	assert_int_equal(sign_rule_broken(sign_verify), SIGN_CASES);
	assert_int_equal(crypto_init(), ERR_OK);
}

static void a_library_that_checks_with_the_cofactor_is_refused(void **state)
{
	struct err_text text = {""};

	(void)state;
	library = with_cofactor;
	assert_int_equal(crypto_init(), ERR_SIGNATURE_RULE);
	crypto_explain(&text, ERR_SIGNATURE_RULE);
	print_message("%s\n", text.text);
	assert_non_null(strstr(text.text, "accepts a signature whose R is "
					  "shifted"));
	assert_non_null(strstr(text.text, sodium_version_string()));
	library = NULL;
}

static size_t turned; /* the case whose result is inverted */
static bool but_for_one(const struct public_key *key, const void *message,
			size_t size, const struct signature *signature)
{
	struct sign_case c;
	bool valid = as_installed(key, message, size, signature);

	sign_case_get(&c, turned);
	return public_key_equal(&c.key, key) && memcmp(&c.signature, signature,
						       sizeof(*signature)) == 0
		       ? !valid
		       : valid;
}

static void a_library_that_differs_in_one_case_is_refused(void **state)
{
	(void)state;
	for (turned = 0; turned < SIGN_CASES; turned++) {
		library = but_for_one;
		assert_int_equal(sign_rule_broken(sign_verify), turned);
		assert_int_equal(crypto_init(), ERR_SIGNATURE_RULE);
	}
	library = NULL;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_linked_library_follows_the_networks_rule),
		cmocka_unit_test(each_pinned_case_matches_its_recipe),
		cmocka_unit_test(
			a_library_that_checks_with_the_cofactor_is_refused),
		cmocka_unit_test(a_library_that_differs_in_one_case_is_refused),
	};

	if (sodium_init() < 0)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
