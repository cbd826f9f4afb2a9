/* Offline verification of a ballot form: the file from which a voter without a
 * node takes the key of a hidden vote. SPEC proofs 8. */
#ifndef BCAI_ADMIN_PROVEN_BALLOT_FORM_H
#define BCAI_ADMIN_PROVEN_BALLOT_FORM_H

#include "ledger/epochs.h"

#include <jansson.h>

struct ballot_form_subject {
	struct hash genesis;
	uint32_t proposal;
	struct hash id; /* computed from the contents that the voter reads */
	struct public_key voter;
};

/* The keys of the records that the form must prove, as a list of hex strings.
 */
json_t *ballot_form_keys(uint32_t proposal, const struct public_key *voter);

/* On success, *out has "vote_key" and "trustees" as in proposal.get, and the
 * voter's "index". Fails with ERR_CHECK_FAILED. */
MUST_USE enum err ballot_form_verify(json_t **out, const json_t *form,
				     const struct epoch_proofs *epochs,
				     const struct ballot_form_subject *subject,
				     struct err_text *text);

#endif
