/* Verification and recount of an exported vote record (doc/spec/proofs.md
 * 6). */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_H
#define BCAI_ADMIN_PROVEN_RECOUNT_H

#include "crypto/bulletin.h"
#include "ledger/epochs.h"

#include <jansson.h>

#define VOTE_RECORD_FORMAT "bcai-gov/vote-record/1"

struct cast_ballots;
struct record_report;
struct signature_workers;

struct recount_subject {
	const struct hash *genesis;
	uint64_t number;
	/* Unless NULL, the result has `statuses` (ballot_status.h). */
	const struct cast_ballots *cast;
	/* Filled unless NULL (recount_report.h). */
	struct record_report *report;
	/* Workers that have already started on this record, or NULL. */
	struct signature_workers *workers;
};

/* Verify the untrusted vote record `file`, whose validator set proofs are
 * `epochs`. The caller owns *out, which contains the proven fields of
 * tally.get, `id`, `checkpoint_height`, `ballots` and `represented`, and the
 * `result` of a counted election. Returns ERR_CHECK_FAILED with a text that
 * names the failed check.
 *
 * A hidden vote fills the empty `bulletin`, and adds `verified` to *out, and
 * `plaintexts` if it is a decrypted secret vote. The caller calls
 * bulletin_fini, also after an error. */
enum err recount_record(json_t **out, struct bulletin *bulletin,
			const json_t *file, const struct epoch_proofs *epochs,
			const struct recount_subject *subject,
			struct err_text *text) MUST_USE;

#endif
