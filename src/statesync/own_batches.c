#include "statesync/own_batches.h"

#include "base/arena.h"
#include "base/files.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/protocol.h"
#include "db/blockstore.h"
#include "db/join_stage.h"
#include "proto/codec_tx.h"
#include "storage/store_wipe.h"

#include <stdlib.h>

/* A sequence of batches, each after its length as a u32. */
#define SAVED_FILE "own-batches"

/* Returns false unless the owner has signed the batch. The signature decides,
 * because the owner's origin number is unknown until the state is loaded. */
static bool parse_own(struct batch *out, struct batch_ref *ref,
		      struct arena *arena, const struct batch_owner *owner,
		      struct bytes raw)
{
	arena_reset(arena);
	if (batch_parse(out, arena, raw, NULL) != ERR_OK ||
	    batch_digest(&ref->digest, owner->genesis, out, NULL) != ERR_OK)
		return false;
	ref->origin = out->origin;
	ref->sequence = out->sequence;
	return batch_verify(owner->key, &ref->digest, &out->signature);
}

/* --- Saving --- */

struct saving {
	const struct batch_owner *owner;
	struct arena arena;
	uint8_t *data;
	size_t size, capacity;
	enum err error; /* of an unreadable batch */
};

static void append(struct saving *s, struct bytes raw)
{
	const size_t size = sizeof(uint32_t) + raw.size;
	struct writer w;

	if (s->size + size > s->capacity) {
		s->capacity = 2 * (s->size + size);
		s->data = mem_resize(s->data, s->capacity);
	}
	writer_init(&w, s->data + s->size, size);
	write_blob(&w, raw.data, raw.size);
	s->size += size;
}

static void append_if_own(void *context, const struct unfinished_batch *stored)
{
	struct saving *s = context;
	struct batch_ref ref;
	struct batch batch;

	if (stored->error && stored->error != ERR_NOT_FOUND)
		s->error = stored->error;
	if (!stored->error &&
	    parse_own(&batch, &ref, &s->arena, s->owner, stored->raw))
		append(s, stored->raw);
}

static enum err collect(struct saving *s, const char *db, struct err_text *text)
{
	struct store *store = NULL;
	enum err e = store_open(&store, db, text);

	if (!e)
		e = blockstore_each_unfinished(store, append_if_own, s, text);
	store_close(&store);
	return e;
}

enum err own_batches_save(const struct batch_owner *owner,
			  struct err_text *text)
{
	struct saving s = {.owner = owner};
	char db[FILE_PATH_BYTES], path[FILE_PATH_BYTES];

	if (file_path(db, owner->data_dir, "db") ||
	    file_path(path, owner->data_dir, SAVED_FILE))
		return err_set(text, ERR_IO, "path too long");
	if (!store_exists(db) || join_is_installing(owner->data_dir))
		return ERR_OK;
	arena_init(&s.arena, CODEC_BATCH_ARENA_BYTES);

	enum err e = collect(&s, db, text);

	if (!e && s.size > 0)
		e = file_replace(path, s.data, s.size, 0640, text);
	if (!e && s.error)
		e = err_set(text, s.error,
			    "cannot read a transaction batch in %.150s; "
			    "\"bcai-gov db wipe\" continues without it",
			    db);
	arena_fini(&s.arena);
	free(s.data);
	return e;
}

/* --- Restoring --- */

static bool is_spent(const struct tx *tx, const struct ledger *ledger)
{
	return tx->valid_until_ms < ledger_last_block(ledger)->time_ms ||
	       ledger_admit(ledger, NULL, tx, network_time_ms(), NULL) ==
		       ERR_REPLAY;
}

/* If a block listed such a batch again, the replay detector would report the
 * accounts. */
static bool is_all_spent(const struct batch *batch, const struct hash *genesis,
			 const struct ledger *ledger)
{
	struct arena arena;
	bool spent = true;

	arena_init(&arena, LIMIT_DECODE_BYTES);
	for (uint32_t i = 0; spent && i < batch->count; i++) {
		struct tx tx;

		arena_reset(&arena);
		spent = !codec_tx_decode_as(&tx, &arena, genesis, batch->txs[i],
					    protocol_version_supported(),
					    NULL) &&
			is_spent(&tx, ledger);
	}
	arena_fini(&arena);
	return spent;
}

enum batch_relation own_batches_classify(const struct batch_owner *owner,
					 const struct ledger *ledger,
					 struct bytes raw)
{
	enum batch_relation relation = BATCH_FOREIGN;
	struct batch_ref ref;
	struct batch batch;
	struct arena arena;

	arena_init(&arena, CODEC_BATCH_ARENA_BYTES);
	if (parse_own(&batch, &ref, &arena, owner, raw))
		relation = is_all_spent(&batch, owner->genesis, ledger)
				   ? BATCH_OWN_SPENT
				   : BATCH_OWN_PENDING;
	arena_fini(&arena);
	return relation;
}

static enum err put_missing(const struct batch_owner *owner,
			    struct store *store, const struct ledger *ledger,
			    struct bytes saved, struct err_text *text)
{
	struct store_batch missing;
	const struct store_batch *list[] = {&missing};
	struct arena arena;
	struct reader r;
	bool is_whole = true;

	store_batch_init(&missing);
	arena_init(&arena, CODEC_BATCH_ARENA_BYTES);
	reader_init(&r, saved.data, saved.size);
	while (!r.bad && reader_left(&r) > 0) {
		const struct bytes raw = read_blob(&r, LIMIT_BATCH_BYTES);
		struct batch_ref ref;
		struct batch batch;

		if (!parse_own(&batch, &ref, &arena, owner, raw))
			is_whole = false;
		else if (!blockstore_has_batch(store, &ref) &&
			 !is_all_spent(&batch, owner->genesis, ledger))
			blockstore_put_unfinished(&missing, &ref, raw);
	}
	if (!is_whole)
		log_warn(NODE, SAVED_FILE
			 " is damaged or from another key; some accepted "
			 "transactions must be submitted again");

	const enum err e = missing.count > 0
				   ? store_write(store, list, 1, true, text)
				   : ERR_OK;

	arena_fini(&arena);
	store_batch_fini(&missing);
	return e;
}

enum err own_batches_restore(const struct batch_owner *owner,
			     struct store *store, const struct ledger *ledger,
			     struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data;
	size_t size;

	if (!file_is_there(owner->data_dir, SAVED_FILE))
		return ERR_OK;

	enum err e = file_path(path, owner->data_dir, SAVED_FILE);

	if (!e)
		e = file_read(&data, &size, path, UINT32_MAX, text);
	if (e)
		return e;
	e = put_missing(owner, store, ledger, (struct bytes){data, size}, text);
	free(data);
	return e ? e : file_remove_tree(owner->data_dir, SAVED_FILE, text);
}
