/* State snapshot files: `snapshots/HEIGHT` in a data directory. A file is
 * complete once it has that name, and never changes. This module does not
 * depend on a running node. SPEC snapshots 2. */
#ifndef BCAI_DB_SNAPSHOT_FILE_H
#define BCAI_DB_SNAPSHOT_FILE_H

#include "base/files.h"
#include "ledger/snapshot.h"
#include "storage/store.h"

#include <stdatomic.h>

#define SNAPSHOT_FOLDER "snapshots"

/* The reader of a snapshot that is embedded in another file. */
struct snapshot_container {
	enum err (*read)(const void *context, void *out, uint64_t offset,
			 size_t size, struct err_text *text);
	const void *context;
};

struct snapshot_file {
	int fd; /* -1 in a container */
	struct snapshot_container container;
	uint64_t size;
	struct snapshot_head *head; /* Owned. */
};

enum err snapshot_path(char out[FILE_PATH_BYTES], const char *data_dir,
		       uint64_t height) MUST_USE;
/* The greatest height up to `most` that has a file, or 0. */
uint64_t snapshot_newest(const char *data_dir, uint64_t most);
/* Keeps other files, and the directory if it is a link or a mount point. */
enum err snapshot_remove_all(const char *data_dir,
			     struct err_text *text) MUST_USE;

/* The head is checked as by snapshot_head_read; chunks are not read. `flags`
 * are open()'s. ERR_NOT_FOUND, ERR_DATA_DAMAGED, ERR_DATA_NEWER, ERR_IO. */
enum err snapshot_file_open(struct snapshot_file **out, const char *path,
			    int flags, const struct hash *genesis,
			    struct err_text *text) MUST_USE;
/* Like snapshot_file_open, for a snapshot embedded in another file. */
enum err snapshot_file_open_in(struct snapshot_file **out,
			       struct snapshot_container container,
			       uint64_t size, const struct hash *genesis,
			       struct err_text *text) MUST_USE;
void snapshot_file_close(struct snapshot_file **f);

/* Read a chunk without verifying it. Errors: ERR_DATA_DAMAGED, ERR_IO. */
enum err snapshot_file_read(const struct snapshot_file *f, uint8_t *out,
			    uint32_t chunk, struct err_text *text) MUST_USE;
/* Visit the records in ascending order, verifying each chunk first. It is not
 * an error if `visit` stops early. Errors: ERR_DATA_DAMAGED, ERR_IO. */
enum err snapshot_file_each(const struct snapshot_file *f,
			    snapshot_visit *visit, void *context,
			    struct err_text *text) MUST_USE;

/* Create a sparse file with this head; then write each chunk at its offset. */
enum err snapshot_file_begin(struct snapshot_file **out, const char *path,
			     const struct snapshot_head *head,
			     const struct hash *genesis,
			     struct err_text *text) MUST_USE;
enum err snapshot_file_write(const struct snapshot_file *f, uint32_t chunk,
			     const uint8_t *data,
			     struct err_text *text) MUST_USE;
/* Sync the complete file at `path` and give it its final name. */
enum err snapshot_file_publish(const struct snapshot_file *f, const char *path,
			       const char *data_dir,
			       struct err_text *text) MUST_USE;

/* Throttle. While ballots arrive, creating a snapshot is limited to a fifth of
 * a core, because a low priority alone does not protect other processes and the
 * disk. */
struct snapshot_pace {
	atomic_bool busy;   /* set by the loop */
	uint64_t paused_ms; /* added up by the maker */
};

struct snapshot_order {
	const char *data_dir;
	const struct hash *genesis;
	struct store *view; /* as of the checkpoint's block, or later */
	struct bytes undo;  /* leads from a later view to the checkpoint */
	struct block_header header;
	struct bytes certificate;
	struct snapshot_pace *pace; /* NULL: at full speed */
};

/* Errors: ERR_DATA_DAMAGED if the stored state does not match the certificate,
 * ERR_DISK_FULL before the node itself runs out of space, ERR_SHUTTING_DOWN,
 * ERR_TOO_LARGE, ERR_IO. */
enum err snapshot_file_make(struct snapshot_file **out,
			    const struct snapshot_order *order,
			    const atomic_bool *stop,
			    struct err_text *text) MUST_USE;

#endif
