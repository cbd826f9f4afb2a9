/* A backup on its way to the disk. It gets its name last, and never another
 * file's. Until then it has none where the file system allows that, so that a
 * killed run leaves nothing; elsewhere it is PATH.unfinished-XXXXXX. */
#ifndef BCAI_BACKUP_OUTPUT_H
#define BCAI_BACKUP_OUTPUT_H

#include "backup/format.h"
#include "base/files.h"

struct backup_output {
	struct hasher hasher;
	const char *path; /* Borrowed. */
	char temporary[FILE_PATH_BYTES];
	int fd; /* for reading, too */
	bool shares_disk;
	uint64_t size, flushed;
};

/* On the disk that `spared` is on, unless NULL, room is left for the node.
 * ERR_FILE_EXISTS, ERR_NOT_FOUND, ERR_DISK_FULL, ERR_IO. Finish it either way.
 */
enum err backup_output_init(struct backup_output *o, const char *path,
			    const char *spared, struct err_text *text) MUST_USE;
/* What has no name by now is gone. */
void backup_output_fini(struct backup_output *o);

enum err backup_output_put(struct backup_output *o, struct bytes data,
			   struct err_text *text) MUST_USE;
/* Adds the hash, and syncs. What is read afterwards comes from the disk. */
enum err backup_output_end(struct backup_output *o,
			   struct err_text *text) MUST_USE;
enum err backup_output_publish(struct backup_output *o,
			       struct err_text *text) MUST_USE;

#endif
