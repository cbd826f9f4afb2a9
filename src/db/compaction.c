#include "db/compaction.h"

#include "base/clock.h"
#include "db/blockstore.h"
#include "storage/datadir.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Compact in slices, because LevelDB has one thread both for this and for the
 * merges that writes wait for. */
#define SLICE_BYTES (UINT64_C(32) << 20)
/* Free space needed: a slice is rewritten with the tables that it overlaps. */
#define ROOM_BYTES (8 * SLICE_BYTES)
#define NAP_MS	   20u

/* A position in the key space is a key's first bytes read as a number, so that
 * ranges can be bisected. */
#define PLACE_BYTES 16u
#define PLACE_LAST  (~(unsigned __int128)0)

/* swept(8) dead_bytes(8) cursor(16), from the first slice to the finish. */
static const struct store_key KEY_CURSOR = {"!compacting", 11};

struct run {
	struct compaction *order;
	const atomic_bool *stop;
	struct err_text *text;
};

static unsigned __int128 place_of(struct store_key key)
{
	unsigned __int128 place = 0;

	for (size_t i = 0; i < PLACE_BYTES; i++)
		place = place << 8 | (i < key.size ? key.data[i] : 0u);
	return place;
}

static unsigned __int128 place_of_letter(int letter)
{
	return place_of((struct store_key){{(uint8_t)letter}, 1});
}

static struct bytes key_at(uint8_t out[PLACE_BYTES], unsigned __int128 place)
{
	for (size_t i = PLACE_BYTES; i-- > 0; place >>= 8)
		out[i] = (uint8_t)place;
	return (struct bytes){out, PLACE_BYTES};
}

static uint64_t bytes_between(struct store *s, unsigned __int128 from,
			      unsigned __int128 to)
{
	uint8_t a[PLACE_BYTES], b[PLACE_BYTES];

	return store_range_size(s, key_at(a, from), key_at(b, to));
}

static unsigned __int128 slice_end(struct store *s, unsigned __int128 from,
				   unsigned __int128 to)
{
	unsigned __int128 low = from;

	while (to - low > 1 && bytes_between(s, from, to) > SLICE_BYTES) {
		unsigned __int128 middle = low + (to - low) / 2;

		if (bytes_between(s, from, middle) < SLICE_BYTES / 2)
			low = middle;
		else
			to = middle;
	}
	return to;
}

/* A disk that runs full under LevelDB's thread would stop the node. */
static enum err check_room(const struct run *r)
{
	uint64_t free_bytes = data_dir_free_bytes(r->order->data_dir), needed;

	if (free_bytes >= ROOM_BYTES)
		return ERR_OK;
	needed = 2 * store_size(r->order->store);
	if (free_bytes >= needed)
		return ERR_OK;
	return err_set(r->text, ERR_DISK_FULL,
		       "compaction needs %" PRIu64
		       " MiB of free space, but only %" PRIu64 " MiB are free",
		       ((needed < ROOM_BYTES ? needed : ROOM_BYTES) >> 20) + 1,
		       free_bytes >> 20);
}

static enum err rest_until(const struct run *r, uint64_t until_ms)
{
	while (!r->stop || !atomic_load(r->stop)) {
		if (clock_mono_ms() >= until_ms)
			return ERR_OK;
		clock_sleep_ms(NAP_MS);
	}
	return ERR_SHUTTING_DOWN;
}

static enum err move_cursor(const struct run *r, unsigned __int128 to)
{
	struct compaction *c = r->order;
	struct store_batch changes;
	const struct store_batch *list = &changes;
	uint8_t raw[2 * 8 + PLACE_BYTES];
	struct writer w;
	enum err e;

	c->cursor = to;
	writer_init(&w, raw, sizeof(raw));
	write_u64(&w, c->swept);
	write_u64(&w, c->dead_bytes);
	write_u64(&w, (uint64_t)(to >> 64));
	write_u64(&w, (uint64_t)to);
	store_batch_init(&changes);
	blockstore_put(&changes, &KEY_CURSOR, raw, w.size);
	e = store_write(c->store, &list, 1, true, r->text);
	store_batch_fini(&changes);
	return e;
}

bool compaction_resume(struct compaction *c)
{
	struct reader r;
	uint8_t *raw;
	size_t size;

	if (blockstore_get(c->store, &KEY_CURSOR, &raw, &size) != ERR_OK)
		return false;
	reader_init(&r, raw, size);
	c->swept = read_u64(&r);
	c->dead_bytes = read_u64(&r);
	c->cursor = read_u64(&r);
	c->cursor = c->cursor << 64 | read_u64(&r);
	free(raw);
	return reader_done(&r);
}

void compaction_finish(const struct compaction *c, struct prune_mark *mark,
		       struct store_batch *to)
{
	store_batch_delete(to, KEY_CURSOR.data, KEY_CURSOR.size);
	if (c->dead_bytes == 0)
		return;
	mark->dead_bytes -= c->dead_bytes < mark->dead_bytes ? c->dead_bytes
							     : mark->dead_bytes;
	prune_mark_put(to, mark);
}

static enum err compact_slice(const struct run *r, unsigned __int128 from,
			      unsigned __int128 to)
{
	struct compaction *c = r->order;
	const uint64_t bytes = bytes_between(c->store, from, to);
	const uint64_t began_ms = clock_mono_ms();
	uint8_t a[PLACE_BYTES], b[PLACE_BYTES];
	enum err e = check_room(r);

	if (!e)
		e = store_reclaim(c->store, key_at(a, from), key_at(b, to),
				  r->text);
	if (!e && to > c->cursor)
		e = move_cursor(r, to);
	if (e)
		return e;
	c->done_bytes += bytes;
	if (c->tell)
		c->tell(c->context, c->done_bytes);
	return rest_until(r, began_ms + (c->rest + 1) *
						(clock_mono_ms() - began_ms));
}

/* Ranges are compacted in ascending order, so one cursor records the
 * progress. */
static enum err compact(const struct run *r, unsigned __int128 from,
			unsigned __int128 to)
{
	enum err e = ERR_OK;

	if (from < r->order->cursor)
		from = r->order->cursor;
	while (!e && from < to) {
		unsigned __int128 end = slice_end(r->order->store, from, to);

		e = compact_slice(r, from, end);
		from = end;
	}
	return e;
}

static enum err compact_batches(const struct run *r)
{
	struct batch_ref last;

	for (uint32_t origin = 0;; origin = last.origin + 1) {
		enum err e = prune_gone_next(r->order->store, &last, origin,
					     r->text);

		if (e)
			return e == ERR_NOT_FOUND ? ERR_OK : e;
		memset(last.digest.b, 0xff, HASH_BYTES);
		e = compact(r, place_of(key_batches_of(last.origin)),
			    place_of(key_batch(&last)) + 1);
		if (e || last.origin == UINT32_MAX)
			return e;
	}
}

/* Transaction IDs are not ordered by time, so all of `t` is rewritten.
 * auto_compact.c waits until that is worthwhile. */
static enum err compact_pruned(const struct run *r)
{
	struct store_key end = key_block(r->order->swept + 1);
	enum err e = compact_batches(r);

	for (const char *letter = "dfhkpqtuvw"; !e && *letter; letter++) {
		const bool by_height = strchr("dfhkqvw", *letter) != NULL;

		end.data[0] = (uint8_t)*letter;
		e = compact(r, place_of_letter(*letter),
			    by_height ? place_of(end)
				      : place_of_letter(*letter + 1));
	}
	return e;
}

enum err compaction_run(struct compaction *c, const atomic_bool *stop,
			struct err_text *text)
{
	const struct run r = {c, stop, text};
	/* An empty slice first, which brings the log into the tables. */
	enum err e = compact_slice(&r, 0, 0);

	if (e)
		return e;
	if (c->swept == 0 ||
	    bytes_between(c->store, 0, PLACE_LAST) <= SLICE_BYTES)
		return compact(&r, 0, PLACE_LAST);
	return compact_pruned(&r);
}
