/* The validators of each epoch as one peer has proven them from the genesis.
 * Validators who have left can sign a second such line, so each peer has its
 * own. No I/O. */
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
/* The proof of the epoch behind the last. ERR_CHECK_FAILED. */
enum err epoch_chain_add(struct epoch_chain *l, struct bytes proof,
			 struct err_text *text) MUST_USE;

/* Of an epoch up to the last. */
void epoch_chain_validators(const struct epoch_chain *l, struct electorate *out,
			    uint32_t epoch);
/* What ended an epoch before the last, and the last block of that. */
struct bytes epoch_chain_seal(const struct epoch_chain *l, uint32_t epoch);
void epoch_chain_end(const struct epoch_chain *l, struct block_header *out,
		     uint32_t epoch);
/* The last epoch that both know with other validators; 0: there is none. */
uint32_t epoch_chain_fork(const struct epoch_chain *a,
			  const struct epoch_chain *b);
/* Is it of an epoch that had ended below its height? */
bool epoch_chain_is_past(const struct epoch_chain *l,
			 const struct checkpoint *c);
/* Does the state's record of an epoch, from 1 to the last, say the same? */
bool epoch_chain_has_term(const struct epoch_chain *l, uint32_t epoch,
			  struct bytes record);

/* By a quorum of the validators of its epoch. */
bool epoch_chain_certifies(const struct epoch_chain *l,
			   const struct checkpoint_certificate *c);

/* An answer to SNAPSHOT_CHECKPOINT; it points into those bytes. */
struct shown_checkpoint {
	struct checkpoint_certificate certificate;
	struct bytes raw;   /* of that */
	struct bytes proof; /* of `term` under its root; may be empty */
	struct bytes term;
};
bool shown_checkpoint_read(struct shown_checkpoint *out, struct bytes answer);
/* Does the state of that checkpoint name the validators that this line has for
 * its epoch? Their signatures do not say so: anybody can sign a true record. */
bool epoch_chain_is_in_state(const struct epoch_chain *l,
			     const struct shown_checkpoint *shown);

#endif
