/* Threshold decryption without revealing a share, and the point from which a
 * hidden vote draws its tie order. SPEC hidden-votes 3.4. */
#ifndef BCAI_CRYPTO_DECRYPTION_H
#define BCAI_CRYPTO_DECRYPTION_H

#include "crypto/transcript.h"

/* One trustee's part in decrypting a pair (a, b), as laid out in the ledger. */
struct decryption_row {
	struct group_point factor;  /* F: the share times a */
	struct group_point binding; /* K: commits the proof to F */
	struct schnorr_proof proof;
};

/* `share_key` is the share times G. Returns false if `a` is not valid. */
bool decryption_prove(struct decryption_row *out,
		      const struct vote_context *vote,
		      struct group_scalar share, struct group_point share_key,
		      struct group_point a, const struct group_seed *seed);
bool decryption_verify(const struct decryption_row *row,
		       const struct vote_context *vote,
		       struct group_point share_key, struct group_point a);

/* The secret key times a, from verified factors and their dkg_weights. */
struct group_point decryption_combine(const struct group_point *factors,
				      const struct group_scalar *weights,
				      uint32_t threshold);
/* The same, subtracted from b: the point that embeds the plaintext. */
struct group_point decryption_message(struct group_point b,
				      const struct group_point *factors,
				      const struct group_scalar *weights,
				      uint32_t threshold);

/* The `a` of the head of a decryption. The heads combine to the tie point. */
struct group_point decryption_tie_base(void);
/* The tie point from the complete secret key. */
struct group_point decryption_tie_point(struct group_scalar secret);

#endif
