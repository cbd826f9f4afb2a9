/* A vouch: a validator's signed statement that it has checked a batch, and that
 * each transaction in it of at most LIMIT_VOUCHED_TX_BYTES is signed by its
 * account. It says no more than evidence can refute. SPEC consensus 18.
 *
 *   on the wire  epoch u32 || digest of the batch || signature
 *   signed       "bcai-gov/vouch/1" || epoch u32 || digest of the batch
 *
 * The digest names the network; the epoch keeps an old offence from being
 * brought against a validator that was voted in again. */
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
/* Is it one that no vouch may cover: its account has not signed it? */
bool vouch_is_refuted_by(struct bytes tx, const struct hash *genesis);

/* More than a third of the weight, and so an honest validator. */
bool vouch_is_enough(const struct electorate *voters,
		     const struct voter_set *who);

/* When `me` is to check a batch. Validators stand in a row that the sequence
 * turns, behind the origin (no index: it is none of them) and without
 * those that are not `up`.
 *
 * 0: those before it are not enough, it is its share. n: it is the n-th to step
 * in for them. */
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
/* True when `e` shows that `signer`, its key, vouched in that epoch for a batch
 * of the network with a transaction that refutes it. */
bool vouch_fault_check(const struct evidence *e, const struct hash *genesis,
		       const struct public_key *signer);

#endif
