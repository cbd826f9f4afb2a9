#include "ledger/statetree_undo.h"

#include "base/assert.h"

#include <stdlib.h>
#include <string.h>

void undo_write(struct writer *w, struct bytes key, struct bytes record)
{
	write_u8(w, (uint8_t)key.size);
	write_bytes(w, key.data, key.size);
	write_u8(w, record.data != NULL);
	if (record.data)
		write_blob(w, record.data, record.size);
}

static bool read_entry(struct reader *r, struct bytes *key,
		       struct bytes *record)
{
	if (r->bad || reader_left(r) == 0)
		return false;
	key->size = read_u8(r);
	key->data = read_lend(r, key->size);
	*record =
		read_u8(r) ? read_blob(r, UINT32_MAX) : (struct bytes){NULL, 0};
	return !r->bad;
}

struct bytes undo_find(struct bytes list, struct bytes key)
{
	struct bytes listed, record;
	struct reader r;

	reader_init(&r, list.data, list.size);
	while (read_entry(&r, &listed, &record)) {
		if (listed.size == key.size &&
		    memcmp(listed.data, key.data, key.size) == 0)
			return record;
	}
	return (struct bytes){NULL, 0};
}

struct change {
	struct bytes key;
	bool present;
	struct statetree_value value;
};

/* Make the change, and turn it into the one that takes it back. */
static bool exchange(struct statetree *t, struct change *c)
{
	struct change back = {.key = c->key};
	uint32_t budget = UINT32_MAX;
	struct hash leaf;

	back.present = statetree_get(t, &back.value, c->key);
	if (c->present && statetree_put_value(t, c->key, &c->value))
		return false;
	if (!c->present && back.present && statetree_cut(t, c->key))
		statetree_drop_some(t, &leaf, &budget);
	*c = back;
	return true;
}

bool undo_pin(struct statetree *t, uint32_t *version, struct hash *root,
	      struct bytes list)
{
	struct change *made = NULL, next;
	struct bytes record;
	struct reader r;
	size_t count = 0;

	reader_init(&r, list.data, list.size);
	while (read_entry(&r, &next.key, &record)) {
		next.present = record.data != NULL;
		statetree_value_of(&next.value, record);
		if ((count & (count - 1)) == 0) /* Full at each power of two. */
			made = mem_resize(made, 2 * (count + 1) * sizeof(next));
		if (exchange(t, &next))
			made[count++] = next;
		else
			r.bad = true;
	}
	if (!r.bad)
		*version = statetree_pin(t, root);
	while (count > 0) {
		bool is_back = exchange(t, &made[--count]);

		assert(is_back);
	}
	free(made);
	return !r.bad;
}
