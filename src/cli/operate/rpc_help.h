/* The help of the command `rpc` for socket methods. It comes from this
 * release's schema, so it needs no node. */
#ifndef BCAI_CLI_OPERATE_RPC_HELP_H
#define BCAI_CLI_OPERATE_RPC_HELP_H

#include "cli/core/cli.h"

/* Describe the method that the first argument names. Without an argument, print
 * the command's help and the names of all methods. Returns the exit code. */
int rpc_help_print(const struct cli *cli);
/* Like cli_fail(), but the hint for a wrong method or parameter names the help
 * page. */
int rpc_help_fail(const struct cli *cli, struct admin_error *error);

#endif
