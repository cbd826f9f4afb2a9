/* What there is to say of all validators together: the epoch, how many may
 * fail, what a change waits for, whom evidence convicts. Programs that read
 * the list find none of it there. */
#ifndef BCAI_CLI_VALIDATOR_STATUS_H
#define BCAI_CLI_VALIDATOR_STATUS_H

#include "cli/core/cli.h"

/* From an answer of validator.list. */
void validator_status_show(struct cli *cli, const json_t *result);

#endif
