/* The record of `backup rotate` in the data directory, and the decision whether
 * a backup is due.
 *
 * The record is a JSON object:
 *
 * - dir, keep: the directory and retention of the last run without
 * --if-changed.
 * - file, content: the last backup, and its backup_state_content().
 * - with_keys: whether that backup includes the keys.
 * - spared: the last backup that was kept only because of its keys.
 * - chain_key: the address of the chain key in that backup, for the node.
 * - written: the struct history_end of that backup.
 * - saved: the same for the last backup that was copied, or needed no copy.
 * - ahead_since: the first backup since block time has been ahead of the clock.
 * - started_ms, ended_ms, took_ms, error: the last attempt.
 * - copied, copy_error: the last file that was copied, and a later failure.
 * - copies: the name of the last copy for each day of the month. Also
 *   known and unlisted, between which this server has made no copy. unlisted is
 *   the first copy since backup_list began to fail, or to show an unknown copy.
 *   with_keys is the last copy that includes the keys, and spare the last copy
 *   that would have superseded such a copy. */
#ifndef BCAI_CLI_DATA_BACKUP_STATE_H
#define BCAI_CLI_DATA_BACKUP_STATE_H

#include "backup/rotated.h"
#include "cli/core/cli.h"
#include "cli/data/history.h"
#include "crypto/chain_keystore.h"

/* A value that changes with every transaction, result, register act and file of
 * the site, but not with empty blocks. A backup that begins afterwards has all
 * of that. Fails unless the node responds. */
enum err backup_state_content(struct cli *cli, json_t **out,
			      struct admin_error *error) MUST_USE;
/* The reason why no backup is due, or NULL. */
const char *backup_state_skips(const json_t *state, const json_t *content,
			       uint64_t now_ms);
/* The value of `written` or `saved`. The caller owns it. */
json_t *backup_state_end(const struct history_end *end);
enum err backup_state_save(const json_t *state, const char *data_dir,
			   struct err_text *text) MUST_USE;
/* Whether any backup of the directory is known to include its keys. */
bool backup_state_has_keys(const char *data_dir);
/* The address of the chain key in a backup of the directory, or "". */
void backup_state_chain_key(char out[EVM_ADDRESS_TEXT_BYTES],
			    const char *data_dir, bool with_keys);
/* Whether the directory has a chain key that no recorded backup includes. */
bool backup_state_lacks_chain_key(const char *data_dir);
/* Create a missing record from a restored backup. Withdrawals and new chain
 * keys wait for backups only if it exists, and a new machine can be lost too.
 */
void backup_state_resume(const struct cli *cli, const struct history_end *end,
			 bool with_keys);

#endif
