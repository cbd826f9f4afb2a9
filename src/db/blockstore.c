#include "db/blockstore.h"

#include "base/arena.h"
#include "base/assert.h"
#include "db/block_pack.h"
#include "governance/records/records.h"
#include "proto/codec_tx.h"
#include "storage/datadir.h"

#include <stdlib.h>
#include <string.h>

static struct writer begin(struct store_key *key, char prefix)
{
	struct writer w;

	writer_init(&w, key->data, sizeof(key->data));
	write_u8(&w, (uint8_t)prefix);
	return w;
}

static struct store_key end(struct store_key *key, const struct writer *w)
{
	assert(!w->bad);
	key->size = w->size;
	return *key;
}

static struct store_key number_key(char prefix, uint64_t number)
{
	struct store_key key;
	struct writer w = begin(&key, prefix);

	write_u64(&w, number);
	return end(&key, &w);
}

struct store_key key_indexed(char prefix, uint32_t index)
{
	struct store_key key;
	struct writer w = begin(&key, prefix);

	write_u32(&w, index);
	return end(&key, &w);
}

struct store_key key_block(uint64_t height)
{
	return number_key('h', height);
}

struct store_key key_block_pack(uint64_t height)
{
	return number_key('d', block_pack_end(height));
}

struct store_key key_finalization(uint64_t height)
{
	return number_key('f', height);
}

struct store_key key_events(uint64_t height)
{
	return number_key('v', height);
}

struct store_key key_checkpoint(uint64_t height)
{
	return number_key('k', height);
}

struct store_key key_term_proof(uint64_t height)
{
	return number_key('q', height);
}

struct store_key key_missing_checkpoint(uint64_t height)
{
	return number_key('w', height);
}

struct store_key key_batches_of(uint32_t origin)
{
	return key_indexed('b', origin);
}

struct store_key key_batch(const struct batch_ref *ref)
{
	struct store_key key;
	struct writer w = begin(&key, 'b');

	write_u32(&w, ref->origin);
	write_u64(&w, ref->sequence);
	write_bytes(&w, ref->digest.b, HASH_BYTES);
	return end(&key, &w);
}

struct store_key key_unfinished(const struct batch_ref *ref)
{
	struct store_key key = key_batch(ref);

	key.data[0] = 'u';
	return key;
}

struct store_key key_tx(const struct hash *id)
{
	struct store_key key;
	struct writer w = begin(&key, 't');

	write_bytes(&w, id->b, 16);
	return end(&key, &w);
}

struct store_key key_candidate(uint64_t view, const struct hash *digest)
{
	struct store_key key;
	struct writer w = begin(&key, 'c');

	write_u64(&w, view);
	write_bytes(&w, digest->b, HASH_BYTES);
	return end(&key, &w);
}

struct store_key key_seal(uint32_t epoch)
{
	return key_indexed('z', epoch);
}

struct store_key key_matured(uint32_t account)
{
	return key_indexed('r', account);
}

struct store_key key_state(struct bytes state)
{
	struct store_key key;
	struct writer w = begin(&key, 's');

	write_bytes(&w, state.data, state.size);
	return end(&key, &w);
}

struct store_key key_numbered(uint8_t letter, uint32_t first, uint32_t second)
{
	struct store_key key;
	struct writer w = begin(&key, (char)letter);

	write_u32(&w, first);
	write_u32(&w, second);
	return end(&key, &w);
}

bool key_numbered_read(struct bytes key, uint32_t *first, uint32_t *second)
{
	struct reader r;

	reader_init(&r, key.data, key.size);
	read_u8(&r);
	*first = read_u32(&r);
	*second = read_u32(&r);
	return reader_done(&r);
}

uint64_t key_height(struct bytes key)
{
	struct reader r;

	reader_init(&r, key.data + 1, key.size - 1);
	return read_u64(&r);
}

void blockstore_put(struct store_batch *to, const struct store_key *key,
		    const void *value, size_t size)
{
	store_batch_put(to, key->data, key->size, value, size);
}

static struct store_key key_present(const struct batch_ref *ref)
{
	struct store_key key = key_batch(ref);

	key.data[0] = 'p';
	return key;
}

struct store_key key_present_of(uint32_t origin)
{
	struct store_key key = key_batches_of(origin);

	key.data[0] = 'p';
	return key;
}

void blockstore_put_batch(struct store_batch *to, const struct batch_ref *ref,
			  struct bytes raw)
{
	struct store_key key = key_batch(ref);

	blockstore_put(to, &key, raw.data, raw.size);
	key = key_present(ref);
	blockstore_put(to, &key, "", 0);
}

void blockstore_put_unfinished(struct store_batch *to,
			       const struct batch_ref *ref, struct bytes raw)
{
	const struct store_key key = key_unfinished(ref);

	blockstore_put_batch(to, ref, raw);
	blockstore_put(to, &key, "", 0);
}

struct unfinished_scan {
	struct store *store;
	blockstore_visit_unfinished *visit;
	void *context;
};

static bool visit_unfinished(void *context, struct bytes mark,
			     struct bytes value)
{
	const struct unfinished_scan *scan = context;
	struct unfinished_batch b = {.mark = mark};
	struct reader r;
	uint8_t *raw = NULL;

	(void)value;
	reader_init(&r, mark.data + 1, mark.size - 1);
	b.ref.origin = read_u32(&r);
	b.ref.sequence = read_u64(&r);
	read_copy(&r, b.ref.digest.b, HASH_BYTES);

	const struct store_key key = key_batch(&b.ref);

	b.error = reader_done(&r)
			  ? blockstore_get(scan->store, &key, &raw, &b.raw.size)
			  : ERR_NOT_FOUND;
	b.raw.data = raw;
	scan->visit(scan->context, &b);
	free(raw);
	return true;
}

enum err blockstore_each_unfinished(struct store *s,
				    blockstore_visit_unfinished *visit,
				    void *context, struct err_text *text)
{
	struct unfinished_scan scan = {s, visit, context};

	return store_scan(s, (struct bytes){(const uint8_t *)"u", 1},
			  (struct bytes){NULL, 0}, 0, visit_unfinished, &scan,
			  text);
}

enum err blockstore_look(struct store *s, const struct store_key *key)
{
	uint8_t *value = NULL;
	size_t size;
	enum err e = blockstore_get(s, key, &value, &size);

	free(value);
	return e;
}

bool blockstore_has(struct store *s, const struct store_key *key)
{
	return blockstore_look(s, key) == ERR_OK;
}

bool blockstore_has_batch(struct store *s, const struct batch_ref *ref)
{
	struct store_key key = key_present(ref);

	return blockstore_has(s, &key);
}

void blockstore_put_tx(struct store_batch *to, const struct hash *id,
		       uint64_t height, uint32_t index)
{
	struct store_key key = key_tx(id);
	uint8_t value[12];
	struct writer w;

	writer_init(&w, value, sizeof(value));
	write_u64(&w, height);
	write_u32(&w, index);
	blockstore_put(to, &key, value, w.size);
}

#define EVENT_BYTES (1 + 6 * 4 + 8)

static void write_event(struct writer *w, const struct governance_event *e,
			uint32_t result)
{
	write_u8(w, (uint8_t)e->kind);
	write_u32(w, result);
	write_u32(w, e->proposal);
	write_u32(w, e->account);
	write_u32(w, e->from);
	write_u32(w, e->state);
	write_u32(w, e->other);
	write_u64(w, e->amount);
}

static void read_event(struct reader *r, struct stored_event *out)
{
	struct governance_event *e = &out->event;

	memset(out, 0, sizeof(*out));
	e->kind = (enum governance_event_kind)read_u8(r);
	out->result = read_u32(r);
	e->proposal = read_u32(r);
	e->account = read_u32(r);
	e->from = read_u32(r);
	e->state = (enum proposal_state)read_u32(r);
	e->other = read_u32(r);
	e->amount = read_u64(r);
}

void blockstore_put_events(struct store_batch *to, uint64_t height,
			   const struct ledger_update *up)
{
	struct store_key key = key_events(height);
	/* Not cleared: ballots, which are most of them, take none of it. */
	uint8_t *raw = mem_resize(NULL, up->event_count * EVENT_BYTES);
	uint32_t next = 0; /* the first result that begins behind the event */
	struct writer w;

	writer_init(&w, raw, up->event_count * EVENT_BYTES);
	for (size_t i = 0; i < up->event_count; i++) {
		bool by_time;

		if (up->events[i].kind == EVENT_BALLOT)
			continue;
		while (next < up->result_count &&
		       up->results[next].event_begin <= i)
			next++;
		by_time = next == 0 || i >= up->results[next - 1].event_end;
		write_event(&w, &up->events[i],
			    by_time ? EVENT_BY_TIME : next - 1);
	}
	assert(!w.bad);
	if (w.size > 0)
		blockstore_put(to, &key, raw, w.size);
	free(raw);
}

enum err blockstore_get_events(struct store *s, uint64_t height,
			       struct stored_event **out, size_t *count)
{
	struct store_key key = key_events(height);
	struct reader r;
	uint8_t *raw;
	size_t size;
	enum err e = blockstore_get(s, &key, &raw, &size);

	*out = NULL;
	*count = 0;
	if (e != ERR_OK)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	if (size % EVENT_BYTES != 0) {
		free(raw);
		return ERR_DATA_DAMAGED;
	}
	*out = mem_alloc(size / EVENT_BYTES * sizeof(**out));
	reader_init(&r, raw, size);
	while (reader_left(&r) > 0)
		read_event(&r, &(*out)[(*count)++]);
	free(raw);
	return ERR_OK;
}

static struct store_key key_evidence(const struct evidence *e)
{
	struct store_key key;
	struct writer w = begin(&key, 'e');
	uint8_t id[EVIDENCE_ID_BYTES];

	evidence_id(id, e);
	write_bytes(&w, id, sizeof(id));
	return end(&key, &w);
}

void blockstore_put_evidence(struct store_batch *to, const struct evidence *e,
			     struct bytes raw)
{
	struct store_key key = key_evidence(e);

	blockstore_put(to, &key, raw.data, raw.size);
}

bool blockstore_has_evidence(struct store *s, const struct evidence *e)
{
	struct store_key key = key_evidence(e);

	return blockstore_has(s, &key);
}

enum err blockstore_get(struct store *s, const struct store_key *key,
			uint8_t **value, size_t *size)
{
	return store_get(s, value, size, key->data, key->size, NULL);
}

enum err blockstore_check_version(struct store *s, uint32_t spoken,
				  struct err_text *text)
{
	uint8_t *globals, *settings;
	size_t globals_size, settings_size;
	enum err e = store_get(s, &globals, &globals_size, "sL", 2, text);

	if (e != ERR_OK)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	e = store_get(s, &settings, &settings_size, "sS", 2, text);
	if (e == ERR_OK) {
		e = ledger_check_version(
			(struct bytes){globals, globals_size},
			(struct bytes){settings, settings_size}, spoken, text);
		free(settings);
	}
	free(globals);
	return e == ERR_NOT_FOUND ? ERR_OK : e; /* Loading tells of it. */
}

enum err blockstore_find_tx(struct store *s, const struct hash *id,
			    uint64_t *height, uint32_t *index)
{
	struct store_key key = key_tx(id);
	struct reader r;
	uint8_t *value;
	size_t size;
	enum err e = blockstore_get(s, &key, &value, &size);

	if (e != ERR_OK)
		return e;
	reader_init(&r, value, size);
	*height = read_u64(&r);
	*index = read_u32(&r);
	free(value);
	return reader_done(&r) ? ERR_OK : ERR_DATA_DAMAGED;
}

enum err blockstore_packed_header(struct store *s, struct block_header *out,
				  uint64_t height)
{
	const struct store_key key = key_block_pack(height);
	uint8_t *raw;
	size_t size;
	enum err e = blockstore_get(s, &key, &raw, &size);

	if (e)
		return e;
	e = block_pack_find(out, (struct bytes){raw, size}, height);
	free(raw);
	return e;
}

uint64_t blockstore_packed_run_end(struct store *s, uint64_t height)
{
	const struct store_key key = key_block_pack(height);
	struct block_header next;
	uint8_t *raw;
	size_t size;

	if (blockstore_get(s, &key, &raw, &size))
		return height;
	while (height < block_pack_end(height) &&
	       !block_pack_find(&next, (struct bytes){raw, size}, height + 1))
		height++;
	free(raw);
	return height;
}

/* Rebuild the record that the block had before it was packed. */
static enum err unpack_block(struct store *s, uint64_t height, uint8_t **raw,
			     size_t *size)
{
	struct stored_block b = {0};
	struct writer w;
	enum err e = blockstore_packed_header(s, &b.header, height);

	if (e)
		return e;
	*size = stored_block_size(&b);
	*raw = mem_alloc(*size);
	writer_init(&w, *raw, *size);
	stored_block_write(&w, &b);
	return ERR_OK;
}

/* The pack is read second, so that a block that is packed between the two reads
 * is still found. */
enum err blockstore_load(struct store *s, struct loaded_block *out,
			 uint64_t height)
{
	struct store_key key = key_block(height);
	size_t size;
	enum err e = blockstore_get(s, &key, &out->raw, &size);

	out->is_packed = e == ERR_NOT_FOUND;
	if (out->is_packed)
		e = unpack_block(s, height, &out->raw, &size);
	if (e != ERR_OK)
		return e;
	/* Results unfold to about twice their bytes. */
	arena_init(&out->arena, 4 * size + 65536);
	e = stored_block_read(&out->block, &out->arena,
			      (struct bytes){out->raw, size}, NULL);
	if (e != ERR_OK)
		loaded_block_fini(out);
	return e;
}

void loaded_block_fini(struct loaded_block *b)
{
	arena_fini(&b->arena);
	free(b->raw);
}

static const struct store_key KEY_BASE = {"!base", 5};

void blockstore_put_base(struct store_batch *to, const struct hash *genesis,
			 const struct block_header *header)
{
	uint8_t raw[BLOCK_HEADER_BYTES];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	block_header_write(&w, header);
	blockstore_put(to, &KEY_BASE, raw, w.size);
	store_put_schema(to, STORE_SCHEMA_VERSION, genesis);
}

static enum err read_base(struct store *s, struct block_header *out)
{
	struct reader r;
	uint8_t *raw;
	size_t size;
	enum err e = blockstore_get(s, &KEY_BASE, &raw, &size);

	if (e != ERR_OK)
		return e;
	reader_init(&r, raw, size);
	block_header_read(&r, out);
	free(raw);
	return reader_done(&r) ? ERR_OK : ERR_DATA_DAMAGED;
}

enum err blockstore_base(struct store *s, uint64_t *height)
{
	struct block_header header;
	enum err e = read_base(s, &header);

	*height = e == ERR_OK ? header.height : 0;
	return e == ERR_NOT_FOUND ? ERR_OK : e;
}

enum err blockstore_header(struct store *s, struct block_header *out,
			   uint64_t height)
{
	struct loaded_block b;
	enum err e = blockstore_load(s, &b, height);

	if (e == ERR_OK) {
		*out = b.block.header;
		loaded_block_fini(&b);
	} else if (e == ERR_NOT_FOUND) {
		e = read_base(s, out);
	}
	return e == ERR_OK && out->height != height ? ERR_NOT_FOUND : e;
}

enum err blockstore_load_seal(struct store *s, struct loaded_seal **out,
			      uint32_t epoch)
{
	struct store_key key = key_seal(epoch);
	struct loaded_seal *l;
	struct reader r;
	uint8_t *raw;
	size_t size;
	enum err e = blockstore_get(s, &key, &raw, &size);

	if (e != ERR_OK)
		return e;
	l = mem_alloc(sizeof(*l) + size);
	memcpy(l->raw, raw, size);
	free(raw);
	reader_init(&r, l->raw, size);
	epoch_seal_read(&r, &l->seal);
	if (!reader_done(&r)) {
		free(l);
		return ERR_DATA_DAMAGED;
	}
	l->end.size = certificate_size(&l->seal.certificate);
	l->end.data = l->raw + size - l->end.size;
	*out = l;
	return ERR_OK;
}

/* The results that stand in one batch, from *next on. */
static enum err each_in_batch(struct store *s, const struct stored_block *b,
			      uint32_t number, uint32_t *next,
			      blockstore_tx *tell, void *context)
{
	struct store_key key = key_batch(&b->refs[number]);
	struct arena arena;
	struct batch batch;
	uint8_t *raw;
	size_t size;
	enum err e;

	if (*next == b->result_count || b->results[*next].place.batch != number)
		return ERR_OK; /* nothing of it took effect */
	e = blockstore_get(s, &key, &raw, &size);
	if (e != ERR_OK)
		return e;
	arena_init(&arena, CODEC_BATCH_ARENA_BYTES);
	e = batch_parse(&batch, &arena, (struct bytes){raw, size}, NULL);
	for (; e == ERR_OK && *next < b->result_count &&
	       b->results[*next].place.batch == number;
	     ++*next) {
		uint32_t index = b->results[*next].place.index;

		if (index < batch.count)
			tell(context, *next, batch.txs[index]);
		else
			e = ERR_DATA_DAMAGED;
	}
	arena_fini(&arena);
	free(raw);
	return e;
}

enum err blockstore_each_tx(struct store *s, const struct stored_block *b,
			    blockstore_tx *tell, void *context)
{
	uint32_t next = 0;
	enum err e = ERR_OK;

	for (uint32_t i = 0; e == ERR_OK && i < b->ref_count; i++)
		e = each_in_batch(s, b, i, &next, tell, context);
	return e;
}

/* --- Pruning --- */

void blockstore_put_needed(struct store_batch *to, const struct batch_ref *ref,
			   uint64_t height)
{
	const struct store_key key = key_present(ref);
	uint8_t value[8];
	struct writer w;

	writer_init(&w, value, sizeof(value));
	write_u64(&w, height);
	blockstore_put(to, &key, value, w.size);
}

static uint64_t read_needed(struct bytes value)
{
	struct reader r;

	reader_init(&r, value.data, value.size);
	return value.size ? read_u64(&r) : 0;
}

uint64_t blockstore_needed(struct store *s, const struct batch_ref *ref)
{
	const struct store_key key = key_present(ref);
	uint64_t height;
	uint8_t *value;
	size_t size;

	if (blockstore_get(s, &key, &value, &size) != ERR_OK)
		return 0;
	height = read_needed((struct bytes){value, size});
	free(value);
	return height;
}

struct batch_telling {
	blockstore_batch *tell;
	void *context;
};

static bool tell_batch(void *context, struct bytes key, struct bytes value)
{
	const struct batch_telling *t = context;
	struct batch_ref ref;
	struct reader r;

	reader_init(&r, key.data + 1, key.size - 1);
	ref.origin = read_u32(&r);
	ref.sequence = read_u64(&r);
	read_copy(&r, ref.digest.b, HASH_BYTES);
	return t->tell(t->context, &ref, read_needed(value));
}

enum err blockstore_each_batch(struct store *s, const struct batch_ref *from,
			       blockstore_batch *tell, void *context,
			       struct err_text *text)
{
	const struct store_key key = key_present(from);
	struct batch_telling t = {tell, context};

	return store_scan(s, (struct bytes){key.data, 1},
			  (struct bytes){key.data, key.size}, 0, tell_batch, &t,
			  text);
}

static void drop(struct store_batch *to, struct store_key key)
{
	store_batch_delete(to, key.data, key.size);
}

void blockstore_delete_block(struct store_batch *to,
			     const struct stored_block *b)
{
	drop(to, key_block(b->header.height));
	drop(to, key_finalization(b->header.height));
	drop(to, number_key('v', b->header.height));
	for (size_t i = 0; i < b->result_count; i++)
		drop(to, key_tx(&b->results[i].id));
}

void blockstore_delete_batch(struct store_batch *to,
			     const struct batch_ref *ref)
{
	drop(to, key_batch(ref));
	drop(to, key_present(ref));
	drop(to, key_unfinished(ref));
}

void blockstore_delete_checkpoint(struct store_batch *to, uint64_t height)
{
	drop(to, key_checkpoint(height));
	drop(to, key_term_proof(height));
}

void blockstore_put_fences(struct store_batch *to)
{
	store_batch_put(to, "f", 1, "", 0);
	store_batch_put(to, "g", 1, "", 0);
}

/* --- Ids in their order --- */

struct first {
	struct store_key key; /* of size 0 when there is none */
	uint64_t height;
	uint32_t index;
	bool good;
};

static bool take_first(void *context, struct bytes key, struct bytes value)
{
	struct first *f = context;
	struct writer w;
	struct reader r;

	writer_init(&w, f->key.data, sizeof(f->key.data));
	write_bytes(&w, key.data, key.size);
	f->key.size = w.size;
	reader_init(&r, value.data, value.size);
	f->height = read_u64(&r);
	f->index = read_u32(&r);
	f->good = key.size < sizeof(f->key.data) && reader_done(&r);
	return false;
}

static enum err whole_id(struct store *s, const struct first *f,
			 struct hash *out)
{
	struct loaded_block b;
	enum err e =
		f->good ? blockstore_load(s, &b, f->height) : ERR_DATA_DAMAGED;

	if (e == ERR_NOT_FOUND) /* It may have gone since its id was read. */
		return blockstore_has(s, &f->key) ? ERR_DATA_DAMAGED
						  : ERR_PRUNED;
	if (e != ERR_OK)
		return e;
	if (f->index < b.block.result_count)
		*out = b.block.results[f->index].id;
	else
		e = ERR_DATA_DAMAGED;
	loaded_block_fini(&b);
	return e;
}

enum err blockstore_each_id(struct store *s, const struct hash *from,
			    blockstore_id *tell, void *context)
{
	const struct bytes prefix = {(const uint8_t *)"t", 1};
	struct first f = {.key = key_tx(from)};
	struct hash id;
	enum err e;

	for (;;) {
		struct store_key at = f.key;

		f.key.size = 0;
		e = store_scan(s, prefix, (struct bytes){at.data, at.size}, 1,
			       take_first, &f, NULL);
		if (e != ERR_OK || f.key.size == 0)
			return e;
		e = whole_id(s, &f, &id);
		if (e == ERR_PRUNED)
			continue;
		if (e != ERR_OK)
			return e;
		if (hash_compare(&id, from) >= 0 && !tell(context, &id))
			return ERR_OK;
		/* The next key is behind this one with anything added. */
		f.key.data[f.key.size++] = 0;
	}
}

struct telling {
	blockstore_id *tell;
	void *context;
	bool good;
};

static bool tell_account(void *context, struct bytes key, struct bytes value)
{
	struct telling *t = context;
	struct reader r;
	struct hash id;

	(void)value;
	reader_init(&r, key.data, key.size);
	read_u16(&r); /* "sK" */
	read_copy(&r, id.b, HASH_BYTES);
	t->good = reader_done(&r);
	return t->good && t->tell(t->context, &id);
}

enum err blockstore_each_account(struct store *s, const struct hash *from,
				 blockstore_id *tell, void *context)
{
	struct telling t = {tell, context, true};
	struct governance_key key;
	struct public_key least;
	struct store_key at;
	enum err e;

	memcpy(least.b, from->b, PUBLIC_KEY_BYTES);
	governance_key_public_key(&key, &least);
	at = key_state((struct bytes){key.data, key.size});
	e = store_scan(s, (struct bytes){at.data, 2},
		       (struct bytes){at.data, at.size}, 0, tell_account, &t,
		       NULL);
	return e == ERR_OK && !t.good ? ERR_DATA_DAMAGED : e;
}
