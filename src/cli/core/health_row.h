/* Lookup of one row of the local node's health report, for commands that adapt
 * to a problem of the node. */
#ifndef BCAI_CLI_CORE_HEALTH_ROW_H
#define BCAI_CLI_CORE_HEALTH_ROW_H

#include "cli/core/cli.h"

/* Get the row's text. Returns false, and prints nothing, if the node is remote,
 * does not respond or has no such row. */
bool health_row_text(char out[ERR_TEXT_BYTES], struct cli *cli,
		     const char *name);
/* Whether the node reports that it refuses an unverified jump of its clock. */
bool health_row_waits_for_clock(struct cli *cli);

#endif
