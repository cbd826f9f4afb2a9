#include "db/checkpoint_replay.h"

#include "base/protocol.h"
#include "db/blockstore.h"
#include "db/checkpoint_note.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdlib.h>

struct replay {
	struct checkpoint_replay *job;
	struct hash genesis;
	struct ledger *ledger;
	struct arena batch_arena, tx_arena;
};

static void drop_record(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

static const struct ledger_sink NOWHERE = {.put = drop_record};

static bool apply_batch(struct replay *r, const struct batch_ref *ref,
			uint32_t number, struct bytes raw)
{
	struct batch batch;
	struct hash digest;

	arena_reset(&r->batch_arena);
	if (batch_parse(&batch, &r->batch_arena, raw, NULL) ||
	    batch_digest(&digest, &r->genesis, &batch, NULL) ||
	    !hash_equal(&digest, &ref->digest))
		return false;
	for (uint32_t i = 0; i < batch.count; i++) {
		const struct tx_place place = {.batch = number, .index = i};
		struct tx tx;

		arena_reset(&r->tx_arena);
		if (codec_tx_decode_as(&tx, &r->tx_arena, &r->genesis,
				       batch.txs[i],
				       protocol_version_supported(), NULL))
			return false;
		/* An error means that it is skipped. SPEC ledger 3.2. */
		if (ledger_apply_tx(r->ledger, NULL, &tx, place, NULL))
			continue;
	}
	return true;
}

static bool apply_batches(struct replay *r, const struct stored_block *b)
{
	bool good = true;

	for (uint32_t i = 0; good && i < b->ref_count; i++) {
		const struct store_key key = key_batch(&b->refs[i]);
		uint8_t *raw = NULL;
		size_t size;

		good = !blockstore_get(r->job->view, &key, &raw, &size) &&
		       apply_batch(r, &b->refs[i], i,
				   (struct bytes){raw, size});
		free(raw);
	}
	return good;
}

static bool apply_block(struct replay *r, const struct stored_block *b)
{
	const struct block_header *header = &b->header;
	struct ledger_block block = {.height = header->height,
				     .view = header->view,
				     .epoch = header->epoch,
				     .time_ms = header->time_ms,
				     .proposer = header->proposer,
				     .seals = block_seals(header)};
	struct ledger_update update;
	struct hash payload = {{0}};
	bool good;

	if (b->ref_count > 0)
		payload_root(&payload, b->refs, b->ref_count);
	if (!hash_equal(&payload, &header->payload) ||
	    !hash_equal(&header->parent,
			&ledger_last_block(r->ledger)->digest) ||
	    ledger_block_check(r->ledger, &block, NULL))
		return false;
	block_digest(&block.digest, &r->genesis, header);
	ledger_block_begin(r->ledger, &block);
	good = apply_batches(r, b);
	ledger_block_end(r->ledger, &update, &NOWHERE);
	return good;
}

static bool is_voter(const struct replay *r, uint32_t epoch)
{
	struct electorate voters;

	return !ledger_electorate(r->ledger, &voters, epoch) &&
	       electorate_find(&voters, &r->job->validator) >= 0;
}

/* Returns false if the store contradicts the checkpoint. */
static bool take_checkpoint(struct replay *r, const struct checkpoint *own)
{
	const struct store_key key = key_checkpoint(own->height);
	struct checkpoint_replay *job = r->job;
	struct checkpoint_note note;
	struct hash digest;
	uint8_t *raw;
	size_t size;

	checkpoint_digest(&digest, &r->genesis, own);
	if (!blockstore_get(job->view, &key, &raw, &size)) {
		struct checkpoint certified;
		struct hash signed_digest;
		struct reader reader;

		reader_init(&reader, raw, size);
		checkpoint_read(&reader, &certified);
		free(raw);
		checkpoint_digest(&signed_digest, &r->genesis, &certified);
		return hash_equal(&digest, &signed_digest);
	}
	(void)checkpoint_note_get(job->view, &note, &r->genesis, own->height);
	if (job->count < CHECKPOINT_REPLAY_MAX && is_voter(r, own->epoch) &&
	    !checkpoint_note_is_signed(&note, &job->validator))
		job->found[job->count++] = *own;
	return hash_is_zero(&note.digest) || hash_equal(&digest, &note.digest);
}

static enum err replay_block(struct replay *r, uint64_t height,
			     struct err_text *text)
{
	struct loaded_block b;
	struct checkpoint own;
	bool good = !blockstore_load(r->job->view, &b, height);

	if (good) {
		good = apply_block(r, &b.block);
		loaded_block_fini(&b);
	}
	if (!good || (height == r->job->height &&
		      !hash_equal(&ledger_last_block(r->ledger)->digest,
				  &r->job->digest)))
		return err_set(text, ERR_DATA_DAMAGED,
			       "stored block %" PRIu64 " is missing or corrupt",
			       height);
	if (ledger_checkpoint(r->ledger, &own) && !take_checkpoint(r, &own))
		return err_set(text, ERR_ROOT_DIVERGED,
			       "the replayed state at height %" PRIu64
			       " differs from the stored checkpoint",
			       height);
	return ERR_OK;
}

enum err checkpoint_replay_run(struct checkpoint_replay *job,
			       const atomic_bool *stop, struct err_text *text)
{
	struct replay r = {.job = job};
	enum err e = ledger_new(&r.ledger, job->genesis, &NOWHERE, text);

	job->count = 0;
	genesis_hash(&r.genesis, job->genesis);
	arena_init(&r.batch_arena, CODEC_BATCH_ARENA_BYTES);
	arena_init(&r.tx_arena, CODEC_TX_ARENA_BYTES);
	for (uint64_t height = 1; !e && height <= job->height; height++)
		e = atomic_load(stop) ? ERR_SHUTTING_DOWN
				      : replay_block(&r, height, text);
	arena_fini(&r.batch_arena);
	arena_fini(&r.tx_arena);
	ledger_free(&r.ledger);
	return e;
}
