/* A read-only store on the pages of a backup. It lets the code that verifies a
 * node's data verify a backup in place, without disk space for a copy. */
#ifndef BCAI_BACKUP_PAGES_H
#define BCAI_BACKUP_PAGES_H

#include "backup/file.h"
#include "storage/store.h"

/* Supports only store_get, store_scan, store_last and store_close, from one
 * thread. `f` must outlive the store. */
struct store *backup_pages(const struct backup_file *f);

#endif
