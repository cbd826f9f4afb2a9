/* Validator candidates: the declarations, departures and key replacements of
 * nodes.
 *
 * A proposal assigns weight to a node. The weight takes effect once the node
 * has recently declared that it is online. doc/spec/governance.md, 16.6. */
#ifndef BCAI_GOVERNANCE_VALIDATORS_CANDIDATES_H
#define BCAI_GOVERNANCE_VALIDATORS_CANDIDATES_H

#include "base/limits.h"
#include "crypto/hash.h"
#include "crypto/sign.h"

#include <stdbool.h>

struct governance;

/* How long a declaration counts as proof that the node is online, in block
 * time. */
#define CANDIDATE_FRESH_MS 30000u

struct candidate {
	uint32_t account;
	uint32_t protocol; /* highest version that the node supports */
	uint64_t declared_ms;
	struct public_key owner; /* who may name another key; zeros: nobody */
	uint32_t took_epoch;	 /* 1 + governance epoch in which it replaced
				    another key; 0: never */
	uint32_t successor;	 /* 1 + account of the key that replaced it
				    permanently; 0: none */
	uint16_t port;		 /* 0: peers already know the address */
	char *host;		 /* owned; "" without a port */
	uint32_t pending;	 /* internal */
};

/* Sorted by account. Valid until the next state change. */
const struct candidate *const *governance_candidates(const struct governance *g,
						     uint32_t *count);
/* NULL: it never declared itself. */
const struct candidate *governance_candidate(const struct governance *g,
					     const struct public_key *key);
/* The digest that the owner of `old` signs to replace it with `fresh`. `owner`
 * is the owner of the new key; zeros keep the same owner. */
void governance_replace_digest(struct hash *out, const struct hash *genesis,
			       const struct public_key *old,
			       const struct public_key *fresh,
			       const struct public_key *owner);
/* The latest checkpoint that a declaration can refer to. Returns false if there
 * is none yet. */
bool governance_last_checkpoint(const struct governance *g, uint64_t *height,
				struct hash *digest);

#endif
