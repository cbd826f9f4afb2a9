/* The runner of the command in the setting backup_copy. */
#ifndef BCAI_CLI_DATA_BACKUP_COPY_H
#define BCAI_CLI_DATA_BACKUP_COPY_H

#include "cli/core/cli.h"

/* Run `command` for the last backup in `state` (backup_state.h), and record the
 * copy there. `series_ms` is the time at which genesis.json was written, or 0
 * if it is unknown. ERR_CHECK_FAILED has the end of its output. */
enum err backup_copy_run(const struct cli *cli, const char *command,
			 json_t *state, uint64_t series_ms,
			 struct err_text *text) MUST_USE;

#endif
