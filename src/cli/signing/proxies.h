/* Binding of calls to proxy contracts. A call is bound to the implementation
 * that voters could inspect when it was proposed. */
#ifndef BCAI_CLI_SIGNING_PROXIES_H
#define BCAI_CLI_SIGNING_PROXIES_H

#include "cli/core/cli.h"

#include "governance/proposals/actions.h"

/* For each call without an implementation address, fill in the current
 * implementation of its target as reported by the node. Prints a note if that
 * is not possible. `actions` may point into `room` afterwards. Takes ownership
 * of `params`, the parameters for action.simulate. */
void proxies_bind(struct cli *cli, struct action_list *actions,
		  struct action room[ACTIONS_MAX], json_t *params);

#endif
