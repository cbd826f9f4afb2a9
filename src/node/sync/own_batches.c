#include "node/sync/own_batches.h"

#include "base/arena.h"
#include "base/files.h"
#include "db/blockstore.h"
#include "node/state.h"
#include "proto/codec_tx.h"

#include <stdlib.h>

/* A sequence of batches, each after its length as a u32. */
#define SAVED_FILE "own-batches"

struct saving {
	const struct node *n;
	struct store *store;
	uint8_t *data;
	size_t size, capacity;
};

/* Returns false unless this node has signed the batch. The signature decides,
 * because the node's origin number is unknown until the state is loaded. */
static bool identify(struct batch_ref *out, const struct node *n,
		     struct bytes raw)
{
	struct arena arena;
	struct batch batch;

	arena_init(&arena, CODEC_BATCH_ARENA_BYTES);

	const bool is_own = batch_parse(&batch, &arena, raw, NULL) == ERR_OK &&
			    batch_digest(&out->digest, &n->genesis_hash, &batch,
					 NULL) == ERR_OK &&
			    batch_verify(secret_key_public(n->key),
					 &out->digest, &batch.signature);

	if (is_own) {
		out->origin = batch.origin;
		out->sequence = batch.sequence;
	}
	arena_fini(&arena);
	return is_own;
}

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

static bool save_if_own(void *context, struct bytes key, struct bytes value)
{
	struct saving *s = context;
	struct batch_ref ref;
	uint8_t *raw;
	size_t size;

	(void)value;
	if (blockstore_get_unfinished(s->store, key, &raw, &size) != ERR_OK)
		return true;
	if (identify(&ref, s->n, (struct bytes){raw, size}))
		append(s, (struct bytes){raw, size});
	free(raw);
	return true;
}

enum err own_batches_save(struct node *n, struct err_text *text)
{
	struct saving s = {.n = n};
	enum err e = store_open(&s.store, node_path(n, "db"), text);

	if (!e)
		e = store_scan(s.store, (struct bytes){(const uint8_t *)"u", 1},
			       (struct bytes){NULL, 0}, 0, save_if_own, &s,
			       text);
	store_close(&s.store);
	if (!e && s.size > 0)
		e = file_replace(node_path(n, SAVED_FILE), s.data, s.size, 0640,
				 text);
	free(s.data);
	return e;
}

static enum err put_missing(struct node *n, struct bytes saved,
			    struct err_text *text)
{
	struct store_batch missing;
	const struct store_batch *list[] = {&missing};
	struct reader r;

	store_batch_init(&missing);
	reader_init(&r, saved.data, saved.size);
	while (!r.bad && reader_left(&r) > 0) {
		const struct bytes raw = read_blob(&r, LIMIT_BATCH_BYTES);
		struct batch_ref ref;

		if (identify(&ref, n, raw) &&
		    !blockstore_has_batch(n->store, &ref))
			blockstore_put_unfinished(&missing, &ref, raw);
	}

	const enum err e = store_write(n->store, list, 1, true, text);

	store_batch_fini(&missing);
	return e;
}

enum err own_batches_restore(struct node *n, struct err_text *text)
{
	const char *dir = n->config->data_dir;
	uint8_t *data;
	size_t size;

	if (!file_is_there(dir, SAVED_FILE))
		return ERR_OK;

	enum err e = file_read(&data, &size, node_path(n, SAVED_FILE),
			       UINT32_MAX, text);

	if (e)
		return e;
	e = put_missing(n, (struct bytes){data, size}, text);
	free(data);
	return e ? e : file_remove_tree(dir, SAVED_FILE, text);
}
