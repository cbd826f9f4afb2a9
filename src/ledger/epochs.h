/* Proofs of the validator set of each consensus epoch, chained from the
 * genesis.
 *
 * An epoch ends with a block that announces the next validator set and is
 * finalised by the epoch's own validators. The proof of an epoch is:
 *
 *   blob validator set  seal of the previous epoch
 *
 * The rules are in doc/spec/ledger.md, 7.9. Pure: no I/O. */
#ifndef BCAI_LEDGER_EPOCHS_H
#define BCAI_LEDGER_EPOCHS_H

#include "consensus/electorate.h"
#include "governance/validators/validators.h"
#include "ledger/epoch_seal.h"
#include "ledger/genesis.h"

/* Those of epoch 1, 2 and so on. */
struct epoch_proofs {
	const struct bytes *list;
	size_t count;
};

/* Returns ERR_OK or the error of electorate_init. */
enum err epochs_electorate(struct electorate *out,
			   const struct validator_set *s) MUST_USE;
/* The same of epoch 0. */
enum err epochs_first(struct electorate *out, const struct genesis *g) MUST_USE;

size_t epoch_proof_size(const struct validator_set *s, struct bytes seal);
void epoch_proof_write(struct writer *w, const struct validator_set *s,
		       struct bytes seal);
/* Parse a proof without verifying it. The seal borrows from `proof`. */
bool epoch_proof_read(struct validator_set *next, struct epoch_seal *seal,
		      struct bytes proof);

/* Advance *e to the validator set of `epoch`, which must not be an earlier
 * epoch. On ERR_CHECK_FAILED, `text` names the proof that is missing or
 * invalid, and *e is the set of the epoch before that proof. */
enum err epochs_advance(struct electorate *e, uint32_t epoch,
			const struct epoch_proofs *proofs,
			const struct hash *genesis,
			struct err_text *text) MUST_USE;

/* Advance *e by one epoch, with the proof of the next epoch. *end_height is the
 * height of the last block of the epoch that has ended. On ERR_CHECK_FAILED,
 * neither changes. */
enum err epochs_step(struct electorate *e, uint64_t *end_height,
		     struct bytes proof, const struct hash *genesis) MUST_USE;

/* A verify_fn that remembers nothing. */
bool epochs_check_signature(void *context, const struct public_key *key,
			    const void *bytes, size_t size,
			    const struct signature *signature);

#endif
