/* Atomic deletion of a store. Its directory may be a link or a mount point, so
 * it cannot be renamed. Instead, a marker file declares the store deleted, and
 * any process that finds the marker removes the remaining files. */
#ifndef BCAI_STORAGE_STORE_WIPE_H
#define BCAI_STORAGE_STORE_WIPE_H

#include "base/error.h"

#include <stdbool.h>

/* True if the directory has files of a store, intact or not, that was not
 * wiped. */
bool store_exists(const char *path);

/* Mark the store as deleted. It must not be open. This function and the next
 * accept a missing directory. Errors: ERR_DISK_FULL, ERR_IO. */
enum err store_wipe_begin(const char *path, struct err_text *text) MUST_USE;
/* If the marker exists, remove LevelDB's files and no others. store_open calls
 * this too. */
enum err store_wipe_finish(const char *path, struct err_text *text) MUST_USE;

#endif
