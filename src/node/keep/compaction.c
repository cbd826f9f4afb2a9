#include "node/keep/compaction.h"

#include "base/clock.h"
#include "node/blockstore.h"
#include "storage/datadir.h"

#include <inttypes.h>
#include <string.h>

/* LevelDB has one thread for this and for the merging that writes wait for. */
#define SLICE_BYTES (UINT64_C(32) << 20)
/* A slice is written anew with the tables that it overlaps. */
#define ROOM_BYTES (8 * SLICE_BYTES)
#define NAP_MS	   20u
/* Of an origin's oldest batches, so many may have outlived later ones. */
#define STRAGGLERS 256u

/* A place among the keys is their first bytes as a number, to be halved. */
#define PLACE_BYTES 16u
#define PLACE_LAST  (~(unsigned __int128)0)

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
		       "compacting needs %" PRIu64 " MiB to work in, %" PRIu64
		       " are free",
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
	if (e)
		return e;
	c->done_bytes += bytes;
	if (c->tell)
		c->tell(c->context, c->done_bytes);
	return rest_until(r, began_ms + (c->rest + 1) *
						(clock_mono_ms() - began_ms));
}

static enum err compact(const struct run *r, unsigned __int128 from,
			unsigned __int128 to)
{
	enum err e = ERR_OK;

	while (!e && from < to) {
		unsigned __int128 end = slice_end(r->order->store, from, to);

		e = compact_slice(r, from, end);
		from = end;
	}
	return e;
}

struct oldest {
	struct batch_ref last;
	size_t count;
};

static bool take_oldest(void *context, const struct batch_ref *ref,
			uint64_t needed)
{
	struct oldest *o = context;

	(void)needed;
	o->last = *ref;
	return ++o->count < STRAGGLERS;
}

/* Sequences rise, so what is gone of an origin lies before what is held. */
static enum err compact_batches(const struct run *r)
{
	struct batch_ref from = {0};

	for (;;) {
		const unsigned __int128 start = place_of(key_batch(&from));
		struct oldest o = {.count = 0};
		enum err e = blockstore_each_batch(r->order->store, &from,
						   take_oldest, &o, r->text);

		if (e)
			return e;
		if (o.count < STRAGGLERS || o.last.origin == UINT32_MAX)
			return compact(r, start, place_of_letter('b' + 1));
		e = compact(r, start, place_of(key_batch(&o.last)));
		if (e)
			return e;
		from.origin = o.last.origin + 1;
	}
}

/* Ids are in no order of time, so all of `t` is written anew: reclaim.c waits
 * until that is worth it. */
static enum err compact_pruned(const struct run *r)
{
	struct store_key end = key_block(r->order->swept + 1);
	enum err e = compact_batches(r);

	for (const char *letter = "fhkqv"; !e && *letter; letter++) {
		end.data[0] = (uint8_t)*letter;
		e = compact(r, place_of_letter(*letter), place_of(end));
	}
	for (const char *letter = "ptu"; !e && *letter; letter++)
		e = compact(r, place_of_letter(*letter),
			    place_of_letter(*letter + 1));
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
