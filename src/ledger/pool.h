/* Memory for the millions of small pieces of a state tree. Pieces of one size
 * stand side by side without gaps, so what is freed goes back to the system at
 * once and bit by bit. With malloc, ballots of votes that are still open would
 * keep nearly every page in use. The price: freeing a piece moves another. */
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
/* Free a piece that was taken with this size. True when another piece has moved
 * to its address: whatever points to that one must be corrected. */
bool pool_give(struct pool *p, void *piece, size_t size);

#endif
