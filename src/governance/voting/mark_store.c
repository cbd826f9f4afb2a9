#include "governance/voting/mark_store.h"

#include "base/arena.h"
#include "base/assert.h"
#include "governance/voting/marks.h"

#include <stdlib.h>

#define SIZE_BITS   12U
#define OFFSET_BITS 40U
#define MASK(bits)  ((UINT64_C(1) << (bits)) - 1)

_Static_assert(2 * MARKS_BYTES_MAX <= MASK(SIZE_BITS), "a capacity fits");
_Static_assert(4 * MARKS_BYTES_MAX * (uint64_t)LIMIT_ACCOUNTS <=
		       MASK(OFFSET_BITS),
	       "an offset fits");

struct slot {
	struct power own;
	uint64_t offset : OFFSET_BITS; /* in the pool */
	uint64_t size : SIZE_BITS;
	uint64_t capacity : SIZE_BITS;
};

struct mark_store {
	struct slot *slots; /* Owned. */
	size_t count;
	uint8_t *pool; /* Owned. */
	size_t pool_size;
};

void mark_store_free(struct mark_store **store)
{
	struct mark_store *s = *store;

	if (!s)
		return;
	mem_release(s->slots, s->count * sizeof(*s->slots));
	mem_release(s->pool, s->pool_size);
	free(s);
	*store = NULL;
}

static struct slot *reserve_slot(struct mark_store *s, size_t position)
{
	if (position >= s->count) {
		s->slots = mem_grow(s->slots, s->count * sizeof(*s->slots),
				    (position + 1) * sizeof(*s->slots));
		while (s->count <= position)
			s->slots[s->count++] = (struct slot){0};
	}
	return &s->slots[position];
}

/* The old space is not reused. The capacity at least doubles, so all earlier
 * space of a slot is less than its current space. */
static void enlarge(struct mark_store *s, struct slot *slot, size_t size)
{
	const size_t doubled = 2 * (size_t)slot->capacity;
	const size_t capacity = size > doubled ? size : doubled;

	s->pool = mem_grow(s->pool, s->pool_size, s->pool_size + capacity);
	slot->offset = s->pool_size & MASK(OFFSET_BITS);
	slot->capacity = capacity & MASK(SIZE_BITS);
	s->pool_size += capacity;
}

void mark_store_set(struct mark_store **store, uint32_t position,
		    struct bytes marks, const struct power *own)
{
	struct mark_store *s = *store;
	struct slot *slot;

	assert(marks.size <= MARKS_BYTES_MAX);
	if (marks.size == 0) {
		if (s && position < s->count)
			s->slots[position].size = 0;
		return;
	}
	if (!s)
		s = *store = mem_alloc(sizeof(*s));
	slot = reserve_slot(s, position);
	if (marks.size > slot->capacity)
		enlarge(s, slot, marks.size);
	memcpy(s->pool + slot->offset, marks.data, marks.size);
	slot->size = marks.size & MASK(SIZE_BITS);
	slot->own = *own;
}

struct bytes mark_store_get(const struct mark_store *store, uint32_t position)
{
	if (!store || position >= store->count)
		return (struct bytes){NULL, 0};
	return (struct bytes){store->pool + store->slots[position].offset,
			      store->slots[position].size};
}

struct power mark_store_power(const struct mark_store *store, uint32_t position)
{
	assert(mark_store_get(store, position).size > 0);
	return store->slots[position].own;
}

size_t mark_store_bytes(const struct mark_store *store)
{
	return store ? store->pool_size : 0;
}
