/* The layout of `anchors.checked`. Numbers are big-endian.
 *
 *   gateway, genesis hash, finalised block
 *   spending of each share, source, oldest event, unread ranges, drops,
 * bindings anchors, each with a byte that marks it as provisional Keccak-256 of
 * all the above FORMAT_TAG
 *
 * Format 1 has a complete log. It lacks the second line, those bytes and the
 * tag. */
#include "chain/anchor_file.h"

#include "base/arena.h"

#include <string.h>

#define FORMAT_TAG     "anchors2"
#define TAG_BYTES      (sizeof(FORMAT_TAG) - 1)
#define U64_BYTES      sizeof(uint64_t)
#define HEAD_BYTES     (EVM_ADDRESS_BYTES + HASH_BYTES + U64_BYTES)
#define SHARE_BYTES    ((2 * U64_BYTES) + (SCAN_HOURS * sizeof(uint32_t)))
#define POSITION_BYTES (HASH_BYTES + U64_BYTES + (3 * sizeof(uint32_t)))
#define RANGE_BYTES    (2 * U64_BYTES)
#define DROP_BYTES     (2 * U64_BYTES)
#define BINDING_BYTES  (U64_BYTES + 2)
#define ANCHOR_BYTES   (3 * (HASH_BYTES + U64_BYTES))

/* ---- Encoding ---- */

static size_t size_of(const struct anchor_log *log)
{
	return HEAD_BYTES + (SCAN_SHARES * SHARE_BYTES) + POSITION_BYTES +
	       (log->unread.count * RANGE_BYTES) +
	       (log->drop_count * DROP_BYTES) +
	       (log->binding_count * BINDING_BYTES) +
	       (log->count * (ANCHOR_BYTES + 1)) + HASH_BYTES + TAG_BYTES;
}

static void write_spending(struct writer *w, const struct scan_spending *s)
{
	write_u64(w, s->last_ms);
	write_u64(w, s->ahead_ms);
	for (unsigned i = 0; i < SCAN_HOURS; i++)
		write_u32(w, s->calls[i]);
}

static void write_position(struct writer *w, const struct anchor_log *log)
{
	write_bytes(w, log->source.b, HASH_BYTES);
	write_u64(w, log->oldest_event);
	write_u32(w, log->unread.count);
	write_u32(w, (uint32_t)log->drop_count);
	write_u32(w, (uint32_t)log->binding_count);
	for (unsigned i = 0; i < log->unread.count; i++) {
		write_u64(w, log->unread.range[i].from);
		write_u64(w, log->unread.range[i].to);
	}
	for (size_t i = 0; i < log->drop_count; i++) {
		write_u64(w, log->drop[i].height);
		write_u64(w, log->drop[i].block);
	}
	for (size_t i = 0; i < log->binding_count; i++) {
		write_u64(w, log->binding[i].block);
		write_u8(w, log->binding[i].was_ours);
		write_u8(w, log->binding[i].is_ours);
	}
}

static void write_anchor(struct writer *w, const struct logged_anchor *a)
{
	write_u64(w, a->height);
	write_u64(w, a->block);
	write_u64(w, a->dropped_block);
	write_bytes(w, a->roots.checkpoint.b, HASH_BYTES);
	write_bytes(w, a->roots.state_root.b, HASH_BYTES);
	write_bytes(w, a->roots.outcome_root.b, HASH_BYTES);
	write_u8(w, a->is_provisional);
}

struct bytes anchor_file_encode(const struct anchor_log *log,
				const struct scan_allowance *allowance)
{
	const struct anchor_log empty = {.gateway = log->gateway,
					 .genesis = log->genesis};
	struct hash checksum;
	struct writer w;

	if (size_of(log) > ANCHOR_FILE_BYTES_MAX)
		log = &empty;
	writer_init(&w, mem_take(size_of(log)), size_of(log));
	write_bytes(&w, log->gateway.b, EVM_ADDRESS_BYTES);
	write_bytes(&w, log->genesis.b, HASH_BYTES);
	write_u64(&w, log->final);
	for (unsigned i = 0; i < SCAN_SHARES; i++)
		write_spending(&w, &allowance->spent[i]);
	write_position(&w, log);
	for (size_t i = 0; i < log->count; i++)
		write_anchor(&w, &log->anchor[i]);
	keccak256(&checksum, w.data, w.size);
	write_bytes(&w, checksum.b, HASH_BYTES);
	write_bytes(&w, FORMAT_TAG, TAG_BYTES);
	return (struct bytes){w.data, w.size};
}

/* ---- Decoding ---- */

static void read_spending(struct scan_spending *s, struct reader *r)
{
	s->last_ms = read_u64(r);
	s->ahead_ms = read_u64(r);
	for (unsigned i = 0; i < SCAN_HOURS; i++)
		s->calls[i] = read_u32(r);
}

static bool read_position(struct anchor_log *log, struct reader *r)
{
	read_copy(r, log->source.b, HASH_BYTES);
	log->oldest_event = read_u64(r);

	const size_t ranges = read_u32(r);
	const size_t drops = read_u32(r);
	const size_t bindings = read_u32(r);

	if (ranges > BLOCK_SET_RANGES || drops > reader_left(r) / DROP_BYTES ||
	    bindings > reader_left(r) / BINDING_BYTES)
		return false;
	for (size_t i = 0; i < ranges; i++) {
		struct block_range range = {.from = read_u64(r)};

		range.to = read_u64(r);
		block_set_add(&log->unread, range);
	}
	log->drop = mem_take(drops * sizeof(*log->drop));
	log->drop_count = drops;
	for (size_t i = 0; i < drops; i++) {
		log->drop[i].height = read_u64(r);
		log->drop[i].block = read_u64(r);
	}
	log->binding = mem_take(bindings * sizeof(*log->binding));
	log->binding_count = bindings;
	for (size_t i = 0; i < bindings; i++) {
		log->binding[i].block = read_u64(r);
		log->binding[i].was_ours = read_u8(r) != 0;
		log->binding[i].is_ours = read_u8(r) != 0;
	}
	return true;
}

static void read_anchors(struct anchor_log *log, struct reader *r,
			 bool has_marks)
{
	log->count = reader_left(r) / (ANCHOR_BYTES + has_marks);
	log->anchor = mem_alloc(log->count * sizeof(*log->anchor));
	for (size_t i = 0; i < log->count; i++) {
		struct logged_anchor *a = &log->anchor[i];

		a->height = read_u64(r);
		a->block = read_u64(r);
		a->dropped_block = read_u64(r);
		read_copy(r, a->roots.checkpoint.b, HASH_BYTES);
		read_copy(r, a->roots.state_root.b, HASH_BYTES);
		read_copy(r, a->roots.outcome_root.b, HASH_BYTES);
		a->is_provisional = has_marks && read_u8(r) != 0;
	}
}

/* Remove the tag from `data`. Returns false if there is none. */
static bool take_tag(struct bytes *data)
{
	if (data->size < TAG_BYTES ||
	    memcmp(data->data + data->size - TAG_BYTES, FORMAT_TAG,
		   TAG_BYTES) != 0)
		return false;
	data->size -= TAG_BYTES;
	return true;
}

bool anchor_file_decode(struct anchor_log *log,
			struct scan_allowance *allowance, struct bytes data)
{
	const bool has_tag = take_tag(&data);
	struct scan_allowance saved = *allowance;
	struct evm_address gateway;
	struct hash checksum;
	struct hash genesis;
	struct reader r;

	if (data.size < HEAD_BYTES + HASH_BYTES)
		return false;
	data.size -= HASH_BYTES;
	keccak256(&checksum, data.data, data.size);
	reader_init(&r, data.data, data.size);
	read_copy(&r, gateway.b, EVM_ADDRESS_BYTES);
	read_copy(&r, genesis.b, HASH_BYTES);
	if (memcmp(checksum.b, data.data + data.size, HASH_BYTES) != 0 ||
	    !evm_address_equal(&gateway, &log->gateway) ||
	    !hash_equal(&genesis, &log->genesis))
		return false;
	log->final = read_u64(&r);
	for (unsigned i = 0; has_tag && i < SCAN_SHARES; i++)
		read_spending(&saved.spent[i], &r);
	if (!has_tag || read_position(log, &r))
		read_anchors(log, &r, has_tag);
	if (!reader_done(&r)) {
		anchor_log_fini(log);
		return false;
	}
	*allowance = saved;
	return true;
}
