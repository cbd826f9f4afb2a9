/* A node's history as chain/anchor_check.h compares it, read through the
 * node's API. */
#ifndef BCAI_CLI_CHAIN_ANCHOR_HISTORY_H
#define BCAI_CLI_CHAIN_ANCHOR_HISTORY_H

#include "chain/anchor_check.h"
#include "cli/core/cli.h"

/* Compare all anchors of `log`, which was just read, with the node's ledger.
 * Prints any error of the node, and returns the exit code. */
int anchor_history_compare(struct anchor_check *out, struct anchor_log *log,
			   struct cli *cli);

#endif
