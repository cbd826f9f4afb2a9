/* Index of the times at which members joined. It is derived from the account
 * records, and answers how many members are new. */
#include "base/arena.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

void joins_add(struct member_register *r, uint64_t time_ms)
{
	if (r->join_count == r->join_room) {
		r->join_room = 2 * r->join_room + 64;
		r->joins =
			mem_resize(r->joins, r->join_room * sizeof(*r->joins));
	}
	r->joins[r->join_count++] = time_ms;
}

static int compare_times(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

void joins_sort(struct member_register *r)
{
	if (r->join_count > 0)
		qsort(r->joins, r->join_count, sizeof(*r->joins),
		      compare_times);
}

uint32_t joins_since(const struct member_register *r, uint64_t time_ms)
{
	uint32_t low = 0, high = r->join_count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (r->joins[middle] < time_ms)
			low = middle + 1;
		else
			high = middle;
	}
	return r->join_count - low;
}

void joins_remove(struct member_register *r, uint64_t time_ms)
{
	const uint32_t at = r->join_count - joins_since(r, time_ms);

	assert(at < r->join_count && r->joins[at] == time_ms);
	r->join_count--;
	memmove(&r->joins[at], &r->joins[at + 1],
		(r->join_count - at) * sizeof(*r->joins));
}
