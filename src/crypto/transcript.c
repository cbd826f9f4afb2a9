/* Challenge texts, generators and Schnorr proofs. SPEC hidden-votes 2. */
#include "crypto/transcript.h"

#include "base/assert.h"
#include "base/bytes.h"
#include "base/hex.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>

#define UUID_DIGITS 16U

_Static_assert(sizeof(struct transcript) >= sizeof(crypto_hash_sha256_state),
	       "the opaque state has room for libsodium's");

static void reverse(uint8_t *out, const uint8_t *in)
{
	for (size_t i = 0; i < GROUP_BYTES; i++)
		out[i] = in[GROUP_BYTES - 1 - i];
}

void point_text(char out[POINT_TEXT_BYTES], struct group_point p)
{
	uint8_t reversed[GROUP_BYTES];

	reverse(reversed, p.b);
	hex_encode(out, reversed, GROUP_BYTES);
}

void transcript_text(struct transcript *t, const char *text)
{
	crypto_hash_sha256_update((void *)t->state, (const uint8_t *)text,
				  strlen(text));
}

void transcript_init(struct transcript *t, const char *text)
{
	memset(t, 0, sizeof(*t));
	crypto_hash_sha256_init((void *)t->state);
	transcript_text(t, text);
}

void transcript_init_vote(struct transcript *t, const char *name,
			  const struct vote_context *vote)
{
	transcript_init(t, name);
	transcript_text(t, "|");
	transcript_text(t, vote->fingerprint);
	transcript_text(t, "|");
}

void transcript_point(struct transcript *t, struct group_point p,
		      const char *separator)
{
	char text[POINT_TEXT_BYTES];

	point_text(text, p);
	transcript_text(t, text);
	transcript_text(t, separator);
}

struct hash transcript_digest(const struct transcript *t)
{
	crypto_hash_sha256_state copy;
	struct hash digest;

	memcpy(&copy, t->state, sizeof(copy));
	crypto_hash_sha256_final(&copy, digest.b);
	return digest;
}

struct group_scalar transcript_challenge(const struct transcript *t)
{
	const struct hash digest = transcript_digest(t);
	uint8_t reversed[GROUP_BYTES];

	reverse(reversed, digest.b);
	return scalar_reduce(reversed, sizeof(reversed));
}

struct group_scalar transcript_nonce(const struct transcript *t,
				     const struct group_seed *seed,
				     uint32_t index)
{
	const struct hash digest = transcript_digest(t);
	uint8_t input[GROUP_BYTES + HASH_BYTES + sizeof(index)];
	struct writer w;

	writer_init(&w, input, sizeof(input));
	write_bytes(&w, seed->b, GROUP_BYTES);
	write_bytes(&w, digest.b, HASH_BYTES);
	write_u32(&w, index);

	const struct group_scalar nonce =
		scalar_hash("bcai-gov/prover-nonce/1", input, sizeof(input));

	group_wipe(input, sizeof(input));
	return nonce;
}

void vote_context_text(char out[VOTE_TEXT_BYTES], const struct hash *id,
		       struct group_point key)
{
	char name[HASH_HEX_BYTES];
	char uuid[UUID_DIGITS + 1] = "";
	char key_text[POINT_TEXT_BYTES];

	hash_hex(name, id);
	memcpy(uuid, name, UUID_DIGITS);
	for (size_t i = 0; i < UUID_DIGITS; i++)
		if (uuid[i] == '0')
			uuid[i] = 'z';
	point_text(key_text, key);
	snprintf(
		out, VOTE_TEXT_BYTES,
		"{\"version\":1,\"description\":\"bcai-gov/1\",\"name\":\"%s\","
		"\"group\":\"Ed25519\",\"public_key\":\"%s\",\"questions\":[{"
		"\"type\":\"NonHomomorphic\",\"value\":{\"answers\":["
		"\"1\",\"2\",\"3\",\"4\",\"5\",\"6\",\"7\",\"8\",\"9\",\"10\","
		"\"11\",\"12\",\"13\",\"14\",\"15\",\"16\",\"17\",\"18\","
		"\"19\",\"20\",\"21\",\"22\",\"23\",\"24\",\"25\",\"26\","
		"\"27\",\"28\",\"29\",\"30\"],\"question\":\"ballot\"}}],"
		"\"uuid\":\"%s\"}",
		name, key_text, uuid);
}

void vote_context_init(struct vote_context *out, const struct hash *id,
		       struct group_point key)
{
	char text[VOTE_TEXT_BYTES];
	struct transcript t;

	vote_context_text(text, id, key);
	transcript_init(&t, text);

	const struct hash digest = transcript_digest(&t);

	out->id = *id;
	out->key = key;
	sodium_bin2base64(out->fingerprint, sizeof(out->fingerprint), digest.b,
			  HASH_BYTES,
			  sodium_base64_VARIANT_ORIGINAL_NO_PADDING);
}

struct group_point point_generator(int32_t index)
{
	char text[sizeof("ggen|-2147483648")];
	struct group_point p;
	struct group_point twice;
	struct transcript t;
	bool bad = false;

	snprintf(text, sizeof(text), "ggen|%" PRId32, index);
	transcript_init(&t, text);

	const struct hash digest = transcript_digest(&t);

	reverse(p.b, digest.b);
	for (size_t i = 0; i < GROUP_BYTES; i++)
		p.b[i] = (uint8_t)(p.b[i] >> 2 |
				   (i + 1 < GROUP_BYTES ? p.b[i + 1] << 6 : 0));
	while (crypto_core_ed25519_add(twice.b, p.b, p.b) != 0)
		sodium_increment(p.b, GROUP_BYTES);
	p = point_add(&bad, twice, twice);
	return point_add(&bad, p, p);
}

static struct group_scalar challenge_of(const struct transcript *prefix,
					struct group_point commitment)
{
	struct transcript t = *prefix;

	transcript_point(&t, commitment, "");
	return transcript_challenge(&t);
}

struct schnorr_proof schnorr_prove(const struct transcript *prefix,
				   struct group_scalar secret,
				   const struct group_seed *seed)
{
	struct group_scalar nonce = transcript_nonce(prefix, seed, 0);
	struct schnorr_proof proof;

	proof.challenge = challenge_of(prefix, point_base(nonce));
	proof.response = scalar_sub(nonce, scalar_mul(proof.challenge, secret));
	group_wipe(&nonce, sizeof(nonce));
	return proof;
}

bool schnorr_verify(const struct transcript *prefix, struct group_point point,
		    const struct schnorr_proof *proof)
{
	bool bad = false;

	if (!scalar_is_reduced(proof->challenge) ||
	    !scalar_is_reduced(proof->response))
		return false;

	const struct group_point scaled =
		point_mul(&bad, proof->challenge, point);
	const struct group_point commitment =
		point_add(&bad, point_base(proof->response), scaled);

	return !bad &&
	       scalar_equal(proof->challenge, challenge_of(prefix, commitment));
}
