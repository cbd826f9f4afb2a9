#include "ledger/treestream.h"

#include "ledger/leaves.h"

#include <string.h>

static void join_last_two(struct treestream *t)
{
	struct subtree *pair = &t->open[t->depth - 2];

	if (t->on_node)
		t->on_node(t->context, pair);
	hash_node(&pair[0].hash, pair[1].bit, &pair[0].hash, &pair[1].hash);
	pair[0].size += pair[1].size;
	t->depth--;
}

bool treestream_add_subtree(struct treestream *t, const struct subtree *next)
{
	if (next->bit >= STATETREE_DEPTH_MAX)
		return false;
	/* Nodes that branch at later bits are lower in the tree, and are now
	 * complete. */
	while (t->depth > 1 && t->open[t->depth - 1].bit > next->bit)
		join_last_two(t);
	if (t->depth > 1 && t->open[t->depth - 1].bit == next->bit)
		return false;
	t->open[t->depth] = *next;
	t->open[t->depth++].offset = t->size;
	t->size += next->size;
	return true;
}

bool treestream_add(struct treestream *t, struct bytes key, struct bytes record,
		    uint64_t size)
{
	const struct bytes last = {t->last, t->last_size};
	struct subtree leaf = {.size = size};
	struct statetree_value value;
	uint32_t bit = 0;

	if (key.size == 0 || key.size > STATETREE_KEY_BYTES)
		return false;
	if (t->depth > 0 &&
	    (!key_difference(&bit, last, key) || !key_bit(key, bit)))
		return false;
	memcpy(t->last, key.data, key.size);
	t->last_size = key.size;
	statetree_value_of(&value, record);
	hash_leaf(&leaf.hash, &(struct leaf){key, {value.b, value.size}});
	leaf.bit = (uint16_t)bit;
	return treestream_add_subtree(t, &leaf);
}

void treestream_root(struct treestream *t, struct hash *out)
{
	while (t->depth > 1)
		join_last_two(t);
	if (t->depth == 0)
		hash_plain(out, NULL, 0);
	else
		*out = t->open[0].hash;
}
