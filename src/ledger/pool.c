#include "ledger/pool.h"

#include "base/arena.h"
#include "base/assert.h"

#include <string.h>

#define CHUNK_BYTES 65536u
/* Keep spare chunks, so that a growing object changes size without a system
 * call. */
#define SPARES_MIN 16u
/* The same applies to the copies that a large tree makes between two
 * checkpoints. */
#define SPARES_MAX  128u
#define SPARES_PART 4u

struct pool_chunk {
	struct pool_chunk *next;
	size_t used;
	uint8_t b[];
};

static void free_chunks(struct pool_chunk *c)
{
	while (c) {
		struct pool_chunk *next = c->next;

		mem_unmap(c, CHUNK_BYTES);
		c = next;
	}
}

void pool_fini(struct pool *p)
{
	for (size_t i = 0; i < POOL_PIECE_BYTES_MAX / POOL_GRAIN_BYTES; i++)
		free_chunks(p->chunks[i]);
	free_chunks(p->spares);
	memset(p, 0, sizeof(*p));
}

/* Rounds *size up to that of the list's pieces. */
static struct pool_chunk **list_for(struct pool *p, size_t *size)
{
	size_t index = (*size - 1) / POOL_GRAIN_BYTES;

	assert(*size > 0 && *size <= POOL_PIECE_BYTES_MAX);
	*size = (index + 1) * POOL_GRAIN_BYTES;
	return &p->chunks[index];
}

static void add_chunk(struct pool *p, struct pool_chunk **list)
{
	struct pool_chunk *c = p->spares;

	if (c) {
		p->spares = c->next;
		p->spare_count--;
	} else {
		c = mem_map(CHUNK_BYTES);
	}
	c->next = *list;
	*list = c;
}

static bool has_too_many_spares(const struct pool *p)
{
	return p->spare_count > SPARES_MAX ||
	       (p->spare_count > SPARES_MIN &&
		p->spare_count > p->used / SPARES_PART / CHUNK_BYTES);
}

static void drop_chunk(struct pool *p, struct pool_chunk **list)
{
	struct pool_chunk *c = *list;

	*list = c->next;
	c->next = p->spares;
	p->spares = c;
	p->spare_count++;
	for (; has_too_many_spares(p); p->spare_count--) {
		c = p->spares;
		p->spares = c->next;
		mem_unmap(c, CHUNK_BYTES);
	}
}

void *pool_take(struct pool *p, size_t size)
{
	struct pool_chunk **list = list_for(p, &size);

	if (!*list || sizeof(**list) + (*list)->used + size > CHUNK_BYTES)
		add_chunk(p, list);
	p->used += size;
	(*list)->used += size;
	return (*list)->b + (*list)->used - size;
}

bool pool_give(struct pool *p, void *piece, size_t size)
{
	struct pool_chunk **list = list_for(p, &size);
	const uint8_t *last = (*list)->b + (*list)->used - size;
	bool moves = last != piece;

	if (moves)
		memcpy(piece, last, size);
	p->used -= size;
	(*list)->used -= size;
	if ((*list)->used == 0)
		drop_chunk(p, list);
	return moves;
}
