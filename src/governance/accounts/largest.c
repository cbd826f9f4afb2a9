#include "governance/accounts/largest.h"

#include "base/arena.h"
#include "base/assert.h"

#include <stdlib.h>
#include <string.h>

void largest_init(struct largest *l,
		  uint64_t (*value_of)(const void *context, uint32_t account),
		  const void *context)
{
	memset(l, 0, sizeof(*l));
	l->value_of = value_of;
	l->context = context;
}

void largest_fini(struct largest *l)
{
	free(l->heap);
	free(l->place);
	memset(l, 0, sizeof(*l));
}

static void put(struct largest *l, uint32_t at, uint32_t account)
{
	l->heap[at] = account;
	l->place[account] = at;
}

static struct largest_item item_of(const struct largest *l, uint32_t account)
{
	return (struct largest_item){
		.value = l->value_of(l->context, account),
		.tie = l->tie_of ? l->tie_of(l->context, account) : account};
}

/* The order is total, so it does not depend on when the node started. */
static bool precedes(struct largest_item a, struct largest_item b)
{
	return a.value != b.value ? a.value > b.value : a.tie < b.tie;
}

static void sink(struct largest *l, uint32_t at, uint32_t account)
{
	const struct largest_item item = item_of(l, account);
	uint32_t child;

	while ((child = 2 * at + 1) < l->count) {
		struct largest_item first = item_of(l, l->heap[child]);

		if (child + 1 < l->count) {
			const struct largest_item other =
				item_of(l, l->heap[child + 1]);

			if (precedes(other, first)) {
				first = other;
				child++;
			}
		}
		if (!precedes(first, item))
			break;
		put(l, at, l->heap[child]);
		at = child;
	}
	put(l, at, account);
}

/* Find the account's place, starting from the free one at `at`. */
static void settle(struct largest *l, uint32_t at, uint32_t account)
{
	const struct largest_item item = item_of(l, account);

	while (at > 0) {
		uint32_t parent = l->heap[(at - 1) / 2];

		if (!precedes(item, item_of(l, parent)))
			break;
		put(l, at, parent);
		at = (at - 1) / 2;
	}
	sink(l, at, account);
}

void largest_add(struct largest *l)
{
	uint32_t account = l->count;

	if (l->count == l->capacity) {
		l->capacity = l->capacity ? 2 * l->capacity : 64;
		l->heap = mem_resize(l->heap, l->capacity * sizeof(*l->heap));
		l->place =
			mem_resize(l->place, l->capacity * sizeof(*l->place));
	}
	l->count++;
	settle(l, account, account);
}

void largest_changed(struct largest *l, uint32_t account)
{
	assert(account < l->count);
	settle(l, l->place[account], account);
}

/* ---- Reading ---- */

static void push(struct largest_walk *w, uint32_t at)
{
	const struct largest *l = w->l;
	struct largest_item item;
	uint32_t i = w->count;

	if (at >= l->count)
		return;
	assert(i < sizeof(w->front) / sizeof(w->front[0]));
	item = item_of(l, l->heap[at]);
	item.at = at;
	w->count++;
	for (; i > 0 && precedes(item, w->front[(i - 1) / 2]); i = (i - 1) / 2)
		w->front[i] = w->front[(i - 1) / 2];
	w->front[i] = item;
}

static uint32_t pop(struct largest_walk *w)
{
	uint32_t first = w->front[0].at, i = 0, child;
	struct largest_item item = w->front[--w->count];

	while ((child = 2 * i + 1) < w->count) {
		if (child + 1 < w->count &&
		    precedes(w->front[child + 1], w->front[child]))
			child++;
		if (!precedes(w->front[child], item))
			break;
		w->front[i] = w->front[child];
		i = child;
	}
	w->front[i] = item;
	return first;
}

void largest_begin(struct largest_walk *w, struct largest *l)
{
	for (uint32_t at = l->count / 2; l->has_new_ties && at-- > 0;)
		sink(l, at, l->heap[at]);
	l->has_new_ties = false;
	w->l = l;
	w->count = 0;
	w->read = 0;
	push(w, 0);
}

/* Each one read makes way for the two below it: the front grows by one. */
bool largest_next(struct largest_walk *w, uint32_t *account)
{
	uint32_t at;

	if (w->count == 0 || w->read == LARGEST_READ_MAX)
		return false;
	at = pop(w);
	*account = w->l->heap[at];
	w->read++;
	push(w, 2 * at + 1);
	push(w, 2 * at + 2);
	return true;
}
