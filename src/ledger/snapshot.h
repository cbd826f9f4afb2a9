/* State snapshot format (doc/spec/snapshots.md). Pure.
 *
 * A snapshot contains the state records at a checkpoint in ascending order,
 * split into chunks that are complete subtrees of the state tree. The head
 * lists the chunk hashes, which combine to the certified state root, so each
 * chunk can be verified independently. */
#ifndef BCAI_LEDGER_SNAPSHOT_H
#define BCAI_LEDGER_SNAPSHOT_H

#include "consensus/block.h"
#include "ledger/checkpoint.h"
#include "ledger/treestream.h"

/* Size at which chunks are split. A larger record forms a chunk of its own. */
#define SNAPSHOT_CUT_BYTES	 ((size_t)256 * 1024)
#define SNAPSHOT_CHUNK_BYTES_MAX (SNAPSHOT_CUT_BYTES + 1024)
/* This bounds the memory that a peer can make a joining node use for a head. It
 * is enough for about 100 GB of state, all of which is kept in memory. */
#define SNAPSHOT_CHUNKS_MAX  540000u
#define SNAPSHOT_ENTRY_BYTES ((size_t)2 + 4 + HASH_BYTES)
/* The greatest size of a head with that many chunks. */
#define SNAPSHOT_HEAD_BYTES(chunks)                                            \
	((chunks)*SNAPSHOT_ENTRY_BYTES + 4 + BLOCK_HEADER_BYTES +              \
	 CHECKPOINT_CERTIFICATE_BYTES_MAX)
#define SNAPSHOT_HEAD_BYTES_MAX SNAPSHOT_HEAD_BYTES(SNAPSHOT_CHUNKS_MAX)
/* A head is sent in parts that list this many chunks each. */
#define SNAPSHOT_PART_CHUNKS 27000u

/* Keys and records are valid only during the call. Return false to stop. */
typedef bool snapshot_visit(void *context, struct bytes key,
			    struct bytes record);

struct snapshot_head {
	struct checkpoint_certificate certificate;
	struct block_header header; /* of the checkpoint's block */
	struct subtree *chunks;	    /* offsets and sizes in bytes */
	uint32_t count;
	uint64_t bytes; /* of all chunks */
	/* Hash of the chunk list. Unlike the signatures, it is identical on all
	 * correct nodes. */
	struct hash cut;
	struct bytes certificate_raw; /* in `raw` */
	size_t size;
	uint8_t raw[];
};

/* Parse and copy a head. Checks that the chunk hashes combine to the
 * checkpoint's state root and that the header is that of its block. The caller
 * must verify the signatures. Fails with ERR_MALFORMED or ERR_CHECK_FAILED. */
enum err snapshot_head_read(struct snapshot_head **out,
			    const struct hash *genesis, struct bytes raw,
			    struct err_text *text) MUST_USE;
void snapshot_head_free(struct snapshot_head **head);

/* The part of a head with that index, or no bytes if there is no such part.
 * SPEC snapshots 3. */
struct bytes snapshot_head_part(const struct snapshot_head *head,
				uint32_t index);

/* The parts of a head that have been received. All zeros before the first. */
struct snapshot_parts {
	uint8_t *data; /* Owned. */
	size_t size;
	uint32_t count;
};

/* Append the next part. Returns true if another part follows. Otherwise pass
 * the data to snapshot_head_read(), which also rejects invalid parts. */
bool snapshot_parts_add(struct snapshot_parts *parts, struct bytes part);
/* Free the data and zero *parts. */
void snapshot_parts_clear(struct snapshot_parts *parts);

/* Are these the bytes of that chunk? */
bool snapshot_chunk_holds(const struct subtree *chunk, struct bytes raw);
/* Returns false if the bytes are not valid records or if `visit` stopped
 * early. */
bool snapshot_chunk_each(struct bytes raw, snapshot_visit *visit,
			 void *context);

/* Makes a head of records as they come. */
struct snapshot_cutter;

struct snapshot_cutter *snapshot_cutter_new(size_t chunk_bytes);
void snapshot_cutter_free(struct snapshot_cutter **c);
/* Write the record to `w` in chunk format. Returns false if it is out of order,
 * or does not fit in a chunk or in `w`. */
bool snapshot_cutter_add(struct snapshot_cutter *c, struct writer *w,
			 struct bytes key, struct bytes record) MUST_USE;
/* The greatest size that the head can have with the records added so far. */
size_t snapshot_cutter_head_bytes(const struct snapshot_cutter *c);
/* Call after the last record. Marks `w` as bad if there are too many chunks. */
void snapshot_cutter_head(struct snapshot_cutter *c, struct writer *w,
			  const struct block_header *header,
			  struct bytes certificate);

#endif
