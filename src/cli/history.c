#include "cli/history.h"

#include "base/arena.h"
#include "consensus/certificate.h"
#include "ledger/epochs.h"
#include "node/blockstore.h"
#include "node/stored_state.h"
#include "node/upgrade.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct history {
	struct store *store;
	struct hash genesis;
	struct electorate voters; /* of the last block's epoch */
	bool sealed;		  /* that block ended it */
	struct ledger *ledger;
	struct ledger_update update;
	struct arena batch_arena, tx_arena;
	struct hash last; /* digest of the block before */
	uint64_t height;
	struct history_summary *sum;
	struct err_text *text;
	enum err error; /* of a visit */
};

static enum err damaged(const struct history *h, const char *what)
{
	return err_set(h->text, ERR_DATA_DAMAGED, "block %" PRIu64 ": %s",
		       h->height, what);
}

static void drop_record(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

static const struct ledger_sink NOWHERE = {.put = drop_record};

/* --- A block --- */

static enum err apply_batch(struct history *h, const struct batch_ref *ref,
			    uint32_t number, struct bytes raw)
{
	struct batch batch;
	struct hash digest;
	enum err e;

	arena_reset(&h->batch_arena);
	e = batch_parse(&batch, &h->batch_arena, raw, h->text);
	if (e == ERR_OK)
		e = batch_digest(&digest, &h->genesis, &batch, h->text);
	if (e != ERR_OK || !hash_equal(&digest, &ref->digest))
		return damaged(h, "a batch is not the one it names");
	for (uint32_t i = 0; i < batch.count; i++) {
		const struct tx_place place = {.batch = number, .index = i};
		struct tx tx;

		arena_reset(&h->tx_arena);
		if (codec_tx_decode_as(&tx, &h->tx_arena, &h->genesis,
				       batch.txs[i], upgrade_spoken(), NULL))
			return damaged(h, "a transaction cannot be decoded");
		/* Without effect and trace: somebody else's batch had it. */
		if (ledger_apply_tx(h->ledger, NULL, &tx, place, NULL))
			continue;
	}
	return ERR_OK;
}

static enum err apply_batches(struct history *h, const struct stored_block *b)
{
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < b->ref_count; i++) {
		struct store_key key = key_batch(&b->refs[i]);
		uint8_t *raw = NULL;
		size_t size;

		e = blockstore_get(h->store, &key, &raw, &size);
		if (e == ERR_NOT_FOUND)
			e = damaged(h, "a batch is missing");
		if (!e)
			e = apply_batch(h, &b->refs[i], i,
					(struct bytes){raw, size});
		free(raw);
	}
	return e;
}

static enum err check_header(struct history *h, const struct stored_block *b)
{
	const struct block_header *header = &b->header;
	const struct ledger_block *before = ledger_last_block(h->ledger);
	struct hash root = {{0}};

	if (header->height != h->height ||
	    !hash_equal(&header->parent, &h->last) ||
	    header->epoch != before->epoch + h->sealed ||
	    header->time_ms < before->time_ms)
		return damaged(h, "it does not follow from the one before");
	if (b->ref_count > 0)
		payload_root(&root, b->refs, b->ref_count);
	if (!hash_equal(&root, &header->payload))
		return damaged(h, "its header names other batches");
	return ERR_OK;
}

static enum err check_results(struct history *h, const struct stored_block *b)
{
	if (b->result_count != h->update.result_count)
		return damaged(h, "other transactions took effect");
	for (size_t i = 0; i < b->result_count; i++) {
		const struct ledger_result *was = &b->results[i];
		const struct ledger_result *is = &h->update.results[i];

		if (!hash_equal(&was->id, &is->id) || was->code != is->code)
			return damaged(h, "a transaction has another outcome");
	}
	return ERR_OK;
}

/* One at this height, if any, is of this state. */
static enum err check_checkpoint(struct history *h)
{
	struct store_key key = key_checkpoint(h->height);
	struct checkpoint_certificate c;
	struct reader r;
	struct hash root;
	uint8_t *raw = NULL;
	size_t size;
	enum err e = blockstore_get(h->store, &key, &raw, &size);

	if (e != ERR_OK)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	reader_init(&r, raw, size);
	checkpoint_certificate_read(&r, &c);
	ledger_root(h->ledger, &root);
	if (!reader_done(&r))
		e = damaged(h, "its checkpoint cannot be read");
	else if (!hash_equal(&c.checkpoint.state_root, &root) ||
		 !hash_equal(&c.checkpoint.block, &h->last))
		e = damaged(h, "its checkpoint is of another state");
	else if (checkpoint_certificate_verify(&c, &h->voters, &h->genesis,
					       epochs_check_signature, NULL))
		e = err_set(h->text, ERR_BAD_CERTIFICATE,
			    "the checkpoint of block %" PRIu64, h->height);
	h->sum->checkpoints++;
	free(raw);
	return e;
}

/* The set that it names is the one that the state has as next, and what is
 * stored proves its end. */
static enum err check_seal(struct history *h, const struct block_header *header)
{
	const struct validator_set *next = governance_validators(
		ledger_governance(h->ledger), header->epoch + 1);
	struct hash digest = {{0}};
	struct loaded_seal *l;
	enum err e;

	if (next)
		validator_set_hash(&digest, &h->genesis, next);
	if (!hash_equal(&digest, &header->set_change))
		return damaged(h, "it names other validators than are next");
	e = blockstore_load_seal(h->store, &l, header->epoch);
	if (e == ERR_NOT_FOUND)
		return damaged(h, "what ended its epoch is missing");
	if (e == ERR_DATA_DAMAGED)
		return damaged(h, "what ended its epoch cannot be read");
	if (e)
		return e;
	block_digest(&digest, &h->genesis, &l->seal.headers[0]);
	if (!hash_equal(&digest, &h->last))
		e = damaged(h, "another block ended its epoch");
	else if (epoch_seal_verify(&l->seal, &h->voters, &h->genesis,
				   epochs_check_signature, NULL))
		e = err_set(h->text, ERR_BAD_CERTIFICATE,
			    "the end of epoch %u at block %" PRIu64,
			    header->epoch, h->height);
	free(l);
	h->sum->epochs++;
	h->sum->final_height = h->height;
	return e;
}

static enum err check_block(struct history *h, const struct stored_block *b)
{
	struct ledger_block block = {.height = b->header.height,
				     .view = b->header.view,
				     .epoch = b->header.epoch,
				     .time_ms = b->header.time_ms,
				     .proposer = b->header.proposer,
				     .seals = block_seals(&b->header)};
	enum err e = check_header(h, b);

	if (!e && h->sealed)
		e = ledger_electorate(h->ledger, &h->voters, block.epoch);
	if (e)
		return e;
	block_digest(&block.digest, &h->genesis, &b->header);
	ledger_block_begin(h->ledger, &block);
	e = apply_batches(h, b);
	ledger_block_end(h->ledger, &h->update, &NOWHERE);
	h->last = block.digest;
	if (!e)
		e = check_results(h, b);
	h->sum->blocks++;
	h->sum->transactions += b->result_count;
	h->sealed = block_seals(&b->header);
	if (!e && h->sealed)
		e = check_seal(h, &b->header);
	return e ? e : check_checkpoint(h);
}

static enum err check_blocks(struct history *h, struct progress *progress)
{
	enum err e = ERR_OK;

	for (h->height = 1; !e; h->height++) {
		struct loaded_block b;

		e = blockstore_load(h->store, &b, h->height);
		if (e == ERR_NOT_FOUND)
			return ERR_OK;
		if (e)
			return damaged(h, "it cannot be read");
		e = check_block(h, &b.block);
		loaded_block_fini(&b);
		progress_step(progress, h->height);
	}
	return e;
}

/* --- What all of it ends in --- */

static bool take_finalization(void *context, struct bytes key,
			      struct bytes value)
{
	struct history *h = context;
	struct certificate c;
	struct electorate voters;
	struct loaded_block b;
	struct hash digest;
	struct reader r;

	reader_init(&r, key.data + 1, key.size - 1);
	h->height = read_u64(&r);
	reader_init(&r, value.data, value.size);
	certificate_read(&r, &c);
	if (reader_done(&r) &&
	    ledger_electorate(h->ledger, &voters, c.what.epoch)) {
		h->error = damaged(h, "no block before it begins its epoch");
		return false;
	}
	if (!reader_done(&r) || c.what.kind != VOTE_FINALIZE ||
	    certificate_verify(&c, &voters, &h->genesis, epochs_check_signature,
			       NULL)) {
		h->error = err_set(h->text, ERR_BAD_CERTIFICATE,
				   "the finalization of block %" PRIu64,
				   h->height);
		return false;
	}
	if (blockstore_load(h->store, &b, h->height)) {
		h->error = damaged(h, "it is final, but missing");
		return false;
	}
	block_digest(&digest, &h->genesis, &b.block.header);
	if (!hash_equal(&digest, &c.what.digest))
		h->error = damaged(h, "another block is final there");
	loaded_block_fini(&b);
	if (h->height > h->sum->final_height)
		h->sum->final_height = h->height;
	return false;
}

static enum err check_finalization(struct history *h)
{
	enum err e =
		store_last(h->store, (struct bytes){(const uint8_t *)"f", 1},
			   take_finalization, h, h->text);

	/* A node may have none yet. */
	if (e == ERR_NOT_FOUND)
		return ERR_OK;
	return e ? e : h->error;
}

/* The stored records are the state that the blocks make. */
static enum err check_state(struct history *h, const struct genesis *genesis)
{
	struct ledger *loaded = ledger_open(&h->genesis, genesis);
	struct hash stored;
	enum err e = stored_state_load(h->store, loaded, h->text);

	ledger_root(h->ledger, &h->sum->state_root);
	if (!e) {
		ledger_root(loaded, &stored);
		if (!hash_equal(&stored, &h->sum->state_root))
			e = err_set(h->text, ERR_DATA_DAMAGED,
				    "the stored state is not the one that the "
				    "%" PRIu64 " blocks make",
				    h->sum->blocks);
	}
	ledger_free(&loaded);
	return e;
}

static enum err open_history(struct history *h, const struct genesis *genesis)
{
	struct block_header header;
	enum err e;

	genesis_hash(&h->genesis, genesis);
	block_genesis(&header, &h->last, &h->genesis, genesis->time_ms);
	e = ledger_new(&h->ledger, genesis, &NOWHERE, h->text);
	if (!e && ledger_electorate(h->ledger, &h->voters, 0))
		e = err_set(h->text, ERR_GENESIS, "the validators' weights");
	return e;
}

enum err history_check(struct history_summary *out, struct store *store,
		       const struct genesis *genesis, struct progress *progress,
		       struct err_text *text)
{
	struct history *h = mem_alloc(sizeof(*h));
	enum err e;

	memset(out, 0, sizeof(*out));
	h->store = store;
	h->sum = out;
	h->text = text;
	arena_init(&h->batch_arena, CODEC_BATCH_ARENA_BYTES);
	arena_init(&h->tx_arena, CODEC_TX_ARENA_BYTES);
	e = open_history(h, genesis);
	if (!e)
		e = blockstore_check_version(store, upgrade_spoken(), text);
	if (!e)
		e = check_blocks(h, progress);
	if (!e)
		e = check_finalization(h);
	if (!e)
		e = check_state(h, genesis);
	ledger_free(&h->ledger);
	arena_fini(&h->batch_arena);
	arena_fini(&h->tx_arena);
	free(h);
	return e;
}
