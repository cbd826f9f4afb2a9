/* The daemon's own word on its configuration: `config` and `doctor` ask the
 * program, so that there is one reader of config.yaml. */
#ifndef BCAI_CLI_SETUP_DAEMON_H
#define BCAI_CLI_SETUP_DAEMON_H

#include "cli/core/cli.h"

/* Run `bcai-govd WHAT` and take what it prints. ERR_CONFIG with the first line
 * when it exits with an error, ERR_NOT_FOUND when it cannot be run. */
enum err daemon_ask(struct cli *cli, const char *what, char *out, size_t size,
		    struct err_text *text) MUST_USE;

#endif
