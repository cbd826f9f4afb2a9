/* Verifiable shuffles of ciphertexts (Terelius and Wikstrom, in the form of the
 * Belenios 3.0 specification). Heads and rows are also the layout in the
 * ledger. SPEC hidden-votes 3.3.
 *
 * Verification has two phases, and both can pause after any row. Hashing yields
 * a cursor, which the ledger can store between blocks. */
#ifndef BCAI_CRYPTO_SHUFFLE_H
#define BCAI_CRYPTO_SHUFFLE_H

#include "base/bytes.h"
#include "crypto/encrypted_ballot.h"

#define SHUFFLE_CURSOR_BYTES 228U

struct shuffle_head {
	struct group_point commitments[5]; /* U1 to U5 */
	struct group_scalar responses[4];  /* s1 to s4 */
};

struct shuffle_row {
	struct ciphertext output;
	struct group_point permutation;		/* C */
	struct group_point chain;		/* D */
	struct group_point commitment;		/* T */
	struct group_scalar chain_response;	/* e */
	struct group_scalar challenge_response; /* f */
};

/* All parts are borrowed. */
struct shuffle {
	const struct vote_context *vote;
	uint32_t count; /* of inputs and of rows; at least 1 */
	const struct ciphertext
		*input; /* verified ballots, or earlier output */
	const struct shuffle_head *head;
	const struct shuffle_row *rows;
};

/* Put ballots into the order that the first shuffle requires. */
void shuffle_sort(struct ciphertext *list, uint32_t count);

/* Shuffle `count` ciphertexts into as many rows. The seed reveals the
 * permutation, so it must be fresh and then be wiped. Returns false if the key
 * or an input is not valid. */
bool shuffle_prove(struct shuffle_head *head, struct shuffle_row *rows,
		   const struct vote_context *vote,
		   const struct ciphertext *input, uint32_t count,
		   const struct group_seed *seed);

struct shuffle_cursor {
	uint32_t row; /* the next to be verified */
	struct hash seed;
	struct group_scalar challenge, product;
	struct group_point sums[4];
};

/* Start with zeros. */
struct shuffle_hashing {
	uint32_t pass, row;
	struct hash seed;
	struct transcript transcript;
};

/* Hash up to `steps` rows; a shuffle takes SHUFFLE_HASH_PASSES steps for each
 * row. Returns true, and sets the cursor, when all are hashed. */
#define SHUFFLE_HASH_PASSES 8U
bool shuffle_hash_some(struct shuffle_hashing *hashing,
		       struct shuffle_cursor *out, const struct shuffle *s,
		       uint32_t steps);
/* Verify the cursor's row and advance. The last row includes the head, so the
 * shuffle is valid if all `count` calls return true. */
bool shuffle_verify_row(struct shuffle_cursor *cursor, const struct shuffle *s);
/* Both phases without a pause. */
bool shuffle_verify(const struct shuffle *s);

void shuffle_cursor_write(struct writer *w,
			  const struct shuffle_cursor *cursor);
void shuffle_cursor_read(struct reader *r, struct shuffle_cursor *out);

#endif
