/* The bulletin of a hidden vote: all its published messages, and their
 * verification from the key to the plaintexts. The rules of the ledger and of
 * the count are not known here. SPEC hidden-votes 3. */
#ifndef BCAI_CRYPTO_BULLETIN_H
#define BCAI_CRYPTO_BULLETIN_H

#include "base/error.h"
#include "crypto/decryption.h"
#include "crypto/dkg.h"
#include "crypto/shuffle.h"

struct bulletin_ballot {
	uint32_t voter; /* an account's index */
	struct encrypted_ballot encrypted;
};

/* The messages of some trustees, in the order of their publication. */
struct bulletin_turns {
	uint32_t count;
	uint8_t trustees[DKG_TRUSTEES_MAX]; /* numbers, from 1 */
};

/* Start with zeros. All pointers are owned, and all lists have `count` rows. */
struct bulletin {
	bool is_secret; /* otherwise sealed */
	struct vote_context vote;
	struct dkg dkg;
	struct schnorr_proof confirmations[DKG_TRUSTEES_MAX];
	uint32_t count;
	struct bulletin_ballot *ballots;

	/* In a sealed vote. There are too few if it was never decrypted. */
	struct bulletin_turns sharers;
	struct group_scalar shares[DKG_TRUSTEES_MAX];

	/* In a secret vote. Later turns may be missing if `may_be_partial`. */
	bool may_be_partial;
	struct bulletin_turns shufflers, decrypters;
	struct {
		struct shuffle_head head;
		struct shuffle_row *rows;
	} shuffles[DKG_THRESHOLD_MAX];
	struct {
		struct decryption_row head, *rows;
	} decryptions[DKG_THRESHOLD_MAX];

	/* Set by bulletin_verify. The plaintexts have the order of the ballots
	 * in a sealed vote, and that of the last shuffle in a secret vote. */
	bool is_decrypted;
	struct plaintext *plaintexts;
	struct group_point tie_point;

	/* Optional. Each stage reports every `done` from 0 to `count`. */
	void (*progress)(void *context, const char *stage, uint32_t done,
			 uint32_t count);
	void *context;
};

/* Call once. Fails with ERR_CHECK_FAILED and a text that names the message. */
MUST_USE enum err bulletin_verify(struct bulletin *b, struct err_text *text);
void bulletin_fini(struct bulletin *b);

void bulletin_report(const struct bulletin *b, const char *stage,
		     uint32_t done);
/* The ballots in the order of the first shuffle's input. The caller frees them.
 */
struct ciphertext *bulletin_sorted(const struct bulletin *b);

#endif
