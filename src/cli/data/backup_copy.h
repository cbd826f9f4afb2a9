/* The runner of the commands in the settings backup_copy and backup_list. */
#ifndef BCAI_CLI_DATA_BACKUP_COPY_H
#define BCAI_CLI_DATA_BACKUP_COPY_H

#include "cli/core/cli.h"
#include "config/config.h"

/* Run backup_copy for the last backup in `state` (backup_state.h), and record
 * the copy there. `series_ms` is the time at which genesis.json was written, or
 * 0 if it is unknown. ERR_CHECK_FAILED has the end of its output, or says that
 * the ledger is outdated. */
enum err backup_copy_run(struct cli *cli, const struct config *config,
			 json_t *state, uint64_t series_ms,
			 struct err_text *text) MUST_USE;
/* Run backup_list. The caller owns *out, which maps the name of each copy to
 * its size, or to null if the command prints no size. */
enum err backup_copy_list(const struct cli *cli, const struct config *config,
			  json_t **out, struct err_text *text) MUST_USE;
/* The newest copy in `list` that this server has no record of making, or NULL.
 * It shows that the machine was rolled back, or that a second server runs. */
const char *backup_copy_find_unknown(const json_t *state, json_t *list);

#endif
