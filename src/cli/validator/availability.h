/* The part of `validators` that --period adds. */
#ifndef BCAI_CLI_VALIDATOR_AVAILABILITY_H
#define BCAI_CLI_VALIDATOR_AVAILABILITY_H

#include "cli/core/cli.h"

/* Request the availability, and add it to the rows of validator.list. Appends
 * rows for the period's former validators. Returns an exit code. */
int validator_availability_add(struct cli *cli, json_t *rows);
/* Print those rows as a table, and then the period. */
void validator_availability_show(struct cli *cli, const json_t *rows);

#endif
