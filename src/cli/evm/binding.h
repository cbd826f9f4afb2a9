/* The identity of the network to which a command binds a gateway. */
#ifndef BCAI_CLI_EVM_BINDING_H
#define BCAI_CLI_EVM_BINDING_H

#include "cli/core/cli.h"

#include "chain/contracts.h"
#include "ledger/genesis.h"

/* The binding for the first gateway of the network that starts with `g`. */
struct chain_binding binding_of_genesis(const struct genesis *g);

/* The binding for the network of this command. The sources, in this order, are
 * the node, --genesis, --genesis-hash and genesis.json in the data directory.
 * Returns ERR_NOT_FOUND if there is none, and ERR_USAGE if an option
 * contradicts the node. */
enum err binding_take(struct cli *cli, struct chain_binding *out,
		      struct err_text *text) MUST_USE;
/* Parse a successor network, given as its genesis hash or its genesis file. */
enum err binding_read_successor(struct hash *out, const char *word,
				struct err_text *text) MUST_USE;

#endif
