/* Verification and description of a backup, shared by `backup create`, `backup
 * verify` and `restore`. SPEC backup 4. */
#ifndef BCAI_CLI_DATA_BACKUP_VERIFY_H
#define BCAI_CLI_DATA_BACKUP_VERIFY_H

#include "cli/data/backup_access.h"
#include "cli/data/history.h"

struct backup_output;

#define BACKUP_MB UINT64_C(1000000)

struct checked_backup {
	int fd; /* Owned, like the file and the genesis. */
	struct backup_file *file;
	struct genesis genesis;
	struct history_summary history;
	struct backup_access access;
	/* Empty until checked_backup_unlock(). Points into `access`. */
	struct bytes secrets;
	struct history_visitor visitor; /* for checked_backup_prove() */
};

/* What the caller has for opening a backup. All borrowed, and optional. */
struct backup_known {
	const struct backup_output *output; /* read this instead of the path */
	const struct stream_key *key;
	const struct secret_key *recipient;
	const struct passphrase *passphrase; /* no other is tried */
};

/* Decrypt the file if needed, and check its hash and its genesis, which must
 * match --genesis-hash if that is given. `known` may be NULL. */
enum err checked_backup_open(struct checked_backup **out, struct cli *cli,
			     const char *path, const struct backup_known *known,
			     struct err_text *text) MUST_USE;
/* Verify that the backup's state follows from the genesis. Errors:
 * ERR_CHECK_FAILED, ERR_BAD_CERTIFICATE, ERR_DATA_NEWER. */
enum err checked_backup_prove(struct checked_backup *b, const struct cli *cli,
			      enum history_depth depth,
			      struct err_text *text) MUST_USE;
/* Obtain the passphrase and decrypt the secrets. */
enum err checked_backup_unlock(struct checked_backup *b, struct cli *cli,
			       struct err_text *text) MUST_USE;
void checked_backup_close(struct checked_backup **b);

/* The command's JSON result. `began_us` is its start time by
 * clock_mono_us(). */
json_t *checked_backup_answer(const struct checked_backup *b, const char *path,
			      uint64_t began_us);
void checked_backup_show(struct cli *cli, const json_t *o);

/* The text at the start of a backup: the title line, and a description of what
 * is included and omitted. */
void backup_words(char out[BACKUP_WORDS_BYTES],
		  const struct backup_about *about, bool has_keys);

/* The same for the readable front of an encrypted backup. */
void backup_front_words(char out[BACKUP_WORDS_BYTES],
			const struct backup_about *about);

/* A backup_visit for a struct progress that counts BACKUP_MB. */
enum err backup_progress(void *progress, const struct backup_piece *piece,
			 struct err_text *text);
/* End the progress line; prints nothing if no progress was ever shown. */
void backup_progress_end(struct progress *p, uint64_t done);

#endif
