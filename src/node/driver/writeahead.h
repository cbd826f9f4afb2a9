/* A small payload goes into the sign log with the vote for it, so that the vote
 * waits for one sync and not two (ADR 0022).
 *
 * Writes of small batches and of blocks that are not final wait here, in
 * memory. They go to the writer in front of the next job that is not for the
 * sign log alone, most often that of the final block. So a store that has a
 * later block than a record names has all of that record, and so has the store
 * of a log that is being cut. */
#ifndef BCAI_NODE_DRIVER_WRITEAHEAD_H
#define BCAI_NODE_DRIVER_WRITEAHEAD_H

#include "node/driver/blockpool.h"
#include "node/mempool/batchpool.h"
#include "storage/writer.h"

#include <ev.h>

struct node;
struct pending_write;

struct writeahead {
	struct waiting_write *waiting; /* owned; oldest first */
	size_t waiting_bytes;
	struct ev_timer patience;
	struct signlog_group records; /* for the next vote */
	/* Read at the start: the last records, of one height. Owned. */
	struct found_record *found;
	uint64_t found_height;
};

/* A record of the sign log, at the start; false: it is no payload. */
bool writeahead_note(struct writeahead *a, struct bytes record);
/* Before the writer starts: what the store lacks of those is put there,
 * durably. Errors of store_write. */
enum err writeahead_restore(struct node *n, struct err_text *text) MUST_USE;
/* Whatever still waits is lost. */
void writeahead_close(struct node *n);

/* The write of a batch, with `done` as for drive_write. False, and the job
 * stays the caller's, when it is not to wait. */
bool writeahead_batch(struct node *n, struct write_job **job,
		      void (*done)(struct node *n, struct pending_write *w),
		      const struct pooled_batch *batch);
/* The same for a block, which the store keeps as `value`. If true, it and all
 * batches that it lists are durable with the next vote. */
bool writeahead_block(struct node *n, struct write_job **job,
		      const struct pooled_block *b, struct bytes value);
/* Is a batch that it lists neither with the writer nor in a record? */
bool writeahead_withholds(const struct node *n, const struct pooled_block *b);

/* Into an empty group: what must be logged in front of the next vote. */
void writeahead_take_records(struct node *n, struct signlog_group *out);
/* All that waits goes to the writer. */
void writeahead_release(struct node *n);

#endif
