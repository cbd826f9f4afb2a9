/* Verification of a closed vote's records against its root. The records arrive
 * in key order from an untrusted source, and are known to be correct only after
 * the last one. Performs no I/O; needs four bytes of memory per ballot. */
#ifndef BCAI_DB_BALLOT_ROOT_H
#define BCAI_DB_BALLOT_ROOT_H

#include "db/ballot_index.h"
#include "governance/voting/closed.h"
#include "ledger/treestream.h"

enum ballot_root_state {
	BALLOT_ROOT_PARTIAL,
	BALLOT_ROOT_COMPLETE,
	BALLOT_ROOT_INVALID
};

struct ballot_root {
	enum ballot_root_state state;
	struct vote_place next; /* after the last record */
	struct closed_vote vote;
	uint32_t taken;
	uint32_t *accounts; /* Owned; by position. */
	struct treestream tree;
};

struct ballot_root *ballot_root_new(uint32_t number,
				    const struct closed_vote *vote);
/* Free and null. */
void ballot_root_free(struct ballot_root **g);
/* The context is a struct ballot_root. Returns false once it is
 * BALLOT_ROOT_INVALID. */
vote_visit ballot_root_add;
/* Prepare an indexer for a complete vote. `g` must outlive `out`. */
void ballot_root_put_index(const struct ballot_root *g,
			   struct ballot_indexer *out);

#endif
