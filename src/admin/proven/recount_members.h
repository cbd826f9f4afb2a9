/* The members whose votes a verified record counts. SPEC proofs 6.18. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_MEMBERS_H
#define BCAI_ADMIN_PROVEN_RECOUNT_MEMBERS_H

#include "admin/proven/ballot_status.h"
#include "governance/records/records.h"

struct counted_member {
	uint32_t index;
	uint32_t proxy;	 /* NO_ACCOUNT if the member voted in person */
	bool has_ballot; /* otherwise the proxy's ballot carries the vote */
	struct ballot_record ballot; /* that counts the vote */
	struct power carried; /* by the member's ballot, before the cap */
};

struct counted_members {
	struct counted_member *list; /* Owned; ascending by index. */
	uint32_t count;
};

/* Borrows the record's ballots. The caller frees the list. */
struct counted_members counted_members(const struct recorded_vote *record);
/* NULL if the account's vote was not counted. */
const struct counted_member *counted_member(const struct counted_members *all,
					    uint32_t index);

#endif
