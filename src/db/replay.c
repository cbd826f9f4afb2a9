#include "db/replay.h"

#include "base/protocol.h"
#include "db/tx_verdict.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdlib.h>

/* One pass over the batches of a block. */
struct pass {
	struct block_replay *replay;
	const struct stored_block *block;
	bool applies;
	struct err_text *text;
};

static void drop_record(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

static const struct ledger_sink NOWHERE = {.put = drop_record};

struct ledger_block ledger_block_from_header(const struct block_header *header,
					     const struct hash *digest)
{
	return (struct ledger_block){
		.height = header->height,
		.view = header->view,
		.epoch = header->epoch,
		.time_ms = header->time_ms,
		.digest = *digest,
		.proposer = header->proposer,
		.seals = block_seals(header),
		.follows_gap = hash_equal(&header->evidence, &BLOCK_GAP_MARK),
	};
}

void block_replay_init(struct block_replay *r, struct store *store,
		       const struct genesis *genesis)
{
	*r = (struct block_replay){.store = store};
	genesis_hash(&r->genesis, genesis);
	arena_init(&r->batch_arena, CODEC_BATCH_ARENA_BYTES);
	arena_init(&r->tx_arena, CODEC_TX_ARENA_BYTES);
}

void block_replay_fini(struct block_replay *r)
{
	arena_fini(&r->batch_arena);
	arena_fini(&r->tx_arena);
	ledger_free(&r->ledger);
}

enum err block_replay_from_genesis(struct block_replay *r,
				   const struct genesis *genesis,
				   struct err_text *text)
{
	return ledger_new(&r->ledger, genesis, &NOWHERE, text);
}

static enum err damaged(const struct pass *p, const char *what)
{
	return err_set(p->text, ERR_DATA_DAMAGED, "block %" PRIu64 ": %s",
		       p->block->header.height, what);
}

/* No node applies such a transaction, so the store must be damaged. */
static enum err undecodable(const struct pass *p, struct bytes raw)
{
	struct tx_verdict verdict;

	tx_verify(&verdict, &p->replay->tx_arena, &p->replay->genesis, raw);
	tx_verdict_describe(&verdict, p->block->header.height, p->text);
	return ERR_DATA_DAMAGED;
}

static enum err visit_batch(const struct pass *p, uint32_t number,
			    struct bytes raw)
{
	struct block_replay *r = p->replay;
	struct batch batch;
	struct hash digest;

	arena_reset(&r->batch_arena);
	if (batch_parse(&batch, &r->batch_arena, raw, NULL) ||
	    batch_digest(&digest, &r->genesis, &batch, NULL) ||
	    !hash_equal(&digest, &p->block->refs[number].digest))
		return damaged(p,
			       "a transaction batch does not match its digest");
	for (uint32_t i = 0; r->on_tx && i < batch.count; i++)
		r->on_tx(r->context, batch.txs[i]);
	for (uint32_t i = 0; p->applies && i < batch.count; i++) {
		const struct tx_place place = {.batch = number, .index = i};
		struct tx tx;

		arena_reset(&r->tx_arena);
		if (codec_tx_decode_as(&tx, &r->tx_arena, &r->genesis,
				       batch.txs[i],
				       protocol_version_supported(), NULL))
			return undecodable(p, batch.txs[i]);
		/* An error means that it is skipped. SPEC ledger 3.2. */
		if (ledger_apply_tx(r->ledger, NULL, &tx, place, NULL))
			continue;
	}
	return ERR_OK;
}

static enum err visit_batches(const struct pass *p)
{
	const struct stored_block *b = p->block;
	struct hash root = {{0}};
	enum err e = ERR_OK;

	if (b->ref_count > 0)
		payload_root(&root, b->refs, b->ref_count);
	if (!hash_equal(&root, &b->header.payload))
		return damaged(
			p, "its transaction batches do not match its header");
	for (uint32_t i = 0; !e && i < b->ref_count; i++) {
		const struct store_key key = key_batch(&b->refs[i]);
		uint8_t *raw = NULL;
		size_t size;

		e = blockstore_get(p->replay->store, &key, &raw, &size);
		if (e == ERR_NOT_FOUND)
			e = damaged(p, "a transaction batch is missing");
		else if (!e)
			e = visit_batch(p, i, (struct bytes){raw, size});
		free(raw);
	}
	return e;
}

enum err block_replay_apply(struct block_replay *r,
			    const struct stored_block *b, struct err_text *text)
{
	const struct pass p = {r, b, .applies = true, .text = text};
	struct ledger_block block;
	struct hash digest;
	enum err e;

	block_digest(&digest, &r->genesis, &b->header);
	block = ledger_block_from_header(&b->header, &digest);
	if (!hash_equal(&b->header.parent,
			&ledger_last_block(r->ledger)->digest) ||
	    ledger_block_check(r->ledger, &block, NULL))
		return damaged(
			&p,
			"it is not a valid successor of the previous block");
	ledger_block_begin(r->ledger, &block);
	e = visit_batches(&p);
	ledger_block_end(r->ledger, &r->update, &NOWHERE);
	return e;
}

enum err block_replay_check_batches(struct block_replay *r,
				    const struct stored_block *b,
				    struct err_text *text)
{
	const struct pass p = {r, b, .applies = false, .text = text};

	return visit_batches(&p);
}
