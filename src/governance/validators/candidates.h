/* Who may come to validate, and who goes: what nodes say of themselves.
 *
 * A vote gives weight; it counts when the node that has it has said lately that
 * it is there. doc/spec/governance.md, 16.6. */
#ifndef BCAI_GOVERNANCE_VALIDATORS_CANDIDATES_H
#define BCAI_GOVERNANCE_VALIDATORS_CANDIDATES_H

#include "base/limits.h"
#include "crypto/hash.h"
#include "crypto/sign.h"

#include <stdbool.h>

struct governance;

/* So long a declaration says that the node is there, in block time. */
#define CANDIDATE_FRESH_MS 30000u

struct candidate {
	uint32_t account;
	uint32_t protocol; /* the version that its program speaks */
	uint64_t declared_ms;
	struct public_key owner; /* who may name another key; zeros: nobody */
	uint32_t took_epoch;	 /* 1 + of governance, in which it took the
				    place of another key; 0: never */
	uint32_t successor;	 /* 1 + account of the key that took its place,
				    after which it never validates; 0: none */
	uint16_t port;		 /* 0: others know where it is */
	char *host;		 /* owned; "" without a port */
	uint32_t pending;	 /* this folder's */
};

/* Ascending by account; lent until the next change. */
const struct candidate *const *governance_candidates(const struct governance *g,
						     uint32_t *count);
/* NULL: it never declared itself. */
const struct candidate *governance_candidate(const struct governance *g,
					     const struct public_key *key);
/* What the owner of `old` signs so that `fresh` takes its place, with `owner`
 * (zeros: the same) as its own. */
void governance_replace_digest(struct hash *out, const struct hash *genesis,
			       const struct public_key *old,
			       const struct public_key *fresh,
			       const struct public_key *owner);
/* The latest that a declaration can name; false: there is none yet. */
bool governance_last_checkpoint(const struct governance *g, uint64_t *height,
				struct hash *digest);

#endif
