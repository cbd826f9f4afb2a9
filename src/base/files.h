/* Small files read whole and replaced durably, and what errno means to us.
 *
 * A replaced file is complete or as it was before, also across a power cut:
 * temporary file, fsync, rename, fsync of the directory. Large or growing
 * files are not for this module. */
#ifndef BCAI_BASE_FILES_H
#define BCAI_BASE_FILES_H

#include "base/error.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Longest path this program makes, with its NUL. */
#define FILE_PATH_BYTES 1024

/* ERR_DISK_FULL for a full disk, quota or file size limit, ERR_NOT_FOUND for
 * ENOENT, ERR_FILE_EXISTS for EEXIST, ERR_IO for the rest. */
enum err file_error(int error_number);
/* The same with "cannot WHAT PATH: strerror"; a dangling link is ERR_IO. */
enum err file_fail(struct err_text *text, int error_number, const char *what,
		   const char *path);

/* Does it pass, by itself or when somebody makes room, so that the same call
 * may work later? A name that leads nowhere, or what is forbidden, stays so. */
bool file_error_passes(int error_number);
/* A suffix for an ENOSPC message if the file system of the directory that
 * contains `path` has run out of inodes; otherwise "". Preserves errno. */
const char *file_inode_note(const char *path);

/* "dir/name" into `out`; ERR_IO when it does not fit. */
enum err file_path(char out[FILE_PATH_BYTES], const char *dir,
		   const char *name) MUST_USE;

/* The whole of a regular file; *data is the caller's, free with free(), never
 * NULL on success and followed by a NUL that does not count.
 *
 * ERR_NOT_FOUND  there is no such file
 * ERR_TOO_LARGE  it is longer than `max`; decided from its size, unread
 * ERR_NO_MEMORY  it is within `max`, but does not fit into memory
 * ERR_IO         it cannot be read, or is not a regular file */
enum err file_read(uint8_t **data, size_t *size, const char *path, size_t max,
		   struct err_text *text) MUST_USE;

/* The same for a secret: ERR_KEY_PERMISSIONS when anybody has any access but
 * its owner or, by an access list, this process's user. */
enum err file_read_private(uint8_t **data, size_t *size, const char *path,
			   size_t max, struct err_text *text) MUST_USE;

/* The same two of what a person names on a command line: also a pipe, as <(…)
 * and /dev/stdin are, and "-" for stdin. What is no regular file can be read
 * once, gives at most FILE_PIPE_BYTES_MAX, as some never end, and is waited
 * for: this is not for a daemon. ERR_IO for a directory. */
#define FILE_PIPE_BYTES_MAX (256u << 20)
enum err file_read_once(uint8_t **data, size_t *size, const char *path,
			size_t max, struct err_text *text) MUST_USE;
enum err file_read_private_once(uint8_t **data, size_t *size, const char *path,
				size_t max, struct err_text *text) MUST_USE;

/* ERR_TOO_LARGE, with the message that the readers give for a limit of `max`.
 */
enum err file_too_long(struct err_text *text, const char *path, size_t max);

/* Memory can also run out later, while the input is parsed. Each thread
 * therefore records its largest input, which file_explain_exhaustion names for
 * a handler of mem_on_exhaustion. The readers above record their own input. */
void file_note_input(const char *path, size_t size);
void file_explain_exhaustion(struct err_text *text);

/* Put `data` in the place of `path`, durably and all at once, with these
 * permission bits (the umask is not applied).
 *
 * ERR_DISK_FULL, ERR_IO  the old file stands as it was */
enum err file_replace(const char *path, const void *data, size_t size,
		      unsigned permissions, struct err_text *text) MUST_USE;

/* The same, but never over an existing file: ERR_FILE_EXISTS. */
enum err file_create(const char *path, const void *data, size_t size,
		     unsigned permissions, struct err_text *text) MUST_USE;

/* Make a rename or creation in the folder of `path` durable. */
enum err file_sync_folder(const char *path, struct err_text *text) MUST_USE;

/* Wait for an exclusive lock on a directory. Returns a descriptor, which holds
 * the lock until it is closed, or -1 with errno set. */
int file_lock_folder(const char *dir);

/* Rename, durably. */
enum err file_move(const char *from, const char *to,
		   struct err_text *text) MUST_USE;
/* The folder "dir/name" into `out`; made, durably, unless it is there. */
enum err file_make_folder(char out[FILE_PATH_BYTES], const char *dir,
			  const char *name, struct err_text *text) MUST_USE;
/* Remove "dir/name" with all that is in it; links are not followed. That it is
 * not there is fine. */
enum err file_remove_tree(const char *dir, const char *name,
			  struct err_text *text) MUST_USE;
bool file_is_there(const char *dir, const char *name);

/* Write all of it, however many calls it takes; false with errno set. */
bool file_write_all(int fd, const void *data, size_t size);

#endif
