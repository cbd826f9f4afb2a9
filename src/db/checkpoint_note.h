/* The stored note of a checkpoint whose certificate is missing or was recently
 * pruned. It lets a validator repeat its vote when the state has moved on. SPEC
 * ledger 6.1.
 *
 *	w height(8)	digest [ record [ signature ] ]
 *
 * Earlier releases write and read only the digest. The signature is the node's
 * own vote or, until a token has signed that vote, an attestation by the
 * transport key. A validator votes from a note only if the signature is valid,
 * because the note may come from a backup, and nothing else authenticates a
 * note in a backup. */
#ifndef BCAI_DB_CHECKPOINT_NOTE_H
#define BCAI_DB_CHECKPOINT_NOTE_H

#include "ledger/checkpoint.h"
#include "storage/store.h"

struct checkpoint_note {
	struct hash digest; /* zeros if unknown */
	bool has_record, has_signature;
	struct checkpoint record;
	struct signature signature;
};

/* Note a checkpoint that this node has computed. `signature` is its vote, its
 * attestation, or NULL. */
void checkpoint_note_put(struct store_batch *to, const struct hash *genesis,
			 const struct checkpoint *own,
			 const struct signature *signature);
/* Returns false, with an empty note, if none can be read. A record that does
 * not match the digest or the height is ignored. */
bool checkpoint_note_get(struct store *s, struct checkpoint_note *out,
			 const struct hash *genesis, uint64_t height);
/* True if the note proves that this key has voted for its record. */
bool checkpoint_note_is_signed(const struct checkpoint_note *note,
			       const struct public_key *key);

/* Attest that the node with this key has computed `own`. This needs no token.
 */
void checkpoint_note_attest(struct signature *out, const struct secret_key *key,
			    const struct hash *genesis,
			    const struct checkpoint *own);
bool checkpoint_note_is_attested(const struct checkpoint_note *note,
				 const struct secret_key *key);

#endif
