/* Compacting allocator for the millions of small objects in a state tree.
 *
 * Objects of one size are stored contiguously, so freed memory returns to the
 * system immediately and incrementally. With malloc, the ballots of open votes
 * would keep nearly every page in use. In exchange, freeing an object moves
 * another object. */
#ifndef BCAI_LEDGER_POOL_H
#define BCAI_LEDGER_POOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define POOL_PIECE_BYTES_MAX 640u
#define POOL_GRAIN_BYTES     8u /* sizes are rounded up to it; the alignment */

struct pool_chunk;

/* All zeros is an empty one. */
struct pool {
	/* Owned. A list for each size; all but its first chunk are full. */
	struct pool_chunk *chunks[POOL_PIECE_BYTES_MAX / POOL_GRAIN_BYTES];
	struct pool_chunk *spares; /* Owned; empty ones. */
	uint32_t spare_count;
	size_t used; /* bytes in pieces */
};

void pool_fini(struct pool *p);
/* Never NULL; not cleared. */
void *pool_take(struct pool *p, size_t size);
/* Free an object that was allocated with this size. Returns true if another
 * object has moved to its address; the caller must then update the pointers to
 * the moved object. */
bool pool_give(struct pool *p, void *piece, size_t size);

#endif
