/* The account that a node key needs before it can send transactions. A member
 * creates it by a transfer of the minimum stake or, with one vote per member,
 * by sponsoring the node. With token power, a validator sponsors it. */
#ifndef BCAI_CLI_VALIDATOR_NODE_ACCOUNT_H
#define BCAI_CLI_VALIDATOR_NODE_ACCOUNT_H

#include "cli/core/cli.h"

/* If `node` has no account, create one with the key of --as, and wait until
 * that is finalised. Returns an exit code. *exists remains false in a dry run,
 * which must then end, because only an account can sign. */
int node_account_ensure(struct cli *cli, bool *exists,
			const struct public_key *node);

/* Sign further transactions with the node key instead of a user's key. */
int node_account_sign_as_node(struct cli *cli);

/* Link `address`, that of the chain key in the data directory, to the account
 * of `node`, and wait until that is finalised. Returns an exit code. */
int node_account_link(struct cli *cli, const struct public_key *node,
		      const struct evm_address *address);
/* The same, if the node is a candidate without an address, and cli->keys has a
 * file with the chain key. On a network with an EVM chain, a candidate can
 * declare itself only with an address. */
int node_account_ensure_link(struct cli *cli, const struct public_key *node);

/* On a network without a checkpoint, let the node key set the name that it has
 * already. That transaction causes the checkpoint that a declaration needs.
 * Does nothing if the key has no account. Returns the exit code. */
int node_account_cause_checkpoint(struct cli *cli,
				  const struct public_key *node);

#endif
