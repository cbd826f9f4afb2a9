#include "node/archive/block_range.h"

#include "base/assert.h"
#include "base/protocol.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>

/* Readers walk the events of a block in one turn of the loop. */
#define EVENTS_OF_A_BLOCK  4096u
#define EVENTS_OF_A_RESULT 4u

struct checking {
	struct block_range *x;
	const struct block_range_trust *trust;
	struct err_text *text;
	struct reader r;
	struct store_batch records; /* not in x->store yet */
	struct arena block_arena, arena;
	struct checkpoint checkpoint;
	size_t outcome; /* the first that is not below the block in hand */
	const struct stored_block *block;
	bool txs_fit;
	struct block_header header; /* the last one read, */
	struct hash digest;
	bool final;   /* and whether it has a finalization */
	uint32_t run; /* headers up to it since the finalization before */
};

static enum err wrong(struct checking *c, const char *what)
{
	return err_set(c->text, ERR_CHECK_FAILED, "%s", what);
}

static void keep(struct checking *c, struct store_key key, struct bytes value)
{
	const struct store_batch *list = &c->records;
	enum err e;

	if (value.size > 0)
		blockstore_put(&c->records, &key, value.data, value.size);
	e = store_write(c->x->store, &list, 1, false, NULL);
	assert(e == ERR_OK);
	store_batch_clear(&c->records);
}

/* --- The checkpoint --- */

static enum err take_certificate(struct checking *c, struct bytes raw)
{
	struct checkpoint_certificate k;
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	checkpoint_certificate_read(&r, &k);
	if (!reader_done(&r) ||
	    checkpoint_certificate_verify(&k, &c->trust->of_checkpoint,
					  &c->trust->genesis, c->trust->verify,
					  NULL))
		return wrong(c, "a checkpoint without a valid certificate");
	c->checkpoint = k.checkpoint;
	c->x->certified = true;
	keep(c, key_checkpoint(k.checkpoint.height), raw);
	return ERR_OK;
}

static enum err take_outcomes(struct checking *c)
{
	struct bytes raw = read_blob(&c->r, ARCHIVE_DOCUMENT_BYTES);
	struct outcome_list *o = &c->x->outcomes;
	struct merkle tree;
	struct hash hash;

	if (raw.size == 0)
		return ERR_OK;
	o->count = read_u32(&c->r);
	if (o->count > reader_left(&c->r) / BLOCK_RANGE_OUTCOME_BYTES)
		return wrong(c, "an outcome count that exceeds the size of the "
				"response");
	if (take_certificate(c, raw))
		return ERR_CHECK_FAILED;
	o->list = mem_alloc((o->count + 1) * sizeof(*o->list));
	merkle_init(&tree);
	for (size_t i = 0; i < o->count; i++) {
		o->list[i].height = read_u64(&c->r);
		read_copy(&c->r, o->list[i].results_root.b, HASH_BYTES);
		outcome_leaf(&hash, o->list[i].height,
			     &o->list[i].results_root);
		merkle_add(&tree, &hash);
	}
	merkle_root(&hash, &tree);
	return hash_equal(&hash, &c->checkpoint.outcome_root)
		       ? ERR_OK
		       : wrong(c, "results that do not match their checkpoint");
}

static bool results_are_certified(struct checking *c,
				  const struct stored_block *b)
{
	const struct outcome_list *o = &c->x->outcomes;
	const uint64_t height = b->header.height;
	struct hash root;

	if (height <= c->checkpoint.previous || height > c->checkpoint.height)
		return false;
	while (c->outcome < o->count && o->list[c->outcome].height < height)
		c->outcome++;
	if (c->outcome == o->count || o->list[c->outcome].height != height)
		return b->result_count == 0;
	stored_results_root(&root, b);
	return hash_equal(&root, &o->list[c->outcome].results_root);
}

/* --- Headers, and what makes them final --- */

static enum err follow(struct checking *c, const struct block_header *h)
{
	if (h->height != c->header.height + 1 ||
	    h->epoch != c->trust->of_blocks.epoch ||
	    (h->height != c->x->first && !hash_equal(&h->parent, &c->digest)))
		return wrong(c,
			     "a block that does not follow the previous block");
	c->run = c->final ? 1 : c->run + 1;
	c->header = *h;
	block_digest(&c->digest, &c->trust->genesis, h);
	return ERR_OK;
}

static enum err take_finalization(struct checking *c)
{
	struct bytes raw = read_blob(&c->r, ARCHIVE_DOCUMENT_BYTES);
	struct certificate f;
	struct reader r;

	c->final = raw.size > 0;
	reader_init(&r, raw.data, raw.size);
	certificate_read(&r, &f);
	if (c->final &&
	    (!reader_done(&r) || f.what.kind != VOTE_FINALIZE ||
	     f.what.view != c->header.view ||
	     !hash_equal(&f.what.digest, &c->digest) ||
	     certificate_verify(&f, &c->trust->of_blocks, &c->trust->genesis,
				c->trust->verify, NULL)))
		return wrong(c, "a block with an invalid finalization");
	keep(c, key_finalization(c->header.height), raw);
	return ERR_OK;
}

static enum err take_header(struct checking *c)
{
	uint8_t raw[1 + BLOCK_HEADER_BYTES + 4 + 4];
	struct stored_block b = {0};
	struct writer w;

	block_header_read(&c->r, &b.header);
	writer_init(&w, raw, sizeof(raw));
	stored_block_write(&w, &b);
	assert(!w.bad);
	keep(c, key_block(b.header.height), (struct bytes){raw, w.size});
	return follow(c, &b.header);
}

/* Blocks after the last block of an epoch are finalized too, but are not part
 * of the chain. They name the same next validator set, so only the epoch's seal
 * distinguishes them from the real last block. */
static enum err check_end(struct checking *c)
{
	struct loaded_seal *l;
	struct hash last;
	enum err e;

	if (!block_seals(&c->header))
		return c->final ? ERR_OK
				: wrong(c, "a block without finalization");
	e = blockstore_load_seal(c->trust->seals, &l, c->header.epoch);
	if (e)
		return e;
	block_digest(&last, &c->trust->genesis, &l->seal.headers[0]);
	if (!c->final)
		c->run += l->seal.count - 1;
	free(l);
	return hash_equal(&last, &c->digest)
		       ? ERR_OK
		       : wrong(c, "a block that is not the last of its "
				  "consensus epoch");
}

/* --- What is in a block --- */

static enum err take_batch(struct checking *c, const struct batch_ref *ref)
{
	struct bytes raw = read_blob(&c->r, ARCHIVE_DOCUMENT_BYTES);
	struct batch batch;
	struct hash digest;

	arena_reset(&c->arena);
	if (batch_parse(&batch, &c->arena, raw, NULL) ||
	    batch_digest(&digest, &c->trust->genesis, &batch, NULL) ||
	    !hash_equal(&digest, &ref->digest))
		return wrong(
			c, "a transaction batch that its block does not list");
	keep(c, key_batch(ref), raw);
	return ERR_OK;
}

static void take_tx(void *context, uint32_t index, struct bytes raw)
{
	struct checking *c = context;
	const struct ledger_result *r = &c->block->results[index];
	const bool in_order = index == 0 ||
			      r[-1].place.batch < r->place.batch ||
			      r[-1].place.index < r->place.index;
	struct tx tx;

	arena_reset(&c->arena);
	c->txs_fit =
		c->txs_fit && in_order &&
		!codec_tx_decode_as(&tx, &c->arena, &c->trust->genesis, raw,
				    protocol_version_supported(), NULL) &&
		hash_equal(&tx.id, &r->id) && tx.nonce == r->nonce;
	if (!c->txs_fit)
		return;
	c->x->signers[c->x->signer_count++] = (struct block_range_signer){
		c->header.height, r->account, *tx_payer(&tx)};
	blockstore_put_tx(&c->records, &r->id, c->header.height, index);
}

static enum err take_txs(struct checking *c, const struct stored_block *b)
{
	struct block_range *x = c->x;
	size_t next = 0;
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < b->ref_count; i++)
		if (records_batch_counts(b, &next, i))
			e = take_batch(c, &b->refs[i]);
	if (e)
		return e;
	x->signers = mem_grow(x->signers, x->signer_count * sizeof(*x->signers),
			      (x->signer_count + b->result_count + 1) *
				      sizeof(*x->signers));
	c->block = b;
	c->txs_fit = next == b->result_count;
	e = blockstore_each_tx(x->store, b, take_tx, c);
	c->block = NULL;
	return e || !c->txs_fit
		       ? wrong(c,
			       "a result that does not match its transaction")
		       : ERR_OK;
}

static enum err take_events(struct checking *c, size_t results)
{
	struct stored_event *list;
	size_t count;

	keep(c, key_events(c->header.height),
	     read_blob(&c->r, ARCHIVE_DOCUMENT_BYTES));
	if (blockstore_get_events(c->x->store, c->header.height, &list, &count))
		return wrong(c, "events that cannot be read");
	if (count > EVENTS_OF_A_BLOCK + results * EVENTS_OF_A_RESULT)
		c->x->many_events = true;
	free(list);
	return ERR_OK;
}

static enum err take_block(struct checking *c)
{
	struct bytes raw = read_blob(&c->r, ARCHIVE_DOCUMENT_BYTES);
	struct stored_block b;
	struct hash root;

	arena_reset(&c->block_arena);
	if (stored_block_read(&b, &c->block_arena, raw, NULL))
		return wrong(c, "a block that cannot be read");
	payload_root(&root, b.refs, b.ref_count);
	if (!hash_equal(&root, &b.header.payload))
		return wrong(c, "transaction batches that do not match the "
				"block header");
	if (c->x->certified && !results_are_certified(c, &b))
		return wrong(c, "results that do not match their checkpoint");
	if (follow(c, &b.header) || take_events(c, b.result_count) ||
	    take_txs(c, &b))
		return ERR_CHECK_FAILED;
	keep(c, key_block(b.header.height), raw);
	c->x->last = b.header.height;
	return ERR_OK;
}

static enum err take_entry(struct checking *c, const struct archive_question *q)
{
	const uint64_t blocks = c->x->last + 1 - c->x->first;
	const uint64_t headers = c->header.height - c->x->last;
	const uint8_t kind = read_u8(&c->r);
	enum err e;

	if (kind == EXCERPT_BLOCK && headers == 0 && blocks < q->count)
		e = take_block(c);
	else if (kind == EXCERPT_HEADER && blocks > 0 && !c->final &&
		 headers < BLOCK_RANGE_HEADERS_MAX)
		e = take_header(c);
	else
		e = wrong(c, "data that was not requested");
	return e ? e : take_finalization(c);
}

/* --- The whole --- */

void block_range_epochs(uint32_t *of_blocks, uint32_t *of_checkpoint,
			struct bytes raw)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	*of_blocks = read_u32(&r);
	*of_checkpoint = read_u32(&r) > 0 ? read_u32(&r) : *of_blocks;
}

enum err block_range_check(struct block_range *out,
			   const struct block_range_trust *trust,
			   const struct archive_question *q, struct bytes raw,
			   struct err_text *text)
{
	struct checking c = {.x = out, .trust = trust, .text = text};
	size_t bytes = 0;
	enum err e;

	*out = (struct block_range){.store = store_new_memory(),
				    .first = q->height,
				    .last = q->height - 1};
	c.header.height = out->last;
	store_batch_init(&c.records);
	arena_init(&c.block_arena, 4 * raw.size + 65536);
	arena_init(&c.arena, (size_t)CODEC_BATCH_ARENA_BYTES);
	reader_init(&c.r, raw.data, raw.size);
	e = read_u32(&c.r) == trust->of_blocks.epoch
		    ? take_outcomes(&c)
		    : wrong(&c, "blocks of a different consensus epoch");
	/* A reader that has turned bad gives no kind of entry. */
	while (!e && !reader_done(&c.r))
		e = take_entry(&c, q);
	if (!e)
		e = check_end(&c);
	out->far_from_final = c.run > RECEIPT_HEADERS_MAX;
	if (!e)
		e = records_witness(out->store, &out->witness, &bytes,
				    out->first, out->last + 1 - out->first);
	arena_fini(&c.arena);
	arena_fini(&c.block_arena);
	store_batch_fini(&c.records);
	return e;
}

enum err block_range_check_checkpoint(struct block_range *out,
				      const struct block_range_trust *trust,
				      struct bytes raw, struct err_text *text)
{
	struct checking c = {.x = out, .trust = trust, .text = text};
	enum err e;

	*out = (struct block_range){.store = store_new_memory()};
	store_batch_init(&c.records);
	e = take_certificate(&c, raw);
	store_batch_fini(&c.records);
	out->first = c.checkpoint.previous + 1;
	out->last = c.checkpoint.height;
	return e;
}

void block_range_fini(struct block_range *x)
{
	store_close(&x->store);
	free(x->outcomes.list);
	free(x->signers);
	memset(x, 0, sizeof(*x));
}
