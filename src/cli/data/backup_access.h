/* The sources of the secrets that open a backup: the user's keys, the backup's
 * passphrase, and a registrar's recovery code. */
#ifndef BCAI_CLI_DATA_BACKUP_ACCESS_H
#define BCAI_CLI_DATA_BACKUP_ACCESS_H

#include "backup/file.h"
#include "cli/core/cli.h"

/* In the data directory. */
#define BACKUP_PASSPHRASE_FILE "backup.pass"

/* All owned. Start with zeros, or with a passphrase that is to be the only one
 * tried. */
struct backup_access {
	struct passphrase *passphrase; /* the last that was tried */
	struct bytes secrets;	       /* once the passphrase has opened them */
	bool is_code;		       /* `passphrase` is a recovery code */
};

void backup_access_fini(struct backup_access *a);

/* ERR_USAGE if both --with-keys and --without-keys are given. */
enum err backup_check_key_options(const struct cli *cli,
				  struct err_text *text) MUST_USE;
/* Whether --passphrase-file or the environment gives a passphrase. */
bool backup_passphrase_is_given(const struct cli *cli);
/* Read BACKUP_PASSPHRASE_FILE. Errors as passphrase_from_file(). */
enum err backup_stored_passphrase(struct passphrase **out,
				  const struct cli *cli,
				  struct err_text *text) MUST_USE;
/* Write that file, unless it exists. */
enum err backup_store_passphrase(const char *dir,
				 const struct passphrase *passphrase,
				 struct err_text *text) MUST_USE;

/* Find the key of an encrypted backup. Asks only if no unencrypted key and no
 * stored passphrase opens it. Errors: ERR_KEY_NO_PASSPHRASE,
 * ERR_KEY_PASSPHRASE. */
enum err backup_access_ledger(struct backup_access *a, struct cli *cli,
			      struct backup_cipher *cipher, int fd,
			      struct err_text *text) MUST_USE;
/* Set a->secrets. Errors as above, and ERR_CHECK_FAILED if there are none. */
enum err backup_access_secrets(struct backup_access *a, struct cli *cli,
			       const struct backup_file *f,
			       struct err_text *text) MUST_USE;

#endif
