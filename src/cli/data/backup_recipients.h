/* The decision whether a new backup is encrypted, and whose keys open it. SPEC
 * backup 8. */
#ifndef BCAI_CLI_DATA_BACKUP_RECIPIENTS_H
#define BCAI_CLI_DATA_BACKUP_RECIPIENTS_H

#include "backup/encrypted.h"

struct ledger;

/* Whether this configuration makes a node private. `data_dir` supplies the
 * defaults, and may be NULL. */
bool backup_is_private(struct bytes yaml, const char *data_dir);

/* Seal the ledger key to `own`, the registrars and the validators. `own` is the
 * node's key, or its transport key if that key is in a token. Returns
 * the number of recipients other than the node. */
unsigned backup_add_recipients(struct backup_cipher *cipher,
			       const struct public_key *own,
			       const struct ledger *ledger);

#endif
