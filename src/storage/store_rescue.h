/* Rescue of an open store whose files were deleted.
 *
 * The process can still read its write buffer and the tables that it has open.
 * On a network's only node, they are the last copy of the ledger. */
#ifndef BCAI_STORAGE_STORE_RESCUE_H
#define BCAI_STORAGE_STORE_RESCUE_H

#include "storage/store.h"

#define STORE_RESCUE_PREFIX "db.rescued-"

/* Copy all records into a new store `dir`/`name`, which appears only if it is
 * complete and durable. Fails if a record is unreadable, the store is too large
 * for all its tables to be open, or the disk lacks the space. */
enum err store_rescue(struct store *s, const char *dir, const char *name,
		      struct err_text *text) MUST_USE;

#endif
