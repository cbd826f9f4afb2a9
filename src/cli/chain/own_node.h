/* The steps on a validator's own node around a deployment: its EVM keys before,
 * and its restart afterwards. */
#ifndef BCAI_CLI_CHAIN_OWN_NODE_H
#define BCAI_CLI_CHAIN_OWN_NODE_H

#include "cli/evm/chain_members.h"

struct own_keys {
	struct evm_address signer, payer;
	bool is_linked;
	bool lacks_account; /* a candidate, which cannot link the key yet */
};

/* Create any missing EVM keys in the node's key directory, which replaces
 * cli->keys, and link the chain key except in a dry run or without an account.
 * Prints any error and returns the exit code. */
int own_node_create_keys(struct cli *cli, struct own_keys *out);
/* The same on a validator, and then get the gateway's signers and open the
 * node's payer key, which the caller frees. With `must_be_alone`, refuses a
 * network that has other validators. */
int own_node_prepare(struct cli *cli, bool must_be_alone,
		     struct members *signers, struct evm_key **payer);
/* Fail if the data directory is a validator's, and lacks an EVM key that the
 * node needs to start with contracts. Replaces cli->keys, too. */
int own_node_require_keys(struct cli *cli);
/* Back up the keys and restart the node. Adds a warning for a step that fails,
 * and returns false unless both succeeded. Does nothing without systemd. */
bool own_node_restart(const struct cli *cli, json_t *warnings);

#endif
