/* The plaintext of a hidden ballot under the rules of its vote, and the voter's
 * side of casting it. `rules` is NULL for a motion. This module reads no state.
 * SPEC hidden-votes 2.1. */
#ifndef BCAI_GOVERNANCE_HIDDEN_BALLOT_H
#define BCAI_GOVERNANCE_HIDDEN_BALLOT_H

#include "governance/hidden/form.h"
#include "governance/proposals/proposal.h"
#include "governance/voting/marks.h"

/* The most options that a plaintext has room for under these rules. */
uint32_t hidden_options_max(const struct count_rules *rules);

/* Encode a choice and its encoded marks. Gaps between Schulze ranks are closed,
 * because they would identify the ballot. Fails with ERR_MALFORMED if the
 * ballot would be spoiled, since the ledger cannot refuse it. */
MUST_USE enum err hidden_plaintext_make(struct plaintext *out,
					const struct count_rules *rules,
					uint32_t choice, struct bytes marks,
					struct err_text *text);

struct opened_ballot {
	enum choice choice; /* CHOICE_ABSTAIN if it is spoiled */
	bool spoiled;
	struct bytes marks; /* points into `room` */
	uint8_t room[MARKS_BYTES_MAX];
};

void hidden_plaintext_read(struct opened_ballot *out,
			   const struct count_rules *rules,
			   const struct plaintext *plaintext);

/* Replace a plain ballot by its encryption for the account `voter`; the result
 * borrows `room`. The caller has proven `p` against the ledger, and wipes the
 * fresh seed afterwards. After an error the ballot is unchanged, and must not
 * be sent.
 *
 * ERR_BALLOT_PRIVACY  the vote has no valid key, or the ballot has a reason
 * ERR_MALFORMED       as for hidden_plaintext_make */
MUST_USE enum err
hidden_ballot_seal(struct ballot *ballot, uint8_t room[HIDDEN_FIELD_BYTES],
		   const struct proposal *p, const struct count_rules *rules,
		   uint32_t voter, const struct group_seed *seed,
		   struct err_text *text);

#endif
