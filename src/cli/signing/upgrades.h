/* Checks of upgrade actions before they are signed. A mistake in such an action
 * shows only after the vote, and cannot be corrected before protocol version 9.
 * SPEC governance 11.1. */
#ifndef BCAI_CLI_SIGNING_UPGRADES_H
#define BCAI_CLI_SIGNING_UPGRADES_H

#include "cli/core/cli.h"

#include "governance/proposals/actions.h"

#include <stdio.h>

/* Check the upgrade actions against the node's network, print any warnings,
 * and fill in the version of an "upgrade cancel". `ends_ms` is the chosen end
 * of voting, or 0. `actions` points into `room` afterwards. Returns an exit
 * code, after printing any error. */
int upgrades_check(struct cli *cli, struct action_list *actions,
		   struct action room[ACTIONS_MAX], uint64_t ends_ms);

/* For each upgrade among a proposal's `actions`, print how long an idle network
 * needs to reach its height. Prints nothing if the node does not report it. */
void upgrades_print_wait(struct cli *cli, FILE *out, const json_t *actions);
/* The same on stderr, for the actions that the node reports. */
void upgrades_print_wait_of(struct cli *cli, uint32_t proposal);

#endif
