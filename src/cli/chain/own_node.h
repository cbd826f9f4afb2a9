/* The steps around `chain deploy` with which the only validator of a network
 * attaches a Safe: its EVM keys before, and its restart afterwards. */
#ifndef BCAI_CLI_CHAIN_OWN_NODE_H
#define BCAI_CLI_CHAIN_OWN_NODE_H

#include "cli/evm/chain_members.h"

/* Create any missing EVM keys in the node's key directory, which replaces
 * cli->keys, and link the chain key except in a dry run. The caller frees
 * *payer. Prints any error and returns the exit code. */
int own_node_prepare(struct cli *cli, struct members *signers,
		     struct evm_key **payer);
/* Back up the keys and restart the node. Adds a warning for a step that fails,
 * and returns false unless both succeeded. Does nothing without systemd. */
bool own_node_restart(const struct cli *cli, json_t *warnings);

#endif
