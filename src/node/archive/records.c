#include "node/archive/records.h"

#include "base/arena.h"
#include "node/archive/message.h"

#include <stdlib.h>
#include <string.h>

static bool take_next(void *context, struct bytes key, struct bytes value)
{
	struct next_record *out = context;
	struct reader r;

	reader_init(&r, key.data + 1, key.size - 1);
	out->height = read_u64(&r);
	out->data = mem_copy(value.data, value.size);
	out->size = value.size;
	return false;
}

enum err records_next(struct store *s, struct next_record *out,
		      struct store_key from)
{
	enum err e;

	*out = (struct next_record){0};
	e = store_scan(s, (struct bytes){from.data, 1},
		       (struct bytes){from.data, from.size}, 1, take_next, out,
		       NULL);
	return !e && !out->data ? ERR_NOT_FOUND : e;
}

/* The list grows with the blocks that are found, because a damaged checkpoint
 * may claim any number of them. */
static struct receipt_outcome *next_outcome(struct outcome_list *l)
{
	const size_t size = l->count * sizeof(*l->list);

	l->list = mem_grow(l->list, size, size + sizeof(*l->list));
	return memset(&l->list[l->count], 0, sizeof(*l->list));
}

enum err records_outcomes(struct store *s, struct outcome_list *out,
			  const struct checkpoint *c, const atomic_bool *stop)
{
	return records_outcomes_within(s, out, c, stop, SIZE_MAX);
}

enum err records_outcomes_within(struct store *s, struct outcome_list *out,
				 const struct checkpoint *c,
				 const atomic_bool *stop, size_t bytes_max)
{
	*out = (struct outcome_list){0};
	for (uint64_t h = c->previous + 1; h <= c->height; h++) {
		struct receipt_outcome *o = next_outcome(out);
		struct loaded_block b;
		enum err e = stop && *stop ? ERR_SHUTTING_DOWN
					   : blockstore_load(s, &b, h);

		if (e)
			return e;
		out->read_bytes += stored_block_size(&b.block);
		if (out->read_bytes > bytes_max) {
			loaded_block_fini(&b);
			return ERR_TOO_LARGE;
		}
		if (b.block.result_count > 0) {
			o->height = h;
			stored_results_root(&o->results_root, &b.block);
			out->count++;
		}
		if (b.is_packed) { /* Packed blocks have no results. */
			const uint64_t end = blockstore_packed_run_end(s, h);

			out->read_blocks += end - h;
			h = end;
		}
		out->read_blocks++;
		loaded_block_fini(&b);
	}
	out->height = c->height;
	return ERR_OK;
}

static size_t hash_record(struct hasher *h, const uint8_t *raw, size_t size)
{
	uint8_t length[4];
	struct writer w;

	writer_init(&w, length, sizeof(length));
	write_u32(&w, (uint32_t)size);
	hasher_add(h, length, sizeof(length));
	if (size > 0)
		hasher_add(h, raw, size);
	return size;
}

/* Hash a block and its events. A missing record of events counts as empty. */
static enum err hash_block(struct store *s, struct hasher *h, size_t *bytes,
			   uint64_t height)
{
	const struct store_key key = key_events(height);
	struct loaded_block b;
	uint8_t *events = NULL;
	size_t size = 0;
	enum err e = blockstore_load(s, &b, height);

	if (e)
		return e;
	*bytes += hash_record(h, b.raw, stored_block_size(&b.block));
	loaded_block_fini(&b);
	e = blockstore_get(s, &key, &events, &size);
	*bytes += hash_record(h, events, size);
	free(events);
	return e == ERR_NOT_FOUND ? ERR_OK : e;
}

enum err records_witness(struct store *s, struct hash *out, size_t *bytes,
			 uint64_t first, uint64_t count)
{
	const size_t most = *bytes + ARCHIVE_DOCUMENT_BYTES;
	struct hasher h;

	hasher_init(&h, "bcai-gov/archive-witness/1");
	for (uint64_t height = first; height < first + count; height++) {
		enum err e = hash_block(s, &h, bytes, height);

		if (e)
			return e;
		if (*bytes > most)
			return ERR_TOO_LARGE;
	}
	hasher_final(&h, out);
	return ERR_OK;
}

bool records_batch_counts(const struct stored_block *b, size_t *next,
			  size_t batch)
{
	const size_t first = *next;

	while (*next < b->result_count &&
	       b->results[*next].place.batch == batch)
		++*next;
	return *next > first;
}
