/* What other commands need of proposals. */
#ifndef BCAI_CLI_GOVERNANCE_PROPOSAL_H
#define BCAI_CLI_GOVERNANCE_PROPOSAL_H

#include "cli/core/cli.h"

struct payload;

/* Sign and send a submission, and show its number and dates; the exit code. */
int proposal_send(struct cli *cli, const struct payload *payload);

#endif
