/* Verification of the voters' signatures in a vote record. SPEC proofs 6.12;
 * src/web/protocol/vote-signatures.js has the same rules. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_SIGNATURES_H
#define BCAI_ADMIN_PROVEN_RECOUNT_SIGNATURES_H

#include "admin/proven/ballot_status.h"
#include "governance/proposals/minutes.h"

struct signature_workers;

/* Verify the field `signatures` of the untrusted `file`, on which `workers`
 * have started. Adds the counts to `tally` and its objects `binding` and
 * `certified`, and the signed ballots to record->signed_ballots. A missing
 * signature is no error; a wrong signature is ERR_CHECK_FAILED. */
enum err recount_signatures(json_t *tally, const struct recorded_vote *record,
			    const json_t *file,
			    struct signature_workers *workers,
			    struct err_text *text) MUST_USE;

/* Whether the payload delegates a whole vote on `p` to somebody. */
bool delegation_covers(const struct payload *payload, const struct proposal *p);
uint32_t delegation_hops_max(const struct proposal *p);
/* The voter who carried the member's vote, or NO_ACCOUNT. `m` may be NULL. */
uint32_t listed_holder(const struct minutes *m, uint32_t member);

/* A number as the key of a JSON object. */
struct index_name {
	char text[sizeof("18446744073709551615")];
};

struct index_name index_name(uint64_t index);

#endif
