/* What goes into a backup, taken at one moment and written out at leisure: by a
 * node that runs, or by the command line of one that does not. No secret passes
 * through here. */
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

/* Opens files: short enough for the loop. ERR_NOT_READY: a
 * store with a base has no snapshot. ERR_IO. */
enum err backup_source_open(struct backup_source **out,
			    const struct backup_order *order,
			    struct err_text *text) MUST_USE;
void backup_source_close(struct backup_source **s);

/* For any one thread. Takes the view; the configuration is lent by the source.
 * ERR_NOT_READY: no certificate covers the last block; it may be called again.
 */
enum err backup_source_about(struct backup_source *s, struct backup_about *out,
			     struct err_text *text) MUST_USE;
/* The frames from the genesis to the last one, without that one's body. */
enum err backup_source_write(struct backup_source *s, backup_sink *sink,
			     void *context, struct err_text *text) MUST_USE;

enum err backup_put_frame(backup_sink *sink, void *context,
			  enum backup_kind kind, struct bytes body,
			  struct err_text *text) MUST_USE;
enum err backup_put_about(backup_sink *sink, void *context,
			  const struct backup_about *about,
			  struct err_text *text) MUST_USE;

#endif
