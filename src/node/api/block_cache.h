/* A bounded cache of stored blocks in decoded form, and of their Merkle trees.
 *
 * Requests for one transaction would otherwise decode or hash its whole block.
 * Every part is derived from finalised records alone, so none becomes stale.
 * A cache belongs to one thread at a time. */
#ifndef BCAI_NODE_API_BLOCK_CACHE_H
#define BCAI_NODE_API_BLOCK_CACHE_H

#include "base/error.h"
#include "crypto/hash.h"
#include "ledger/batch.h"
#include "ledger/receipt.h"
#include "ledger/stored.h"
#include "storage/store.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct part_key {
	enum part_kind {
		PART_BLOCK,
		PART_HEADER,	 /* only `block.header` is set */
		PART_BATCH,	 /* `number` is its index in the block */
		PART_BATCH_TREE, /* likewise */
		PART_RESULTS_TREE,
		PART_OUTCOMES, /* `number` is the previous checkpoint */
	} kind;
	uint64_t height; /* of the block or the checkpoint */
	uint64_t number;
};

/* Only the fields of the part's kind are set. */
struct block_part {
	struct stored_block block;
	struct batch batch;
	const struct hash *tree; /* of a batch, of results or of `outcomes` */
	const struct receipt_outcome *outcomes;
	size_t outcome_count;
};

/* PART_QUICK gives ERR_BUSY instead of hashing for more than about 1 ms. */
enum part_effort { PART_QUICK, PART_ANY_COST };

struct block_cache;

/* Borrows both arguments. */
struct block_cache *block_cache_new(struct store *store,
				    const struct hash *genesis);
/* Free *cache, which may be NULL, and set it to NULL. */
void block_cache_free(struct block_cache **cache);

/* Find or build a part. It is valid until block_cache_trim(). Errors: those of
 * blockstore_load() and batch_parse(), and ERR_BUSY. */
enum err block_cache_get(struct block_cache *cache,
			 const struct block_part **out, struct part_key key,
			 enum part_effort effort) MUST_USE;
bool block_cache_has(const struct block_cache *cache, struct part_key key);
/* Move the parts of *from, a cache of the same store, and free that cache. */
void block_cache_merge(struct block_cache *cache, struct block_cache **from);
/* Drop the least recently used parts until the cache is within its bounds. */
void block_cache_trim(struct block_cache *cache);

/* Find a finalised transaction: *block is its block, and *index the index of
 * its result. Errors: ERR_NOT_FOUND and those of block_cache_get(). */
enum err block_cache_find_tx(struct block_cache *cache,
			     const struct stored_block **block, uint32_t *index,
			     const struct hash *id) MUST_USE;
/* Find the batch of that result. The result's place is within it. */
enum err block_cache_batch_of(struct block_cache *cache,
			      const struct batch **out,
			      const struct stored_block *block,
			      uint32_t index) MUST_USE;

#endif
