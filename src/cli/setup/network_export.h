/* The parts of `network export` that `peer admit` shares. */
#ifndef BCAI_CLI_SETUP_NETWORK_EXPORT_H
#define BCAI_CLI_SETUP_NETWORK_EXPORT_H

#include "cli/core/cli.h"
#include "statesync/join.h"

/* Find the node's newest certified checkpoint. The height stays 0 if there is
 * none. Returns an exit code. */
int network_newest_checkpoint(struct join_witness *out, struct cli *cli);

#endif
