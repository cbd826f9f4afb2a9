#include "governance/records/runs.h"

#include "base/arena.h"

#include <stdlib.h>
#include <string.h>

void runs_fini(struct runs *r)
{
	for (uint32_t i = r->taken; i < r->count; i++)
		free(r->list[i].list);
	free(r->list);
	memset(r, 0, sizeof(*r));
}

void *runs_add(struct runs *r, uint32_t number, size_t piece)
{
	struct run *run = r->count > 0 ? &r->list[r->count - 1] : NULL;

	if (!run || run->number != number) {
		r->list = mem_grow(r->list, r->count * sizeof(*run),
				   (r->count + 1) * sizeof(*run));
		run = &r->list[r->count++];
		*run = (struct run){.number = number};
	}
	if (run->count == run->capacity) {
		run->capacity = run->capacity ? 2 * run->capacity : 16;
		run->list = mem_resize(run->list, run->capacity * piece);
	}
	return (uint8_t *)run->list + run->count++ * piece;
}

struct run runs_take(struct runs *r, uint32_t number)
{
	if (runs_left(r) == 0 || r->list[r->taken].number != number)
		return (struct run){.number = number};
	return r->list[r->taken++];
}

uint32_t runs_left(const struct runs *r)
{
	return r->count - r->taken;
}
