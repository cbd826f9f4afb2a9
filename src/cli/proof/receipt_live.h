/* The status of a receipt's ballots in a remote node's proven state, during and
 * after voting. SPEC proofs 6.10. */
#ifndef BCAI_CLI_PROOF_RECEIPT_LIVE_H
#define BCAI_CLI_PROOF_RECEIPT_LIVE_H

#include "admin/proven/ballot_status.h"
#include "cli/core/cli.h"

/* The caller owns *rows, which are as in ballot_statuses, and NULL after an
 * error. The checkpoints cover the block `min_height`. */
enum err receipt_live_statuses(json_t **rows, struct remote *remote,
			       const struct cast_ballots *cast,
			       const struct hash *genesis, uint64_t min_height,
			       struct admin_error *error) MUST_USE;

#endif
