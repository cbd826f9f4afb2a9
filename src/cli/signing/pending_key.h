/* Lookup of the account of a key whose recovery is approved, but has not taken
 * effect. Such a key can already vote. SPEC members 6.9. */
#ifndef BCAI_CLI_SIGNING_PENDING_KEY_H
#define BCAI_CLI_SIGNING_PENDING_KEY_H

#include "cli/core/cli.h"

/* Set `account` to the current key of that account. Returns false, and prints
 * nothing, if `key` is not pending or the node cannot report it. */
bool pending_key_account(struct cli *cli, struct public_key *account,
			 const struct public_key *key);
/* cli_ask() for voter.get of the account for which `key` votes. */
enum err pending_key_ask_voter(struct cli *cli, const struct public_key *key,
			       json_t **voter, bool *is_pending,
			       struct admin_error *error);

#endif
