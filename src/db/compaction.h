/* Give the space of deleted records back, a slice of the keys at a time. It
 * takes long: for a chore, or for a command while the node is stopped. */
#ifndef BCAI_DB_COMPACTION_H
#define BCAI_DB_COMPACTION_H

#include "db/prune.h"

#include <stdatomic.h>

struct compaction {
	struct store *store;
	const char *data_dir;
	/* Only where blocks up to this height were; 0: all of the store. */
	uint64_t swept;
	uint64_t dead_bytes;	  /* of the mark's, those that it gives back */
	unsigned __int128 cursor; /* keys below it are done; 0 at first */
	/* Behind a slice, in multiples of the time that it took. */
	unsigned rest;
	/* Of the slices that are done, as large as they were before. */
	_Atomic uint64_t done_bytes;
	/* Called behind each slice; may be NULL. */
	void (*tell)(void *context, uint64_t done_bytes);
	void *context;
};

/* `stop` may be NULL. ERR_SHUTTING_DOWN; ERR_DISK_FULL when there is no room to
 * work in; those of store_scan and store_write. */
enum err compaction_run(struct compaction *c, const atomic_bool *stop,
			struct err_text *text) MUST_USE;
/* Behind a run that succeeded: the changes that record its end. */
void compaction_finish(const struct compaction *c, struct prune_mark *mark,
		       struct store_batch *to);
/* Fill in the one that was begun in c->store and not finished. False: none. */
bool compaction_resume(struct compaction *c);

#endif
