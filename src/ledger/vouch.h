/* Vouches: signature attestations for transaction batches.
 *
 * A vouch is a validator's signed statement that every transaction of at most
 * LIMIT_VOUCHED_TX_BYTES in a batch is signed by its account. Larger
 * transactions are not covered, so that evidence can refute any false vouch.
 * SPEC consensus 18.
 *
 *   on the wire  epoch u32 || digest of the batch || signature
 *   signed       "bcai-gov/vouch/1" || epoch u32 || digest of the batch
 *
 * The digest binds the vouch to the network. The epoch prevents an old offence
 * from being used against a validator that was elected again. */
#ifndef BCAI_LEDGER_VOUCH_H
#define BCAI_LEDGER_VOUCH_H

#include "consensus/evidence.h"
#include "ledger/batch.h"

#define VOUCH_BYTES	 (4u + HASH_BYTES + SIGNATURE_BYTES)
#define VOUCH_SIGN_BYTES (16u + 4u + HASH_BYTES)

struct vouch {
	uint32_t epoch;
	struct hash digest;
	struct signature signature;
};

/* Epoch and digest are set. */
void vouch_sign(struct vouch *v, const struct secret_key *key);
bool vouch_verify(const struct vouch *v, const struct public_key *signer);

void vouch_write(struct writer *w, const struct vouch *v);
void vouch_read(struct reader *r, struct vouch *v);

/* Does a vouch speak of this SignedTx? */
bool vouch_covers(struct bytes tx);
/* Whether the transaction refutes a vouch: vouches cover it, but its account
 * has not signed it. */
bool vouch_is_refuted_by(struct bytes tx, const struct hash *genesis);

/* Whether the signers have more than a third of the weight, and therefore
 * include an honest validator. */
bool vouch_is_enough(const struct electorate *voters,
		     const struct voter_set *who);

/* Decide when `me` verifies a batch. The validators form a list that is rotated
 * by the sequence number and follows the origin (which need not be a
 * validator); those that are not `up` are skipped. Returns 0 if `me` is
 * assigned to the batch, because the validators before it have too little
 * weight, and n if it is the n-th fallback. */
uint32_t vouch_turn(const struct electorate *voters, const struct voter_set *up,
		    uint32_t origin, uint64_t sequence, uint32_t me);

/* Evidence that the vouch of `signer` is false (EVIDENCE_FALSE_VOUCH).
 *
 *   view    the batch's sequence
 *   first   what was signed; it lies in `buffer`
 *   second  `content`, as in ledger/batch_fault.h */
void vouch_fault_make(struct evidence *out, uint8_t buffer[VOUCH_SIGN_BYTES],
		      const struct vouch *v, uint32_t signer, uint64_t sequence,
		      struct bytes content);
/* Returns true if `e` proves that the key `signer` vouched, in that epoch, for
 * a batch of this network that contains a refuting transaction. */
bool vouch_fault_check(const struct evidence *e, const struct hash *genesis,
		       const struct public_key *signer);

#endif
