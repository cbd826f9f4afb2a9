#include "crypto/sign.h"

#include "base/assert.h"
#include "base/arena.h"
#include "crypto/evm.h"
#include "crypto/group.h"
#include "crypto/sign_rule.h"
#include "crypto/token.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>

struct secret_key {
	struct public_key public_key;
	unsigned char *guarded; /* crypto_sign_SECRETKEYBYTES, sodium_malloc */
	struct key_info *token; /* Owned; replaces `guarded`. */
	struct passphrase *pin; /* Owned; of the token. */
	struct secret_key *transport; /* Owned; of a node key in a token. */
};

/* Its padding is ours (evm.c), its permutation another's. */
static bool keccak_is_right(void)
{
	static const uint8_t of_nothing[4] = {0xc5, 0xd2, 0x46, 0x01};
	struct hash hash;

	keccak256(&hash, NULL, 0);
	return memcmp(hash.b, of_nothing, sizeof(of_nothing)) == 0;
}

enum err crypto_init(void)
{
	if (prctl(PR_SET_DUMPABLE, 0) != 0)
		return ERR_CHECK_FAILED;
	if (sodium_init() < 0 || !keccak_is_right() || !group_init())
		return ERR_CHECK_FAILED;
	return sign_rule_broken(sign_verify) < SIGN_CASES ? ERR_SIGNATURE_RULE
							  : ERR_OK;
}

void crypto_explain(struct err_text *text, enum err err)
{
	struct sign_case c;
	size_t broken = err == ERR_SIGNATURE_RULE
				? sign_rule_broken(sign_verify)
				: SIGN_CASES;

	if (broken == SIGN_CASES) {
		err_set(text, err,
			"cannot initialise libsodium or nettle on this system");
		return;
	}
	sign_case_get(&c, broken);
	err_set(text, err,
		"libsodium %s %s %s, unlike the network; install a version "
		"that verifies signatures as 1.0.18 does",
		sodium_version_string(), c.valid ? "refuses" : "accepts",
		c.name);
}

struct secret_key *secret_key_from_seed(const uint8_t seed[SEED_BYTES])
{
	struct secret_key *key = mem_alloc(sizeof(*key));

	key->guarded = sodium_malloc(crypto_sign_SECRETKEYBYTES);
	assert(key->guarded);
	crypto_sign_seed_keypair(key->public_key.b, key->guarded, seed);
	sodium_mprotect_readonly(key->guarded);
	return key;
}

struct secret_key *secret_key_new(void)
{
	uint8_t seed[SEED_BYTES];
	struct secret_key *key;

	randombytes_buf(seed, sizeof(seed));
	key = secret_key_from_seed(seed);
	sodium_memzero(seed, sizeof(seed));
	return key;
}

struct secret_key *secret_key_in_token(const struct key_info *info,
				       const struct passphrase *pin)
{
	struct secret_key *key = mem_alloc(sizeof(*key));

	key->public_key = info->public_key;
	key->token = mem_alloc(sizeof(*info));
	*key->token = *info;
	key->pin = pin ? passphrase_copy(pin) : NULL;
	return key;
}

struct secret_key *secret_key_with_transport(const struct key_info *info,
					     const uint8_t seed[SEED_BYTES])
{
	struct secret_key *key = secret_key_in_token(info, NULL);

	key->transport = secret_key_from_seed(seed);
	return key;
}

const struct key_info *secret_key_token(const struct secret_key *key)
{
	return key->token;
}

const struct secret_key *secret_key_transport(const struct secret_key *key)
{
	return key->transport ? key->transport : key;
}

const struct transport_cert *secret_key_cert(const struct secret_key *key)
{
	static const struct transport_cert none;

	return key->token ? &key->token->cert : &none;
}

void secret_key_free(struct secret_key **key)
{
	if (!*key)
		return;
	if ((*key)->transport)
		sodium_free((*key)->transport->guarded);
	free((*key)->transport);
	sodium_free((*key)->guarded);
	passphrase_free(&(*key)->pin);
	free((*key)->token);
	free(*key);
	*key = NULL;
}

const struct public_key *secret_key_public(const struct secret_key *key)
{
	return &key->public_key;
}

void secret_key_seed(const struct secret_key *key, uint8_t seed[SEED_BYTES])
{
	assert(!key->token);
	crypto_sign_ed25519_sk_to_seed(seed, key->guarded);
}

void sign_message(struct signature *out, const struct secret_key *key,
		  const void *message, size_t size)
{
	assert(!key->token);
	crypto_sign_detached(out->b, NULL, message, size, key->guarded);
}

enum err sign_digest(struct signature *out, const struct secret_key *key,
		     const struct hash *digest, struct err_text *text)
{
	if (key->token)
		return token_sign(out, key->token, key->pin, digest, text);
	sign_message(out, key, digest->b, HASH_BYTES);
	return ERR_OK;
}

bool sign_verify(const struct public_key *key, const void *message, size_t size,
		 const struct signature *signature)
{
	return crypto_sign_verify_detached(signature->b, message, size,
					   key->b) == 0;
}

bool curve_public_from_sign(uint8_t out[CURVE_KEY_BYTES],
			    const struct public_key *key)
{
	return crypto_sign_ed25519_pk_to_curve25519(out, key->b) == 0;
}

void curve_secret_from_sign(uint8_t out[CURVE_KEY_BYTES],
			    const struct secret_key *key)
{
	int failed = crypto_sign_ed25519_sk_to_curve25519(out, key->guarded);

	assert(!failed);
}

/* Releases of libsodium disagree on whether a point of twice the group order is
 * valid. Testing the key both with and without the point of order 2 added gives
 * the same result in all of them. */
bool public_key_is_usable(const struct public_key *key)
{
	static const uint8_t padding[12];
	uint8_t order_two[PUBLIC_KEY_BYTES], once[PUBLIC_KEY_BYTES];
	uint8_t twice[PUBLIC_KEY_BYTES];

	memset(order_two, 0xff, sizeof(order_two));
	order_two[0] = 0xec;
	order_two[PUBLIC_KEY_BYTES - 1] = 0x7f;
	if (memcmp(key->b, padding, sizeof(padding)) == 0 ||
	    crypto_core_ed25519_add(once, key->b, order_two) != 0 ||
	    crypto_core_ed25519_add(twice, once, order_two) != 0)
		return false;
	return crypto_core_ed25519_is_valid_point(twice) == 1 ||
	       crypto_core_ed25519_is_valid_point(once) == 1;
}

bool public_key_equal(const struct public_key *a, const struct public_key *b)
{
	return memcmp(a->b, b->b, PUBLIC_KEY_BYTES) == 0;
}

int public_key_compare(const struct public_key *a, const struct public_key *b)
{
	return memcmp(a->b, b->b, PUBLIC_KEY_BYTES);
}

bool secret_equal(const void *a, const void *b, size_t size)
{
	return sodium_memcmp(a, b, size) == 0;
}

void secret_wipe(void *data, size_t size)
{
	sodium_memzero(data, size);
}

void random_bytes(void *out, size_t size)
{
	randombytes_buf(out, size);
}
