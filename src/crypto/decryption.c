/* Decryption factors and their proofs. SPEC hidden-votes 3.4. */
#include "crypto/decryption.h"

_Static_assert(sizeof(struct decryption_row) == 128, "no padding");

/* The challenge covers neither a nor the factor. This term of the nonce does,
 * so that a trustee cannot choose a false factor after seeing the challenge. */
static struct group_scalar binding_of(const struct decryption_row *row,
				      const struct vote_context *vote,
				      struct group_point share_key,
				      struct group_point a)
{
	const struct {
		struct hash id;
		struct group_point points[4];
	} input = {vote->id, {share_key, a, row->factor, row->binding}};

	return scalar_hash("bcai-gov/decryption/1", &input, sizeof(input));
}

static void begin_statement(struct transcript *t,
			    const struct vote_context *vote,
			    struct group_point share_key)
{
	transcript_init_vote(t, "decrypt", vote);
	transcript_point(t, share_key, "|");
}

static struct group_scalar challenge_of(const struct vote_context *vote,
					struct group_point share_key,
					struct group_point on_base,
					struct group_point on_a)
{
	struct transcript t;

	begin_statement(&t, vote, share_key);
	transcript_point(&t, on_base, ",");
	transcript_point(&t, on_a, "");
	return transcript_challenge(&t);
}

bool decryption_prove(struct decryption_row *out,
		      const struct vote_context *vote,
		      struct group_scalar share, struct group_point share_key,
		      struct group_point a, const struct group_seed *seed)
{
	struct schnorr_proof *proof = &out->proof;
	struct transcript t;
	bool bad = false;

	begin_statement(&t, vote, share_key);
	transcript_point(&t, a, "");

	struct group_scalar nonce = transcript_nonce(&t, seed, 0);

	out->factor = point_mul(&bad, share, a);
	out->binding = point_base(nonce);
	nonce = scalar_add(nonce, binding_of(out, vote, share_key, a));
	proof->challenge = challenge_of(vote, share_key, point_base(nonce),
					point_mul(&bad, nonce, a));
	proof->response =
		scalar_sub(nonce, scalar_mul(proof->challenge, share));
	group_wipe(&nonce, sizeof(nonce));
	return !bad;
}

bool decryption_verify(const struct decryption_row *row,
		       const struct vote_context *vote,
		       struct group_point share_key, struct group_point a)
{
	const struct group_scalar c = row->proof.challenge;
	const struct group_scalar s = row->proof.response;
	bool bad = false;

	if (!scalar_is_reduced(c) || !scalar_is_reduced(s))
		return false;

	const struct group_point on_base =
		point_add(&bad, point_base(s), point_mul(&bad, c, share_key));
	const struct group_point scaled = point_mul(&bad, s, a);
	const struct group_point on_a =
		point_add(&bad, scaled, point_mul(&bad, c, row->factor));
	const struct group_point binding = point_sub(
		&bad, on_base, point_base(binding_of(row, vote, share_key, a)));

	return !bad && point_equal(binding, row->binding) &&
	       scalar_equal(c, challenge_of(vote, share_key, on_base, on_a));
}

struct group_point decryption_combine(const struct group_point *factors,
				      const struct group_scalar *weights,
				      uint32_t threshold)
{
	bool bad = false;
	struct group_point sum = point_mul(&bad, weights[0], factors[0]);

	for (uint32_t i = 1; i < threshold; i++)
		sum = point_add(&bad, sum,
				point_mul(&bad, weights[i], factors[i]));
	return sum;
}

struct group_point decryption_message(struct group_point b,
				      const struct group_point *factors,
				      const struct group_scalar *weights,
				      uint32_t threshold)
{
	bool bad = false;

	return point_sub(&bad, b,
			 decryption_combine(factors, weights, threshold));
}

struct group_point decryption_tie_base(void)
{
	return point_generator(-2);
}

struct group_point decryption_tie_point(struct group_scalar secret)
{
	bool bad = false;

	return point_mul(&bad, secret, decryption_tie_base());
}
