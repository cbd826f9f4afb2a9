/* Anchors: what the main chain keeps of the network, and what that proves. */
#ifndef BCAI_CLI_CHAIN_ANCHOR_H
#define BCAI_CLI_CHAIN_ANCHOR_H

#include "cli/core/cli.h"

#include "crypto/hash.h"

/* Is an answer of outcome.proof about this proposal, and does it lead to this
 * root? */
bool anchor_proves(const json_t *answer, uint64_t proposal,
		   const struct hash *root);

/* The height that the first word says, else that of the latest that stands. The
 * error was told, and the return is the exit code. */
int anchor_find(struct cli *cli, const json_t *anchors, uint64_t *height);

#endif
