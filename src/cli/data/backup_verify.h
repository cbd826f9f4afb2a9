/* Verification and description of a backup, shared by `backup create`, `backup
 * verify` and `restore`. SPEC backup 4. */
#ifndef BCAI_CLI_DATA_BACKUP_VERIFY_H
#define BCAI_CLI_DATA_BACKUP_VERIFY_H

#include "backup/file.h"
#include "cli/data/history.h"

#define BACKUP_MB UINT64_C(1000000)

struct checked_backup {
	int fd; /* Owned, like all other fields. */
	struct backup_file *file;
	struct genesis genesis;
	struct history_summary history;
	struct bytes secrets;		/* empty until decrypted */
	struct history_visitor visitor; /* for checked_backup_prove() */
};

/* Check the file's hash and its genesis, which must match --genesis-hash if
 * that is given. Reads `fd` if it is not negative, otherwise `path`. The caller
 * keeps ownership of `fd`. */
enum err checked_backup_open(struct checked_backup **out, const struct cli *cli,
			     const char *path, int fd,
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

/* A backup_visit for a struct progress that counts BACKUP_MB. */
enum err backup_progress(void *progress, const struct backup_piece *piece,
			 struct err_text *text);
/* End the progress line; prints nothing if no progress was ever shown. */
void backup_progress_end(struct progress *p, uint64_t done);

#endif
