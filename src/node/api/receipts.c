/* Proofs made from what is stored: receipts, and who validates in an epoch. */
#include "node/state.h"

#include "node/api/receipts.h"
#include "node/api/tx_reads.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "ledger/receipt.h"
#include "node/archive/archive.h"
#include "node/commit/certified_state.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>

/* For the hashes of a block's batches. */
#define RECEIPT_ARENA_BYTES (LIMIT_BLOCK_BATCHES * sizeof(struct hash) + 4096u)

struct making {
	struct node *n;
	struct shelf shelf;
	struct block_cache *cache;
	enum part_effort effort;
	struct missing_parts missing;
	struct receipt receipt;
	struct arena arena;
	const struct stored_block *block;
	uint32_t index; /* among the block's results */
	struct block_header headers[RECEIPT_HEADERS_MAX];
	struct next_record finalization, checkpoint;
	struct loaded_seal *seal;
};

/* A part that is too costly is added to m->missing, and *out is then NULL. */
static enum err get_part(struct making *m, const struct block_part **out,
			 struct part_key key)
{
	const enum err e = block_cache_get(m->cache, out, key, m->effort);

	if (e != ERR_BUSY)
		return e;
	assert(m->missing.count < MISSING_PARTS_MAX);
	m->missing.keys[m->missing.count++] = key;
	*out = NULL;
	return ERR_OK;
}

static enum err add_transaction(struct making *m)
{
	const struct stored_block *b = m->block;
	const struct tx_place place = b->results[m->index].place;
	const struct block_part *part;
	const struct batch *batch;
	enum err e = block_cache_batch_of(m->cache, &batch, b, m->index);

	if (e == ERR_OK)
		e = get_part(m, &part,
			     (struct part_key){PART_BATCH_TREE,
					       b->header.height, place.batch});
	if (e != ERR_OK || !part)
		return e;
	receipt_set_batch(&m->receipt, batch, part->tree, place.index);
	return receipt_set_block(&m->receipt, &m->arena, b->refs, b->ref_count,
				 place.batch);
}

/* Those of the blocks from its own to `last`. */
static enum err add_headers(struct making *m, uint64_t last)
{
	const uint64_t own = m->block->header.height;

	for (uint64_t h = own; h <= last; h++) {
		const struct part_key key = {
			h == own ? PART_BLOCK : PART_HEADER, h, 0};
		const struct block_part *part;
		enum err e;

		if (m->receipt.header_count == RECEIPT_HEADERS_MAX)
			return ERR_NOT_FOUND;
		e = block_cache_get(m->cache, &part, key, PART_ANY_COST);
		if (e != ERR_OK)
			return e;
		m->headers[m->receipt.header_count++] = part->block.header;
	}
	return ERR_OK;
}

/* Behind the last finalization of an epoch is what ended it: headers lead to
 * its last block, and on to the one that is certified. */
static enum err close_with_seal(struct making *m)
{
	const struct epoch_seal *s;
	enum err e = blockstore_load_seal(m->n->store, &m->seal,
					  m->block->header.epoch);

	if (e != ERR_OK)
		return e == ERR_NOT_FOUND ? ERR_NOT_READY : e;
	s = &m->seal->seal;
	e = add_headers(m, s->headers[0].height);
	if (e == ERR_OK &&
	    m->receipt.header_count + s->count - 1 > RECEIPT_HEADERS_MAX)
		e = ERR_NOT_FOUND;
	for (uint32_t i = 1; e == ERR_OK && i < s->count; i++)
		m->headers[m->receipt.header_count++] = s->headers[i];
	m->receipt.certificate = s->certificate;
	return e;
}

static enum err add_finality(struct making *m)
{
	const struct block_header *own = &m->block->header;
	struct reader r;
	enum err e = records_next(m->shelf.store, &m->finalization,
				  key_finalization(own->height));

	m->receipt.headers = m->headers;
	if (e != ERR_OK && e != ERR_NOT_FOUND)
		return e;
	if (e == ERR_NOT_FOUND)
		return close_with_seal(m);
	reader_init(&r, m->finalization.data, m->finalization.size);
	certificate_read(&r, &m->receipt.certificate);
	if (!reader_done(&r))
		return ERR_DATA_DAMAGED;
	return m->receipt.certificate.what.epoch == own->epoch
		       ? add_headers(m, m->finalization.height)
		       : close_with_seal(m);
}

static enum err find_checkpoint(struct making *m, uint64_t height)
{
	struct reader r;
	enum err e = records_next(m->shelf.store, &m->checkpoint,
				  key_checkpoint(height));

	if (e != ERR_OK)
		return e;
	reader_init(&r, m->checkpoint.data, m->checkpoint.size);
	checkpoint_certificate_read(&r, &m->receipt.checkpoint);
	return reader_done(&r) ? ERR_OK : ERR_DATA_DAMAGED;
}

/* An excerpt comes with its outcomes, because it lacks the other blocks. */
static enum err add_excerpt_outcome(struct making *m)
{
	const struct outcome_list *l = m->shelf.outcomes;
	struct hash *tree = mem_take(MERKLE_NODES(l->count) * sizeof(*tree));
	enum err e;

	receipt_outcome_tree(tree, l->list, l->count);
	e = receipt_set_outcome(&m->receipt, m->block->header.height, l->list,
				l->count, tree);
	free(tree);
	return e;
}

static enum err add_stored_outcome(struct making *m, const struct checkpoint *c)
{
	const struct block_part *part;
	const enum err e = get_part(
		m, &part,
		(struct part_key){PART_OUTCOMES, c->height, c->previous});

	if (e != ERR_OK || !part)
		return e;
	return receipt_set_outcome(&m->receipt, m->block->header.height,
				   part->outcomes, part->outcome_count,
				   part->tree);
}

/* The outcome part, when a certificate covers the block already. A node that
 * lacks a certificate of that very span leaves it out. */
static enum err add_outcome(struct making *m)
{
	uint64_t height = m->block->header.height;
	const struct block_part *results;
	const struct checkpoint *c;
	enum err e = find_checkpoint(m, height);

	if (e != ERR_OK)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	c = &m->receipt.checkpoint.checkpoint;
	if (c->previous >= height)
		return ERR_OK;
	e = get_part(m, &results,
		     (struct part_key){PART_RESULTS_TREE, height, 0});
	if (e != ERR_OK)
		return e;
	if (results)
		receipt_set_result(&m->receipt, m->block, results->tree,
				   m->index);
	return m->shelf.outcomes ? add_excerpt_outcome(m)
				 : add_stored_outcome(m, c);
}

static enum err encode(struct making *m, struct admin_bytes *out)
{
	struct writer w;
	const struct admin_genesis *genesis = backend_genesis(m->n);

	m->receipt.genesis_head = genesis->head;
	m->receipt.genesis_accounts = genesis->accounts_hash;
	out->size = receipt_size(&m->receipt);
	out->data = mem_alloc(out->size);
	writer_init(&w, out->data, out->size);
	receipt_write(&w, &m->receipt);
	assert(!w.bad);
	return ERR_OK;
}

static enum err assemble(struct making *m, const struct hash *id,
			 struct admin_bytes *out)
{
	enum err e = block_cache_find_tx(m->cache, &m->block, &m->index, id);

	if (e == ERR_OK)
		e = add_transaction(m);
	if (e == ERR_OK)
		e = add_finality(m);
	if (e == ERR_OK)
		e = add_outcome(m);
	if (e != ERR_OK)
		return e;
	if (m->missing.count == 0)
		return encode(m, out);
	tx_reads_order(m->n, id, &m->missing);
	return ERR_BUSY;
}

static enum err make(struct node *n, const struct hash *id,
		     enum part_effort effort, struct admin_bytes *out)
{
	struct making *m;
	struct shelf shelf;
	enum err e = archive_tx(n, &shelf, id, NULL);

	if (e != ERR_OK)
		return e;
	m = mem_alloc(sizeof(*m));
	m->n = n;
	m->shelf = shelf;
	m->cache = tx_reads_begin(n, shelf.store);
	/* An excerpt would not outlive a job. */
	m->effort = shelf.store == n->store ? effort : PART_ANY_COST;
	arena_init(&m->arena, RECEIPT_ARENA_BYTES);
	e = assemble(m, id, out);
	tx_reads_end(n, m->cache);
	arena_fini(&m->arena);
	free(m->finalization.data);
	free(m->checkpoint.data);
	free(m->seal);
	free(m);
	return e;
}

enum err backend_receipt(void *ctx, const struct hash *id,
			 struct admin_bytes *out)
{
	return make(ctx, id, PART_ANY_COST, out);
}

enum err backend_try_receipt(void *ctx, const struct hash *id,
			     struct admin_bytes *out)
{
	enum part_effort effort;
	const enum err e = tx_reads_effort(ctx, id, &effort);

	return e ? e : make(ctx, id, effort, out);
}

enum err backend_epoch_proof(void *ctx, uint32_t epoch, struct admin_bytes *out)
{
	struct node *n = ctx;
	const struct validator_set *s =
		governance_validators(ledger_governance(n->ledger), epoch);
	struct store_key key;
	struct writer w;
	uint8_t *seal;
	size_t size;
	enum err e;

	if (!s || epoch == 0)
		return ERR_NOT_FOUND;
	key = key_seal(epoch - 1);
	e = blockstore_get(n->store, &key, &seal, &size);
	if (e != ERR_OK)
		return e;
	out->size = epoch_proof_size(s, (struct bytes){seal, size});
	out->data = mem_alloc(out->size);
	writer_init(&w, out->data, out->size);
	epoch_proof_write(&w, s, (struct bytes){seal, size});
	assert(!w.bad);
	free(seal);
	return ERR_OK;
}
