#include "chain/block_set.h"

#include <string.h>

static void insert(struct block_set *set, unsigned at, struct block_range r)
{
	memmove(&set->range[at + 1], &set->range[at],
		(set->count++ - at) * sizeof(r));
	set->range[at] = r;
}

static void erase(struct block_set *set, unsigned at)
{
	memmove(&set->range[at], &set->range[at + 1],
		(--set->count - at) * sizeof(set->range[0]));
}

static uint64_t distance_after(const struct block_set *set, unsigned at)
{
	return set->range[at + 1].from - set->range[at].to;
}

/* Join adjacent ranges, and the closest ranges if there are too many. */
static void normalise(struct block_set *set)
{
	while (set->count > 1) {
		unsigned closest = 0;

		for (unsigned i = 1; i + 1 < set->count; i++)
			if (distance_after(set, i) <
			    distance_after(set, closest))
				closest = i;
		if (distance_after(set, closest) > 1 &&
		    set->count <= BLOCK_SET_RANGES)
			return;
		set->range[closest].to = set->range[closest + 1].to;
		erase(set, closest + 1);
	}
}

/* Adds at most one range. */
static void cut(struct block_set *set, struct block_range blocks)
{
	for (unsigned i = set->count; i-- > 0;) {
		const struct block_range r = set->range[i];

		if (r.to < blocks.from || r.from > blocks.to)
			continue;
		erase(set, i);
		if (r.to > blocks.to)
			insert(set, i,
			       (struct block_range){blocks.to + 1, r.to});
		if (r.from < blocks.from)
			insert(set, i,
			       (struct block_range){r.from, blocks.from - 1});
	}
}

void block_set_add(struct block_set *set, struct block_range blocks)
{
	unsigned at = 0;

	if (blocks.from > blocks.to)
		return;
	for (unsigned i = 0; i < set->count; i++)
		if (set->range[i].from <= blocks.from &&
		    set->range[i].to >= blocks.to)
			return;
	cut(set, blocks);
	while (at < set->count && set->range[at].to < blocks.from)
		at++;
	insert(set, at, blocks);
	normalise(set);
}

void block_set_remove(struct block_set *set, struct block_range blocks)
{
	if (blocks.from > blocks.to)
		return;
	cut(set, blocks);
	normalise(set);
}

bool block_set_overlaps(const struct block_set *set, struct block_range blocks)
{
	for (unsigned i = 0; i < set->count; i++)
		if (set->range[i].from <= blocks.to &&
		    set->range[i].to >= blocks.from)
			return blocks.from <= blocks.to;
	return false;
}

uint64_t block_set_size(const struct block_set *set, uint64_t first)
{
	uint64_t size = 0;

	for (unsigned i = 0; i < set->count; i++) {
		const struct block_range r = set->range[i];

		if (r.to >= first)
			size += r.to - (r.from > first ? r.from : first) + 1;
	}
	return size;
}
