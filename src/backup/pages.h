/* The pages of a backup as a store, so that what checks a node's data checks a
 * backup where it lies, without room for a copy. */
#ifndef BCAI_BACKUP_PAGES_H
#define BCAI_BACKUP_PAGES_H

#include "backup/file.h"
#include "storage/store.h"

/* For store_get, store_scan, store_last and store_close alone, from one thread.
 * `f` outlives it. */
struct store *backup_pages(const struct backup_file *f);

#endif
