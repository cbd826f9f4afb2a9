/* Choices from standard input, which keeps them out of the shell's history and
 * the process list. */
#ifndef BCAI_CLI_SIGNING_CHOICE_INPUT_H
#define BCAI_CLI_SIGNING_CHOICE_INPUT_H

#include "cli/core/cli.h"

/* Run a command after replacing a last argument "-" by the non-empty lines of
 * standard input. Returns the exit code. */
int choice_input_run(struct cli *cli, int (*run)(struct cli *cli));

#endif
