#include "node/archive/response.h"

#include "node/archive/block_range.h"

#include <stdlib.h>
#include <string.h>

/* An excerpt takes no further block once its blocks reach this size. */
#define RUN_BYTES ((size_t)256 * 1024)
#define READ_COST ((size_t)1024) /* of a record, beside its bytes */
#define IDS_MAX	  256u

struct making {
	struct archive_response *d;
	struct store *store;
	const struct archive_question *q;
	struct outcome_list *outcomes;
	const atomic_bool *stop;
	uint32_t looked; /* at so many ids */
	enum err error;	 /* with one of them */
};

static bool is_stopped(const struct making *m)
{
	return m->stop && *m->stop;
}

/* The writer, with capacity for `more` bytes unless that exceeds the limit. */
static struct writer *room(struct making *m, size_t more)
{
	struct writer *w = &m->d->w;

	if (w->size + more > w->capacity) {
		w->capacity = 2 * w->size + more;
		if (w->capacity > ARCHIVE_DOCUMENT_BYTES)
			w->capacity = ARCHIVE_DOCUMENT_BYTES;
		w->data = mem_resize(w->data, w->capacity);
	}
	return w;
}

static void put_blob(struct making *m, const void *data, size_t size)
{
	write_blob(room(m, 4 + size), data, size);
	m->d->cost += READ_COST + size;
}

static enum err put_record(struct making *m, struct store_key key, bool needed)
{
	uint8_t *raw = NULL;
	size_t size = 0;
	enum err e = blockstore_get(m->store, &key, &raw, &size);

	put_blob(m, raw, size);
	free(raw);
	if (is_stopped(m))
		return ERR_SHUTTING_DOWN;
	if (m->d->w.bad)
		return ERR_TOO_LARGE;
	return e == ERR_NOT_FOUND && !needed ? ERR_OK : e;
}

/* --- Excerpts --- */

static enum err read_outcomes(struct making *m, const struct checkpoint *c)
{
	struct outcome_list *o = m->outcomes;
	enum err e;

	if (o->height == c->height)
		return ERR_OK;
	free(o->list);
	e = records_outcomes(m->store, o, c, m->stop);
	m->d->cost += o->read_bytes + o->read_blocks * READ_COST;
	return e;
}

/* Left empty when the certificate or a block under it is not here. Lowers *last
 * to where another checkpoint takes over. */
static void put_outcomes(struct making *m, uint64_t *last)
{
	const struct outcome_list *o = m->outcomes;
	struct next_record k;
	struct checkpoint c;
	struct reader r;
	bool covers = false;

	if (!records_next(m->store, &k, key_checkpoint(m->q->height))) {
		uint64_t end;

		reader_init(&r, k.data, k.size);
		checkpoint_read(&r, &c);
		covers = !r.bad && c.previous < m->q->height;
		end = covers ? c.height : c.previous;
		if (end < *last)
			*last = end;
		covers = covers && !read_outcomes(m, &c);
	}
	put_blob(m, k.data, covers ? k.size : 0);
	if (covers)
		write_u32(room(m, 4), (uint32_t)o->count);
	for (size_t i = 0; covers && i < o->count; i++) {
		struct writer *w = room(m, BLOCK_RANGE_OUTCOME_BYTES);

		write_u64(w, o->list[i].height);
		write_bytes(w, o->list[i].results_root.b, HASH_BYTES);
	}
	free(k.data);
}

static enum err put_block(struct making *m, struct block_header *header,
			  uint64_t height)
{
	struct loaded_block b;
	size_t next = 0;
	enum err e = blockstore_load(m->store, &b, height);

	if (e)
		return e;
	*header = b.block.header;
	write_u8(room(m, 1), EXCERPT_BLOCK);
	put_blob(m, b.raw, stored_block_size(&b.block));
	e = put_record(m, key_events(height), false);
	for (size_t i = 0; !e && i < b.block.ref_count; i++)
		if (records_batch_counts(&b.block, &next, i))
			e = put_record(m, key_batch(&b.block.refs[i]), true);
	loaded_block_fini(&b);
	return e ? e : put_record(m, key_finalization(height), false);
}

/* Add the headers after `h`, until one has a finalization or ends the epoch. */
static enum err put_headers(struct making *m, struct block_header h)
{
	struct store_key key = key_finalization(h.height);

	for (uint32_t count = 0;
	     !block_seals(&h) && !blockstore_has(m->store, &key); count++) {
		enum err e =
			count == BLOCK_RANGE_HEADERS_MAX
				? ERR_TOO_LARGE
				: blockstore_header(m->store, &h, h.height + 1);

		if (e)
			return e;
		write_u8(room(m, 1), EXCERPT_HEADER);
		block_header_write(room(m, BLOCK_HEADER_BYTES), &h);
		key = key_finalization(h.height);
		e = put_record(m, key, false);
		if (e)
			return e;
	}
	return ERR_OK;
}

static enum err put_excerpt(struct making *m)
{
	uint64_t height = m->q->height, last = height + m->q->count - 1;
	struct block_header h;
	size_t enough;
	enum err e = blockstore_header(m->store, &h, height);

	if (e)
		return e;
	write_u32(room(m, 4), h.epoch);
	put_outcomes(m, &last);
	enough = m->d->w.size + RUN_BYTES;
	do
		e = put_block(m, &h, height++);
	while (!e && height <= last && !block_seals(&h) &&
	       m->d->w.size < enough);
	return e ? e : put_headers(m, h);
}

/* --- The other topics --- */

static enum err put_witness(struct making *m)
{
	struct hash digest;
	enum err e = records_witness(m->store, &digest, &m->d->cost,
				     m->q->height, m->q->count);

	m->d->cost += 2 * READ_COST * m->q->count;
	if (!e)
		write_bytes(room(m, HASH_BYTES), digest.b, HASH_BYTES);
	return e;
}

static enum err put_checkpoint(struct making *m)
{
	struct next_record k;
	enum err e = records_next(m->store, &k, key_checkpoint(m->q->height));

	if (!e)
		write_bytes(room(m, k.size), k.data, k.size);
	free(k.data);
	return e;
}

/* The index has only part of each ID, so charge for reading its block. */
static void charge_block(struct making *m, uint64_t height)
{
	const struct store_key key = key_block(height);
	uint8_t *raw = NULL;
	size_t size = 0;

	if (!blockstore_get(m->store, &key, &raw, &size))
		m->d->cost += 4 * READ_COST + size;
	free(raw);
}

static bool put_place(void *context, const struct hash *id)
{
	const size_t size = HASH_BYTES + 8;
	struct making *m = context;
	uint64_t height;
	uint32_t index;

	m->error = is_stopped(m)
			   ? ERR_SHUTTING_DOWN
			   : blockstore_find_tx(m->store, id, &height, &index);
	if (m->error)
		return false;
	charge_block(m, height);
	if (!archive_id_begins(m->q, id))
		return false;
	if (height <= m->q->height && archive_id_fits(m->q, id)) {
		write_bytes(room(m, size), id->b, HASH_BYTES);
		write_u64(&m->d->w, height);
	}
	if (++m->looked > IDS_MAX || m->d->w.size > ARCHIVE_PLACES_MAX * size)
		m->error = ERR_TOO_LARGE;
	return !m->error;
}

static enum err put_topic(struct making *m)
{
	uint64_t base;
	enum err e = blockstore_base(m->store, &base);

	/* Blocks up to the base may be partly pruned. */
	if (e || m->q->height <= base)
		return e ? e : ERR_NOT_FOUND;
	switch (m->q->topic) {
	case ARCHIVE_EXCERPT:
		return put_excerpt(m);
	case ARCHIVE_WITNESS:
		return put_witness(m);
	case ARCHIVE_CHECKPOINT:
		return put_checkpoint(m);
	case ARCHIVE_PLACES:
		e = blockstore_each_id(m->store, &m->q->id, put_place, m);
		return e ? e : m->error;
	default:
		return ERR_NOT_FOUND; /* A topic of a later release. */
	}
}

enum err archive_response_make(struct archive_response *out, struct store *s,
			       const struct archive_question *q,
			       struct outcome_list *kept,
			       const atomic_bool *stop)
{
	struct making m = {.d = out, .store = s, .q = q, .stop = stop};
	struct outcome_list once = {0};
	enum err e;

	m.outcomes = kept ? kept : &once;
	memset(out, 0, sizeof(*out));
	room(&m, HASH_BYTES);
	e = put_topic(&m);
	free(once.list);
	return !e && out->w.bad ? ERR_TOO_LARGE : e;
}
