/* The record of later backups (later.h), as a JSON object in the data
 * directory. The holder of the directory's lock owns it. `backup rotate` only
 * adds names, and does so at each run, because a running node may overwrite
 * them.
 *
 * - height: the node's height at the first start whose check is unfinished.
 * - first_new: the height of the first block that was made after that start,
 *   and started_ms, the time of the start.
 * - later: the names of the backups that the node's data lacks, as keys. The
 *   value is true, or the listing's entry for a name of an earlier release.
 * - dismissed: the same for the backups that the operator has abandoned.
 * - confirmed_ms: the time of a confirmation that no listing has followed. */
#ifndef BCAI_BACKUP_CHECK_FILE_H
#define BCAI_BACKUP_CHECK_FILE_H

#include "base/error.h"

#include <jansson.h>

#define BACKUP_CHECK_FILE "backup-check.json"

/* The caller owns the result. It is empty if the file is missing or corrupt,
 * because the next listing finds the backups again. */
json_t *backup_check_file_load(const char *data_dir);
enum err backup_check_file_save(const json_t *record, const char *data_dir,
				struct err_text *text) MUST_USE;
/* Record the operator's decision to continue without any existing backup that
 * is later than the data. */
void backup_check_file_confirm(json_t *record);
/* The same in the file of a stopped node, except for the backups in `later`.
 * The operator may have restored the wrong file, so the node checks those
 * again. The argument `later` adds a name to them, unless it is empty. */
enum err backup_check_file_confirm_stopped(const char *data_dir,
					   const char *later,
					   struct err_text *text) MUST_USE;

#endif
