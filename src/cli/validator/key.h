/* Helpers shared by the commands that create keys. */
#ifndef BCAI_CLI_VALIDATOR_KEY_H
#define BCAI_CLI_VALIDATOR_KEY_H

#include "cli/core/cli.h"

#include "crypto/keystore.h"

/* Create the data directory if the key directory is inside it. */
enum err key_prepare_folder(const struct cli *cli,
			    struct err_text *text) MUST_USE;
/* Print the public part of a key and return the exit code. */
int key_emit(struct cli *cli, const char *name);

#endif
