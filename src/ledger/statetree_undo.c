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

struct undo_entry {
	struct bytes key, record;
};

static int compare_entries(const void *left, const void *right)
{
	const struct bytes a = ((const struct undo_entry *)left)->key;
	const struct bytes b = ((const struct undo_entry *)right)->key;
	const int order =
		memcmp(a.data, b.data, a.size < b.size ? a.size : b.size);

	return order ? order : (a.size > b.size) - (a.size < b.size);
}

void undo_merge_begin(struct undo_merge *m, struct bytes list)
{
	struct undo_entry entry;
	struct reader r;

	reader_init(&r, list.data, list.size);
	while (read_entry(&r, &entry.key, &entry.record)) {
		if ((m->count & (m->count - 1)) == 0)
			m->entries = mem_resize(
				m->entries, 2 * (m->count + 1) * sizeof(entry));
		m->entries[m->count++] = entry;
	}
	if (m->count > 1)
		qsort(m->entries, m->count, sizeof(entry), compare_entries);
}

static void emit(struct undo_merge *m, const struct undo_entry *entry)
{
	if (!m->stopped)
		m->stopped = !m->visit(m->context, entry->key, entry->record);
}

static void emit_next_listed(struct undo_merge *m)
{
	const struct undo_entry *entry = &m->entries[m->next++];

	if (entry->record.data)
		emit(m, entry);
}

bool undo_merge_add(void *merge, struct bytes key, struct bytes record)
{
	const struct undo_entry later = {key, record};
	struct undo_merge *m = merge;
	int order = -1;

	while (order < 0 && m->next < m->count) {
		order = compare_entries(&m->entries[m->next], &later);
		if (order <= 0)
			emit_next_listed(m);
	}
	if (order != 0)
		emit(m, &later);
	return !m->stopped;
}

void undo_merge_end(struct undo_merge *m)
{
	while (m->next < m->count)
		emit_next_listed(m);
	free(m->entries);
	m->entries = NULL;
}
