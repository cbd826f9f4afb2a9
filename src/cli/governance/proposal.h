/* Proposal submission, for commands that create a proposal. */
#ifndef BCAI_CLI_GOVERNANCE_PROPOSAL_H
#define BCAI_CLI_GOVERNANCE_PROPOSAL_H

#include "cli/core/cli.h"

struct payload;

/* Sign and send a submission, then print its number and voting dates. Returns
 * the exit code. */
int proposal_send(struct cli *cli, const struct payload *payload);

#endif
