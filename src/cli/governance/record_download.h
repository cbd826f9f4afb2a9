/* The download of an ended vote's record from a node. SPEC proofs 6. */
#ifndef BCAI_CLI_GOVERNANCE_RECORD_DOWNLOAD_H
#define BCAI_CLI_GOVERNANCE_RECORD_DOWNLOAD_H

#include "cli/core/cli.h"

/* The record is not verified: pass it to recount_record before any other use.
 * The caller owns *file, also after an error. Returns an exit code, after
 * printing any error. */
int record_download(struct cli *cli, uint32_t number, json_t **file);

#endif
