/* Removal of torn writes from the end of LevelDB's log and manifest after a
 * power failure, before LevelDB opens them. Private to the store.
 *
 * With paranoid checks, LevelDB rejects a record whose last sectors were lost.
 * Without them, it drops whatever it cannot read, including valid records that
 * follow. In both modes it treats a corrupt length as the end of the log. This
 * module therefore checks the files first, with the same rule as the sign log:
 * an incomplete record at the very end was never acknowledged, and anything
 * else is corruption. */
#ifndef BCAI_STORAGE_STORE_TAIL_H
#define BCAI_STORAGE_STORE_TAIL_H

#include "base/error.h"

#include <stddef.h>
#include <stdint.h>

/* Truncate incomplete last records of the closed database in `folder`, and set
 * *cut_bytes to their size. Does nothing if the directory does not exist.
 *
 *   ERR_DATA_DAMAGED  an invalid record is followed by valid records or is
 *                     not a torn write, or the files are inconsistent
 *                     (store_gaps.h); nothing is changed
 *   ERR_DATA_LOCKED   another handle or process has the database open
 *   ERR_IO */
enum err store_tail_mend(size_t *cut_bytes, const char *folder,
			 struct err_text *text) MUST_USE;

/* Read the manifest's next file number: LevelDB creates no file with a lower
 * number. It is 0 without a manifest. Errors as above. */
enum err store_tail_next_file(uint64_t *out, const char *folder,
			      struct err_text *text) MUST_USE;

/* Returns ERR_DATA_DAMAGED for a file CURRENT that has the given `problem`,
 * with the command that repairs the file if a manifest matches the logs. */
enum err store_tail_refuse_current(const char *folder, const char *problem,
				   struct err_text *text) MUST_USE;

#endif
