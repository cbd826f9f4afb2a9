#include "node/api/block_cache.h"

#include "base/arena.h"
#include "base/error.h"
#include "crypto/hash.h"
#include "db/blockstore.h"
#include "ledger/batch.h"
#include "ledger/merkle.h"
#include "ledger/receipt.h"
#include "ledger/stored.h"
#include "node/archive/records.h"
#include "proto/codec_tx.h"
#include "storage/store.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <utlist.h>

#define CACHE_BYTES (16U << 20)
#define PARTS_MAX   512U
/* One request's parts stay even if they alone exceed CACHE_BYTES. */
#define PARTS_MIN 8U

#define QUICK_LEAVES	    512U
#define QUICK_OUTCOME_BYTES (32U << 10)

struct entry {
	struct part_key key;
	struct block_part part;
	void *memory[2]; /* Owned; `part` points into it. */
	size_t bytes;
	struct entry *prev, *next;
};

struct block_cache {
	struct store *store;
	const struct hash *genesis;
	struct entry *entries; /* the most recently used first */
	size_t count, bytes;
};

/* --- The list of entries --- */

struct block_cache *block_cache_new(struct store *store,
				    const struct hash *genesis)
{
	struct block_cache *cache = mem_alloc(sizeof(*cache));

	cache->store = store;
	cache->genesis = genesis;
	return cache;
}

static void entry_free(struct entry *entry)
{
	free(entry->memory[0]);
	free(entry->memory[1]);
	free(entry);
}

static void attach(struct block_cache *cache, struct entry *entry)
{
	DL_PREPEND(cache->entries, entry);
	cache->count++;
	cache->bytes += entry->bytes;
}

static struct entry *detach(struct block_cache *cache, struct entry *entry)
{
	DL_DELETE(cache->entries, entry);
	cache->count--;
	cache->bytes -= entry->bytes;
	return entry;
}

static struct entry *find(const struct block_cache *cache, struct part_key key)
{
	struct entry *entry = cache->entries;

	while (entry &&
	       (entry->key.height != key.height ||
		entry->key.kind != key.kind || entry->key.number != key.number))
		entry = entry->next;
	return entry;
}

void block_cache_free(struct block_cache **cache)
{
	while (*cache && (*cache)->entries)
		entry_free(detach(*cache, (*cache)->entries));
	free(*cache);
	*cache = NULL;
}

bool block_cache_has(const struct block_cache *cache, struct part_key key)
{
	return find(cache, key) != NULL;
}

void block_cache_merge(struct block_cache *cache, struct block_cache **from)
{
	while ((*from)->entries) {
		struct entry *entry = detach(*from, (*from)->entries);

		if (find(cache, entry->key))
			entry_free(entry);
		else
			attach(cache, entry);
	}
	block_cache_free(from);
}

void block_cache_trim(struct block_cache *cache)
{
	while (cache->count > PARTS_MAX ||
	       (cache->count > PARTS_MIN && cache->bytes > CACHE_BYTES))
		entry_free(detach(cache, cache->entries->prev));
}

/* --- Building a part --- */

/* Give `piece` to the entry, and return it. */
static void *own(struct entry *entry, void *piece, size_t size)
{
	entry->memory[entry->memory[0] ? 1 : 0] = piece;
	entry->bytes += size;
	return piece;
}

static void *own_copy(struct entry *entry, const void *data, size_t size)
{
	return size ? own(entry, mem_copy(data, size), size) : NULL;
}

static struct hash *own_tree(struct entry *entry, size_t leaves)
{
	const size_t size = MERKLE_NODES(leaves) * sizeof(struct hash);
	struct hash *tree = own(entry, mem_take(size), size);

	entry->part.tree = tree;
	return tree;
}

static enum err get_block(struct block_cache *cache,
			  const struct block_part **out, uint64_t height)
{
	return block_cache_get(cache, out,
			       (struct part_key){PART_BLOCK, height, 0},
			       PART_ANY_COST);
}

/* The lists are copied, because a loaded block reserves memory for the largest
 * number of batches. */
static enum err build_block(struct block_cache *cache, struct entry *entry)
{
	struct stored_block *b = &entry->part.block;
	struct loaded_block loaded;
	const enum err e =
		blockstore_load(cache->store, &loaded, entry->key.height);

	if (e)
		return e;
	*b = loaded.block;
	b->refs = own_copy(entry, b->refs, b->ref_count * sizeof(*b->refs));
	b->results = own_copy(entry, b->results,
			      b->result_count * sizeof(*b->results));
	loaded_block_fini(&loaded);
	return ERR_OK;
}

/* A receipt can need hundreds of headers. Their complete blocks would far
 * exceed CACHE_BYTES before the request ends. */
static enum err build_header(struct block_cache *cache, struct entry *entry)
{
	struct loaded_block loaded;
	const enum err e =
		blockstore_load(cache->store, &loaded, entry->key.height);

	if (e)
		return e;
	entry->part.block.header = loaded.block.header;
	loaded_block_fini(&loaded);
	return ERR_OK;
}

static enum err build_batch(struct block_cache *cache, struct entry *entry)
{
	struct batch *batch = &entry->part.batch;
	const struct block_part *of = NULL;
	struct arena arena;
	uint8_t *raw = NULL;
	size_t size = 0;
	enum err e = get_block(cache, &of, entry->key.height);

	if (e)
		return e;
	if (entry->key.number >= of->block.ref_count)
		return ERR_DATA_DAMAGED;

	const struct store_key key =
		key_batch(&of->block.refs[entry->key.number]);

	e = blockstore_get(cache->store, &key, &raw, &size);
	if (e)
		return e;
	arena_init(&arena, CODEC_BATCH_ARENA_BYTES);
	e = batch_parse(batch, &arena,
			(struct bytes){own(entry, raw, size), size}, NULL);
	if (!e)
		batch->txs = own_copy(entry, batch->txs,
				      batch->count * sizeof(*batch->txs));
	arena_fini(&arena);
	return e;
}

static enum err build_batch_tree(struct block_cache *cache, struct entry *entry,
				 enum part_effort effort)
{
	const struct part_key key = {PART_BATCH, entry->key.height,
				     entry->key.number};
	const struct block_part *of = NULL;
	const enum err e = block_cache_get(cache, &of, key, effort);

	if (e)
		return e;
	if (effort == PART_QUICK && of->batch.count > QUICK_LEAVES)
		return ERR_BUSY;
	return receipt_batch_tree(own_tree(entry, of->batch.count),
				  cache->genesis, &of->batch);
}

static enum err build_results_tree(struct block_cache *cache,
				   struct entry *entry, enum part_effort effort)
{
	const struct block_part *of = NULL;
	const enum err e = get_block(cache, &of, entry->key.height);

	if (e)
		return e;
	if (effort == PART_QUICK && of->block.result_count > QUICK_LEAVES)
		return ERR_BUSY;
	receipt_results_tree(own_tree(entry, of->block.result_count),
			     &of->block);
	return ERR_OK;
}

static enum err build_outcomes(struct block_cache *cache, struct entry *entry,
			       enum part_effort effort)
{
	const struct checkpoint span = {.height = entry->key.height,
					.previous = entry->key.number};
	struct outcome_list found;
	const enum err e = records_outcomes_within(
		cache->store, &found, &span, NULL,
		effort == PART_QUICK ? QUICK_OUTCOME_BYTES : SIZE_MAX);

	entry->part.outcomes =
		own(entry, found.list, found.count * sizeof(*found.list));
	entry->part.outcome_count = found.count;
	if (!e)
		receipt_outcome_tree(own_tree(entry, found.count), found.list,
				     found.count);
	return e == ERR_TOO_LARGE ? ERR_BUSY : e;
}

static enum err build(struct block_cache *cache, struct entry *entry,
		      enum part_effort effort)
{
	switch (entry->key.kind) {
	case PART_BLOCK:
		return build_block(cache, entry);
	case PART_HEADER:
		return build_header(cache, entry);
	case PART_BATCH:
		return build_batch(cache, entry);
	case PART_BATCH_TREE:
		return build_batch_tree(cache, entry, effort);
	case PART_RESULTS_TREE:
		return build_results_tree(cache, entry, effort);
	case PART_OUTCOMES:
		return build_outcomes(cache, entry, effort);
	}
	return ERR_NOT_FOUND;
}

enum err block_cache_get(struct block_cache *cache,
			 const struct block_part **out, struct part_key key,
			 enum part_effort effort)
{
	struct entry *entry = find(cache, key);

	if (entry) {
		detach(cache, entry);
	} else {
		entry = mem_alloc(sizeof(*entry));
		entry->key = key;

		const enum err e = build(cache, entry, effort);

		if (e) {
			entry_free(entry);
			return e;
		}
	}
	attach(cache, entry);
	*out = &entry->part;
	return ERR_OK;
}

/* --- Transactions --- */

enum err block_cache_find_tx(struct block_cache *cache,
			     const struct stored_block **block, uint32_t *index,
			     const struct hash *id)
{
	const struct block_part *part = NULL;
	uint64_t height = 0;
	enum err e = blockstore_find_tx(cache->store, id, &height, index);

	if (!e)
		e = get_block(cache, &part, height);
	if (e)
		return e;
	*block = &part->block;
	/* The index of transactions has only half of each ID. */
	return *index < part->block.result_count &&
			       hash_equal(&part->block.results[*index].id, id)
		       ? ERR_OK
		       : ERR_NOT_FOUND;
}

enum err block_cache_batch_of(struct block_cache *cache,
			      const struct batch **out,
			      const struct stored_block *block, uint32_t index)
{
	const struct tx_place place = block->results[index].place;
	const struct part_key key = {PART_BATCH, block->header.height,
				     place.batch};
	const struct block_part *part = NULL;
	const enum err e = block_cache_get(cache, &part, key, PART_ANY_COST);

	if (e)
		return e;
	*out = &part->batch;
	return place.index < part->batch.count ? ERR_OK : ERR_DATA_DAMAGED;
}
