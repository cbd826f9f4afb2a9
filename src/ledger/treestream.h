/* The root of a state tree (statetree.h) from its records in ascending order,
 * without the tree: only the way down to the last record is held. */
#ifndef BCAI_LEDGER_TREESTREAM_H
#define BCAI_LEDGER_TREESTREAM_H

#include "ledger/statetree.h"

struct subtree {
	struct hash hash;
	uint16_t bit; /* of the node between it and what is on its left */
	/* Where its records stand among all, in the caller's measure. */
	uint64_t offset, size;
};

/* All zeros is an empty one. */
struct treestream {
	struct subtree open[STATETREE_DEPTH_MAX + 1]; /* bits ascending */
	uint32_t depth;
	uint64_t size;
	uint8_t last[STATETREE_KEY_BYTES];
	size_t last_size;
	/* Told of the children of each inner node; may be NULL. */
	void (*on_node)(void *context, const struct subtree children[2]);
	void *context;
};

/* `size` is for on_node alone. False: no tree has this key behind the last. */
bool treestream_add(struct treestream *t, struct bytes key, struct bytes record,
		    uint64_t size) MUST_USE;
/* Whole subtrees in the place of records; their offsets are not read. False: no
 * tree has that bit there. */
bool treestream_add_subtree(struct treestream *t,
			    const struct subtree *next) MUST_USE;
/* Nothing may be added afterwards. */
void treestream_root(struct treestream *t, struct hash *out);

#endif
