/* Support for retired chain keys in commands other than `key rotate`. */
#ifndef BCAI_CLI_VALIDATOR_KEY_ROTATE_H
#define BCAI_CLI_VALIDATOR_KEY_ROTATE_H

#include "cli/core/cli.h"

#include "crypto/passphrase.h"

/* Give the retired keys the new passphrase of the chain key, because the node
 * opens all of them with one passphrase. Either passphrase may be NULL. A key
 * that has the new passphrase already is skipped. Errors as keystore_passwd. */
enum err key_rotate_passwd_retired(const struct cli *cli,
				   const struct passphrase *old_passphrase,
				   const struct passphrase *new_passphrase,
				   struct err_text *text) MUST_USE;

/* Add the row "retired keys" of `doctor`, if the data directory has any. */
void key_rotate_check_files(const struct cli *cli, json_t *findings);

/* Warn if a key named "chain" has just been created in the data directory of a
 * node that has used an EVM chain before. */
void key_rotate_warn_if_lost(const struct cli *cli, const char *name);

/* Explain that the gateways still need the signature of a validator that is
 * about to be replaced or to leave. `who` names that validator's node. Prints
 * nothing unless a chain is open. */
void key_rotate_note_outgoing(struct cli *cli, const char *who);

#endif
