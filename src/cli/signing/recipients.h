/* A check, before signing, that a transaction sends no funds to a recipient
 * that nobody can control. It also protects users of networks whose protocol
 * version accepts such recipients. */
#ifndef BCAI_CLI_SIGNING_RECIPIENTS_H
#define BCAI_CLI_SIGNING_RECIPIENTS_H

#include "cli/core/cli.h"

#include "governance/proposals/actions.h"

/* Why the action would lose its funds, as a noun phrase for the recipient; NULL
 * if it would not. `ours` is NULL if the chain's contracts are unknown. */
const char *recipient_problem(const struct action *action,
			      const struct chain_contracts *ours);

/* Check the recipient of a stake transfer or a withdrawal, and the recipients
 * in `actions`, which are the payload's: those of payments, of well-known calls
 * and of close-chain. Prints a warning if the recipient is the gateway, the
 * treasury, its Safe or an unused address, and if the node does not report
 * everything that the check needs. Returns the exit code for:
 *
 * ERR_UNUSABLE_RECIPIENT
 * ERR_MALFORMED       a withdrawal to the vault or the token, as in the ledger
 * ERR_PREDICTED_LOSS  funds are burnt, or stranded by close-chain, also in a
 *                     published draft or a meeting's item */
int recipients_check(struct cli *cli, const struct payload *payload,
		     const struct action_list *actions);

/* Whether the address is zero, or a well-known burn or system address. */
bool recipient_is_ownerless(const struct evm_address *address);

#endif
