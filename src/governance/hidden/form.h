/* The checks of hidden ballots and trustees' messages that need no state. SPEC
 * hidden-votes 5. */
#ifndef BCAI_GOVERNANCE_HIDDEN_FORM_H
#define BCAI_GOVERNANCE_HIDDEN_FORM_H

#include "base/error.h"
#include "crypto/encrypted_ballot.h"
#include "governance/payload.h"

#define HIDDEN_FIELD_BYTES (GROUP_BYTES + 4 + sizeof(struct encrypted_ballot))
/* The cost of verifying a ballot's proof, in signature verifications. */
#define HIDDEN_PROOF_COST 4U
/* The rows in a full part of a turn, and the parts of the largest turn. */
#define TRUSTEE_PART_ROWS 256U
#define TRUSTEE_PARTS_MAX 64U

/* The field `hidden` of a ballot. With the ballot's id, it is the complete
 * statement of the proof, so verification needs no state. */
struct hidden_field {
	struct group_point key;
	uint32_t voter; /* an account's index */
	struct encrypted_ballot encrypted;
};

void hidden_field_write(uint8_t out[HIDDEN_FIELD_BYTES],
			const struct hidden_field *field);
/* Returns false if the size is wrong. */
bool hidden_field_read(struct hidden_field *out, struct bytes raw);

static inline bool ballot_is_hidden(const struct ballot *b)
{
	return b->hidden.size > 0;
}

/* The number of hidden ballots; 0 unless the payload is a vote. */
uint32_t payload_hidden_ballots(const struct payload *p);
/* Verify the proofs of all hidden ballots. True if there are none. */
bool payload_ballots_are_proven(const struct payload *p);

/* NULL for a number that is no step. */
const char *trustee_step_name(uint32_t step);

/* These fail with ERR_MALFORMED. The first needs a hidden ballot. */
MUST_USE enum err hidden_check_ballot_form(const struct ballot *b,
					   struct err_text *text);
MUST_USE enum err privacy_check_form(uint32_t privacy, struct err_text *text);
MUST_USE enum err trustee_check_form(const struct payload_trustee *p,
				     struct err_text *text);

#endif
