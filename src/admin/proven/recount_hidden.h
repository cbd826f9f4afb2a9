/* The checks of a hidden vote's record that precede its count. SPEC proofs
 * 6.7. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_HIDDEN_H
#define BCAI_ADMIN_PROVEN_RECOUNT_HIDDEN_H

#include "admin/proven/proven.h"
#include "crypto/bulletin.h"
#include "governance/hidden/ballot.h"

/* Certified records of an ended vote. All parts are borrowed. */
struct hidden_records {
	struct proven *state;
	const struct proposal *proposal;
	json_t *closed;		/* the set of its B and C records */
	const json_t *contents; /* has "actions_layout" */
	const json_t *parts;	/* of a secret vote; not verified yet */
};

/* The decrypted ballots of a secret vote, in the order of the last shuffle. */
struct anonymous_ballots {
	struct opened_ballot *list; /* Owned. */
	uint32_t count;
};

/* Fill the empty bulletin, verify it, and compare its plaintexts and its tie
 * point with the records. On success, the caller owns *out, which counts the
 * verified messages. The caller frees anonymous->list, also after an error.
 * Fails with ERR_CHECK_FAILED. */
MUST_USE enum err recount_hidden(json_t **out, struct bulletin *bulletin,
				 struct anonymous_ballots *anonymous,
				 const struct hidden_records *records,
				 struct err_text *text);

#endif
