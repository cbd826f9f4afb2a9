/* Configuration checks that run the daemon. `config` and `doctor` call
 * bcai-govd, so that both see config.yaml exactly as the daemon does. */
#ifndef BCAI_CLI_SETUP_DAEMON_H
#define BCAI_CLI_SETUP_DAEMON_H

#include "cli/core/cli.h"

/* Run `bcai-govd WHAT` and capture its output. If it fails, `text` has the
 * first line of output, and the result is ERR_CONFIG for an invalid
 * configuration and ERR_CHECK_FAILED for any other cause, such as a full disk.
 * Returns ERR_NOT_FOUND if the program cannot be run. */
enum err daemon_ask(struct cli *cli, const char *what, char *out, size_t size,
		    struct err_text *text) MUST_USE;
/* The text of a warning in that output, or NULL for any other line. */
const char *daemon_warning(const char *line);
/* The remedy in the output of a failed check, or NULL. Splits `out`. */
const char *daemon_hint(char *out);

#endif
