/* The retention of `backup rotate`, which selects and deletes old backups. */
#ifndef BCAI_CLI_DATA_BACKUP_PRUNE_H
#define BCAI_CLI_DATA_BACKUP_PRUNE_H

#include "cli/core/cli.h"

struct rotation {
	struct cli *cli;
	char *dir; /* Owned; absolute. */
	int lock;  /* on `dir`, because two timers use it */
	uint64_t keep;
	bool if_changed;
	struct hash genesis;
	json_t *state; /* backup_state.h */
};

/* The modification time of a file, or 0 if it is missing. */
uint64_t backup_written_ms(const char *dir, const char *name);
/* Record whether the new backup's last block is ahead of the clock. Call this
 * before backup_prune(). */
void backup_note_block_time(const struct rotation *r, const char *fresh,
			    uint64_t block_ms);
/* Keep `fresh`, and the last backup of each of the latest other days. Counting
 * days keeps repeated runs from displacing the older backups. A restore begins
 * a new day, because the backup before it may have blocks that the ledger now
 * lacks. The last backup with keys is never deleted, because a backup without
 * keys cannot restore the validator. */
enum err backup_prune(const struct rotation *r, const char *fresh,
		      struct err_text *text) MUST_USE;
/* The number of this network's readable backups, without a spared backup. */
uint64_t backup_count(const struct rotation *r);

#endif
