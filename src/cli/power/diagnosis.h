/* The rows of `chain doctor` about a network's token. */
#ifndef BCAI_CLI_POWER_DIAGNOSIS_H
#define BCAI_CLI_POWER_DIAGNOSIS_H

#include "cli/core/cli.h"

#include "governance/power/token.h"

/* Compare the token at each of the node's endpoints with the genesis, and check
 * that the validators have read it. */
void diagnosis_add(json_t *findings, struct cli *cli,
		   const struct power_token *token, bool validates);

#endif
