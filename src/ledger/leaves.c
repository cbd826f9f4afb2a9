#include "ledger/leaves.h"

#include "base/assert.h"
#include "crypto/checksum.h"

#include <string.h>

/* First bytes of what is hashed without a key. */
#define LEAF_PREFIX 0
#define NODE_PREFIX 1

_Static_assert(sizeof(struct leaves) + LEAVES_MAX * (2u + STATETREE_KEY_BYTES +
						     HASH_BYTES) <=
		       POOL_PIECE_BYTES_MAX,
	       "the size of a few leaves fits");

static uint8_t *put(uint8_t *to, struct bytes what)
{
	if (what.size > 0)
		memcpy(to, what.data, what.size);
	return to + what.size;
}

static uint32_t leaf_size(const struct leaf *leaf)
{
	return (uint32_t)(2 + leaf->key.size + leaf->value.size);
}

static uint8_t *put_leaf(uint8_t *to, const struct leaf *leaf)
{
	to[0] = (uint8_t)leaf->key.size;
	to[1] = (uint8_t)leaf->value.size;
	return put(put(to + 2, leaf->key), leaf->value);
}

static struct leaf leaf_at(const uint8_t *from)
{
	return (struct leaf){.key = {from + 2, from[0]},
			     .value = {from + 2 + from[0], from[1]}};
}

static struct bytes rest_of(struct bytes key, uint32_t shared)
{
	return (struct bytes){key.data + shared, key.size - shared};
}

struct leaves *leaves_make(struct pool *pool, const struct leaf *list,
			   uint32_t count)
{
	uint32_t bit, shared, size;
	struct leaves *l;
	uint8_t *to;

	assert(count >= 1 && count <= LEAVES_MAX);
	shared = key_difference(&bit, list[0].key, list[count - 1].key)
			 ? bit / 8
			 : (uint32_t)list[0].key.size - 1;
	size = shared;
	for (uint32_t i = 0; i < count; i++)
		size += leaf_size(&list[i]) - shared;
	l = pool_take(pool, sizeof(*l) + size);
	*l = (struct leaves){.size = (uint16_t)size,
			     .count = (uint8_t)count,
			     .shared = shared & 127u,
			     .dirty = true};
	to = put(l->b, (struct bytes){list[0].key.data, shared});
	for (uint32_t i = 0; i < count; i++)
		to = put_leaf(to, &(struct leaf){rest_of(list[i].key, shared),
						 list[i].value});
	return l;
}

bool leaves_free(struct pool *pool, struct leaves *l)
{
	return pool_give(pool, l, sizeof(*l) + l->size);
}

uint32_t leaves_list(const struct leaves *l, struct leaf list[LEAVES_MAX],
		     struct leaves_keys *keys)
{
	const struct bytes shared = {l->b, l->shared};
	const uint8_t *from = l->b + shared.size;

	for (uint32_t i = 0; i < l->count; i++) {
		const struct leaf kept = leaf_at(from);

		put(put(keys->b[i], shared), kept.key);
		list[i] = (struct leaf){
			{keys->b[i], shared.size + kept.key.size}, kept.value};
		from += leaf_size(&kept);
	}
	return l->count;
}

uint32_t leaves_list_with(const struct leaves *l,
			  struct leaf list[LEAVES_MAX + 1u],
			  struct leaves_keys *keys,
			  const struct leaves_place *place,
			  const struct leaf *leaf)
{
	uint32_t count = leaves_list(l, list, keys);

	memmove(list + place->index + 1, list + place->index,
		(count - place->index) * sizeof(*list));
	list[place->index] = *leaf;
	return count + 1;
}

static int compare(struct bytes a, struct bytes b)
{
	size_t least = a.size < b.size ? a.size : b.size;

	/* Mostly one byte decides, and a call would cost more. */
	for (size_t i = 0; i < least; i++) {
		if (a.data[i] != b.data[i])
			return a.data[i] - b.data[i];
	}
	return (int)a.size - (int)b.size;
}

static bool is_apart(uint32_t *bit, struct bytes key, const struct leaf *leaf)
{
	uint32_t differ;

	if (!key_difference(&differ, key, leaf->key))
		return false;
	if (*bit < differ)
		*bit = differ;
	return true;
}

/* Key and bit are counted from behind the shared bytes. */
static bool find_rest(const struct leaves *l, struct leaves_place *out,
		      struct bytes key)
{
	struct leaf before = {0};
	struct leaf here;
	int order = 1;

	out->offset = l->shared;
	for (; out->index < l->count; out->index++) {
		here = leaf_at(l->b + out->offset);
		order = compare(here.key, key);
		if (order >= 0)
			break;
		before = here;
		out->offset += leaf_size(&here);
	}
	if (order == 0)
		out->size = leaf_size(&here);
	return order == 0 ||
	       ((out->index == 0 || is_apart(&out->bit, key, &before)) &&
		(out->index == l->count || is_apart(&out->bit, key, &here)));
}

bool leaves_find(const struct leaves *l, struct leaves_place *out,
		 struct bytes key)
{
	const uint32_t shared = l->shared;

	memset(out, 0, sizeof(*out));
	if (key_difference(&out->bit, key, (struct bytes){l->b, shared})) {
		out->index = key_bit(key, out->bit) ? l->count : 0;
		return true;
	}
	if (key.size <= shared || !find_rest(l, out, rest_of(key, shared)))
		return false;
	out->bit += shared * 8;
	return true;
}

struct bytes leaves_value(const struct leaves *l,
			  const struct leaves_place *place)
{
	return leaf_at(l->b + place->offset).value;
}

static struct leaves *put_rest(struct pool *pool, struct leaves *l,
			       const struct leaves_place *place,
			       const struct leaf *leaf)
{
	const struct leaf kept = {rest_of(leaf->key, l->shared), leaf->value};
	uint32_t size = l->size - place->size + leaf_size(&kept);
	uint32_t behind = l->size - place->offset - place->size;
	struct leaves *x = l;

	if (size != l->size) {
		x = pool_take(pool, sizeof(*x) + size);
		memcpy(x, l, sizeof(*x) + place->offset);
		memcpy(x->b + size - behind, l->b + l->size - behind, behind);
		x->size = (uint16_t)size;
		x->count = (uint8_t)(x->count + (place->size == 0));
	}
	put_leaf(x->b + place->offset, &kept);
	x->dirty = true;
	return x;
}

struct leaves *leaves_put(struct pool *pool, struct leaves *l,
			  const struct leaves_place *place,
			  const struct leaf *leaf)
{
	struct leaf list[LEAVES_MAX + 1u];
	struct leaves_keys keys;

	if (place->offset >= l->shared)
		return put_rest(pool, l, place, leaf);
	return leaves_make(pool, list,
			   leaves_list_with(l, list, &keys, place, leaf));
}

bool key_difference(uint32_t *bit, struct bytes a, struct bytes b)
{
	size_t least = a.size < b.size ? a.size : b.size;
	size_t i = 0;

	while (i + sizeof(uint32_t) <= least &&
	       memcmp(a.data + i, b.data + i, sizeof(uint32_t)) == 0)
		i += sizeof(uint32_t);
	while (i < least && a.data[i] == b.data[i])
		i++;
	if (i == least)
		return false;
	*bit = (uint32_t)i * 8 +
	       (uint32_t)__builtin_clz((unsigned int)(a.data[i] ^ b.data[i])) -
	       24;
	return true;
}

uint32_t leaves_split(const struct leaf *list, uint32_t count, uint32_t *bit)
{
	uint32_t left = 1;
	bool differ = key_difference(bit, list[0].key, list[count - 1].key);

	assert(differ);
	while (!key_bit(list[left].key, *bit))
		left++;
	return left;
}

uint64_t leaf_checksum(const struct leaf *leaf)
{
	uint8_t input[2 + STATETREE_KEY_BYTES + HASH_BYTES];

	return checksum_bytes(input, (size_t)(put_leaf(input, leaf) - input));
}

void hash_leaf(struct hash *out, const struct leaf *leaf)
{
	uint8_t input[2 + STATETREE_KEY_BYTES + HASH_BYTES];
	uint8_t *end = input + 2;

	input[0] = LEAF_PREFIX;
	input[1] = (uint8_t)leaf->key.size;
	end = put(put(end, leaf->key), leaf->value);
	hash_plain(out, input, (size_t)(end - input));
}

void hash_node(struct hash *out, uint32_t bit, const struct hash *left,
	       const struct hash *right)
{
	uint8_t input[3 + 2 * HASH_BYTES];

	input[0] = NODE_PREFIX;
	input[1] = (uint8_t)(bit >> 8);
	input[2] = (uint8_t)bit;
	memcpy(input + 3, left->b, HASH_BYTES);
	memcpy(input + 3 + HASH_BYTES, right->b, HASH_BYTES);
	hash_plain(out, input, sizeof(input));
}

void hash_leaves(struct hash *out, const struct leaf *list, uint32_t count)
{
	struct hash side[2];
	uint32_t left;
	uint32_t bit;

	if (count == 1) {
		hash_leaf(out, list);
		return;
	}
	left = leaves_split(list, count, &bit);
	hash_leaves(&side[0], list, left);
	hash_leaves(&side[1], list + left, count - left);
	hash_node(out, bit, &side[0], &side[1]);
}
