/* Incremental removal of one vote's ballots and delegated-power records from
 * the state tree. It also computes the root of a tree that contains only those
 * records. */
#ifndef BCAI_LEDGER_VOTE_CUT_H
#define BCAI_LEDGER_VOTE_CUT_H

#include "ledger/statetree.h"

/* All zeros before a vote's first slice, and after its last. */
struct vote_cut {
	enum { VOTE_CUT_IDLE, VOTE_CUT_BALLOTS, VOTE_CUT_CARRIED } step;
	struct hash ballots;
};

/* Callback for the ballots as they are removed; `tell` may be NULL. */
struct vote_witness {
	statetree_leaf *tell;
	void *context;
};

/* Deducts the work from *budget. Returns true when the removal is complete and
 * `root` is set. The vote must have at least one ballot. */
bool vote_cut_some(struct vote_cut *c, struct hash *root,
		   struct statetree *tree, uint32_t number, uint32_t *budget,
		   struct vote_witness witness);

#endif
