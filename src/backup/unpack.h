/* How a data directory gets what a backup holds, all or nothing. SPEC backup 6.
 * The caller holds the directory's lock, and has decided that it may. */
#ifndef BCAI_BACKUP_UNPACK_H
#define BCAI_BACKUP_UNPACK_H

#include "backup/file.h"
#include "base/files.h"

#define UNPACK_FOLDER "restoring"
/* In db and in snapshots: the files that were there before. */
#define UNPACK_OLD_FOLDER "before-restore"

/* Deals with what a killed run left: it is finished, and *finished is the hash
 * of its backup; or it is removed, and that is zeros. */
enum err unpack_recover(const char *dir, struct hash *finished,
			struct err_text *text) MUST_USE;

/* Writes the data beside what `dir` has; `stage` gets the small files. `watch`
 * sees the pieces go by, and may end it with an error. */
enum err unpack_fill(char stage[FILE_PATH_BYTES], const char *dir,
		     const struct backup_file *f, backup_visit *watch,
		     void *context, struct err_text *text) MUST_USE;
/* Adds the configuration and the `secrets` of backup_secrets_open, if any. */
enum err unpack_settings(const char *stage, struct bytes config,
			 struct bytes secrets, struct err_text *text) MUST_USE;
/* Store, snapshots and genesis take the place of those in `dir`; all else is
 * put where nothing is. */
enum err unpack_commit(const char *dir, const struct hash *backup,
		       struct err_text *text) MUST_USE;
/* Instead of that. */
enum err unpack_drop(const char *dir, struct err_text *text) MUST_USE;

/* Before a data directory is used. ERR_DATA_DAMAGED: a restore has replaced a
 * part of it, and has to be run again. */
enum err backup_check_restored(const char *dir, struct err_text *text) MUST_USE;
/* The same under the directory's lock; it also removes what a killed restore
 * left beside the node's files, keys among it. */
enum err backup_at_start(const char *dir, struct err_text *text) MUST_USE;

#endif
