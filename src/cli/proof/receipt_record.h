/* The options --record and --node of `receipt verify`, which report whether a
 * receipt's ballots were counted. */
#ifndef BCAI_CLI_PROOF_RECEIPT_RECORD_H
#define BCAI_CLI_PROOF_RECEIPT_RECORD_H

#include "admin/proven/ballot_status.h"
#include "cli/core/verdict.h"

/* Verify the record, and add `ballots` to the command's result `o`. */
MUST_USE enum err receipt_record_compare(struct cli *cli, json_t *o,
					 const struct cast_ballots *cast,
					 const struct hash *genesis,
					 struct err_text *text);
/* Add `ballots` from the remote node's proven state, or else set *gap. Also add
 * the unproven `node_report`: found, lost, not-found or unknown. A false proof
 * is ERR_CHECK_FAILED. */
MUST_USE enum err receipt_node_compare(struct cli *cli, json_t *o,
				       const struct cast_ballots *cast,
				       const struct hash *genesis,
				       struct proof_gap *gap,
				       struct err_text *text);
/* Whether a ballot in `o` is proven not to count. */
bool receipt_record_has_failed(const json_t *o);
/* Sets *gap and returns true if a status in `o`, or its record, is not proven.
 */
bool receipt_record_gap(struct proof_gap *gap, const json_t *o);
void receipt_record_show(const json_t *o);

#endif
