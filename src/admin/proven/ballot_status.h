/* Comparison of a receipt's ballots with the verified record of a vote. SPEC
 * proofs 6.10; src/web/protocol/ballot-status.js has the same rules. */
#ifndef BCAI_ADMIN_PROVEN_BALLOT_STATUS_H
#define BCAI_ADMIN_PROVEN_BALLOT_STATUS_H

#include "admin/proven/proven.h"
#include "governance/proposals/proposal.h"
#include "ledger/receipt.h"

/* A verified receipt of a vote transaction. */
struct cast_ballots {
	const struct receipt_facts *facts;
	const struct payload_vote *vote;
	uint64_t nonce;
};

struct recorded_vote {
	struct proven *state;
	const struct proposal *proposal;
	const json_t *closed; /* the set of its B and C records */
	const json_t *voters; /* rows with an account's `index` */
	uint64_t time_ms;     /* of the checkpoint that proves the proposal */
};

/* Returns a row for each ballot with the proposal's number. It has `proposal`,
 * `index`, `name`, `status` and `explanation`. The caller owns the list. */
json_t *ballot_statuses(const struct cast_ballots *cast,
			const struct recorded_vote *record);

#endif
