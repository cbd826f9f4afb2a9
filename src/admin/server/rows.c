#include "admin/server/rows.h"

#include "base/arena.h"
#include "base/assert.h"

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#define UNIT_BYTES  16u
#define PIECE_BYTES 256u /* larger ones are few */
#define CLASSES	    (PIECE_BYTES / UNIT_BYTES)
#define SLAB_BYTES  (64u << 10)
#define SLABS	    256u /* 16 MiB, of which pages never used cost nothing */

struct piece {
	struct piece *next;
};

static _Alignas(UNIT_BYTES) uint8_t room[SLABS][SLAB_BYTES];
static uint8_t class_of[SLABS];
static uint32_t slabs;
static struct piece *spare[CLASSES];
static _Thread_local bool wanted;
static bool installed;

static bool is_ours(const void *p)
{
	uintptr_t at = (uintptr_t)p, from = (uintptr_t)room;

	return at >= from && at < from + sizeof(room);
}

static void cut_slab(uint8_t class)
{
	size_t size = (class + 1u) * UNIT_BYTES;
	uint8_t *slab;

	if (slabs == SLABS)
		return;
	class_of[slabs] = class;
	slab = room[slabs++];
	for (size_t at = SLAB_BYTES / size * size; at > 0; at -= size) {
		struct piece *p = (struct piece *)(void *)(slab + at - size);

		p->next = spare[class];
		spare[class] = p;
	}
}

static void *take(size_t size)
{
	struct piece *p;
	uint8_t class;

	if (!wanted || size == 0 || size > PIECE_BYTES)
		return mem_take(size);
	class = (uint8_t)((size - 1) / UNIT_BYTES);
	if (!spare[class])
		cut_slab(class);
	p = spare[class];
	if (!p)
		return mem_take(size);
	spare[class] = p->next;
	return p;
}

static void give_back(void *old)
{
	struct piece *p = old;
	uint8_t class;

	if (!is_ours(old)) {
		free(old);
		return;
	}
	class = class_of[((uintptr_t)old - (uintptr_t)room) / SLAB_BYTES];
	p->next = spare[class];
	spare[class] = p;
}

void rows_begin(void)
{
	assert(!wanted);
	/* Other threads may be at work: theirs comes from malloc() before and
	 * after, and either function frees it. */
	if (!installed)
		json_set_alloc_funcs(take, give_back);
	installed = wanted = true;
}

void rows_end(void)
{
	assert(wanted);
	wanted = false;
}
