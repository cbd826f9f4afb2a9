/* The fields of a validator's declaration that come from its node.
 * SPEC governance 16.6. */
#ifndef BCAI_CLI_DECLARATION_H
#define BCAI_CLI_DECLARATION_H

#include "cli/signing/sign.h"

/* Set the node's latest checkpoint and its protocol version. Returns the exit
 * code. */
int declaration_fill(struct cli *cli, struct payload_declare *d);

#endif
