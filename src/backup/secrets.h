/* The keys of a data directory and its configuration as it is, encrypted
 * together. SPEC backup 3. */
#ifndef BCAI_BACKUP_SECRETS_H
#define BCAI_BACKUP_SECRETS_H

#include "backup/file.h"
#include "crypto/passphrase.h"

#define BACKUP_CONFIG_NAME "config.yaml"

/* sealed->data is the caller's to free; `config` is a path, where nothing need
 * be. Those of keystore_info, ERR_TOO_LARGE, ERR_NO_MEMORY. */
enum err backup_secrets_seal(struct bytes *sealed, const char *data_dir,
			     const char *config,
			     const struct passphrase *passphrase,
			     struct err_text *text) MUST_USE;

/* Records of backup_record_read: a path in a data directory, and the file.
 * ERR_KEY_PASSPHRASE, ERR_CHECK_FAILED, ERR_NO_MEMORY. */
enum err backup_secrets_open(struct bytes *files, const struct backup_file *f,
			     const struct passphrase *passphrase,
			     struct err_text *text) MUST_USE;
/* Wipe, free and empty. */
void backup_secrets_forget(struct bytes *files);

/* Are they nothing but a configuration and keys, that node's among them? */
bool backup_secrets_hold(struct bytes files, const struct public_key *node);

#endif
