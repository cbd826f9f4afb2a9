/* Compaction of the store, which reclaims the space of deleted records one key
 * range (slice) at a time. It is slow, so it runs in a background job, or in a
 * command while the node is stopped. */
#ifndef BCAI_DB_COMPACTION_H
#define BCAI_DB_COMPACTION_H

#include "db/prune.h"

#include <stdatomic.h>

struct compaction {
	struct store *store;
	const char *data_dir;
	/* Compact only the ranges of blocks up to this height; 0: all keys. */
	uint64_t swept;
	uint64_t dead_bytes; /* the part of prune_mark's that it reclaims */
	unsigned __int128 cursor; /* keys below it are done; 0 at first */
	/* Pause after a slice, as a multiple of the slice's duration. */
	unsigned rest;
	/* Size of the finished slices before compaction. */
	_Atomic uint64_t done_bytes;
	/* Called after each slice; may be NULL. */
	void (*tell)(void *context, uint64_t done_bytes);
	void *context;
};

/* `stop` may be NULL. Errors: ERR_SHUTTING_DOWN, ERR_DISK_FULL if there is too
 * little working space, and those of store_scan and store_write. */
enum err compaction_run(struct compaction *c, const atomic_bool *stop,
			struct err_text *text) MUST_USE;
/* After a successful run, add the changes that record its completion. */
void compaction_finish(const struct compaction *c, struct prune_mark *mark,
		       struct store_batch *to);
/* Load the unfinished compaction of c->store. Returns false if there is
 * none. */
bool compaction_resume(struct compaction *c);

#endif
