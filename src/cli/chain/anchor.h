/* Helpers shared by the `anchor` commands. An anchor is a checkpoint of the
 * network that is recorded on the main chain. */
#ifndef BCAI_CLI_CHAIN_ANCHOR_H
#define BCAI_CLI_CHAIN_ANCHOR_H

#include "cli/core/cli.h"

#include "crypto/hash.h"

/* Return true if a result of outcome.proof is for `proposal` and its Merkle
 * proof leads to `root`. */
bool anchor_proves(const json_t *answer, uint64_t proposal,
		   const struct hash *root);

/* Set *height to the command's first argument, or else to the height of the
 * latest confirmed or local anchor. Prints any error and returns the exit
 * code. */
int anchor_find(struct cli *cli, const json_t *anchors, uint64_t *height);

#endif
