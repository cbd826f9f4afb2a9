#include "db/prune.h"

#include "base/arena.h"
#include "db/block_pack.h"
#include "storage/anchorlog.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define MARK_BYTES (4 * 8 + 4 + 8 + HASH_BYTES)
#define READ_BYTES (4u << 20) /* in a step */
/* Disk space used by a small record and its deletion. */
#define RECORD_BYTES 64u
/* Disk space used by a block in a pack. */
#define PACKED_BLOCK_BYTES 4u
/* A value of this size fills whole table blocks, so the store can report its
 * size on disk. */
#define MEASURED_BYTES 8192u
/* Batches measured per step; the others are assumed to compress as well. For
 * each measurement LevelDB walks its list of tables under its lock. */
#define MEASURED_MAX 4u
/* Batches checked for strays per step, plus two for each deleted batch. */
#define STRAYS_LEAST 64u

static const struct store_key KEY_MARK = {"!pruned", 7};
static const struct store_key KEY_GONE = {"!gone", 5};

enum err prune_mark_read(struct prune_mark *out, struct store *s, uint64_t base,
			 struct err_text *text)
{
	struct reader r;
	uint8_t *raw;
	size_t size;
	enum err e =
		store_get(s, &raw, &size, KEY_MARK.data, KEY_MARK.size, text);

	*out = (struct prune_mark){.noted = base, .swept = base};
	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	reader_init(&r, raw, size);
	out->noted = read_u64(&r);
	out->swept = read_u64(&r);
	out->dead_bytes = read_u64(&r);
	out->clock_ms = read_u64(&r);
	out->stray.origin = read_u32(&r);
	out->stray.sequence = read_u64(&r);
	read_copy(&r, out->stray.digest.b, HASH_BYTES);
	free(raw);
	if (!reader_done(&r) || out->swept > base || out->noted < base)
		return err_set(text, ERR_DATA_DAMAGED,
			       "the pruning progress record is invalid");
	return ERR_OK;
}

void prune_mark_put(struct store_batch *to, const struct prune_mark *mark)
{
	uint8_t raw[MARK_BYTES];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	write_u64(&w, mark->noted);
	write_u64(&w, mark->swept);
	write_u64(&w, mark->dead_bytes);
	write_u64(&w, mark->clock_ms);
	write_u32(&w, mark->stray.origin);
	write_u64(&w, mark->stray.sequence);
	write_bytes(&w, mark->stray.digest.b, HASH_BYTES);
	blockstore_put(to, &KEY_MARK, raw, w.size);
}

static enum err unreadable(struct err_text *text, enum err e, uint64_t height)
{
	return err_set(text, e == ERR_NOT_FOUND ? ERR_DATA_DAMAGED : e,
		       "block %" PRIu64 " cannot be read", height);
}

/* The keys of one letter, from this one on. */
static enum err scan(struct prune_step *s, struct store_key from, size_t limit,
		     store_visit visit, void *context, struct err_text *text)
{
	return store_scan(s->store, (struct bytes){from.data, 1},
			  (struct bytes){from.data, from.size}, limit, visit,
			  context, text);
}

/* ---- Batches ---- */

/* A later block may list a batch again, so all blocks are read before any batch
 * is deleted. */
static enum err note_blocks(struct prune_step *s, struct err_text *text)
{
	size_t read = 0;

	while (s->mark.noted < s->tip && s->changes.count < PRUNE_CHANGES &&
	       read < READ_BYTES) {
		const uint64_t height = ++s->mark.noted;
		struct loaded_block b;
		enum err e = blockstore_load(s->store, &b, height);

		if (e)
			return unreadable(text, e, height);
		for (size_t i = 0; i < b.block.ref_count; i++)
			blockstore_put_needed(&s->changes, &b.block.refs[i],
					      height);
		read += stored_block_size(&b.block);
		loaded_block_fini(&b);
	}
	s->more = true;
	return ERR_OK;
}

static uint64_t measure(struct store *s, const struct batch_ref *ref,
			size_t size)
{
	const struct batch_ref next = {.origin = ref->origin,
				       .sequence = ref->sequence + 1};
	const struct store_key from = key_batch(ref), to = key_batch(&next);
	const uint64_t room =
		store_range_size(s, (struct bytes){from.data, from.size},
				 (struct bytes){to.data, to.size});

	return room > 0 && room < size ? room : size;
}

/* Tables are compressed, and long texts shrink to a fraction there. */
static uint64_t room_of(struct prune_step *s, const struct batch_ref *ref,
			size_t size)
{
	struct prune_sample *x = &s->sample;
	uint64_t room;

	if (size < MEASURED_BYTES)
		return size;
	if (x->count == MEASURED_MAX)
		return size * x->room / x->size;
	room = measure(s->store, ref, size);
	x->count++;
	x->size += size;
	x->room += room;
	return room;
}

static void add_batch(struct prune_step *s, const struct batch_ref *ref)
{
	const struct store_key key = key_batch(ref);
	uint8_t *raw;
	size_t size;

	if (s->batch_count == s->batch_room) {
		s->batch_room = 2 * s->batch_room + 64;
		s->batches =
			mem_resize(s->batches, s->batch_room * sizeof(*ref));
	}
	s->batches[s->batch_count++] = *ref;
	if (blockstore_get(s->store, &key, &raw, &size) != ERR_OK)
		return;
	s->read_bytes += size;
	s->bytes += room_of(s, ref, size) + 3 * RECORD_BYTES;
	free(raw);
}

struct strays {
	struct prune_step *step;
	uint64_t swept; /* before this step */
	size_t left;
};

/* A batch that no block lists is deleted with the blocks of the time when it
 * was found. A batch that was spared for a block that was never finalised is
 * deleted now. */
static bool look_at_batch(void *context, const struct batch_ref *ref,
			  uint64_t needed)
{
	struct strays *l = context;

	if (l->left-- == 0) {
		l->step->mark.stray = *ref;
		return false;
	}
	if (needed == 0)
		blockstore_put_needed(&l->step->changes, ref, l->step->tip);
	else if (needed <= l->swept)
		add_batch(l->step, ref);
	return true;
}

static enum err find_strays(struct prune_step *s, uint64_t swept,
			    struct err_text *text)
{
	struct strays l = {s, swept, STRAYS_LEAST + 2 * s->batch_count};
	const struct batch_ref from = s->mark.stray;

	memset(&s->mark.stray, 0, sizeof(s->mark.stray));
	return blockstore_each_batch(s->store, &from, look_at_batch, &l, text);
}

static int compare_digests(const void *a, const void *b)
{
	const struct batch_ref *x = a, *y = b;

	return hash_compare(&x->digest, &y->digest);
}

static struct batch_ref *find_batch(const struct prune_step *s,
				    const struct hash *digest)
{
	const struct batch_ref ref = {.digest = *digest};

	return s->batch_count ? bsearch(&ref, s->batches, s->batch_count,
					sizeof(ref), compare_digests)
			      : NULL;
}

bool prune_step_has_batch(const struct prune_step *s, const struct hash *digest)
{
	return find_batch(s, digest) != NULL;
}

void prune_step_spare_batch(struct prune_step *s, const struct hash *digest)
{
	struct batch_ref *ref = find_batch(s, digest);

	if (!ref)
		return;
	s->batch_count--;
	memmove(ref, ref + 1,
		(s->batch_count - (size_t)(ref - s->batches)) * sizeof(*ref));
}

/* ---- Where batches were ---- */

static struct store_key key_gone(uint32_t origin)
{
	struct store_key key = KEY_GONE;
	struct writer w;

	writer_init(&w, key.data + key.size, sizeof(origin));
	write_u32(&w, origin);
	key.size += w.size;
	return key;
}

struct gone {
	struct batch_ref last;
	bool found;
};

static bool take_gone(void *context, struct bytes key, struct bytes value)
{
	struct gone *g = context;
	struct reader r;

	reader_init(&r, key.data + KEY_GONE.size, key.size - KEY_GONE.size);
	g->last.origin = read_u32(&r);
	g->found = reader_done(&r);
	reader_init(&r, value.data, value.size);
	g->last.sequence = read_u64(&r);
	return false;
}

enum err prune_gone_next(struct store *s, struct batch_ref *out,
			 uint32_t origin, struct err_text *text)
{
	const struct store_key from = key_gone(origin);
	struct gone g = {.found = false};
	enum err e = store_scan(s, (struct bytes){from.data, KEY_GONE.size},
				(struct bytes){from.data, from.size}, 1,
				take_gone, &g, text);

	*out = g.last;
	return e || g.found ? e : ERR_NOT_FOUND;
}

static int compare_keys(const void *a, const void *b)
{
	const struct store_key x = key_batch(a), y = key_batch(b);

	return memcmp(x.data, y.data, x.size);
}

enum err prune_gone_put(struct store *s, struct store_batch *to,
			struct batch_ref *batches, size_t count,
			struct err_text *text)
{
	if (count > 0)
		qsort(batches, count, sizeof(*batches), compare_keys);
	for (size_t i = 0; i < count; i++) {
		const struct batch_ref *ref = &batches[i];
		const struct store_key key = key_gone(ref->origin);
		struct batch_ref known;
		uint8_t raw[8];
		struct writer w;
		enum err e;

		if (i + 1 < count && ref[1].origin == ref->origin)
			continue;
		e = prune_gone_next(s, &known, ref->origin, text);
		if (e && e != ERR_NOT_FOUND)
			return e;
		if (!e && known.origin == ref->origin &&
		    known.sequence >= ref->sequence)
			continue;
		writer_init(&w, raw, sizeof(raw));
		write_u64(&w, ref->sequence);
		blockstore_put(to, &key, raw, w.size);
	}
	return ERR_OK;
}

/* ---- Checkpoints ---- */

static void add_height(struct heights *h, uint64_t height)
{
	if (h->count == h->room) {
		h->room = 2 * h->room + 64;
		h->list = mem_resize(h->list, h->room * sizeof(height));
	}
	h->list[h->count++] = height;
}

static int compare_heights(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static void take_anchor(void *context, const struct linelog_line *line)
{
	struct anchorlog_entry entry;

	if (anchorlog_read(&entry, line->words))
		add_height(context, entry.height);
}

/* Heights in the anchor log start low again after the store was wiped. */
static enum err read_anchors(struct prune_step *s, uint64_t from,
			     struct err_text *text)
{
	struct heights *a = &s->anchors;
	size_t known = a->count, kept = 0;
	enum err e = linelog_follow(s->journal, &ANCHORLOG, &s->journal_offset,
				    take_anchor, a, text);

	if (a->count > known) {
		for (size_t i = 0; i < a->count; i++) {
			if (a->list[i] >= from)
				a->list[kept++] = a->list[i];
		}
		a->count = kept;
		qsort(a->list, kept, sizeof(from), compare_heights);
	}
	return e == ERR_NOT_FOUND ? ERR_OK : e;
}

static bool take_checkpoint(void *context, struct bytes key, struct bytes value)
{
	struct prune_step *s = context;
	const uint64_t height = key_height(key);

	if (height >= s->mark.swept)
		return false;
	if (s->anchors.count == 0 ||
	    !bsearch(&height, s->anchors.list, s->anchors.count, sizeof(height),
		     compare_heights)) {
		add_height(&s->checkpoints, height);
		s->bytes += value.size;
	}
	return true;
}

static bool delete_note(void *context, struct bytes key, struct bytes value)
{
	struct prune_step *s = context;

	(void)value;
	if (key_height(key) + PRUNE_NOTE_BLOCKS >= s->mark.swept)
		return false;
	store_batch_delete(&s->changes, key.data, key.size);
	return true;
}

/* A checkpoint is deleted with the block after it, so that the checkpoint of
 * the base is kept. */
static enum err find_checkpoints(struct prune_step *s, uint64_t from,
				 struct err_text *text)
{
	const struct store_key keys[] = {key_checkpoint(from),
					 key_term_proof(from)};
	const uint64_t oldest_note =
		from > PRUNE_NOTE_BLOCKS ? from - PRUNE_NOTE_BLOCKS : 1;
	enum err e = read_anchors(s, from, text);

	for (size_t i = 0; !e && i < sizeof(keys) / sizeof(keys[0]); i++)
		e = scan(s, keys[i], 0, take_checkpoint, s, text);
	return e ? e
		 : scan(s, key_missing_checkpoint(oldest_note), 0, delete_note,
			s, text);
}

/* ---- Blocks ---- */

static bool take_height(void *context, struct bytes key, struct bytes value)
{
	(void)value;
	*(uint64_t *)context = key_height(key);
	return false;
}

/* Raise the base to the next certified checkpoint, if allowed. A finalization
 * must remain above it, so that the stored blocks can be proven. */
static enum err raise_base(struct prune_step *s, struct err_text *text)
{
	uint64_t next = 0, final = 0;
	struct block_header header;
	enum err e = scan(s, key_checkpoint(s->base + 1), 1, take_height, &next,
			  text);

	if (e || next == 0 || next >= s->tip)
		return e;
	e = blockstore_header(s->store, &header, next);
	if (e)
		return unreadable(text, e, next);
	if (header.time_ms > s->until_ms)
		return ERR_OK;
	if (next > s->allowed) {
		s->wanted = next;
		return ERR_OK;
	}
	e = scan(s, key_finalization(next + 1), 1, take_height, &final, text);
	if (e || final == 0)
		return e;
	s->base = next;
	blockstore_put_base(&s->changes, s->genesis, &header);
	return ERR_OK;
}

static void delete_if_stored(struct prune_step *s, struct store_key key)
{
	uint8_t *raw = NULL;
	size_t size = 0;

	if (blockstore_get(s->store, &key, &raw, &size) == ERR_NOT_FOUND)
		return;
	store_batch_delete(&s->changes, key.data, key.size);
	s->bytes += size + RECORD_BYTES;
	free(raw);
}

/* A pack is deleted with its last height. The deletion is unconditional,
 * because the pack may be written while this step is planned. */
static void sweep_pack(struct prune_step *s, uint64_t height)
{
	const struct store_key key = key_block_pack(height);

	if (height == block_pack_end(height))
		store_batch_delete(&s->changes, key.data, key.size);
}

static void delete_unpacked(struct prune_step *s, const struct stored_block *b)
{
	blockstore_delete_block(&s->changes, b);
	for (size_t i = 0; i < b->ref_count; i++) {
		if (blockstore_needed(s->store, &b->refs[i]) == s->mark.swept)
			add_batch(s, &b->refs[i]);
	}
	s->bytes += stored_block_size(b) + (b->result_count + 6) * RECORD_BYTES;
}

static enum err sweep_block(struct prune_step *s, struct err_text *text)
{
	const uint64_t height = ++s->mark.swept;
	struct loaded_block b;
	enum err e = blockstore_load(s->store, &b, height);

	sweep_pack(s, height);
	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK
					  : unreadable(text, e, height);
	if (b.is_packed) {
		delete_if_stored(s, key_finalization(height));
		delete_if_stored(s, key_events(height));
		s->bytes += PACKED_BLOCK_BYTES;
	} else {
		delete_unpacked(s, &b.block);
	}
	s->read_bytes += stored_block_size(&b.block);
	loaded_block_fini(&b);
	return ERR_OK;
}

/* The base moves from checkpoint to checkpoint, ahead of the deletion, because
 * the blocks between two checkpoints may be too many for one write. */
static enum err sweep(struct prune_step *s, struct err_text *text)
{
	enum err e = ERR_OK;

	while (!e && !s->more) {
		if (s->mark.swept == s->base)
			e = raise_base(s, text);
		if (s->mark.swept == s->base)
			break;
		e = sweep_block(s, text);
		s->more =
			s->read_bytes >= READ_BYTES ||
			s->changes.count + 3 * s->batch_count >= PRUNE_CHANGES;
	}
	return e;
}

enum err prune_step_plan(struct prune_step *s, struct err_text *text)
{
	const uint64_t swept = s->mark.swept;
	enum err e;

	store_batch_clear(&s->changes);
	s->batch_count = s->checkpoints.count = 0;
	s->bytes = s->read_bytes = s->wanted = 0;
	s->sample = (struct prune_sample){0};
	s->more = false;
	if (s->mark.noted < s->tip)
		return note_blocks(s, text);
	e = sweep(s, text);
	if (e || s->mark.swept == swept)
		return e;
	blockstore_put_fences(&s->changes);
	e = find_checkpoints(s, swept ? swept : 1, text);
	if (!e)
		e = find_strays(s, swept, text);
	if (!e)
		e = prune_gone_put(s->store, &s->changes, s->batches,
				   s->batch_count, text);
	if (s->batch_count > 0)
		qsort(s->batches, s->batch_count, sizeof(s->batches[0]),
		      compare_digests);
	return e;
}

void prune_step_fini(struct prune_step *s)
{
	store_batch_fini(&s->changes);
	free(s->batches);
	free(s->checkpoints.list);
	free(s->anchors.list);
}
