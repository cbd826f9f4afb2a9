/* The files of `backup rotate`. Their directory may be on a mount that hangs,
 * so the daemon reads it only through shell.h. */
#ifndef BCAI_BACKUP_ROTATED_H
#define BCAI_BACKUP_ROTATED_H

#include "crypto/hash.h"
#include "crypto/sign.h"

/* In the data directory; see cli/data/backup_state.h. */
#define BACKUP_STATE_FILE "backup-state.json"

bool backup_has_rotated_name(const char *path);
/* Reads only the start of the file. False if the file is unreadable. */
bool backup_has_keys(const char *dir, const char *name);
/* Like the opposite, but false for a file that is not a backup. */
bool backup_lacks_keys(const char *path);
/* The directory of the last run, or NULL. Does not access that directory. The
 * caller frees the result. */
char *backup_rotation_dir(const char *data_dir);
/* Whether the directory has a backup that this node made between `after_ms` and
 * now. Reads only the start of each file. */
bool backup_was_rotated_since(const char *path, const struct hash *genesis,
			      const struct public_key *node, uint64_t after_ms);

/* Keep the existing backups and their copies apart from all later backups. The
 * series is identified by the time of genesis.json, which a restore also sets.
 */
void backup_begin_series(const char *data_dir);

#endif
