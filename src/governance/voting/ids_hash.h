/* The hash by which a vote names the ids of all its proposals (SPEC members
 * 1.1). Members who vote at the same time mostly send the same paper, so the
 * hash that was taken last is not computed again. */
#ifndef BCAI_GOVERNANCE_VOTING_IDS_HASH_H
#define BCAI_GOVERNANCE_VOTING_IDS_HASH_H

#include "governance/governance.h"

/* No part of the state. It stays true: an id is fixed once voting has opened.
 */
struct ids_hash_cache {
	uint32_t count; /* 0: none */
	uint32_t number[LIMIT_TX_BALLOTS];
	struct hash ids_hash;
};

/* Of a vote that has one, and 1 to LIMIT_TX_BALLOTS ballots.
 * ERR_UNKNOWN_PROPOSAL, ERR_OTHER_PROPOSAL. */
enum err ids_hash_check(const struct governance *g,
			const struct payload_vote *v,
			struct err_text *text) MUST_USE;
/* The vote has passed all checks. */
void ids_hash_cache_remember(struct ids_hash_cache *last,
			     const struct payload_vote *v);

#endif
