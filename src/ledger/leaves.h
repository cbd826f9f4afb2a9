/* What the state tree (statetree.h) keeps for its lowest subtrees: a few
 * leaves, ascending by key, in one piece of memory, and the hash over them.
 * Also the tree's definition where both need it: bits, leaves, nodes. */
#ifndef BCAI_LEDGER_LEAVES_H
#define BCAI_LEDGER_LEAVES_H

#include "ledger/pool.h"
#include "ledger/statetree.h"

/* Subtrees of at most so many leaves are kept so. More would save a byte or
 * two a leaf, and make every change hash more of its neighbours. */
#define LEAVES_MAX 8u

struct leaf {
	struct bytes key;
	struct bytes value; /* as a struct statetree_value has it */
};

struct leaves {
	struct hash hash; /* Stale while dirty. */
	uint32_t place;	  /* The tree's: where it points to this piece. */
	uint16_t size;	  /* of `b` */
	uint8_t count;
	uint8_t shared : 7; /* bytes that all keys begin with; each has more */
	bool dirty : 1;
	/* Those bytes. Then for each leaf: u8 size of the rest of its key, u8
	 * value size, that rest, value. */
	uint8_t b[];
};

/* Room for whole keys. */
struct leaves_keys {
	uint8_t b[LEAVES_MAX][STATETREE_KEY_BYTES];
};

/* 1 to LEAVES_MAX leaves, copied; dirty. */
struct leaves *leaves_make(struct pool *pool, const struct leaf *list,
			   uint32_t count);
/* As pool_give: true when other leaves stand at `l` now. */
bool leaves_free(struct pool *pool, struct leaves *l) MUST_USE;
/* Views into `keys` and `l`, valid until any leaves are freed; how many. */
uint32_t leaves_list(const struct leaves *l, struct leaf list[LEAVES_MAX],
		     struct leaves_keys *keys);

/* Where a key stands among leaves, or would. */
struct leaves_place {
	uint32_t index;
	uint32_t offset; /* in `b`; 0 when it lacks the shared bytes */
	uint32_t size;	 /* of what stands there with this key; 0: nothing */
	uint32_t bit;	 /* then: the first that differs from the nearest */
};

/* False when the key is the beginning of another one, or another one of it. */
bool leaves_find(const struct leaves *l, struct leaves_place *out,
		 struct bytes key);
/* The value at a place whose size is not 0; a view into `l`. */
struct bytes leaves_value(const struct leaves *l,
			  const struct leaves_place *place);
/* Put the leaf in the place that was found for it. Fewer than LEAVES_MAX
 * stand there, or one with its key; returns `l`, or new leaves that
 * replace it: the caller frees `l` then. */
struct leaves *leaves_put(struct pool *pool, struct leaves *l,
			  const struct leaves_place *place,
			  const struct leaf *leaf);
/* As leaves_list, with a leaf of a new key in the place found for it. */
uint32_t leaves_list_with(const struct leaves *l,
			  struct leaf list[LEAVES_MAX + 1u],
			  struct leaves_keys *keys,
			  const struct leaves_place *place,
			  const struct leaf *leaf);

/* The first bit in which two different keys differ; false when one is the
 * beginning of the other. */
bool key_difference(uint32_t *bit, struct bytes a, struct bytes b);
/* Bits behind the end are 0. */
static inline unsigned int key_bit(struct bytes key, uint32_t bit)
{
	if (bit / 8 >= key.size)
		return 0;
	return (unsigned int)key.data[bit / 8] >> (7 - bit % 8) & 1u;
}

/* Of two or more leaves: the bit of the node above them, and how many stand on
 * its left. */
uint32_t leaves_split(const struct leaf *list, uint32_t count, uint32_t *bit);

/* The leaf's term in statetree_checksum(). */
uint64_t leaf_checksum(const struct leaf *leaf);

void hash_leaf(struct hash *out, const struct leaf *leaf);
void hash_node(struct hash *out, uint32_t bit, const struct hash *left,
	       const struct hash *right);
/* The subtree of 1 to LEAVES_MAX leaves. */
void hash_leaves(struct hash *out, const struct leaf *list, uint32_t count);

#endif
