/* The accounts of a new network, from a list as a spreadsheet saves it
 * (doc/guide/files.md). The genesis has its parameters already.
 *
 * ERR_GENESIS names file and line; so do the errors of the keystore. */
#ifndef BCAI_CLI_SETUP_ACCOUNTS_H
#define BCAI_CLI_SETUP_ACCOUNTS_H

#include "cli/core/cli.h"

#include "ledger/genesis.h"

/* The headers of a column of names, for struct sheet_column. */
#define ACCOUNTS_NAME_HEADERS                                                  \
	"name|fullname|membername|nom|nombre|member|mitglied|membre|miembro"

/* Our own lists also have those who are no members, or not yet. This is what
 * their columns `state` and `eligible` then say, for sheet_leave_out. */
#define ACCOUNTS_OUTSIDE_STATES "invited|withdrawn|expired|excluded|left"
#define ACCOUNTS_NOT_ELIGIBLE	"no|false"

/* Apply --accounts FILE, if given. A row without a key names one in cli->keys.
 */
enum err accounts_for_genesis(struct cli *cli, struct genesis *genesis,
			      struct err_text *text) MUST_USE;
/* Apply --voters FILE, or the ten of the demo. Missing keys are made in the
 * folder `keys`. */
enum err accounts_for_testnet(struct cli *cli, struct genesis *genesis,
			      const char *keys, struct err_text *text) MUST_USE;

#endif
