#include "ledger/snapshot.h"

#include "governance/records/records.h"

#include <stdlib.h>
#include <string.h>

#define CUT_DOMAIN "bcai-gov/snapshot-cut/1"

_Static_assert(1 + STATETREE_KEY_BYTES + VARINT_BYTES_MAX +
			       GOVERNANCE_RECORD_BYTES_MAX <=
		       SNAPSHOT_CHUNK_BYTES_MAX,
	       "any record fits a chunk");

/* ---- Heads ---- */

static bool read_chunks(struct reader *r, struct snapshot_head *h,
			struct hash *root)
{
	struct treestream tree = {0};

	h->count = read_u32(r);
	if (h->count == 0 || h->count > SNAPSHOT_CHUNKS_MAX ||
	    h->count > reader_left(r) / SNAPSHOT_ENTRY_BYTES)
		return false;
	h->chunks = mem_alloc(h->count * sizeof(*h->chunks));
	for (uint32_t i = 0; i < h->count; i++) {
		struct subtree *c = &h->chunks[i];

		c->bit = read_u16(r);
		c->offset = tree.size;
		c->size = read_u32(r);
		read_copy(r, c->hash.b, HASH_BYTES);
		if (c->size == 0 || c->size > SNAPSHOT_CHUNK_BYTES_MAX ||
		    (i == 0 && c->bit != 0) ||
		    !treestream_add_subtree(&tree, c))
			return false;
	}
	h->bytes = tree.size;
	hash_bytes(&h->cut, CUT_DOMAIN, r->data, r->offset);
	treestream_root(&tree, root);
	return true;
}

/* SPEC snapshots 1.3. */
static enum err read_head(struct snapshot_head *h, const struct hash *genesis,
			  struct err_text *text)
{
	const struct checkpoint *c = &h->certificate.checkpoint;
	struct hash root, block;
	struct reader r;

	reader_init(&r, h->raw, h->size);
	if (!read_chunks(&r, h, &root))
		return err_set(text, ERR_MALFORMED,
			       "the snapshot's list of chunks is malformed");
	block_header_read(&r, &h->header);
	h->certificate_raw = (struct bytes){h->raw + r.offset, reader_left(&r)};
	checkpoint_certificate_read(&r, &h->certificate);
	if (!reader_done(&r))
		return err_set(text, ERR_MALFORMED,
			       "the snapshot header is malformed");
	if (!hash_equal(&root, &c->state_root))
		return err_set(text, ERR_CHECK_FAILED,
			       "the snapshot's chunks do not match the "
			       "certified state root");
	block_digest(&block, genesis, &h->header);
	if (!hash_equal(&block, &c->block) || h->header.height != c->height ||
	    h->header.epoch != c->epoch || c->height == 0)
		return err_set(
			text, ERR_CHECK_FAILED,
			"the snapshot's block is not the certified block");
	return ERR_OK;
}

enum err snapshot_head_read(struct snapshot_head **out,
			    const struct hash *genesis, struct bytes raw,
			    struct err_text *text)
{
	enum err e;

	*out = NULL;
	if (raw.size == 0 || raw.size > SNAPSHOT_HEAD_BYTES_MAX)
		return err_set(
			text, ERR_MALFORMED,
			"the snapshot header has an invalid size of %zu bytes",
			raw.size);
	*out = mem_alloc(sizeof(**out) + raw.size);
	(*out)->size = raw.size;
	memcpy((*out)->raw, raw.data, raw.size);
	e = read_head(*out, genesis, text);
	if (e)
		snapshot_head_free(out);
	return e;
}

void snapshot_head_free(struct snapshot_head **head)
{
	if (*head)
		free((*head)->chunks);
	free(*head);
	*head = NULL;
}

/* ---- Heads in parts ---- */

/* The size of the first `parts` parts, if they do not include the last. */
static size_t parts_bytes(uint32_t parts)
{
	return parts ? 4 + SNAPSHOT_ENTRY_BYTES * SNAPSHOT_PART_CHUNKS * parts
		     : 0;
}

/* Returns true if a head with that many chunks has a part with that index. */
static bool has_part(uint32_t chunks, uint32_t index)
{
	return (uint64_t)index * SNAPSHOT_PART_CHUNKS < chunks;
}

struct bytes snapshot_head_part(const struct snapshot_head *head,
				uint32_t index)
{
	size_t end;

	if (!has_part(head->count, index))
		return (struct bytes){NULL, 0};
	end = has_part(head->count, index + 1) ? parts_bytes(index + 1)
					       : head->size;
	return (struct bytes){head->raw + parts_bytes(index),
			      end - parts_bytes(index)};
}

bool snapshot_parts_add(struct snapshot_parts *parts, struct bytes part)
{
	struct reader r;
	uint32_t chunks;

	parts->data = mem_resize(parts->data, parts->size + part.size);
	if (part.size > 0)
		memcpy(parts->data + parts->size, part.data, part.size);
	parts->size += part.size;
	parts->count++;
	reader_init(&r, parts->data, parts->size);
	chunks = read_u32(&r);
	return chunks <= SNAPSHOT_CHUNKS_MAX &&
	       has_part(chunks, parts->count) &&
	       parts->size == parts_bytes(parts->count);
}

void snapshot_parts_clear(struct snapshot_parts *parts)
{
	free(parts->data);
	memset(parts, 0, sizeof(*parts));
}

/* ---- Chunks ---- */

bool snapshot_chunk_each(struct bytes raw, snapshot_visit *visit, void *context)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	while (reader_left(&r) > 0) {
		struct bytes key, record;

		key.size = read_u8(&r);
		key.data = read_lend(&r, key.size);
		record.size = read_varint_max(&r, SNAPSHOT_CHUNK_BYTES_MAX);
		record.data = read_lend(&r, record.size);
		if (r.bad || !visit(context, key, record))
			return false;
	}
	return true;
}

static bool hash_record(void *context, struct bytes key, struct bytes record)
{
	return treestream_add(context, key, record, 0);
}

bool snapshot_chunk_holds(const struct subtree *chunk, struct bytes raw)
{
	struct treestream tree = {0};
	struct hash root;

	if (raw.size != chunk->size ||
	    !snapshot_chunk_each(raw, hash_record, &tree))
		return false;
	treestream_root(&tree, &root);
	return hash_equal(&root, &chunk->hash);
}

/* ---- Cutting ---- */

struct snapshot_cutter {
	struct treestream tree;
	size_t chunk_bytes;
	struct subtree *chunks; /* Owned; as they were found. */
	size_t count, room;
	/* Records above chunk_bytes that have no parent yet, in order: at most
	 * one for each level of the tree. */
	struct {
		uint64_t offset, size;
	} large[8 * STATETREE_KEY_BYTES + 1];
	size_t large_count;
};

static void add_chunk(struct snapshot_cutter *c, const struct subtree *chunk)
{
	if (c->count == c->room) {
		c->room = 2 * c->room + 64;
		c->chunks = mem_resize(c->chunks, c->room * sizeof(*chunk));
	}
	c->chunks[c->count++] = *chunk;
}

/* Is the subtree just the latest of the large records? It has a parent now. */
static bool take_large(struct snapshot_cutter *c, const struct subtree *s)
{
	if (c->large_count == 0 ||
	    c->large[c->large_count - 1].offset != s->offset ||
	    c->large[c->large_count - 1].size != s->size)
		return false;
	c->large_count--;
	return true;
}

/* SPEC snapshots 1.2: a subtree that fits, under a node that does not. */
static void cut_below(void *context, const struct subtree children[2])
{
	struct snapshot_cutter *c = context;

	if (children[0].size + children[1].size <= c->chunk_bytes)
		return;
	for (int i = 1; i >= 0; i--) {
		if (children[i].size <= c->chunk_bytes ||
		    take_large(c, &children[i]))
			add_chunk(c, &children[i]);
	}
}

struct snapshot_cutter *snapshot_cutter_new(size_t chunk_bytes)
{
	struct snapshot_cutter *c = mem_alloc(sizeof(*c));

	c->tree.on_node = cut_below;
	c->tree.context = c;
	c->chunk_bytes = chunk_bytes;
	return c;
}

void snapshot_cutter_free(struct snapshot_cutter **c)
{
	if (*c)
		free((*c)->chunks);
	free(*c);
	*c = NULL;
}

bool snapshot_cutter_add(struct snapshot_cutter *c, struct writer *w,
			 struct bytes key, struct bytes record)
{
	size_t before = w->size, size;

	write_u8(w, (uint8_t)key.size);
	write_bytes(w, key.data, key.size);
	write_varint(w, record.size);
	write_bytes(w, record.data, record.size);
	size = w->size - before;
	if (w->bad || size > SNAPSHOT_CHUNK_BYTES_MAX ||
	    !treestream_add(&c->tree, key, record, size))
		return false;
	if (size > c->chunk_bytes) {
		c->large[c->large_count].offset = c->tree.size - size;
		c->large[c->large_count++].size = size;
	}
	return true;
}

static int by_offset(const void *a, const void *b)
{
	const struct subtree *x = a, *y = b;

	return (x->offset > y->offset) - (x->offset < y->offset);
}

size_t snapshot_cutter_head_bytes(const struct snapshot_cutter *c)
{
	return SNAPSHOT_HEAD_BYTES(c->count + 1);
}

void snapshot_cutter_head(struct snapshot_cutter *c, struct writer *w,
			  const struct block_header *header,
			  struct bytes certificate)
{
	struct subtree all = {.size = c->tree.size};

	treestream_root(&c->tree, &all.hash);
	if (c->count == 0)
		add_chunk(c, &all);
	qsort(c->chunks, c->count, sizeof(*c->chunks), by_offset);
	w->bad = w->bad || c->count > SNAPSHOT_CHUNKS_MAX;
	write_u32(w, (uint32_t)c->count);
	for (size_t i = 0; i < c->count; i++) {
		write_u16(w, c->chunks[i].bit);
		write_u32(w, (uint32_t)c->chunks[i].size);
		write_bytes(w, c->chunks[i].hash.b, HASH_BYTES);
	}
	block_header_write(w, header);
	write_bytes(w, certificate.data, certificate.size);
}
