/* Encryption, verification and opening of ballots. SPEC hidden-votes 3.2. */
#include "crypto/encrypted_ballot.h"

#include "base/bytes.h"

_Static_assert(sizeof(struct encrypted_ballot) == 128, "no padding");

struct group_scalar ballot_credential(const struct hash *id, uint32_t voter)
{
	uint8_t input[HASH_BYTES + sizeof(voter)];
	struct writer w;

	writer_init(&w, input, sizeof(input));
	write_bytes(&w, id->b, HASH_BYTES);
	write_u32(&w, voter);
	return scalar_hash("bcai-gov/credential/1", input, sizeof(input));
}

static void begin_statement(struct transcript *t,
			    const struct vote_context *vote, uint32_t voter)
{
	transcript_init_vote(t, "raweg", vote);
	transcript_point(t, point_base(ballot_credential(&vote->id, voter)),
			 "|");
	transcript_point(t, vote->key, ",");
}

static void end_statement(struct transcript *t, const struct ciphertext *c)
{
	transcript_point(t, c->a, ",");
	transcript_point(t, c->b, "|");
}

bool ballot_encrypt(struct encrypted_ballot *out,
		    const struct vote_context *vote, uint32_t voter,
		    const struct plaintext *plaintext,
		    const struct group_seed *seed)
{
	struct {
		struct group_point message, mask;
		struct transcript with_message;
		struct group_scalar r;
	} secret;
	struct transcript t;
	bool bad = false;

	begin_statement(&t, vote, voter);
	secret.message = plaintext_embed(plaintext);
	secret.with_message = t;
	transcript_point(&secret.with_message, secret.message, "");
	secret.r = transcript_nonce(&secret.with_message, seed, 1);
	secret.mask = point_mul(&bad, secret.r, vote->key);
	if (!bad) {
		out->ciphertext.a = point_base(secret.r);
		out->ciphertext.b =
			point_add(&bad, secret.mask, secret.message);
		end_statement(&t, &out->ciphertext);
		out->proof = schnorr_prove(&t, secret.r, seed);
	}
	group_wipe(&secret, sizeof(secret));
	return !bad;
}

bool ballot_verify(const struct encrypted_ballot *ballot,
		   const struct vote_context *vote, uint32_t voter)
{
	struct transcript t;

	begin_statement(&t, vote, voter);
	end_statement(&t, &ballot->ciphertext);
	return point_is_valid(ballot->ciphertext.b) &&
	       schnorr_verify(&t, ballot->ciphertext.a, &ballot->proof);
}

struct plaintext ballot_open(const struct ciphertext *ciphertext,
			     struct group_scalar secret)
{
	bool bad = false;
	const struct group_point mask = point_mul(&bad, secret, ciphertext->a);
	const struct group_point message = point_sub(&bad, ciphertext->b, mask);

	return bad ? (struct plaintext){{0}} : plaintext_extract(message);
}
