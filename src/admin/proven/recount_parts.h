/* The shuffles, decryptions and plaintexts in the record of a secret vote. SPEC
 * proofs 6.8. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_PARTS_H
#define BCAI_ADMIN_PROVEN_RECOUNT_PARTS_H

#include "crypto/bulletin.h"
#include "governance/hidden/hidden.h"

#include <jansson.h>

/* Add the complete steps to a bulletin that has its ballots. `parts` is the
 * untrusted field of the file, and `hashes` the certified RECORD_PART_HASHES.
 * The caller frees *plaintexts, which is NULL unless all were recorded. Fails
 * with ERR_CHECK_FAILED. */
MUST_USE enum err recount_take_parts(struct bulletin *b,
				     struct plaintext **plaintexts,
				     const struct hidden_vote *v,
				     const json_t *parts, struct bytes hashes,
				     struct err_text *text);

#endif
