/* Emptying the folder of a store, all or nothing. It may be a link or a mount
 * point, so it is not renamed: a mark in it says that the store is gone, and
 * whoever finds the mark removes what is left. */
#ifndef BCAI_STORAGE_STORE_WIPE_H
#define BCAI_STORAGE_STORE_WIPE_H

#include "base/error.h"

#include <stdbool.h>

/* Has the folder files of a store, sound or not, that was not wiped? */
bool store_exists(const char *path);

/* From here on the store is gone. Nobody may have it open. That there is no
 * folder is fine for both. ERR_DISK_FULL, ERR_IO. */
enum err store_wipe_begin(const char *path, struct err_text *text) MUST_USE;
/* If that was begun, remove LevelDB's files, and no others; store_open does. */
enum err store_wipe_finish(const char *path, struct err_text *text) MUST_USE;

#endif
