#include "db/ballot_paths.h"

#include "base/assert.h"
#include "ledger/leaves.h"
#include "ledger/treestream.h"

#include <stdlib.h>
#include <string.h>

/* A vote of up to this size is ready for its first request. */
#define FIRST_RECORDS  2048U
#define SLICE_RECORDS  512U
#define GROUP_BITS_MIN 4U
/* For each kind of record. Groups are larger in a larger network. */
#define GROUPS_MAX 32768U

struct item {
	struct vote_place place; /* of its first record */
	/* Of the inner node that separates this item from the previous item. */
	struct hash children[2];
};

/* A trie whose items are either records or groups. */
struct level {
	struct item *items; /* Owned. */
	uint32_t count;
	struct treestream tree;
};

struct cached_vote {
	struct hash root;
	uint32_t group_bits;
	enum err state; /* ERR_NOT_READY until all groups are read */
	struct vote_place next;
	struct level groups;
};

struct ballot_paths {
	struct store *store;
	struct cached_vote *votes[BALLOT_PATHS_VOTES]; /* last used first */
	uint32_t count;
	struct level group; /* the group that is being read */
};

/* --- One level of the trie --- */

static uint32_t branch_bit(const struct vote_place *a,
			   const struct vote_place *b)
{
	struct governance_key keys[2];
	uint32_t bit = 0;

	(void)key_difference(&bit, vote_place_key(&keys[0], a),
			     vote_place_key(&keys[1], b));
	return bit;
}

static unsigned side_of(const struct vote_place *place, uint32_t bit)
{
	struct governance_key key;

	return key_bit(vote_place_key(&key, place), bit);
}

static void keep_children(void *context, const struct subtree children[2])
{
	const struct level *l = context;

	for (size_t i = 0; i < 2; i++)
		l->items[children[1].offset].children[i] = children[i].hash;
}

static void level_clear(struct level *l)
{
	free(l->items);
	l->items = NULL;
	l->count = l->tree.depth = 0;
	l->tree.size = 0;
	l->tree.on_node = keep_children;
	l->tree.context = l;
}

static void level_append(struct level *l, const struct vote_place *place)
{
	l->items = mem_grow(l->items, l->count * sizeof(*l->items),
			    (l->count + 1) * sizeof(*l->items));
	l->items[l->count++].place = *place;
}

/* Extend the path to the item at which the search for `wanted` ends. */
static uint32_t level_descend(const struct level *l, struct ballot_path *path,
			      const struct vote_place *wanted)
{
	uint32_t first = 0;
	uint32_t last = l->count - 1;

	while (first < last) {
		const uint32_t bit = branch_bit(&l->items[first].place,
						&l->items[last].place);
		const unsigned side = side_of(wanted, bit);
		uint32_t left = first;
		uint32_t right = last;

		while (left + 1 < right) {
			const uint32_t middle = left + (right - left) / 2;

			if (side_of(&l->items[middle].place, bit))
				right = middle;
			else
				left = middle;
		}
		path->steps[path->proof.size++] = (struct statetree_step){
			(uint16_t)bit, l->items[right].children[!side]};
		if (side)
			first = right;
		else
			last = left;
	}
	return first;
}

/* --- Reading groups --- */

struct scan {
	struct cached_vote *vote;
	struct level *group;
	uint32_t budget; /* of records */
	bool is_paused, is_damaged;
	struct bytes *records; /* Owned; of the group, only for a proof. */
};

static bool ends_group(const struct scan *s, const struct vote_place *place)
{
	const struct item *first = s->group->items;

	return first &&
	       (place->kind != first->place.kind ||
		(place->account ^ first->place.account) >> s->vote->group_bits);
}

static bool add_record(struct scan *s, const struct vote_place *place,
		       struct bytes value)
{
	struct governance_key key;

	level_append(s->group, place);
	s->is_damaged |= !treestream_add(&s->group->tree,
					 vote_place_key(&key, place), value, 1);
	return !s->is_damaged;
}

static void finish_group(struct scan *s)
{
	const struct vote_place *first = &s->group->items[0].place;
	struct level *top = &s->vote->groups;
	struct subtree group = {.size = 1};

	if (top->count > 0)
		group.bit = (uint16_t)branch_bit(
			&top->items[top->count - 1].place, first);
	treestream_root(&s->group->tree, &group.hash);
	level_append(top, first);
	s->is_damaged |= !treestream_add_subtree(&top->tree, &group);
	level_clear(s->group);
}

static bool visit_for_top(void *context, const struct vote_place *place,
			  struct bytes value)
{
	struct scan *s = context;

	if (ends_group(s, place)) {
		finish_group(s);
		s->vote->next = *place;
		s->is_paused = s->budget == 0;
	}
	s->budget -= s->budget > 0;
	return !s->is_paused && add_record(s, place, value);
}

static enum err build(struct ballot_paths *cache, struct cached_vote *v,
		      uint32_t budget)
{
	struct scan s = {.vote = v, .group = &cache->group, .budget = budget};
	struct hash root;

	level_clear(s.group);

	const enum err e =
		ballot_index_each(cache->store, v->next, visit_for_top, &s);

	if (e || s.is_damaged)
		return e ? e : ERR_DATA_DAMAGED;
	if (s.is_paused)
		return ERR_NOT_READY;
	if (s.group->count > 0)
		finish_group(&s);
	treestream_root(&v->groups.tree, &root);
	return hash_equal(&root, &v->root) ? ERR_OK : ERR_DATA_DAMAGED;
}

static bool visit_for_proof(void *context, const struct vote_place *place,
			    struct bytes value)
{
	struct scan *s = context;
	const size_t count = s->group->count;

	if (ends_group(s, place))
		return false;
	s->records = mem_grow(s->records, count * sizeof(value),
			      (count + 1) * sizeof(value));
	s->records[count] =
		(struct bytes){mem_copy(value.data, value.size), value.size};
	return add_record(s, place, value);
}

static void finish_path(struct ballot_path *out, const struct scan *s,
			const struct vote_place *wanted)
{
	struct governance_key key;
	struct hash root;

	treestream_root(&s->group->tree, &root);

	const uint32_t i = level_descend(s->group, out, wanted);
	const struct vote_place *found = &s->group->items[i].place;
	const struct bytes leaf = vote_place_key(&key, found);

	memcpy(out->proof.leaf, leaf.data, leaf.size);
	out->proof.leaf_size = (uint8_t)leaf.size;
	statetree_value_of(&out->proof.value, s->records[i]);
	if (found->kind != wanted->kind || found->account != wanted->account)
		return;
	out->size = s->records[i].size;
	out->record = mem_copy(s->records[i].data, out->size);
}

static enum err prove(struct ballot_paths *cache, struct ballot_path *out,
		      struct cached_vote *v, const struct vote_place *wanted)
{
	struct scan s = {.vote = v, .group = &cache->group};
	const uint32_t group = level_descend(&v->groups, out, wanted);

	level_clear(s.group);

	enum err e =
		ballot_index_each(cache->store, v->groups.items[group].place,
				  visit_for_proof, &s);

	if (!e && (s.is_damaged || !s.records))
		e = ERR_DATA_DAMAGED;
	if (!e)
		finish_path(out, &s, wanted);
	for (uint32_t i = 0; s.records && i < s.group->count; i++)
		free((void *)s.records[i].data);
	free(s.records);
	return e;
}

/* --- The cache --- */

static void evict(struct ballot_paths *cache, uint32_t index)
{
	const uint32_t count = --cache->count;

	free(cache->votes[index]->groups.items);
	free(cache->votes[index]);
	for (uint32_t i = index; i < count; i++)
		cache->votes[i] = cache->votes[i + 1];
}

/* mem_grow reserves less than twice the size. */
#define VOTE_BYTES(groups)                                                     \
	(sizeof(struct cached_vote) + 2 * sizeof(struct item) * (groups))
static_assert(VOTE_BYTES((size_t)2 * GROUPS_MAX) < BALLOT_PATHS_BYTES,
	      "the largest vote must fit into the cache");

static void trim(struct ballot_paths *cache)
{
	size_t bytes = 0;

	for (uint32_t i = 0; i < cache->count; i++)
		bytes += VOTE_BYTES(cache->votes[i]->groups.count);
	while (bytes > BALLOT_PATHS_BYTES) {
		bytes -= VOTE_BYTES(
			cache->votes[cache->count - 1]->groups.count);
		evict(cache, cache->count - 1);
	}
}

/* Returns the index of the new vote. */
static uint32_t add_vote(struct ballot_paths *cache, uint32_t number,
			 const struct closed_vote *vote, uint32_t accounts)
{
	struct cached_vote *v = mem_alloc(sizeof(*v));

	v->root = vote->root;
	v->next = vote_place_first(number);
	v->group_bits = GROUP_BITS_MIN;
	while (accounts > GROUPS_MAX << v->group_bits)
		v->group_bits++;
	level_clear(&v->groups);
	v->state = build(cache, v, FIRST_RECORDS);
	if (cache->count == BALLOT_PATHS_VOTES)
		evict(cache, cache->count - 1);
	cache->votes[cache->count] = v;
	return cache->count++;
}

enum err ballot_paths_prove(struct ballot_paths *cache, struct ballot_path *out,
			    struct vote_place place,
			    const struct closed_vote *vote, uint32_t accounts)
{
	uint32_t i = 0;

	out->proof = (struct statetree_proof){.path = out->steps};
	out->record = NULL;
	out->size = 0;
	while (i < cache->count &&
	       !hash_equal(&cache->votes[i]->root, &vote->root))
		i++;
	if (i == cache->count)
		i = add_vote(cache, place.number, vote, accounts);

	struct cached_vote *v = cache->votes[i];
	const enum err e = v->state ? v->state : prove(cache, out, v, &place);

	for (; i > 0; i--)
		cache->votes[i] = cache->votes[i - 1];
	cache->votes[0] = v;
	/* A read error may be temporary. */
	if (e && e != ERR_NOT_READY)
		evict(cache, 0);
	trim(cache);
	return e;
}

bool ballot_paths_build_some(struct ballot_paths *cache)
{
	for (uint32_t i = 0; i < cache->count; i++) {
		struct cached_vote *v = cache->votes[i];

		if (v->state != ERR_NOT_READY)
			continue;
		v->state = build(cache, v, SLICE_RECORDS);
		trim(cache);
		return false;
	}
	return true;
}

struct ballot_paths *ballot_paths_new(struct store *store)
{
	struct ballot_paths *cache = mem_alloc(sizeof(*cache));

	cache->store = store;
	return cache;
}

void ballot_paths_free(struct ballot_paths *cache)
{
	for (uint32_t i = 0; i < cache->count; i++) {
		free(cache->votes[i]->groups.items);
		free(cache->votes[i]);
	}
	free(cache->group.items);
	free(cache);
}
