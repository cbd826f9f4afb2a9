/* Distributed generation of a vote's threshold key: the messages of its three
 * rounds, and their checks. Trustees are numbered from 1, and arrays have the
 * entry of trustee j at [j - 1]. SPEC hidden-votes 3.1.
 *
 * All secrets of a trustee follow from one seed, which must be new for each
 * attempt. Deadlines and removals are the ledger's business. */
#ifndef BCAI_CRYPTO_DKG_H
#define BCAI_CRYPTO_DKG_H

#include "base/bytes.h"
#include "crypto/transcript.h"

#define DKG_TRUSTEES_MAX  7U
#define DKG_THRESHOLD_MAX (DKG_TRUSTEES_MAX / 2 + 1)

struct dkg_commit {
	struct group_point encryption_key;
	struct hash commitment;
};

struct dkg_deal {
	struct group_point coefficients[DKG_THRESHOLD_MAX];
	struct group_scalar shares[DKG_TRUSTEES_MAX]; /* encrypted */
};

/* The public state of one attempt. */
struct dkg {
	struct hash id; /* of the proposal when key generation began */
	uint8_t attempt;
	uint8_t count;	   /* threshold to DKG_TRUSTEES_MAX */
	uint8_t threshold; /* 1 to DKG_THRESHOLD_MAX */
	struct dkg_commit commits[DKG_TRUSTEES_MAX];
	struct dkg_deal deals[DKG_TRUSTEES_MAX];
};

struct dkg_complaint {
	uint8_t dealer;
	struct group_scalar decryption_key; /* of the complaining trustee */
};

/* A deal's layout has `threshold` points and `count` scalars. */
size_t dkg_deal_size(const struct dkg *dkg);
void dkg_deal_write(struct writer *w, const struct dkg *dkg,
		    const struct dkg_deal *deal);
void dkg_deal_read(struct reader *r, const struct dkg *dkg,
		   struct dkg_deal *out);

/* ---- A trustee's side ---- */

struct dkg_commit dkg_make_commit(const struct dkg *dkg, uint32_t trustee,
				  const struct group_seed *seed);
/* Needs all commits. */
void dkg_make_deal(struct dkg_deal *out, const struct dkg *dkg,
		   uint32_t trustee, const struct group_seed *seed);
/* Compute the trustee's share of the secret key from all deals. If a dealt
 * share is wrong, fills `complaint` instead and returns false. */
bool dkg_make_share(struct group_scalar *out, struct dkg_complaint *complaint,
		    const struct dkg *dkg, uint32_t trustee,
		    const struct group_seed *seed);
struct schnorr_proof dkg_make_confirmation(struct group_scalar share,
					   const struct group_seed *seed);

/* ---- The ledger's side ---- */

bool dkg_commit_is_valid(const struct dkg_commit *commit);
/* Checks the encodings and the trustee's commitment, but not the shares. */
bool dkg_deal_is_valid(const struct dkg *dkg, uint32_t trustee,
		       const struct dkg_deal *deal);

/* The following functions need all deals, and those must be valid. */

/* The vote's key for trustee 0, and otherwise that trustee's share times G. The
 * result can be the identity. */
struct group_point dkg_public_key(const struct dkg *dkg, uint32_t trustee);
bool dkg_confirmation_is_valid(const struct dkg *dkg, uint32_t trustee,
			       const struct schnorr_proof *proof);
/* The dealer if the complaint is justified, and otherwise `trustee`. */
uint32_t dkg_culprit(const struct dkg *dkg, uint32_t trustee,
		     const struct dkg_complaint *complaint);
bool dkg_share_is_valid(const struct dkg *dkg, uint32_t trustee,
			struct group_scalar share);

/* The Lagrange coefficient of each of `count` different trustees. */
void dkg_weights(struct group_scalar *out, const uint8_t *trustees,
		 uint32_t count);
/* The secret key, from the shares of `threshold` different trustees. */
struct group_scalar dkg_secret_key(const uint8_t *trustees,
				   const struct group_scalar *shares,
				   uint32_t threshold);

#endif
