/* The hash with which a vote transaction commits to the ids of all its
 * proposals (SPEC members 1.1).
 *
 * The last hash is cached, because members who vote at the same time mostly
 * vote on the same list of proposals. */
#ifndef BCAI_GOVERNANCE_VOTING_IDS_HASH_H
#define BCAI_GOVERNANCE_VOTING_IDS_HASH_H

#include "governance/governance.h"

/* Not part of the replicated state. The cache never becomes stale, because a
 * proposal's id is fixed once voting has opened. */
struct ids_hash_cache {
	uint32_t count; /* 0: none */
	uint32_t number[LIMIT_TX_BALLOTS];
	struct hash ids_hash;
};

/* Check the hash of a vote that has one and has 1 to LIMIT_TX_BALLOTS ballots.
 * Fails with ERR_UNKNOWN_PROPOSAL or ERR_OTHER_PROPOSAL. */
enum err ids_hash_check(const struct governance *g,
			const struct payload_vote *v,
			struct err_text *text) MUST_USE;
/* The vote has passed all checks. */
void ids_hash_cache_remember(struct ids_hash_cache *last,
			     const struct payload_vote *v);

#endif
