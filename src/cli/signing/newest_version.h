/* `proposal submit --action upgrade`: the proposal for the newest protocol
 * version, as the node's exposure.get works it out. */
#ifndef BCAI_CLI_SIGNING_NEWEST_VERSION_H
#define BCAI_CLI_SIGNING_NEWEST_VERSION_H

#include "base/arena.h"
#include "cli/core/cli.h"
#include "governance/payload.h"

bool newest_version_is_requested(struct cli *cli);

/* Set the action of `s`, and its title and description if they are missing, and
 * print the effects of the upgrade. The new parts live in `arena`. Returns an
 * exit code, after printing any error. */
int newest_version_fill(struct cli *cli, struct payload_submit *s,
			struct arena *arena);

#endif
