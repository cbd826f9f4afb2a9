/* Internal structures of the state tree, shared by statetree.c,
 * statetree_pins.c and statetree_branch.c. */
#ifndef BCAI_LEDGER_STATETREE_PARTS_H
#define BCAI_LEDGER_STATETREE_PARTS_H

#include "ledger/leaves.h"

/* A child is an inner node, created when a subtree exceeded LEAVES_MAX leaves.
 * If the highest bit is set, it is instead the group of all leaves of that
 * subtree. */
#define REF_LEAVES UINT32_C(0x80000000)
#define REF_NONE   UINT32_MAX

struct node {
	uint32_t child[2];
	uint32_t born; /* the first version that has it */
	uint16_t bit;
	bool dirty; /* Its hash is stale; then all above are, too. */
};

struct places {
	uint32_t *list; /* Owned. */
	uint32_t count;
	uint32_t capacity;
};

/* A subtree that was cut out. */
struct cutting {
	uint32_t left[STATETREE_DEPTH_MAX + 1]; /* its parts still to free */
	uint32_t count;
	bool hashed;
	struct hash root;
};

/* The path to the most recently written key, or its upper part. The search for
 * a nearby key starts where the two keys diverge. The nodes on the path are
 * dirty. */
struct trail {
	uint32_t nodes[STATETREE_DEPTH_MAX];
	uint32_t count;
	uint8_t key[STATETREE_KEY_BYTES];
	size_t key_size;
};

struct pin {
	uint32_t version;
	uint32_t root;
	struct places retired; /* children that no newer version has */
	struct pin *next;
};

/* Hashes are stored separately from nodes, because a search does not read
 * them. */
struct statetree {
	struct node *nodes;  /* Owned. */
	struct hash *hashes; /* Owned; of the nodes. */
	uint32_t node_count;
	uint32_t node_capacity;
	struct leaves **leaves; /* Owned; allocated from the pool. */
	uint32_t *leaves_born;	/* Owned. */
	uint32_t leaves_count;
	uint32_t leaves_capacity;
	struct pool pool;
	uint32_t root;
	uint32_t count;
	uint64_t checksum;
	/* Free entries, which are reused before the arrays grow. */
	struct places spare_nodes;
	struct places spare_leaves; /* Slots that are NULL. */
	struct cutting cutting;
	struct trail trail;
	uint32_t version;	   /* that the next pin gets */
	uint32_t detached_version; /* `version` at the last detachment */
	struct pin *pins;	   /* Owned; the newest first. */
	struct pin *unpinned;	   /* Owned; still to be swept. */
};

static inline bool is_leaves(uint32_t ref)
{
	return (ref & REF_LEAVES) != 0;
}

static inline struct leaves **leaves_at(const struct statetree *t, uint32_t ref)
{
	return &t->leaves[ref & ~REF_LEAVES];
}

static inline uint32_t born_of(const struct statetree *t, uint32_t ref)
{
	return is_leaves(ref) ? t->leaves_born[ref & ~REF_LEAVES]
			      : t->nodes[ref].born;
}

/* Whether a pinned version shares this child of the live tree. */
static inline bool is_shared(const struct statetree *t, uint32_t ref)
{
	return t->pins && born_of(t, ref) <= t->pins->version;
}

void places_push(struct places *s, uint32_t place);
/* Hash the subtree that was cut out. Returns true when its root is set. */
bool statetree_hash_cutting(struct statetree *t, uint32_t *budget);
/* Without what is below it. */
void statetree_free_child(struct statetree *t, uint32_t ref);
/* statetree_get and statetree_prove for any root. For a proof, the root must
 * already be hashed. */
bool statetree_get_under(const struct statetree *t, struct statetree_value *out,
			 uint32_t root, struct bytes key);
enum err statetree_prove_under(const struct statetree *t,
			       struct statetree_proof *out, struct arena *arena,
			       uint32_t root, struct bytes key) MUST_USE;
void statetree_free_pins(struct statetree *t);

#endif
