/* Atomic installation of a backup into a data directory. SPEC backup 6. The
 * caller holds the directory's lock and has checked that the restore is
 * allowed. */
#ifndef BCAI_BACKUP_UNPACK_H
#define BCAI_BACKUP_UNPACK_H

#include "backup/file.h"
#include "base/files.h"

#define UNPACK_FOLDER "restoring"
/* Subdirectory of db and of snapshots that receives the replaced files. */
#define UNPACK_OLD_FOLDER "before-restore"

/* Recover from an interrupted restore. If it can be completed, *finished is the
 * hash of its backup. Otherwise its files are removed and *finished is
 * zeros. */
enum err unpack_recover(const char *dir, struct hash *finished,
			struct err_text *text) MUST_USE;

/* Stage the data next to the existing files of `dir`. `stage` is set to the
 * directory of the small files. `watch` is called for each piece, and can abort
 * by returning an error. */
enum err unpack_fill(char stage[FILE_PATH_BYTES], const char *dir,
		     const struct backup_file *f, backup_visit *watch,
		     void *context, struct err_text *text) MUST_USE;
/* Replace the staged address book and audit log with those of `f`, after
 * unpack_fill() with the backup of another node. */
enum err unpack_node_files(const char *stage, const struct backup_file *f,
			   struct err_text *text) MUST_USE;
/* Adds the configuration and the `secrets` of backup_secrets_open, if any. */
enum err unpack_settings(const char *stage, struct bytes config,
			 struct bytes secrets, struct err_text *text) MUST_USE;
/* Replace the store, the snapshots and the genesis in `dir`. Other files are
 * installed only if they do not exist. */
enum err unpack_commit(const char *dir, const struct hash *backup,
		       struct err_text *text) MUST_USE;
/* Discard the staged files instead of committing them. */
enum err unpack_drop(const char *dir, struct err_text *text) MUST_USE;

/* Call before using a data directory. Returns ERR_DATA_DAMAGED if a restore has
 * replaced only part of it and must be run again. */
enum err backup_check_restored(const char *dir, struct err_text *text) MUST_USE;
/* Like backup_check_restored, under the directory's lock. Also removes the
 * staged files of an interrupted restore, including its copies of keys. */
enum err backup_at_start(const char *dir, struct err_text *text) MUST_USE;

#endif
