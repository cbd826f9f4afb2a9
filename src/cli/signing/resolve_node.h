/* Resolution of a node that an action names. */
#ifndef BCAI_CLI_SIGNING_RESOLVE_NODE_H
#define BCAI_CLI_SIGNING_RESOLVE_NODE_H

#include "cli/core/cli.h"

/* `word` is a complete public key, the name of a local key, or the name of a
 * current or elected validator. Only the local node is trusted with names,
 * because its list has no proof. ERR_USAGE if the name has several meanings;
 * otherwise fails like cli_find_key(). */
enum err resolve_node(struct cli *cli, struct public_key *out, const char *word,
		      struct err_text *text) MUST_USE;

#endif
