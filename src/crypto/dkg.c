/* Key generation after Pedersen, with commitments. SPEC hidden-votes 3.1. */
#include "crypto/dkg.h"

#include "base/assert.h"

/* The index of the decryption key among a trustee's secrets. The coefficients
 * have the indices below it. */
#define DECRYPTION_KEY DKG_THRESHOLD_MAX
#define INPUT_BYTES    (HASH_BYTES + 3 + DKG_THRESHOLD_MAX * GROUP_BYTES)

size_t dkg_deal_size(const struct dkg *dkg)
{
	return ((size_t)dkg->threshold + dkg->count) * GROUP_BYTES;
}

void dkg_deal_write(struct writer *w, const struct dkg *dkg,
		    const struct dkg_deal *deal)
{
	write_bytes(w, deal->coefficients,
		    (size_t)dkg->threshold * GROUP_BYTES);
	write_bytes(w, deal->shares, (size_t)dkg->count * GROUP_BYTES);
}

void dkg_deal_read(struct reader *r, const struct dkg *dkg,
		   struct dkg_deal *out)
{
	memset(out, 0, sizeof(*out));
	read_copy(r, out->coefficients, (size_t)dkg->threshold * GROUP_BYTES);
	read_copy(r, out->shares, (size_t)dkg->count * GROUP_BYTES);
}

static void begin_input(struct writer *w, uint8_t input[INPUT_BYTES],
			const struct dkg *dkg, uint32_t trustee)
{
	assert(trustee >= 1 && trustee <= dkg->count);
	writer_init(w, input, INPUT_BYTES);
	write_bytes(w, dkg->id.b, HASH_BYTES);
	write_u8(w, dkg->attempt);
	write_u8(w, (uint8_t)trustee);
}

/* The attempt is part of the input, so a key that a complaint has revealed
 * stays harmless even if a seed is used again by mistake. */
static struct group_scalar secret_of(const struct dkg *dkg, uint32_t trustee,
				     const struct group_seed *seed,
				     uint32_t index)
{
	uint8_t input[INPUT_BYTES];
	struct writer w;

	begin_input(&w, input, dkg, trustee);
	write_u8(&w, (uint8_t)index);
	write_bytes(&w, seed->b, GROUP_BYTES);

	const struct group_scalar secret =
		scalar_hash("bcai-gov/dkg-secret/1", input, w.size);

	group_wipe(input, sizeof(input));
	return secret;
}

static struct hash commitment_of(const struct dkg *dkg, uint32_t trustee,
				 const struct group_point *coefficients)
{
	uint8_t input[INPUT_BYTES];
	struct writer w;
	struct hash out;

	begin_input(&w, input, dkg, trustee);
	write_bytes(&w, coefficients, (size_t)dkg->threshold * GROUP_BYTES);
	hash_bytes(&out, "bcai-gov/dkg-commit/1", input, w.size);
	return out;
}

/* Either party computes the pad from its own key and the other's public key. */
static struct group_scalar pad_of(const struct dkg *dkg, uint32_t dealer,
				  uint32_t recipient, struct group_scalar own,
				  uint32_t other)
{
	uint8_t input[INPUT_BYTES];
	struct writer w;
	bool bad = false;
	struct group_point shared =
		point_mul(&bad, own, dkg->commits[other - 1].encryption_key);

	begin_input(&w, input, dkg, dealer);
	write_u8(&w, (uint8_t)recipient);
	write_bytes(&w, shared.b, GROUP_BYTES);

	const struct group_scalar pad =
		scalar_hash("bcai-gov/dkg-share/1", input, w.size);

	group_wipe(&shared, sizeof(shared));
	group_wipe(input, sizeof(input));
	return pad;
}

static void make_coefficients(struct group_point *out, const struct dkg *dkg,
			      uint32_t trustee, const struct group_seed *seed)
{
	for (uint32_t k = 0; k < dkg->threshold; k++)
		out[k] = point_base(secret_of(dkg, trustee, seed, k));
}

struct dkg_commit dkg_make_commit(const struct dkg *dkg, uint32_t trustee,
				  const struct group_seed *seed)
{
	struct group_point coefficients[DKG_THRESHOLD_MAX];

	make_coefficients(coefficients, dkg, trustee, seed);
	return (struct dkg_commit){
		point_base(secret_of(dkg, trustee, seed, DECRYPTION_KEY)),
		commitment_of(dkg, trustee, coefficients),
	};
}

void dkg_make_deal(struct dkg_deal *out, const struct dkg *dkg,
		   uint32_t trustee, const struct group_seed *seed)
{
	struct group_scalar key = secret_of(dkg, trustee, seed, DECRYPTION_KEY);

	memset(out, 0, sizeof(*out));
	make_coefficients(out->coefficients, dkg, trustee, seed);
	for (uint32_t j = 1; j <= dkg->count; j++) {
		struct group_scalar *share = &out->shares[j - 1];

		for (uint32_t k = dkg->threshold; k > 0; k--)
			*share = scalar_add(
				scalar_mul(*share, scalar_of(j)),
				secret_of(dkg, trustee, seed, k - 1));
		*share = scalar_add(*share, pad_of(dkg, trustee, j, key, j));
	}
	group_wipe(&key, sizeof(key));
}

/* The polynomial's value at `trustee`, times G. */
static struct group_point evaluate(const struct dkg *dkg,
				   const struct group_point *coefficients,
				   uint32_t trustee)
{
	struct group_point sum = GROUP_IDENTITY;
	bool bad = false;

	for (uint32_t k = trustee > 0 ? dkg->threshold : 1; k > 0; k--)
		sum = point_add(&bad,
				point_mul_sum(&bad, scalar_of(trustee), sum),
				coefficients[k - 1]);
	return bad ? GROUP_IDENTITY : sum;
}

/* Decrypt the share that `dealer` dealt, and return whether it is right. */
static bool receive(struct group_scalar *out, const struct dkg *dkg,
		    uint32_t dealer, uint32_t trustee, struct group_scalar key)
{
	const struct dkg_deal *deal = &dkg->deals[dealer - 1];

	*out = scalar_sub(deal->shares[trustee - 1],
			  pad_of(dkg, dealer, trustee, key, dealer));
	return point_equal(point_base(*out),
			   evaluate(dkg, deal->coefficients, trustee));
}

bool dkg_make_share(struct group_scalar *out, struct dkg_complaint *complaint,
		    const struct dkg *dkg, uint32_t trustee,
		    const struct group_seed *seed)
{
	struct group_scalar key = secret_of(dkg, trustee, seed, DECRYPTION_KEY);
	struct group_scalar part;
	uint32_t dealer = 1;

	*out = scalar_of(0);
	for (;
	     dealer <= dkg->count && receive(&part, dkg, dealer, trustee, key);
	     dealer++)
		*out = scalar_add(*out, part);
	if (dealer <= dkg->count) {
		*complaint = (struct dkg_complaint){(uint8_t)dealer, key};
		group_wipe(out, sizeof(*out));
	}
	group_wipe(&key, sizeof(key));
	group_wipe(&part, sizeof(part));
	return dealer > dkg->count;
}

static void confirmation_statement(struct transcript *t, struct group_point key)
{
	transcript_init(t, "pok|Ed25519|");
	transcript_point(t, key, "|");
}

struct schnorr_proof dkg_make_confirmation(struct group_scalar share,
					   const struct group_seed *seed)
{
	struct transcript t;

	confirmation_statement(&t, point_base(share));
	return schnorr_prove(&t, share, seed);
}

bool dkg_commit_is_valid(const struct dkg_commit *commit)
{
	return point_is_valid(commit->encryption_key);
}

bool dkg_deal_is_valid(const struct dkg *dkg, uint32_t trustee,
		       const struct dkg_deal *deal)
{
	const struct hash commitment =
		commitment_of(dkg, trustee, deal->coefficients);

	for (uint32_t k = 0; k < dkg->threshold; k++)
		if (!point_is_valid(deal->coefficients[k]))
			return false;
	for (uint32_t j = 0; j < dkg->count; j++)
		if (!scalar_is_reduced(deal->shares[j]))
			return false;
	return hash_equal(&commitment, &dkg->commits[trustee - 1].commitment);
}

struct group_point dkg_public_key(const struct dkg *dkg, uint32_t trustee)
{
	struct group_point sums[DKG_THRESHOLD_MAX];
	bool bad = false;

	for (uint32_t k = 0; k < (trustee > 0 ? dkg->threshold : 1U); k++) {
		sums[k] = GROUP_IDENTITY;
		for (uint32_t i = 0; i < dkg->count; i++)
			sums[k] = point_add(&bad, sums[k],
					    dkg->deals[i].coefficients[k]);
	}
	return bad ? GROUP_IDENTITY : evaluate(dkg, sums, trustee);
}

bool dkg_confirmation_is_valid(const struct dkg *dkg, uint32_t trustee,
			       const struct schnorr_proof *proof)
{
	const struct group_point key = dkg_public_key(dkg, trustee);
	struct transcript t;

	confirmation_statement(&t, key);
	return schnorr_verify(&t, key, proof);
}

uint32_t dkg_culprit(const struct dkg *dkg, uint32_t trustee,
		     const struct dkg_complaint *complaint)
{
	const struct group_scalar key = complaint->decryption_key;
	struct group_scalar share;

	if (complaint->dealer == 0 || complaint->dealer > dkg->count ||
	    !scalar_is_reduced(key) ||
	    !point_equal(point_base(key),
			 dkg->commits[trustee - 1].encryption_key) ||
	    receive(&share, dkg, complaint->dealer, trustee, key))
		return trustee;
	return complaint->dealer;
}

bool dkg_share_is_valid(const struct dkg *dkg, uint32_t trustee,
			struct group_scalar share)
{
	return scalar_is_reduced(share) &&
	       point_equal(point_base(share), dkg_public_key(dkg, trustee));
}

void dkg_weights(struct group_scalar *out, const uint8_t *trustees,
		 uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		struct group_scalar above = scalar_of(1);
		struct group_scalar below = scalar_of(1);

		for (uint32_t k = 0; k < count; k++) {
			const struct group_scalar other =
				scalar_of(trustees[k]);

			if (k == i)
				continue;
			above = scalar_mul(above, other);
			below = scalar_mul(
				below,
				scalar_sub(other, scalar_of(trustees[i])));
		}
		out[i] = scalar_mul(above, scalar_invert(below));
	}
}

struct group_scalar dkg_secret_key(const uint8_t *trustees,
				   const struct group_scalar *shares,
				   uint32_t threshold)
{
	struct group_scalar weights[DKG_THRESHOLD_MAX];
	struct group_scalar sum = scalar_of(0);

	assert(threshold <= DKG_THRESHOLD_MAX);
	dkg_weights(weights, trustees, threshold);
	for (uint32_t i = 0; i < threshold; i++)
		sum = scalar_add(sum, scalar_mul(weights[i], shares[i]));
	return sum;
}
