/* New links for listed members without access: SPEC members 4.9. */
#ifndef BCAI_CLI_MEMBERS_LINK_H
#define BCAI_CLI_MEMBERS_LINK_H

#include "cli/core/cli.h"

/* Give a new link to the account of each key, and wait until the act is
 * finalised. *sent is as for register_transact(), with the secret links in
 * "links", in the order of `keys`. Returns an exit code. */
int link_renew(struct cli *cli, const struct public_key *keys, uint32_t count,
	       const char *url, const struct hash *genesis, json_t **sent);

#endif
