/* One step of pruning, worked out from a store. Nothing is written here, and
 * nothing is known of a running node; for any thread. */
#ifndef BCAI_DB_PRUNE_H
#define BCAI_DB_PRUNE_H

#include "base/files.h"
#include "db/blockstore.h"

/* A step ends with the block that brings it to so many changes: the writer
 * takes about a millisecond for them. */
#define PRUNE_CHANGES 1024u

/* How far pruning has come; written with each step. */
struct prune_mark {
	uint64_t noted;	     /* blocks up to here are noted at their batches */
	uint64_t swept;	     /* blocks up to here are gone; at most the base */
	uint64_t dead_bytes; /* deleted, and not compacted since */
	uint64_t clock_ms;   /* see forecast_clock(); 0: not running */
	struct batch_ref stray; /* where the search for strays goes on */
};

/* Errors of store_get. A store without a mark was never pruned. */
enum err prune_mark_read(struct prune_mark *out, struct store *s, uint64_t base,
			 struct err_text *text) MUST_USE;
void prune_mark_put(struct store_batch *to, const struct prune_mark *mark);

/* Record how far each origin's batches are deleted, for compaction. What is
 * left does not tell: any number may outlive later ones. Sorts `batches`. */
enum err prune_gone_put(struct store *s, struct store_batch *to,
			struct batch_ref *batches, size_t count,
			struct err_text *text) MUST_USE;
/* The first origin from `origin` on that has lost batches, and the highest
 * sequence of those. ERR_NOT_FOUND; errors of store_scan. */
enum err prune_gone_next(struct store *s, struct batch_ref *out,
			 uint32_t origin, struct err_text *text) MUST_USE;

struct heights {
	uint64_t *list; /* Owned. */
	size_t count, room;
};

/* Large batches whose room on disk was looked up. */
struct prune_sample {
	uint32_t count;
	uint64_t size, room;
};

struct prune_step {
	/* Given. */
	struct store *store;
	const struct hash *genesis;
	char journal[FILE_PATH_BYTES]; /* of local anchors; may be missing */
	uint64_t tip;		       /* a height that is stored */
	uint64_t until_ms;	       /* blocks up to this time may go, */
	uint64_t allowed;	       /* and up to this height */

	/* Given, and moved on. */
	struct prune_mark mark;
	uint64_t base;

	/* Found. Batches and checkpoints are not among the changes, for the
	 * caller may know of a reason to spare one; nor is the mark. */
	struct store_batch changes;
	struct batch_ref *batches; /* Owned; ascending by digest. */
	size_t batch_count, batch_room;
	struct heights checkpoints;
	uint64_t bytes;	     /* that what goes takes on disk, roughly */
	uint64_t read_bytes; /* of its blocks and batches */
	struct prune_sample sample;
	uint64_t wanted; /* a base that only `allowed` forbids; or 0 */
	bool more;	 /* another step may find more */

	/* From one step to the next. */
	struct heights anchors; /* of the journal, ascending */
	uint64_t journal_offset;
};

/* ERR_DATA_DAMAGED, ERR_AUDIT_DAMAGED, ERR_IO: nothing of it may be written. */
enum err prune_step_plan(struct prune_step *s, struct err_text *text) MUST_USE;
bool prune_step_has_batch(const struct prune_step *s,
			  const struct hash *digest);
void prune_step_spare_batch(struct prune_step *s, const struct hash *digest);
void prune_step_fini(struct prune_step *s);

#endif
