/* What a power cut leaves at the end of LevelDB's log and of its manifest, cut
 * off before LevelDB reads it.
 *
 * LevelDB by itself either refuses a record whose last sectors are lost
 * (paranoid checks), or drops whatever it cannot read, good records behind it
 * included (without). Even paranoid it takes a damaged length for the end of
 * the log. So all is looked at here first, by the rule of the sign log: an
 * unfinished record at the very end was never acknowledged; anything else is
 * damage. For store_leveldb.c alone. */
#ifndef BCAI_STORAGE_STORE_TAIL_H
#define BCAI_STORAGE_STORE_TAIL_H

#include "base/error.h"

#include <stddef.h>

/* Cut unfinished last records off the closed database in `folder`; *cut_bytes
 * is how much that was. Without such a folder there is nothing to do.
 *
 * ERR_DATA_DAMAGED  a record that is none has good ones behind it, or does not
 *                   look like one that was being written; or the files do not
 *                   belong together (store_gaps.h). Nothing is changed
 * ERR_DATA_LOCKED   another handle or process has the database open
 * ERR_IO */
enum err store_tail_mend(size_t *cut_bytes, const char *folder,
			 struct err_text *text) MUST_USE;

#endif
