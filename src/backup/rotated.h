/* The files of `backup rotate`: what they contain, and whether they show that a
 * data directory is an old copy. */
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
/* The greatest height among this node's rotated backups that were made between
 * `after_ms` and now, or 0. Reads only the start of each file. */
uint64_t backup_rotated_height(const char *data_dir, const struct hash *genesis,
			       const struct public_key *node,
			       uint64_t after_ms);

/* Keep the existing backups and their copies apart from all later backups. The
 * series is identified by the time of genesis.json, which a restore also sets.
 */
void backup_begin_series(const char *data_dir);

#endif
