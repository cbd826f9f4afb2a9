/* The encrypted part of a backup: the keys of a data directory, its unredacted
 * configuration, the site's files and the files of `bcai-gov mail`. SPEC
 * backup 3. */
#ifndef BCAI_BACKUP_SECRETS_H
#define BCAI_BACKUP_SECRETS_H

#include "backup/file.h"
#include "crypto/passphrase.h"

#define BACKUP_CONFIG_NAME "config.yaml"
#define BACKUP_MAIL	   "mail"
#define BACKUP_REMINDERS   BACKUP_MAIL "/reminders"
#define BACKUP_SITE_FILES  "site-files"

/* Read the keys and the file at path `config`, which need not exist. Release
 * `files` with backup_secrets_forget(). Errors: those of keystore_info,
 * ERR_TOO_LARGE. A mail or site file that does not fit or is unreadable must
 * not prevent a backup of the keys, so it is only reported in `omitted`.
 *
 * Do not hold the directory's lock: its holder keeps root's right to read, and
 * would follow the service's links to root's files. */
enum err backup_secrets_gather(struct bytes *files, const char *data_dir,
			       const char *config, struct err_text *omitted,
			       struct err_text *text) MUST_USE;
/* Encrypt such files, which may be none. `ledger` is the key of an encrypted
 * backup, or NULL. The caller frees sealed->data. Errors: ERR_NO_MEMORY. */
enum err backup_secrets_seal(struct bytes *sealed,
			     const struct stream_key *ledger,
			     struct bytes files,
			     const struct passphrase *passphrase) MUST_USE;

/* Decrypt the secrets into records for backup_record_read. Each record has a
 * path relative to the data directory and the file's contents. Errors:
 * ERR_KEY_PASSPHRASE, ERR_CHECK_FAILED, ERR_NO_MEMORY. */
enum err backup_secrets_open(struct bytes *files, const struct backup_file *f,
			     const struct passphrase *passphrase,
			     struct err_text *text) MUST_USE;
/* Decrypt the envelope of an encrypted backup, which must have one. Sets the
 * cipher's key, and `files` as above, which may be empty. */
enum err backup_secrets_open_front(struct bytes *files,
				   struct backup_cipher *cipher, int fd,
				   const struct passphrase *passphrase,
				   struct err_text *text) MUST_USE;
/* Wipe, free and empty. */
void backup_secrets_forget(struct bytes *files);

/* Whether the path of a record names a file of `bcai-gov mail`. */
bool backup_is_mail_path(struct bytes path);
bool backup_is_site_path(struct bytes path);
/* True if `files` has only a configuration, mail and site files and keys,
 * including the key of `node`. */
bool backup_secrets_hold(struct bytes files, const struct public_key *node);

#endif
