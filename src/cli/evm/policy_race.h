/* Detection of proposals that would undo each other.
 *
 * setTerms() replaces the whole gateway policy. Of two proposals that were
 * prepared from the same policy, the later therefore reverts the earlier.
 * Gateway version 2 has no other way to change its policy. */
#ifndef BCAI_CLI_EVM_POLICY_RACE_H
#define BCAI_CLI_EVM_POLICY_RACE_H

#include "cli/core/cli.h"

#include "governance/payload.h"

/* Returns ERR_USAGE if an unfinished proposal changes the policy of this
 * gateway, unless --yes is given. Warns about proposals that cannot be read. */
enum err policy_race_check(struct cli *cli, uint64_t chain,
			   const struct evm_address *gateway,
			   struct err_text *text) MUST_USE;
/* The same for every action that calls setTerms(). */
enum err policy_race_check_actions(struct cli *cli,
				   const struct action_list *actions,
				   struct err_text *text) MUST_USE;

#endif
