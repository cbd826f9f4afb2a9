/* The voting rules under which a network may get a vault that accepts deposits.
 */
#ifndef BCAI_CLI_EVM_DEPOSIT_RULES_H
#define BCAI_CLI_EVM_DEPOSIT_RULES_H

#include "cli/core/cli.h"

/* Each reads the rules from the node, or else from the genesis, and returns
 * ERR_USAGE with the remedies. Without either source it passes. */

/* Fails if depositors who never vote could make the quorum unreachable. */
enum err deposit_rules_check_quorum(struct cli *cli,
				    struct err_text *text) MUST_USE;
/* Fails if a depositor gains votes by using many keys. */
enum err deposit_rules_check_weights(struct cli *cli,
				     struct err_text *text) MUST_USE;

#endif
