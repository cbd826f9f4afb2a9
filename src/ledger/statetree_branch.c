#include "ledger/statetree_branch.h"

#include "base/assert.h"
#include "ledger/statetree_parts.h"

bool statetree_detach_some(struct statetree *t, struct statetree_branch *out,
			   struct hash *root, uint32_t *budget)
{
	if (!statetree_hash_cutting(t, budget))
		return false;
	*root = t->cutting.root;
	*out = (struct statetree_branch){.has_records = true,
					 .top = t->cutting.left[0],
					 .version = t->version};
	t->cutting.count = 0;
	t->detached_version = t->version;
	return true;
}

void statetree_discount(struct statetree *t, uint32_t count, uint64_t checksum)
{
	t->count -= count;
	t->checksum -= checksum;
}

bool statetree_branch_get(const struct statetree *t,
			  const struct statetree_branch *b,
			  struct statetree_value *out, struct bytes key)
{
	return b->has_records && statetree_get_under(t, out, b->top, key);
}

static void begin_traversal(struct statetree_branch *b)
{
	b->left[0] = b->top;
	b->count = 1;
}

static uint32_t next_child(const struct statetree *t,
			   struct statetree_branch *b)
{
	const uint32_t ref = b->left[--b->count];

	if (!is_leaves(ref)) {
		b->left[b->count++] = t->nodes[ref].child[1];
		b->left[b->count++] = t->nodes[ref].child[0];
	}
	return ref;
}

static void visit_leaves(const struct leaves *l, statetree_leaf *visit,
			 void *context)
{
	struct leaf list[LEAVES_MAX];
	struct leaves_keys keys;
	const uint32_t count = leaves_list(l, list, &keys);

	for (uint32_t i = 0; i < count; i++)
		visit(context, list[i].key, list[i].value);
}

bool statetree_branch_visit_some(const struct statetree *t,
				 struct statetree_branch *b, uint32_t budget,
				 statetree_leaf *visit, void *context)
{
	if (b->has_records && b->count == 0)
		begin_traversal(b);
	for (; b->count > 0 && budget > 0; budget--) {
		const uint32_t ref = next_child(t, b);

		if (is_leaves(ref))
			visit_leaves(*leaves_at(t, ref), visit, context);
	}
	return b->count == 0;
}

bool statetree_branch_is_pinned(const struct statetree *t,
				const struct statetree_branch *b)
{
	for (const struct pin *pin = t->pins; pin; pin = pin->next)
		if (pin->version < b->version)
			return true;
	return false;
}

bool statetree_branch_free_some(struct statetree *t, struct statetree_branch *b,
				uint32_t budget)
{
	assert(!statetree_branch_is_pinned(t, b));
	if (b->has_records)
		begin_traversal(b);
	b->has_records = false;
	for (; b->count > 0 && budget > 0; budget--)
		statetree_free_child(t, next_child(t, b));
	return b->count == 0;
}
