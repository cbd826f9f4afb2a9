/* Proofs made from what is stored: receipts, and who validates in an epoch. */
#include "node/state.h"

#include "node/api/receipts.h"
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

/* Room for the lists of hashes of one batch and one block. */
#define RECEIPT_ARENA_BYTES (64u * 1024u * 1024u)

/* Those who have just voted all ask under the same few checkpoints. */
#define SPANS_KEPT 4u

struct receipt_spans {
	struct outcome_list kept[SPANS_KEPT];
	struct hash *trees[SPANS_KEPT]; /* Owned; one of each. */
	unsigned next;			/* to be replaced */
};

struct making {
	struct node *n;
	struct shelf shelf;
	struct receipt receipt;
	struct arena arena;
	struct loaded_block block;
	uint32_t index; /* among the block's results */
	struct block_header headers[RECEIPT_HEADERS_MAX];
	const struct hash *outcome_tree; /* NULL: none is kept */
	uint8_t *batch_raw;
	struct next_record finalization, checkpoint;
	struct loaded_seal *seal;
};

static enum err add_transaction(struct making *m)
{
	const struct tx_place place = m->block.block.results[m->index].place;
	const struct batch_ref *ref;
	struct store_key key;
	struct batch batch;
	size_t size;
	enum err e;

	if (place.batch >= m->block.block.ref_count)
		return ERR_DATA_DAMAGED;
	ref = &m->block.block.refs[place.batch];
	key = key_batch(ref);
	e = blockstore_get(m->shelf.store, &key, &m->batch_raw, &size);
	if (e == ERR_OK)
		e = batch_parse(&batch, &m->arena,
				(struct bytes){m->batch_raw, size}, NULL);
	if (e == ERR_OK)
		e = receipt_set_batch(&m->receipt, &m->arena,
				      &m->n->genesis_hash, &batch, place.index);
	if (e == ERR_OK)
		e = receipt_set_block(&m->receipt, &m->arena,
				      m->block.block.refs,
				      m->block.block.ref_count, place.batch);
	return e;
}

/* Those of the blocks from its own to `last`. */
static enum err add_headers(struct making *m, uint64_t last)
{
	for (uint64_t h = m->block.block.header.height; h <= last; h++) {
		struct loaded_block b;
		enum err e;

		if (m->receipt.header_count == RECEIPT_HEADERS_MAX)
			return ERR_NOT_FOUND;
		e = blockstore_load(m->shelf.store, &b, h);
		if (e != ERR_OK)
			return e;
		m->headers[m->receipt.header_count++] = b.block.header;
		loaded_block_fini(&b);
	}
	return ERR_OK;
}

/* Behind the last finalization of an epoch is what ended it: headers lead to
 * its last block, and on to the one that is certified. */
static enum err close_with_seal(struct making *m)
{
	const struct epoch_seal *s;
	enum err e = blockstore_load_seal(m->n->store, &m->seal,
					  m->block.block.header.epoch);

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
	const struct block_header *own = &m->block.block.header;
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

static enum err find_outcomes(struct making *m, const struct outcome_list **out,
			      const struct checkpoint *c)
{
	struct receipt_spans *spans = m->n->receipt_spans;
	struct outcome_list *span;
	unsigned at;
	enum err e;

	if (!spans)
		spans = m->n->receipt_spans = mem_alloc(sizeof(*spans));
	for (unsigned i = 0; i < SPANS_KEPT; i++) {
		*out = &spans->kept[i];
		m->outcome_tree = spans->trees[i];
		if (spans->kept[i].height == c->height)
			return ERR_OK;
	}
	at = spans->next++ % SPANS_KEPT;
	*out = span = &spans->kept[at];
	free(span->list);
	e = records_outcomes(m->shelf.store, span, c, NULL);
	if (e) {
		span->height = 0;
		return e;
	}
	m->outcome_tree = spans->trees[at] =
		mem_resize(spans->trees[at],
			   MERKLE_NODES(span->count) * sizeof(struct hash));
	receipt_outcome_tree(spans->trees[at], span->list, span->count);
	return ERR_OK;
}

void receipts_close(struct node *n)
{
	for (unsigned i = 0; n->receipt_spans && i < SPANS_KEPT; i++) {
		free(n->receipt_spans->kept[i].list);
		free(n->receipt_spans->trees[i]);
	}
	free(n->receipt_spans);
	n->receipt_spans = NULL;
}

/* The outcome part, when a certificate covers the block already. A node that
 * lacks a certificate of that very span leaves it out. */
static enum err add_outcome(struct making *m)
{
	uint64_t height = m->block.block.header.height;
	const struct outcome_list *outcomes = m->shelf.outcomes;
	const struct checkpoint *c;
	enum err e = find_checkpoint(m, height);

	if (e != ERR_OK)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	c = &m->receipt.checkpoint.checkpoint;
	if (c->previous >= height)
		return ERR_OK;
	if (!outcomes)
		e = find_outcomes(m, &outcomes, c);
	if (e == ERR_OK)
		e = receipt_set_outcome(&m->receipt, &m->arena,
					&m->block.block.results[m->index].id,
					&m->block.block, outcomes->list,
					outcomes->count, m->outcome_tree);
	return e;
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

enum err backend_receipt(void *ctx, const struct hash *id,
			 struct admin_bytes *out)
{
	struct making *m;
	uint64_t height;
	uint32_t index;
	struct node *n = ctx;
	struct shelf shelf;
	enum err e = archive_tx(n, &shelf, id, NULL);

	if (e == ERR_OK)
		e = blockstore_find_tx(shelf.store, id, &height, &index);
	if (e != ERR_OK)
		return e;
	m = mem_alloc(sizeof(*m));
	m->n = n;
	m->index = index;
	m->shelf = shelf;
	e = blockstore_load(shelf.store, &m->block, height);
	if (e != ERR_OK) {
		free(m);
		return e;
	}
	arena_init(&m->arena, RECEIPT_ARENA_BYTES);
	e = index < m->block.block.result_count &&
			    hash_equal(&m->block.block.results[index].id, id)
		    ? add_transaction(m)
		    : ERR_NOT_FOUND;
	if (e == ERR_OK)
		e = add_finality(m);
	if (e == ERR_OK)
		e = add_outcome(m);
	if (e == ERR_OK)
		e = encode(m, out);
	loaded_block_fini(&m->block);
	arena_fini(&m->arena);
	free(m->batch_raw);
	free(m->finalization.data);
	free(m->checkpoint.data);
	free(m->seal);
	free(m);
	return e;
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
