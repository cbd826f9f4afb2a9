/* ElGamal ballots with a proof that binds them to one vote and one voter. Each
 * struct is also the layout in the ledger. SPEC hidden-votes 3.2. */
#ifndef BCAI_CRYPTO_ENCRYPTED_BALLOT_H
#define BCAI_CRYPTO_ENCRYPTED_BALLOT_H

#include "crypto/plaintext.h"
#include "crypto/transcript.h"

struct ciphertext {
	struct group_point a, b;
};

struct encrypted_ballot {
	struct ciphertext ciphertext;
	struct schnorr_proof proof;
};

/* The logarithm of a voter's credential. It is public. */
struct group_scalar ballot_credential(const struct hash *id, uint32_t voter);

/* Encrypt for the account with index `voter`. The seed reveals the plaintext,
 * so it must be fresh and then be wiped. Returns false if the key is not valid.
 */
bool ballot_encrypt(struct encrypted_ballot *out,
		    const struct vote_context *vote, uint32_t voter,
		    const struct plaintext *plaintext,
		    const struct group_seed *seed);
/* This does not check the vote's key, which the ledger compares. */
bool ballot_verify(const struct encrypted_ballot *ballot,
		   const struct vote_context *vote, uint32_t voter);
/* Decrypt with the vote's complete secret key. An invalid ciphertext gives
 * zeros. */
struct plaintext ballot_open(const struct ciphertext *ciphertext,
			     struct group_scalar secret);

#endif
