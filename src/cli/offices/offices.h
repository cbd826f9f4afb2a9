/* Look-ups of offices for commands. */
#ifndef BCAI_CLI_OFFICES_OFFICES_H
#define BCAI_CLI_OFFICES_OFFICES_H

#include "cli/core/cli.h"

/* Fetch the row of office.list that the first argument names. Prints any error
 * and returns the exit code. */
int office_fetch(struct cli *cli, json_t **out);
/* Warn of the seats and candidacies that the signer loses by leaving. */
void offices_warn_of_leaving(struct cli *cli);

#endif
