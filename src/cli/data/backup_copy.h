/* The runner of the command in the setting backup_copy. */
#ifndef BCAI_CLI_DATA_BACKUP_COPY_H
#define BCAI_CLI_DATA_BACKUP_COPY_H

#include "cli/core/cli.h"

/* Run `command` for the backup at the absolute `path`. ERR_CHECK_FAILED has the
 * end of its output. */
enum err backup_copy_run(const struct cli *cli, const char *command,
			 const char *path, struct err_text *text) MUST_USE;

#endif
