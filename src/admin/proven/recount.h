/* The record of an ended vote (doc/spec/proofs.md 6), checked and added up. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_H
#define BCAI_ADMIN_PROVEN_RECOUNT_H

#include "ledger/epochs.h"

#include <jansson.h>

#define VOTE_RECORD_FORMAT "bcai-gov/vote-record/1"

/* `file` may be anything; `epochs` are its proofs of epochs. *out is the
 * caller's: the proven members of tally.get, `id`, `checkpoint_height` and
 * `ballots`. ERR_CHECK_FAILED, with what does not hold. */
enum err recount_record(json_t **out, const json_t *file, uint64_t number,
			const struct epoch_proofs *epochs,
			const struct hash *genesis,
			struct err_text *text) MUST_USE;

#endif
