/* The bytes of a snapshot: the records of the state at a checkpoint, ascending,
 * cut into chunks that are whole subtrees of the state tree. The head lists the
 * chunks' hashes, which make the certified root; so each chunk is verified
 * without any other. doc/spec/snapshots.md. Pure. */
#ifndef BCAI_LEDGER_SNAPSHOT_H
#define BCAI_LEDGER_SNAPSHOT_H

#include "consensus/block.h"
#include "ledger/checkpoint.h"
#include "ledger/treestream.h"

/* Where chunks are cut; a single record that is larger is a chunk by itself. */
#define SNAPSHOT_CUT_BYTES	 ((size_t)256 * 1024)
#define SNAPSHOT_CHUNK_BYTES_MAX (SNAPSHOT_CUT_BYTES + 1024)
/* The head is one message. */
#define SNAPSHOT_CHUNKS_MAX  27000u
#define SNAPSHOT_ENTRY_BYTES ((size_t)2 + 4 + HASH_BYTES)
#define SNAPSHOT_HEAD_BYTES_MAX                                                \
	(SNAPSHOT_CHUNKS_MAX * SNAPSHOT_ENTRY_BYTES + 4 + BLOCK_HEADER_BYTES + \
	 CHECKPOINT_CERTIFICATE_BYTES_MAX)

/* Keys and records are lent for the call; false ends the walk. */
typedef bool snapshot_visit(void *context, struct bytes key,
			    struct bytes record);

struct snapshot_head {
	struct checkpoint_certificate certificate;
	struct block_header header; /* of the checkpoint's block */
	struct subtree *chunks;	    /* offsets and sizes in bytes */
	uint32_t count;
	uint64_t bytes; /* of all chunks */
	/* Of the list of chunks: the same on all correct nodes, which the
	 * signatures are not. */
	struct hash cut;
	struct bytes certificate_raw; /* in `raw` */
	size_t size;
	uint8_t raw[];
};

/* Copies. The chunks make the checkpoint's root, and the header is of its
 * block; who signed is the caller's question. ERR_MALFORMED, ERR_CHECK_FAILED.
 */
enum err snapshot_head_read(struct snapshot_head **out,
			    const struct hash *genesis, struct bytes raw,
			    struct err_text *text) MUST_USE;
void snapshot_head_free(struct snapshot_head **head);

/* Are these the bytes of that chunk? */
bool snapshot_chunk_holds(const struct subtree *chunk, struct bytes raw);
/* False when they are no records, or `visit` ended it. */
bool snapshot_chunk_each(struct bytes raw, snapshot_visit *visit,
			 void *context);

/* Makes a head of records as they come. */
struct snapshot_cutter;

struct snapshot_cutter *snapshot_cutter_new(size_t chunk_bytes);
void snapshot_cutter_free(struct snapshot_cutter **c);
/* Writes the record to `w` as chunks hold it. False: it is out of order, or
 * larger than a chunk or the room in `w`. */
bool snapshot_cutter_add(struct snapshot_cutter *c, struct writer *w,
			 struct bytes key, struct bytes record) MUST_USE;
/* Behind the last record. `w` turns bad for too many chunks. */
void snapshot_cutter_head(struct snapshot_cutter *c, struct writer *w,
			  const struct block_header *header,
			  struct bytes certificate);

#endif
