/* The initial accounts of a new network, read from a spreadsheet export
 * (doc/reference/files.md). The parameters of the genesis must already be set.
 *
 * ERR_GENESIS and errors of the keystore name the file and line. */
#ifndef BCAI_CLI_SETUP_ACCOUNTS_H
#define BCAI_CLI_SETUP_ACCOUNTS_H

#include "cli/core/cli.h"

#include "ledger/genesis.h"

/* Apply --accounts FILE, if given. A row without a public key refers by its
 * name to a key in cli->keys. */
enum err accounts_for_genesis(struct cli *cli, struct genesis *genesis,
			      struct err_text *text) MUST_USE;
/* Apply --voters FILE, or add the ten demo voters. Missing keys are created in
 * the directory `keys`. */
enum err accounts_for_testnet(struct cli *cli, struct genesis *genesis,
			      const char *keys, struct err_text *text) MUST_USE;

/* If any account has a name, report that it can never be erased. */
void accounts_note_names(const struct cli *cli, const struct genesis *genesis,
			 const char *advice);

#endif
