/* The ballots of one vote and what its voters carried, cut out of the state
 * tree in slices, with the root that a tree of them alone has. */
#ifndef BCAI_LEDGER_VOTE_CUT_H
#define BCAI_LEDGER_VOTE_CUT_H

#include "ledger/statetree.h"

/* All zeros before a vote's first slice, and after its last. */
struct vote_cut {
	enum { VOTE_CUT_IDLE, VOTE_CUT_BALLOTS, VOTE_CUT_CARRIED } step;
	struct hash ballots;
};

/* Who is told of the ballots as they go; `tell` may be NULL. */
struct vote_witness {
	statetree_leaf *tell;
	void *context;
};

/* Spends *budget; true when it is done and `root` is set. The vote must have a
 * ballot. */
bool vote_cut_some(struct vote_cut *c, struct hash *root,
		   struct statetree *tree, uint32_t number, uint32_t *budget,
		   struct vote_witness witness);

#endif
