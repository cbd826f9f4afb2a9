#include "ledger/statetree.h"

#include "base/assert.h"
#include "base/prefetch.h"
#include "ledger/statetree_parts.h"

#include <stdlib.h>
#include <string.h>

#define VALUE_DOMAIN "bcai-gov/state-value/1"
#define FETCH_AHEAD  16u

struct statetree *statetree_new(void)
{
	struct statetree *t = mem_alloc(sizeof(*t));

	t->root = REF_NONE;
	return t;
}

void statetree_free(struct statetree **t)
{
	if (!*t)
		return;
	pool_fini(&(*t)->pool);
	statetree_free_pins(*t);
	free((*t)->leaves);
	free((*t)->leaves_born);
	free((*t)->nodes);
	free((*t)->hashes);
	free((*t)->spare_nodes.list);
	free((*t)->spare_leaves.list);
	free(*t);
	*t = NULL;
}

/* Where a search for the key ends; the tree is not empty. */
static uint32_t search(const struct statetree *t, uint32_t ref,
		       struct bytes key)
{
	while (!is_leaves(ref)) {
		const struct node *n = &t->nodes[ref];

		ref = n->child[key_bit(key, n->bit)];
	}
	return ref;
}

static bool is_same(struct bytes a, struct bytes b)
{
	return a.size == b.size && memcmp(a.data, b.data, a.size) == 0;
}

void statetree_value_of(struct statetree_value *out, struct bytes record)
{
	struct hash hash;

	memset(out, 0, sizeof(*out));
	if (record.size < HASH_BYTES) {
		out->size = (uint8_t)record.size;
		if (record.size > 0)
			memcpy(out->b, record.data, record.size);
		return;
	}
	hash_bytes(&hash, VALUE_DOMAIN, record.data, record.size);
	out->size = HASH_BYTES;
	memcpy(out->b, hash.b, HASH_BYTES);
}

bool statetree_value_equal(const struct statetree_value *a,
			   const struct statetree_value *b)
{
	return a->size == b->size && memcmp(a->b, b->b, a->size) == 0;
}

/* Frees what stood there, so any other leaves may move. `l` may be NULL. */
static void set_leaves(struct statetree *t, uint32_t ref, struct leaves *l)
{
	struct leaves *old = *leaves_at(t, ref);

	if (l == old)
		return;
	*leaves_at(t, ref) = l;
	if (l)
		l->place = ref & ~REF_LEAVES;
	if (leaves_free(&t->pool, old))
		t->leaves[old->place] = old;
}

/* For what one change takes at most: a copy of its path, a node and three runs
 * of leaves. What stood there may move. */
static void make_room(struct statetree *t)
{
	if (t->leaves_count + 3 > t->leaves_capacity) {
		t->leaves_capacity = 2 * t->leaves_capacity + 64;
		t->leaves = mem_resize(t->leaves,
				       t->leaves_capacity * sizeof(*t->leaves));
		t->leaves_born = mem_resize(t->leaves_born,
					    t->leaves_capacity *
						    sizeof(*t->leaves_born));
	}
	if (t->node_count + STATETREE_DEPTH_MAX >= t->node_capacity) {
		t->node_capacity = 2 * (t->node_capacity + STATETREE_DEPTH_MAX);
		t->nodes = mem_resize(t->nodes,
				      t->node_capacity * sizeof(*t->nodes));
		t->hashes = mem_resize(t->hashes,
				       t->node_capacity * sizeof(*t->hashes));
	}
}

/* A spare place, or the one behind the `*used` that there are. */
static uint32_t take_place(struct places *s, uint32_t *used)
{
	return s->count > 0 ? s->list[--s->count] : (*used)++;
}

void places_push(struct places *s, uint32_t place)
{
	if (s->count == s->capacity) {
		s->capacity = 2 * s->capacity + 64;
		s->list = mem_resize(s->list, s->capacity * sizeof(*s->list));
	}
	s->list[s->count++] = place;
}

static uint32_t place_leaves(struct statetree *t, struct leaves *l)
{
	uint32_t place = take_place(&t->spare_leaves, &t->leaves_count);

	assert(place < REF_LEAVES - 1u);
	t->leaves[place] = l;
	l->place = place;
	t->leaves_born[place] = t->version;
	return place | REF_LEAVES;
}

static uint32_t make_leaves(struct statetree *t, const struct leaf *list,
			    uint32_t count)
{
	return place_leaves(t, leaves_make(&t->pool, list, count));
}

static uint32_t make_node(struct statetree *t, uint32_t bit, uint32_t left,
			  uint32_t right)
{
	uint32_t place = take_place(&t->spare_nodes, &t->node_count);

	/* Spare places lie all over, and a path takes one after the other. */
	if (t->spare_nodes.count > FETCH_AHEAD)
		prefetch(&t->nodes[t->spare_nodes.list[t->spare_nodes.count -
						       FETCH_AHEAD]]);
	t->nodes[place] = (struct node){.child = {left, right},
					.born = t->version,
					.bit = (uint16_t)bit,
					.dirty = true};
	return place;
}

void statetree_free_child(struct statetree *t, uint32_t ref)
{
	if (is_leaves(ref)) {
		set_leaves(t, ref, NULL);
		places_push(&t->spare_leaves, ref & ~REF_LEAVES);
	} else {
		places_push(&t->spare_nodes, ref);
	}
}

/* The live tree has no more use for it. */
static void retire(struct statetree *t, uint32_t ref)
{
	if (is_shared(t, ref))
		places_push(&t->pins->retired, ref);
	else
		statetree_free_child(t, ref);
}

/* Before a child is changed: pinned versions keep the old one. */
static void unshare(struct statetree *t, uint32_t *at)
{
	const uint32_t ref = *at;

	if (!is_shared(t, ref))
		return;
	if (is_leaves(ref)) {
		const struct leaves *l = *leaves_at(t, ref);
		const size_t size = sizeof(*l) + l->size;

		*at = place_leaves(t,
				   memcpy(pool_take(&t->pool, size), l, size));
	} else {
		const struct node *n = &t->nodes[ref];

		*at = make_node(t, n->bit, n->child[0], n->child[1]);
	}
	retire(t, ref);
}

/* Keep of the trail what is on the way to this key, too. */
static void trail_turn(struct statetree *t, struct bytes key)
{
	struct trail *trail = &t->trail;
	const struct bytes last = {trail->key, trail->key_size};
	uint32_t bit;

	if (!key_difference(&bit, key, last))
		trail->count = 0;
	while (trail->count > 0 &&
	       t->nodes[trail->nodes[trail->count - 1]].bit >= bit)
		trail->count--;
	memcpy(trail->key, key.data, key.size);
	trail->key_size = key.size;
}

/* The place of the reference behind the trail, on the way to its key. */
static uint32_t *trail_end(struct statetree *t, struct bytes key)
{
	struct node *n;

	if (t->trail.count == 0)
		return &t->root;
	n = &t->nodes[t->trail.nodes[t->trail.count - 1]];
	return &n->child[key_bit(key, n->bit)];
}

/* The place of the reference at which a node for `bit` belongs, on the way to
 * the key. Everything above it becomes dirty; that, and leaves at the place,
 * may be changed. Goes on from the trail, which then leads there. */
static uint32_t *descend_dirty(struct statetree *t, struct bytes key,
			       uint32_t bit)
{
	uint32_t *at;

	make_room(t);
	at = trail_end(t, key);
	while (!is_leaves(*at)) {
		struct node *n = &t->nodes[*at];

		if (n->bit >= bit)
			return at;
		if (!n->dirty) { /* Nothing that is pinned is dirty. */
			unshare(t, at);
			n = &t->nodes[*at];
			n->dirty = true;
		}
		t->trail.nodes[t->trail.count++] = *at;
		at = &n->child[key_bit(key, n->bit)];
	}
	if (!(*leaves_at(t, *at))->dirty)
		unshare(t, at);
	return at;
}

/* As many leaves as may be and one more become a node and two of them. */
static void split_leaves(struct statetree *t, uint32_t *at,
			 const struct leaves_place *place,
			 const struct leaf *leaf)
{
	struct leaf list[LEAVES_MAX + 1u];
	struct leaves_keys keys;
	uint32_t count =
		leaves_list_with(*leaves_at(t, *at), list, &keys, place, leaf);
	uint32_t bit;
	uint32_t left = leaves_split(list, count, &bit);
	uint32_t right = make_leaves(t, list + left, count - left);

	set_leaves(t, *at, leaves_make(&t->pool, list, left));
	*at = make_node(t, bit, *at, right);
}

static void put_leaf(struct statetree *t, uint32_t ref,
		     const struct leaves_place *place, const struct leaf *leaf)
{
	set_leaves(t, ref,
		   leaves_put(&t->pool, *leaves_at(t, ref), place, leaf));
}

static void insert(struct statetree *t, const struct leaves_place *place,
		   const struct leaf *leaf)
{
	uint32_t made;
	uint32_t *at;

	t->count++;
	at = descend_dirty(t, leaf->key, place->bit);
	if (!is_leaves(*at)) {
		made = make_leaves(t, leaf, 1);
		*at = key_bit(leaf->key, place->bit)
			      ? make_node(t, place->bit, *at, made)
			      : make_node(t, place->bit, made, *at);
	} else if ((*leaves_at(t, *at))->count < LEAVES_MAX) {
		put_leaf(t, *at, place, leaf);
	} else {
		split_leaves(t, at, place, leaf);
	}
}

static enum err put(struct statetree *t, struct bytes key, struct bytes value)
{
	const struct leaf leaf = {key, value};
	struct leaves_place place;
	uint32_t ref;

	if (key.size == 0 || key.size > STATETREE_KEY_BYTES)
		return ERR_DATA_DAMAGED;
	if (t->root == REF_NONE) {
		make_room(t);
		t->root = make_leaves(t, &leaf, 1);
		t->count++;
		t->checksum += leaf_checksum(&leaf);
		return ERR_OK;
	}
	trail_turn(t, key);
	ref = search(t, *trail_end(t, key), key);
	prefetch(&t->leaves_born[ref & ~REF_LEAVES]);
	if (!leaves_find(*leaves_at(t, ref), &place, key))
		return ERR_DATA_DAMAGED;
	t->checksum += leaf_checksum(&leaf);
	if (place.size > 0) {
		t->checksum -= leaf_checksum(&(struct leaf){
			key, leaves_value(*leaves_at(t, ref), &place)});
		ref = *descend_dirty(t, key, STATETREE_DEPTH_MAX);
		put_leaf(t, ref, &place, &leaf);
	} else {
		insert(t, &place, &leaf);
	}
	return ERR_OK;
}

enum err statetree_put(struct statetree *t, struct bytes key,
		       struct bytes record)
{
	struct statetree_value value;

	if (record.size < HASH_BYTES)
		return put(t, key, record);
	statetree_value_of(&value, record);
	return statetree_put_value(t, key, &value);
}

enum err statetree_put_value(struct statetree *t, struct bytes key,
			     const struct statetree_value *value)
{
	return put(t, key, (struct bytes){value->b, value->size});
}

bool statetree_get_under(const struct statetree *t, struct statetree_value *out,
			 uint32_t root, struct bytes key)
{
	struct leaf list[LEAVES_MAX];
	struct leaves_keys keys;
	uint32_t count = 0;

	if (root != REF_NONE)
		count = leaves_list(*leaves_at(t, search(t, root, key)), list,
				    &keys);
	for (uint32_t i = 0; i < count; i++) {
		if (!is_same(list[i].key, key))
			continue;
		out->size = (uint8_t)list[i].value.size;
		memcpy(out->b, list[i].value.data, out->size);
		return true;
	}
	return false;
}

bool statetree_get(const struct statetree *t, struct statetree_value *out,
		   struct bytes key)
{
	return statetree_get_under(t, out, t->root, key);
}

uint32_t statetree_count(const struct statetree *t)
{
	return t->count;
}

uint64_t statetree_checksum(const struct statetree *t)
{
	assert(t->cutting.count == 0);
	return t->checksum;
}

size_t statetree_memory(const struct statetree *t)
{
	return sizeof(*t) +
	       t->node_count * (sizeof(*t->nodes) + sizeof(*t->hashes)) +
	       t->leaves_count *
		       (sizeof(*t->leaves) + sizeof(*t->leaves_born)) +
	       t->pool.used;
}

/* ---- Hashes ---- */

/* The hash of a child that is up to date. */
static const struct hash *hash_of(const struct statetree *t, uint32_t ref)
{
	return is_leaves(ref) ? &(*leaves_at(t, ref))->hash : &t->hashes[ref];
}

static bool is_dirty(const struct statetree *t, uint32_t ref)
{
	return is_leaves(ref) ? (*leaves_at(t, ref))->dirty
			      : t->nodes[ref].dirty;
}

/* A child that must be brought up to date first, or REF_NONE. */
static uint32_t dirty_child(const struct statetree *t, uint32_t ref)
{
	const struct node *n;

	if (is_leaves(ref))
		return REF_NONE;
	n = &t->nodes[ref];
	for (uint32_t i = 0; i < 2; i++) {
		if (is_dirty(t, n->child[i]))
			return n->child[i];
	}
	return REF_NONE;
}

/* How many inner nodes of the definition that was. */
static uint32_t hash_one(struct statetree *t, uint32_t ref)
{
	struct leaf list[LEAVES_MAX];
	struct leaves_keys keys;
	struct leaves *l;
	struct node *n;

	if (is_leaves(ref)) {
		l = *leaves_at(t, ref);
		hash_leaves(&l->hash, list, leaves_list(l, list, &keys));
		l->dirty = false;
		return l->count - 1u;
	}
	n = &t->nodes[ref];
	hash_node(&t->hashes[ref], n->bit, hash_of(t, n->child[0]),
		  hash_of(t, n->child[1]));
	n->dirty = false;
	return 1;
}

static bool hash_below(struct statetree *t, uint32_t top, uint32_t *budget)
{
	uint32_t stack[STATETREE_DEPTH_MAX + 1];
	uint32_t depth = 0;

	t->trail.count = 0;
	if (is_dirty(t, top))
		stack[depth++] = top;
	while (depth > 0) {
		uint32_t ref = stack[depth - 1];
		uint32_t below = dirty_child(t, ref);
		uint32_t done;

		if (below != REF_NONE) {
			stack[depth++] = below;
			continue;
		}
		if (*budget == 0)
			return false;
		done = hash_one(t, ref);
		*budget -= done < *budget ? done : *budget;
		depth--;
	}
	return true;
}

bool statetree_hash_some(struct statetree *t, uint32_t budget)
{
	return t->root == REF_NONE || hash_below(t, t->root, &budget);
}

void statetree_root(struct statetree *t, struct hash *out)
{
	bool done = statetree_hash_some(t, UINT32_MAX);

	assert(done);
	if (t->root == REF_NONE)
		hash_plain(out, NULL, 0);
	else
		*out = *hash_of(t, t->root);
}

/* ---- Cutting ---- */

/* Take out the child that a search for `key` passes; its sibling takes their
 * parent's place. */
static void unlink_child(struct statetree *t, uint32_t child, struct bytes key)
{
	uint32_t *at = &t->root;

	while (*at != child) {
		struct node *n = &t->nodes[*at];
		unsigned int side = key_bit(key, n->bit);

		if (n->child[side] == child) {
			places_push(&t->spare_nodes, *at);
			*at = n->child[!side];
			return;
		}
		at = &n->child[side];
	}
	t->root = REF_NONE;
}

/* Keys with one beginning are a whole child, or a part of one run of leaves. */
bool statetree_cut(struct statetree *t, struct bytes prefix)
{
	struct leaf list[LEAVES_MAX], going[LEAVES_MAX];
	struct leaves_keys keys;
	uint32_t count, goes = 0, stays = 0, ref;
	uint32_t *at;

	assert(t->cutting.count == 0);
	if (t->root == REF_NONE)
		return false;
	count = leaves_list(*leaves_at(t, search(t, t->root, prefix)), list,
			    &keys);
	for (uint32_t i = 0; i < count; i++) {
		if (list[i].key.size >= prefix.size &&
		    memcmp(list[i].key.data, prefix.data, prefix.size) == 0)
			going[goes++] = list[i];
		else
			list[stays++] = list[i];
	}
	if (goes == 0)
		return false;
	t->trail.count = 0; /* It leads to another key. */
	at = descend_dirty(t, prefix, (uint32_t)prefix.size * 8);
	t->trail.count = 0; /* And now through a node that may go. */
	ref = *at;
	if (stays == 0) {
		unlink_child(t, ref, prefix);
		t->cutting.left[0] = ref;
	} else {
		*at = make_leaves(t, list, stays);
		t->cutting.left[0] = make_leaves(t, going, goes);
		retire(t, ref);
	}
	t->cutting.count = 1;
	t->cutting.hashed = false;
	return true;
}

static void drop_leaves(struct statetree *t, const struct leaves *l,
			statetree_leaf *tell, void *context)
{
	struct leaf list[LEAVES_MAX];
	struct leaves_keys keys;
	const uint32_t count = leaves_list(l, list, &keys);

	t->count -= count;
	for (uint32_t i = 0; i < count; i++) {
		t->checksum -= leaf_checksum(&list[i]);
		if (tell)
			tell(context, list[i].key, list[i].value);
	}
}

bool statetree_drop_some(struct statetree *t, struct hash *root,
			 uint32_t *budget)
{
	return statetree_give_some(t, root, budget, NULL, NULL);
}

bool statetree_hash_cutting(struct statetree *t, uint32_t *budget)
{
	struct cutting *c = &t->cutting;

	assert(c->count > 0);
	if (!c->hashed && hash_below(t, c->left[0], budget)) {
		c->root = *hash_of(t, c->left[0]);
		c->hashed = true;
	}
	return c->hashed;
}

bool statetree_give_some(struct statetree *t, struct hash *root,
			 uint32_t *budget, statetree_leaf *tell, void *context)
{
	struct cutting *c = &t->cutting;

	if (!statetree_hash_cutting(t, budget))
		return false;
	for (; c->count > 0 && *budget > 0; --*budget) {
		uint32_t ref = c->left[--c->count];

		if (is_leaves(ref)) {
			drop_leaves(t, *leaves_at(t, ref), tell, context);
		} else {
			c->left[c->count++] = t->nodes[ref].child[1];
			c->left[c->count++] = t->nodes[ref].child[0];
		}
		retire(t, ref);
	}
	*root = c->root;
	return c->count == 0;
}

/* ---- Proofs ---- */

/* Fill the path, or only count it when `path` is NULL; the leaf it ends at. */
static struct leaf trace(const struct statetree *t, struct statetree_step *path,
			 uint32_t *size, struct leaves_keys *keys, uint32_t ref,
			 struct bytes key)
{
	struct leaf list[LEAVES_MAX];
	const struct leaf *from = list;
	uint32_t count;

	*size = 0;
	while (!is_leaves(ref)) {
		const struct node *n = &t->nodes[ref];
		unsigned int side = key_bit(key, n->bit);

		if (path)
			path[*size] = (struct statetree_step){
				n->bit, *hash_of(t, n->child[!side])};
		(*size)++;
		ref = n->child[side];
	}
	count = leaves_list(*leaves_at(t, ref), list, keys);
	while (count > 1) {
		uint32_t bit;
		uint32_t left = leaves_split(from, count, &bit);
		const struct leaf *run[2] = {from, from + left};
		uint32_t runs[2] = {left, count - left};
		unsigned int side = key_bit(key, bit);

		if (path) {
			path[*size].bit = (uint16_t)bit;
			hash_leaves(&path[*size].sibling, run[!side],
				    runs[!side]);
		}
		(*size)++;
		from = run[side];
		count = runs[side];
	}
	return *from;
}

enum err statetree_prove(struct statetree *t, struct statetree_proof *out,
			 struct arena *arena, struct bytes key)
{
	statetree_hash_some(t, UINT32_MAX);
	return statetree_prove_under(t, out, arena, t->root, key);
}

enum err statetree_prove_under(const struct statetree *t,
			       struct statetree_proof *out, struct arena *arena,
			       uint32_t root, struct bytes key)
{
	struct statetree_step *path;
	struct leaves_keys keys;
	struct leaf found;
	uint32_t size;

	memset(out, 0, sizeof(*out));
	out->empty = root == REF_NONE;
	if (out->empty)
		return ERR_OK;
	found = trace(t, NULL, &size, &keys, root, key);
	path = arena_alloc(arena, size * sizeof(*path));
	if (!path)
		return ERR_NO_MEMORY;
	trace(t, path, &out->size, &keys, root, key);
	out->path = path;
	out->leaf_size = (uint8_t)found.key.size;
	memcpy(out->leaf, found.key.data, found.key.size);
	out->value.size = (uint8_t)found.value.size;
	memcpy(out->value.b, found.value.data, found.value.size);
	return ERR_OK;
}

/* SPEC ledger 5. From the leaf up; false when the path could not stand in any
 * tree, or would lead a search for `key` elsewhere. */
static bool climb(struct hash *up, const struct statetree_proof *proof,
		  struct bytes leaf, struct bytes key)
{
	uint32_t below = STATETREE_DEPTH_MAX;

	hash_leaf(up,
		  &(struct leaf){leaf, {proof->value.b, proof->value.size}});
	for (uint32_t i = proof->size; i-- > 0;) {
		const struct statetree_step *s = &proof->path[i];
		unsigned int side = key_bit(leaf, s->bit);

		if (s->bit >= below || side != key_bit(key, s->bit))
			return false;
		below = s->bit;
		if (side)
			hash_node(up, s->bit, &s->sibling, up);
		else
			hash_node(up, s->bit, up, &s->sibling);
	}
	return true;
}

enum statetree_answer statetree_verify(const struct statetree_proof *proof,
				       const struct hash *root,
				       struct bytes key,
				       struct statetree_value *value)
{
	struct bytes leaf = {proof->leaf, proof->leaf_size};
	struct hash up;

	if (proof->empty) {
		hash_plain(&up, NULL, 0);
		return hash_equal(&up, root) ? STATETREE_ABSENT
					     : STATETREE_INVALID;
	}
	if (leaf.size == 0 || leaf.size > STATETREE_KEY_BYTES ||
	    !climb(&up, proof, leaf, key) || !hash_equal(&up, root))
		return STATETREE_INVALID;
	if (!is_same(leaf, key))
		return STATETREE_ABSENT;
	if (value)
		*value = proof->value;
	return STATETREE_PRESENT;
}

void statetree_proof_write(struct writer *w,
			   const struct statetree_proof *proof)
{
	write_u8(w, proof->empty);
	write_u16(w, (uint16_t)proof->size);
	for (uint32_t i = 0; i < proof->size; i++) {
		write_u16(w, proof->path[i].bit);
		write_bytes(w, proof->path[i].sibling.b, HASH_BYTES);
	}
	write_u8(w, proof->leaf_size);
	write_bytes(w, proof->leaf, proof->leaf_size);
	write_u8(w, proof->value.size);
	write_bytes(w, proof->value.b, proof->value.size);
}

enum err statetree_proof_read(struct reader *r, struct statetree_proof *proof,
			      struct arena *arena)
{
	uint8_t empty = read_u8(r);
	uint32_t size = read_u16(r);
	struct statetree_step *path;

	memset(proof, 0, sizeof(*proof));
	if (r->bad || empty > 1 || size > STATETREE_DEPTH_MAX)
		return ERR_MALFORMED;
	path = arena_alloc(arena, size * sizeof(*path));
	if (!path)
		return ERR_NO_MEMORY;
	for (uint32_t i = 0; i < size; i++) {
		path[i].bit = read_u16(r);
		read_copy(r, path[i].sibling.b, HASH_BYTES);
	}
	proof->empty = empty;
	proof->size = size;
	proof->path = path;
	proof->leaf_size = read_u8(r);
	if (proof->leaf_size > STATETREE_KEY_BYTES)
		return ERR_MALFORMED;
	read_copy(r, proof->leaf, proof->leaf_size);
	proof->value.size = read_u8(r);
	if (proof->value.size > HASH_BYTES)
		return ERR_MALFORMED;
	read_copy(r, proof->value.b, proof->value.size);
	return r->bad ? ERR_MALFORMED : ERR_OK;
}
