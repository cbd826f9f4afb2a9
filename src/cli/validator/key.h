/* What the commands that make a key share. */
#ifndef BCAI_CLI_VALIDATOR_KEY_H
#define BCAI_CLI_VALIDATOR_KEY_H

#include "cli/core/cli.h"

#include "crypto/keystore.h"

/* Make the data directory, if the folder of keys is to be in it. */
enum err key_prepare_folder(const struct cli *cli,
			    struct err_text *text) MUST_USE;
/* Show the public part of a key; the exit code. */
int key_emit(struct cli *cli, const char *name);

#endif
