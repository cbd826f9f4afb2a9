/* The voting rules under which a network may get a vault that accepts deposits.
 */
#ifndef BCAI_CLI_EVM_DEPOSIT_RULES_H
#define BCAI_CLI_EVM_DEPOSIT_RULES_H

#include "cli/core/cli.h"

/* Returns ERR_USAGE with the remedies if depositors who never vote could make
 * the quorum unreachable, or could gain votes by using many keys. The rules
 * come from the node, or else from the genesis; without either, the check
 * passes. */
enum err deposit_rules_check(struct cli *cli, bool allows_quadratic,
			     struct err_text *text) MUST_USE;

#endif
