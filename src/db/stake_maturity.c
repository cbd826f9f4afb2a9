#include "db/stake_maturity.h"

#include "base/arena.h"
#include "base/log.h"
#include "crypto/table_hash.h"
#include "db/blockstore.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#define LOT_BYTES 16u
#define BUCKETS	  65536u

struct matured_note {
	uint32_t account;
	uint64_t height; /* of its last change */
	struct matured_lots lots;
	struct matured_note *prev, *next, *in_bucket;
};

/* --- The record --- */

/* A record with an unknown layout is treated as empty. */
static enum err load(struct matured_lots *out, struct store *s,
		     uint32_t account)
{
	const struct store_key key = key_matured(account);
	struct reader r;
	uint8_t *raw;
	size_t size;
	enum err e = blockstore_get(s, &key, &raw, &size);

	out->count = 0;
	if (e)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	if (size % LOT_BYTES == 0 && size / LOT_BYTES <= MATURED_LOTS_MAX)
		out->count = (uint32_t)(size / LOT_BYTES);
	reader_init(&r, raw, size);
	for (uint32_t i = 0; i < out->count; i++) {
		out->list[i].mature_ms = read_u64(&r);
		out->list[i].amount = read_u64(&r);
	}
	free(raw);
	return ERR_OK;
}

static void put(struct store_batch *to, const struct matured_note *note)
{
	const struct store_key key = key_matured(note->account);
	uint8_t raw[MATURED_LOTS_MAX * LOT_BYTES];
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	for (uint32_t i = 0; i < note->lots.count; i++) {
		write_u64(&w, note->lots.list[i].mature_ms);
		write_u64(&w, note->lots.list[i].amount);
	}
	blockstore_put(to, &key, raw, w.size);
}

static void prepend(struct matured_lots *lots, const struct stake_lot *lot)
{
	struct stake_lot *newest = lots->list;

	/* Stake that moves back and forth within a block could overflow the
	 * sum. */
	if (lots->count > 0 && newest->mature_ms == lot->mature_ms &&
	    lot->amount <= UINT64_MAX - newest->amount) {
		newest->amount += lot->amount;
		return;
	}
	if (lots->count < MATURED_LOTS_MAX)
		lots->count++;
	memmove(newest + 1, newest, (lots->count - 1) * sizeof(*newest));
	*newest = *lot;
}

/* --- Notes that are not durable yet --- */

/* The link to the account's note, or the empty one that ends its bucket. */
static struct matured_note **link_of(const struct stake_maturity *m,
				     uint32_t account)
{
	struct matured_note **link =
		&m->buckets[table_hash_u32(account) % BUCKETS];

	while (*link && (*link)->account != account)
		link = &(*link)->in_bucket;
	return link;
}

static struct matured_note *note_new(struct store *s, uint32_t account)
{
	struct matured_note *note = mem_alloc(sizeof(*note));
	enum err e = load(&note->lots, s, account);

	if (e)
		log_warn(NODE,
			 "cannot read the stake maturity dates of account %u "
			 "(%s); discarding them",
			 account, error_name(e));
	note->account = account;
	return note;
}

void stake_maturity_add(struct stake_maturity *m, struct store_batch *to,
			struct store *s, uint64_t height,
			const struct matured_lot *lot)
{
	struct matured_note **link, *note;

	if (!m->buckets)
		m->buckets = mem_alloc(BUCKETS * sizeof(struct matured_note *));
	link = link_of(m, lot->account);
	note = *link;
	if (note)
		DL_DELETE(m->notes, note);
	else
		note = *link = note_new(s, lot->account);
	note->height = height;
	DL_APPEND(m->notes, note);
	prepend(&note->lots, &lot->lot);
	put(to, note);
}

enum err stake_maturity_get(const struct stake_maturity *m,
			    struct matured_lots *out, struct store *s,
			    uint32_t account)
{
	const struct matured_note *note =
		m->buckets ? *link_of(m, account) : NULL;

	if (!note)
		return load(out, s, account);
	*out = note->lots;
	return ERR_OK;
}

bool stake_maturity_release_one(struct stake_maturity *m,
				uint64_t durable_height)
{
	struct matured_note *note = m->notes;

	if (!note || note->height > durable_height)
		return false;
	*link_of(m, note->account) = note->in_bucket;
	DL_DELETE(m->notes, note);
	free(note);
	return true;
}

void stake_maturity_fini(struct stake_maturity *m)
{
	struct matured_note *note, *next;

	DL_FOREACH_SAFE(m->notes, note, next)
	free(note);
	free(m->buckets);
	memset(m, 0, sizeof(*m));
}
