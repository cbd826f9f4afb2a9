/* Check that an open file still has its name.
 *
 * Writes to a file that was deleted, moved or replaced succeed, and so does
 * fsync(), but the next process does not find the data. */
#ifndef BCAI_BASE_OPEN_FILE_H
#define BCAI_BASE_OPEN_FILE_H

#include <stddef.h>
#include <sys/stat.h>

/* Compare the file at `path` with *known. Returns NULL, and updates *known, if
 * it is the same file and has not shrunk. Otherwise returns a phrase such as
 * "was replaced". A path that cannot be examined, for example without
 * permission, proves no loss. */
const char *open_file_compare(struct stat *known, const char *path);

/* The same for a descriptor whose file must have at least `size` bytes. */
const char *open_file_loss(int fd, const char *path, size_t size);

#endif
