/* The node's block cache, and the worker jobs that fill it with the parts that
 * are too costly to build on the event loop. */
#ifndef BCAI_NODE_API_TX_READS_H
#define BCAI_NODE_API_TX_READS_H

#include "base/error.h"
#include "crypto/hash.h"
#include "node/api/block_cache.h"
#include "storage/store.h"

#include <stdbool.h>
#include <stddef.h>

struct node;

/* The costly parts of one receipt: the trees of its batch, of its block's
 * results and of its checkpoint's outcomes. */
#define MISSING_PARTS_MAX 3U

struct missing_parts {
	struct part_key keys[MISSING_PARTS_MAX];
	size_t count;
};

/* Return the cache for one request to `store`, which is the node's store or an
 * excerpt from a peer. Call tx_reads_end() before the next request. */
struct block_cache *tx_reads_begin(struct node *n, struct store *store);
void tx_reads_end(struct node *n, struct block_cache *cache);

/* Have a worker build the parts for the transaction `id`, and then retry the
 * deferred calls. Call this only if tx_reads_effort() gave PART_QUICK. */
void tx_reads_order(struct node *n, const struct hash *id,
		    const struct missing_parts *missing);
/* Decide how a request for `id` proceeds. ERR_BUSY while its parts are on
 * order. *effort is PART_ANY_COST if the request must not order them: it has
 * done so before, or the queue is full. */
enum err tx_reads_effort(struct node *n, const struct hash *id,
			 enum part_effort *effort) MUST_USE;

/* Call this after the workers have stopped. */
void tx_reads_close(struct node *n);

#endif
