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
	uint64_t valid_until_ms;
};

struct recorded_vote {
	struct proven *state;
	const struct proposal *proposal;
	const json_t *closed; /* the set of its B and C records */
	const json_t *voters; /* rows with an account's `index` */
	uint64_t time_ms;     /* of the checkpoint that proves the proposal */
	/* The ballots with verified signatures, by voter: the signing `key`,
	 * whether it `is_current`, and `valid_until_ms`. */
	json_t *signed_ballots;
	bool is_live; /* The records come from a node, not from a file. */
};

struct account_view;
struct ballot_record;

bool account_has_had_key(const struct account_view *a,
			 const struct public_key *key);
/* Whether the records prove that this is a token holder's current key. */
bool is_voting_key(const struct proven *s, uint32_t account,
		   const struct public_key *key);
/* The account's name, or JSON null if it has none or received it after the
 * vote. */
json_t *recorded_name(struct proven *s, const struct proposal *p,
		      uint32_t account);
bool recorded_ballot(struct ballot_record *out,
		     const struct recorded_vote *record, uint32_t voter);
/* Returns false, and zeroes *out, unless the voter has a valid C record. */
bool recorded_carried(struct power *out, const struct recorded_vote *record,
		      uint32_t voter);
/* Compares the ciphertext, or else the choice, the marks and the reason. */
bool ballot_has_contents(const struct ballot *b,
			 const struct ballot_record *held);

/* Returns a row for each ballot with the proposal's number. It has `proposal`,
 * `index`, `name`, `status`, `explanation` and, for a replacement that no
 * signature proves, `unproven`. The caller owns the list. */
json_t *ballot_statuses(const struct cast_ballots *cast,
			const struct recorded_vote *record);

#endif
