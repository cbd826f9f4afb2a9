/* The funds that the action close-chain would leave in a chain's contracts,
 * according to the node. */
#ifndef BCAI_CLI_SIGNING_STRANDED_H
#define BCAI_CLI_SIGNING_STRANDED_H

#include "cli/signing/losses.h"
#include "governance/proposals/actions.h"

/* Add the treasury's balances, and the vault's tokens unless the action pays
 * them to an address with an owner. An unreadable balance is LOSS_UNKNOWN. */
void stranded_add(struct losses *losses, struct cli *cli,
		  const struct action_close_chain *action);

#endif
