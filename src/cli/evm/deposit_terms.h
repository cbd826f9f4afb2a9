/* The lasting consequences of a deposit, which `stake deposit` states before it
 * sends anything. The web app has the same list in parts/wallet-deposit.js. */
#ifndef BCAI_CLI_EVM_DEPOSIT_TERMS_H
#define BCAI_CLI_EVM_DEPOSIT_TERMS_H

#include "cli/evm/chain_client.h"

/* Return a new array of sentences. `account` is NULL for backing, and `wallet`
 * is NULL if a local key pays. A consequence that cannot be ruled out is listed
 * with its condition. */
json_t *deposit_consequences(struct cli *cli, struct chain_client *c,
			     const struct evm_address *token,
			     const struct public_key *account,
			     const struct evm_address *wallet);

#endif
