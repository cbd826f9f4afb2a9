/* The source of a backup: a consistent view of a node's data, which can be
 * written out slowly. A running node uses it, and so does the command line for
 * a stopped node. It handles no secrets. */
#ifndef BCAI_BACKUP_SOURCE_H
#define BCAI_BACKUP_SOURCE_H

#include "backup/format.h"
#include "db/snapshot_file.h"

struct backup_order {
	const char *data_dir;
	struct hash genesis;
	struct public_key node;
	struct store *store;		      /* outlives the source */
	const struct snapshot_file *snapshot; /* may be NULL */
	uint64_t base;
};

struct backup_source;

/* Only opens files, so it may run on the event loop. Errors: ERR_NOT_READY if
 * the store has a base but no snapshot, ERR_IO. */
enum err backup_source_open(struct backup_source **out,
			    const struct backup_order *order,
			    struct err_text *text) MUST_USE;
void backup_source_close(struct backup_source **s);

/* Take the view of the store and describe it. May run on any single thread. The
 * source owns the configuration in *out. Returns ERR_NOT_READY if no
 * certificate covers the last block; the call may then be repeated. */
enum err backup_source_about(struct backup_source *s, struct backup_about *out,
			     struct err_text *text) MUST_USE;
/* Write the frames from BACKUP_GENESIS to BACKUP_END, without the body of
 * BACKUP_END. */
enum err backup_source_write(struct backup_source *s, backup_sink *sink,
			     void *context, struct err_text *text) MUST_USE;

enum err backup_put_frame(backup_sink *sink, void *context,
			  enum backup_kind kind, struct bytes body,
			  struct err_text *text) MUST_USE;
enum err backup_put_about(backup_sink *sink, void *context,
			  const struct backup_about *about,
			  struct err_text *text) MUST_USE;

#endif
