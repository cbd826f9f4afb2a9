/* Who validates in an epoch, proven from the genesis on: an epoch ends with a
 * block that names the validators of the next one, and that is final by the
 * word of its own. The proof of an epoch is
 *
 *	blob set of its validators  seal of the epoch before
 *
 * Rules: doc/spec/ledger.md, 7.9. Pure: no I/O. */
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

/* ERR_OK, or what electorate_init has against it. */
enum err epochs_electorate(struct electorate *out,
			   const struct validator_set *s) MUST_USE;
/* The same of epoch 0. */
enum err epochs_first(struct electorate *out, const struct genesis *g) MUST_USE;

size_t epoch_proof_size(const struct validator_set *s, struct bytes seal);
void epoch_proof_write(struct writer *w, const struct validator_set *s,
		       struct bytes seal);

/* From the validators of an epoch to those of `epoch`, which is no earlier one.
 * ERR_CHECK_FAILED: `text` says which proof is missing or does not hold, and *e
 * is of the epoch before. */
enum err epochs_advance(struct electorate *e, uint32_t epoch,
			const struct epoch_proofs *proofs,
			const struct hash *genesis,
			struct err_text *text) MUST_USE;

/* A verify_fn that remembers nothing. */
bool epochs_check_signature(void *context, const struct public_key *key,
			    const void *bytes, size_t size,
			    const struct signature *signature);

#endif
