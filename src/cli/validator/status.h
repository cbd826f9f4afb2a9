/* Summary of the validator set: the consensus epoch, how many validators may
 * fail, what a pending change is waiting for, and evidence of misbehaviour. The
 * machine-readable output of `validators` omits it; `validator status` has
 * it. */
#ifndef BCAI_CLI_VALIDATOR_STATUS_H
#define BCAI_CLI_VALIDATOR_STATUS_H

#include "cli/core/cli.h"

/* Print the summary from a result of validator.list. */
void validator_status_show(struct cli *cli, const json_t *result);

#endif
