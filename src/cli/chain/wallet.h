/* Signatures by the EVM key that --evm names, which may be in a token. */
#ifndef BCAI_CLI_CHAIN_WALLET_H
#define BCAI_CLI_CHAIN_WALLET_H

#include "cli/core/cli.h"

#include "crypto/evm.h"

/* `info` describes that key. Prints any error and returns the exit code. */
int wallet_sign(struct cli *cli, struct evm_signature *out,
		const struct key_info *info, const struct hash *digest);

#endif
