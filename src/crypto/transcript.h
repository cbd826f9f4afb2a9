/* The texts from which the proofs of a hidden vote draw their challenges, and
 * Schnorr proofs over them. The texts are those of the Belenios 3.0
 * specification, so that its tools can verify a vote. SPEC hidden-votes 2. */
#ifndef BCAI_CRYPTO_TRANSCRIPT_H
#define BCAI_CRYPTO_TRANSCRIPT_H

#include "crypto/group.h"
#include "crypto/hash.h"

#define POINT_TEXT_BYTES  (2 * GROUP_BYTES + 1)
#define VOTE_TEXT_BYTES	  512U
#define FINGERPRINT_BYTES 44U

/* The public values to which every proof of one vote is bound. */
struct vote_context {
	struct hash id; /* of the proposal when voting opened */
	struct group_point key;
	char fingerprint[FINGERPRINT_BYTES]; /* Base64 of the text's SHA-256 */
};

void vote_context_init(struct vote_context *out, const struct hash *id,
		       struct group_point key);
/* The JSON text that the fingerprint covers. */
void vote_context_text(char out[VOTE_TEXT_BYTES], const struct hash *id,
		       struct group_point key);
/* Hex digits of the point's bytes in reverse order. */
void point_text(char out[POINT_TEXT_BYTES], struct group_point p);
/* The generator h(index), whose logarithm nobody knows. */
struct group_point point_generator(int32_t index);

/* A running SHA-256. A copy continues independently. */
struct transcript {
	uint64_t state[16];
};

void transcript_init(struct transcript *t, const char *text);
/* Begin with "NAME|FINGERPRINT|". */
void transcript_init_vote(struct transcript *t, const char *name,
			  const struct vote_context *vote);
void transcript_text(struct transcript *t, const char *text);
/* Append the point's text, and then `separator`. */
void transcript_point(struct transcript *t, struct group_point p,
		      const char *separator);
struct hash transcript_digest(const struct transcript *t);
/* The digest as a big-endian number, modulo q. */
struct group_scalar transcript_challenge(const struct transcript *t);

/* A prover's scalar number `index`. It depends on the statement in `t` as well
 * as on the seed, so a repeated seed never answers two challenges with one
 * nonce, provided that the statement determines everything else. */
struct group_scalar transcript_nonce(const struct transcript *t,
				     const struct group_seed *seed,
				     uint32_t index);

struct schnorr_proof {
	struct group_scalar challenge, response;
};

/* Prove knowledge of `secret`. The prefix must determine secret * G. */
struct schnorr_proof schnorr_prove(const struct transcript *prefix,
				   struct group_scalar secret,
				   const struct group_seed *seed);
/* Also checks that the point is valid and the scalars are reduced. */
bool schnorr_verify(const struct transcript *prefix, struct group_point point,
		    const struct schnorr_proof *proof);

#endif
