/* Hints for refusals whose error code has a general hint about another cause.
 * They apply only to output for people. */
#ifndef BCAI_CLI_CORE_ADVICE_H
#define BCAI_CLI_CORE_ADVICE_H

#include "cli/core/cli.h"

/* The hint for this command and error, or NULL. With such a hint, the error's
 * details are clear without the general sentence of its code. */
const char *advice_for(const struct cli *cli, const struct admin_error *error);

#endif
