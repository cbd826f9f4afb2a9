/* A call of a proxy is for the implementation that its voters could look at. */
#ifndef BCAI_CLI_SIGNING_PROXIES_H
#define BCAI_CLI_SIGNING_PROXIES_H

#include "cli/core/cli.h"

#include "governance/proposals/actions.h"

/* Calls that name none get the one that the node finds behind their target now;
 * where that cannot be, a note says so. `actions` may stand in `room` then.
 * `params` of action.simulate are stolen. */
void proxies_bind(struct cli *cli, struct action_list *actions,
		  struct action room[LIMIT_ACTIONS], json_t *params);

#endif
