/* Subtrees that have left a state tree but still occupy its memory.
 *
 * Dropping a subtree (statetree.h) visits every record. Detaching it does not,
 * so the owner can read and free the records later, in slices. */
#ifndef BCAI_LEDGER_STATETREE_BRANCH_H
#define BCAI_LEDGER_STATETREE_BRANCH_H

#include "ledger/statetree.h"

/* A zeroed struct is an empty branch. Freeing the tree also frees the records
 * of its branches. */
struct statetree_branch {
	bool has_records;
	uint32_t top;
	uint32_t version; /* pins with a lower version share the records */
	/* The children that the current traversal has yet to visit. */
	uint32_t left[STATETREE_DEPTH_MAX + 1];
	uint32_t count;
};

/* The alternative to statetree_drop_some after statetree_cut. Spends *budget
 * only on nodes that changed since they were last hashed. Returns true when
 * `out` and `root` are set. */
bool statetree_detach_some(struct statetree *t, struct statetree_branch *out,
			   struct hash *root, uint32_t *budget);
/* Subtract detached records from the tree's count and checksum, which the
 * caller must have tracked. */
void statetree_discount(struct statetree *t, uint32_t count, uint64_t checksum);

/* Returns false if the branch has no such record. */
bool statetree_branch_get(const struct statetree *t,
			  const struct statetree_branch *b,
			  struct statetree_value *out, struct bytes key);
/* Visit the next records, ascending, in about `budget` nodes. Returns true
 * after the last record. */
bool statetree_branch_visit_some(const struct statetree *t,
				 struct statetree_branch *b, uint32_t budget,
				 statetree_leaf *visit, void *context);
/* Whether a pinned version may still refer to the branch's records. */
bool statetree_branch_is_pinned(const struct statetree *t,
				const struct statetree_branch *b);
/* Free about `budget` nodes of a branch that is not pinned. The first call ends
 * all reading. Returns true when the branch is empty. */
bool statetree_branch_free_some(struct statetree *t, struct statetree_branch *b,
				uint32_t budget);

#endif
