/* Snapshots as files: `snapshots/HEIGHT` in a data directory. Such a file is
 * whole from the moment that it has its name, and never changes. Nothing here
 * knows of a running node. SPEC snapshots 2. */
#ifndef BCAI_DB_SNAPSHOT_FILE_H
#define BCAI_DB_SNAPSHOT_FILE_H

#include "base/files.h"
#include "ledger/snapshot.h"
#include "storage/store.h"

#include <stdatomic.h>

#define SNAPSHOT_FOLDER "snapshots"

struct snapshot_file {
	int fd;
	uint64_t start, size;	    /* of the snapshot within that file */
	struct snapshot_head *head; /* Owned. */
};

enum err snapshot_path(char out[FILE_PATH_BYTES], const char *data_dir,
		       uint64_t height) MUST_USE;
/* The greatest height up to `most` that has a file; 0: none has. */
uint64_t snapshot_newest(const char *data_dir, uint64_t most);
/* Other files stay, and so does a folder that is a link or a mount point. */
enum err snapshot_remove_all(const char *data_dir,
			     struct err_text *text) MUST_USE;

/* The head is checked as by snapshot_head_read; chunks are not read. `flags`
 * are open()'s. ERR_NOT_FOUND, ERR_DATA_DAMAGED, ERR_DATA_NEWER, ERR_IO. */
enum err snapshot_file_open(struct snapshot_file **out, const char *path,
			    int flags, const struct hash *genesis,
			    struct err_text *text) MUST_USE;
/* The same of one that stands within another file; `fd` stays the caller's. */
enum err snapshot_file_open_at(struct snapshot_file **out, int fd,
			       uint64_t start, uint64_t size,
			       const struct hash *genesis,
			       struct err_text *text) MUST_USE;
void snapshot_file_close(struct snapshot_file **f);

/* A chunk as it stands there, unchecked. ERR_DATA_DAMAGED, ERR_IO. */
enum err snapshot_file_read(const struct snapshot_file *f, uint8_t *out,
			    uint32_t chunk, struct err_text *text) MUST_USE;
/* The records, ascending, each chunk once it is verified. That `visit` ends it
 * is no error. ERR_DATA_DAMAGED, ERR_IO. */
enum err snapshot_file_each(const struct snapshot_file *f,
			    snapshot_visit *visit, void *context,
			    struct err_text *text) MUST_USE;

/* A file with this head and holes for its chunks, and a chunk into its hole. */
enum err snapshot_file_begin(struct snapshot_file **out, const char *path,
			     const struct snapshot_head *head,
			     const struct hash *genesis,
			     struct err_text *text) MUST_USE;
enum err snapshot_file_write(const struct snapshot_file *f, uint32_t chunk,
			     const uint8_t *data,
			     struct err_text *text) MUST_USE;
/* The file at `path` is whole: onto the disk, and under its name. */
enum err snapshot_file_publish(const struct snapshot_file *f, const char *path,
			       const char *data_dir,
			       struct err_text *text) MUST_USE;

/* While people vote, making a snapshot takes a fifth of a core: a low priority
 * alone does not keep it out of the way of other processes and of the disk. */
struct snapshot_pace {
	atomic_bool busy;   /* set by the loop */
	uint64_t paused_ms; /* added up by the maker */
};

struct snapshot_order {
	const char *data_dir;
	const struct hash *genesis;
	struct store *view; /* as it was behind the checkpoint's block */
	struct block_header header;
	struct bytes certificate;
	struct snapshot_pace *pace; /* NULL: at full speed */
};

/* ERR_DATA_DAMAGED: the stored state is not the certified one. ERR_DISK_FULL
 * while the node still has room; ERR_SHUTTING_DOWN, ERR_TOO_LARGE, ERR_IO. */
enum err snapshot_file_make(struct snapshot_file **out,
			    const struct snapshot_order *order,
			    const atomic_bool *stop,
			    struct err_text *text) MUST_USE;

#endif
