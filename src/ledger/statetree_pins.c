/* Pinned (read-only, historical) versions of a state tree.
 *
 * When the live tree drops a child, the child is listed with the newest version
 * that contains it. When that version is released, the child passes to the
 * previous version, or is freed if it was created after that version. */
#include "ledger/statetree_parts.h"

#include "base/assert.h"

#include <stdlib.h>

uint32_t statetree_pin(struct statetree *t, struct hash *root)
{
	struct pin *pin = mem_alloc(sizeof(*pin));

	assert(t->cutting.count == 0 && t->version < UINT32_MAX);
	statetree_root(t, root);
	*pin = (struct pin){
		.version = t->version++, .root = t->root, .next = t->pins};
	t->pins = pin;
	return pin->version;
}

void statetree_unpin(struct statetree *t, uint32_t version)
{
	struct pin **at = &t->pins, *pin;

	while (*at && (*at)->version != version)
		at = &(*at)->next;
	pin = *at;
	assert(pin);
	*at = pin->next;
	pin->next = t->unpinned;
	t->unpinned = pin;
}

static struct pin *newest_up_to(const struct statetree *t, uint32_t version)
{
	struct pin *pin = t->pins;

	while (pin && pin->version > version)
		pin = pin->next;
	return pin;
}

static void free_first(struct pin **list)
{
	struct pin *pin = *list;

	*list = pin->next;
	free(pin->retired.list);
	free(pin);
}

bool statetree_sweep_some(struct statetree *t, uint32_t budget)
{
	while (t->unpinned && budget > 0) {
		struct pin *heir = newest_up_to(t, t->unpinned->version);
		struct places *left = &t->unpinned->retired;

		for (; left->count > 0 && budget > 0; budget--) {
			uint32_t ref = left->list[--left->count];

			if (heir && born_of(t, ref) <= heir->version)
				places_push(&heir->retired, ref);
			else
				statetree_free_child(t, ref);
		}
		if (left->count == 0)
			free_first(&t->unpinned);
	}
	return !t->unpinned;
}

void statetree_free_pins(struct statetree *t)
{
	while (t->pins)
		free_first(&t->pins);
	while (t->unpinned)
		free_first(&t->unpinned);
}

enum err statetree_prove_pinned(const struct statetree *t,
				struct statetree_proof *out,
				struct arena *arena, uint32_t version,
				struct bytes key)
{
	const struct pin *pin = newest_up_to(t, version);

	assert(pin && pin->version == version);
	return statetree_prove_under(t, out, arena, pin->root, key);
}

/* ---- What changed ---- */

struct comparison {
	const struct statetree *tree;
	statetree_change *visit;
	void *context;
};

/* Live leaves give the new or changed records, and retired leaves the deleted
 * ones. */
static bool compare_leaves(const struct comparison *c, uint32_t ref, bool live)
{
	const struct statetree *t = c->tree;
	struct leaf list[LEAVES_MAX];
	struct leaves_keys keys;
	uint32_t count = leaves_list(*leaves_at(t, ref), list, &keys);

	for (uint32_t i = 0; i < count; i++) {
		const struct bytes key = list[i].key;
		struct statetree_value before, now;
		bool was = statetree_get_under(t, &before, t->pins->root, key);
		bool is = statetree_get(t, &now, key);

		if (is != live ||
		    (is && was && statetree_value_equal(&before, &now)))
			continue;
		if (!c->visit(c->context, key, was ? &before : NULL))
			return false;
	}
	return true;
}

static bool compare_live(const struct comparison *c, uint32_t ref)
{
	if (ref == REF_NONE || is_shared(c->tree, ref))
		return true;
	if (is_leaves(ref))
		return compare_leaves(c, ref, true);
	return compare_live(c, c->tree->nodes[ref].child[0]) &&
	       compare_live(c, c->tree->nodes[ref].child[1]);
}

bool statetree_each_change(const struct statetree *t, statetree_change *visit,
			   void *context)
{
	const struct comparison c = {t, visit, context};

	assert(t->pins && t->pins->version + 1 == t->version);
	if (t->detached_version == t->version || !compare_live(&c, t->root))
		return false;
	for (uint32_t i = 0; i < t->pins->retired.count; i++) {
		uint32_t ref = t->pins->retired.list[i];

		if (is_leaves(ref) && !compare_leaves(&c, ref, false))
			return false;
	}
	return true;
}
