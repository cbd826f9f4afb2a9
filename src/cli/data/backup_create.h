/* The work of `backup create`, which `backup rotate` shares. */
#ifndef BCAI_CLI_DATA_BACKUP_CREATE_H
#define BCAI_CLI_DATA_BACKUP_CREATE_H

#include "cli/core/cli.h"
#include "cli/data/history.h"

/* Write and verify a backup. The caller owns *result, which is for
 * checked_backup_show(). Returns the exit code; a failure is printed, and
 * stored in `error`. A backup that cannot replace a lost machine has a result,
 * and CLI_EXIT_CHECK_FAILED. If cli->client is connected, the data directory is
 * never locked. `end` may be NULL. With `end`, the file name in `path` must
 * come from backup_name_begin(). The file gets the complete name, which *result
 * has. */
int backup_create(struct cli *cli, const char *path, json_t **result,
		  struct history_end *end, struct admin_error *error);

#define BACKUP_KEY_OPTIONS                                                     \
	{"with-keys", NULL, false,                                             \
	 "Fail if the keys cannot be included (default: save the ledger "      \
	 "without them)"},                                                     \
	{                                                                      \
		"without-keys", NULL, false,                                   \
			"Omit the keys, the mail directory, the site's files " \
			"and the credentials in the configuration"             \
	}

#endif
