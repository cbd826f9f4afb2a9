/* The note that a new proposal would undo a pending one about the same office,
 * with the action that includes the pending change. SPEC meetings 7.4. */
#ifndef BCAI_CLI_SIGNING_OVERLAPS_H
#define BCAI_CLI_SIGNING_OVERLAPS_H

#include "cli/core/cli.h"

/* Print the field `undoes` of a result of proposal.preview, which may be NULL,
 * to standard error. */
void overlaps_show(struct cli *cli, const json_t *preview);

#endif
