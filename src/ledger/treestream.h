/* Streaming computation of a state tree's root (statetree.h) from its records
 * in ascending order. Only the path to the last record is kept in memory. */
#ifndef BCAI_LEDGER_TREESTREAM_H
#define BCAI_LEDGER_TREESTREAM_H

#include "ledger/statetree.h"

struct subtree {
	struct hash hash;
	uint16_t bit; /* of the node between it and what is on its left */
	/* Position of the subtree's records in the stream, in the caller's
	 * units. */
	uint64_t offset, size;
};

/* All zeros is an empty one. */
struct treestream {
	struct subtree open[STATETREE_DEPTH_MAX + 1]; /* bits ascending */
	uint32_t depth;
	uint64_t size;
	uint8_t last[STATETREE_KEY_BYTES];
	size_t last_size;
	/* Called with the children of each inner node; may be NULL. */
	void (*on_node)(void *context, const struct subtree children[2]);
	void *context;
};

/* `size` is only passed on to on_node. Returns false if this key cannot follow
 * the previous key in any tree. */
bool treestream_add(struct treestream *t, struct bytes key, struct bytes record,
		    uint64_t size) MUST_USE;
/* Add a complete subtree instead of its records; its offsets are ignored.
 * Returns false if no tree can branch at that bit there. */
bool treestream_add_subtree(struct treestream *t,
			    const struct subtree *next) MUST_USE;
/* Nothing may be added afterwards. */
void treestream_root(struct treestream *t, struct hash *out);

#endif
