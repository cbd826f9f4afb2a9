/* The validator set of each consensus epoch, as one peer has proven it from the
 * genesis. Former validators can sign a conflicting sequence, so each peer has
 * its own epoch_chain. Performs no I/O. */
#ifndef BCAI_STATESYNC_EPOCH_PROOFS_H
#define BCAI_STATESYNC_EPOCH_PROOFS_H

#include "ledger/checkpoint.h"
#include "ledger/genesis.h"

struct epoch_chain {
	const struct genesis *genesis;
	const struct hash *genesis_hash;
	struct bytes *proofs; /* Owned, with their bytes; of epoch 1, 2, ... */
	uint32_t last;	      /* the last epoch that is known */
};

void epoch_chain_fini(struct epoch_chain *l);
/* Verify and append the proof of epoch `last` + 1. ERR_CHECK_FAILED. */
enum err epoch_chain_add(struct epoch_chain *l, struct bytes proof,
			 struct err_text *text) MUST_USE;

/* The validator set of an epoch up to `last`. */
void epoch_chain_validators(const struct epoch_chain *l, struct electorate *out,
			    uint32_t epoch);
/* The proof of the end of an epoch before `last`, and that epoch's last
 * block. */
struct bytes epoch_chain_seal(const struct epoch_chain *l, uint32_t epoch);
void epoch_chain_end(const struct epoch_chain *l, struct block_header *out,
		     uint32_t epoch);
/* The last epoch for which the two chains have different validator sets, or
 * 0. */
uint32_t epoch_chain_fork(const struct epoch_chain *a,
			  const struct epoch_chain *b);
/* True if the checkpoint's epoch ended below the checkpoint's height. */
bool epoch_chain_is_past(const struct epoch_chain *l,
			 const struct checkpoint *c);
/* True if the state's record of an epoch, from 1 to `last`, matches this
 * chain. */
bool epoch_chain_has_term(const struct epoch_chain *l, uint32_t epoch,
			  struct bytes record);

/* True if a quorum of the checkpoint's epoch signed the certificate. */
bool epoch_chain_certifies(const struct epoch_chain *l,
			   const struct checkpoint_certificate *c);

/* A response to SNAPSHOT_CHECKPOINT. It points into the response's bytes. */
struct shown_checkpoint {
	struct checkpoint_certificate certificate;
	struct bytes raw;   /* the encoded certificate */
	struct bytes proof; /* of `term` under its root; may be empty */
	struct bytes term;
};
bool shown_checkpoint_read(struct shown_checkpoint *out, struct bytes answer);
/* True if the checkpoint's state contains the validator set that this chain has
 * for its epoch. Signatures alone do not show that, because anyone can sign a
 * genuine checkpoint. */
bool epoch_chain_is_in_state(const struct epoch_chain *l,
			     const struct shown_checkpoint *shown);

#endif
