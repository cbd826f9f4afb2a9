/* The planner of one pruning step. It only reads the store and does not depend
 * on a running node. Usable from any thread. */
#ifndef BCAI_DB_PRUNE_H
#define BCAI_DB_PRUNE_H

#include "base/files.h"
#include "db/blockstore.h"

/* A step ends with the block that reaches this number of changes, which take
 * the writer about a millisecond. */
#define PRUNE_CHANGES 1024u
/* A checkpoint's note outlives its block by this number of blocks, because the
 * other validators may still need this node's vote. SPEC ledger 6.1. */
#define PRUNE_NOTE_BLOCKS 1024u

/* The progress of pruning, written with each step. */
struct prune_mark {
	uint64_t noted;	     /* blocks up to here are noted at their batches */
	uint64_t swept;	     /* blocks up to here are gone; at most the base */
	uint64_t dead_bytes; /* deleted, and not compacted since */
	uint64_t clock_ms;   /* see forecast_clock(); 0: not running */
	struct batch_ref stray; /* cursor of the search for unlisted batches */
};

/* Errors of store_get. A store without a mark was never pruned. */
enum err prune_mark_read(struct prune_mark *out, struct store *s, uint64_t base,
			 struct err_text *text) MUST_USE;
void prune_mark_put(struct store_batch *to, const struct prune_mark *mark);

/* Record the highest deleted sequence of each origin, for compaction. The
 * remaining batches do not reveal it, because a batch may outlive later
 * batches. Sorts `batches`. */
enum err prune_gone_put(struct store *s, struct store_batch *to,
			struct batch_ref *batches, size_t count,
			struct err_text *text) MUST_USE;
/* Find the first origin at or after `origin` with deleted batches, and its
 * highest deleted sequence. Errors: ERR_NOT_FOUND and those of store_scan. */
enum err prune_gone_next(struct store *s, struct batch_ref *out,
			 uint32_t origin, struct err_text *text) MUST_USE;

struct heights {
	uint64_t *list; /* Owned. */
	size_t count, room;
};

/* Large batches whose size on disk was measured. */
struct prune_sample {
	uint32_t count;
	uint64_t size, room;
};

struct prune_step {
	/* Input. */
	struct store *store;
	const struct hash *genesis;
	char journal[FILE_PATH_BYTES]; /* of local anchors; may be missing */
	uint64_t tip;		       /* a height that is stored */
	uint64_t until_ms;	       /* blocks up to this time may go, */
	uint64_t allowed;	       /* and up to this height */

	/* Input and output. */
	struct prune_mark mark;
	uint64_t base;

	/* Output. `changes` excludes the mark, and also the batches and
	 * checkpoints, because the caller may need to keep some of them. */
	struct store_batch changes;
	struct batch_ref *batches; /* Owned; ascending by digest. */
	size_t batch_count, batch_room;
	struct heights checkpoints;
	uint64_t bytes;	     /* approximate disk size of the deleted data */
	uint64_t read_bytes; /* of its blocks and batches */
	struct prune_sample sample;
	uint64_t wanted; /* a base that only `allowed` forbids; or 0 */
	bool more;	 /* another step may find more */

	/* Kept between steps. */
	struct heights anchors; /* of the journal, ascending */
	uint64_t journal_offset;
};

/* After an error, no part of the step may be written. Errors: ERR_DATA_DAMAGED,
 * ERR_AUDIT_DAMAGED, ERR_IO. */
enum err prune_step_plan(struct prune_step *s, struct err_text *text) MUST_USE;
bool prune_step_has_batch(const struct prune_step *s,
			  const struct hash *digest);
void prune_step_spare_batch(struct prune_step *s, const struct hash *digest);
void prune_step_fini(struct prune_step *s);

#endif
