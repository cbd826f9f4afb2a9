/* The fields of a validator's declaration: its owner, and those that come from
 * its node. SPEC governance 16.6. */
#ifndef BCAI_CLI_DECLARATION_H
#define BCAI_CLI_DECLARATION_H

#include "cli/signing/sign.h"

/* Get an owner from a public key, or from the name of a key in cli->keys.
 * Returns ERR_USAGE for an unusable key, and for `node`, which may be NULL. */
enum err declaration_find_owner(const struct cli *cli, struct public_key *out,
				const char *given,
				const struct public_key *node,
				struct err_text *text) MUST_USE;

/* Set the node's latest checkpoint and its protocol version. On a new network,
 * wait for the checkpoint that follows the first transaction. Returns the exit
 * code. */
int declaration_fill(struct cli *cli, struct payload_declare *d);

#endif
