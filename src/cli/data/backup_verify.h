/* A backup verified, and told in words: for `backup create`, `backup verify`
 * and `restore`. SPEC backup 4. */
#ifndef BCAI_CLI_DATA_BACKUP_VERIFY_H
#define BCAI_CLI_DATA_BACKUP_VERIFY_H

#include "backup/file.h"
#include "cli/data/history.h"

#define BACKUP_MB UINT64_C(1000000)

struct checked_backup {
	int fd; /* Owned, as all here. */
	struct backup_file *file;
	struct genesis genesis;
	struct history_summary history;
	struct bytes secrets; /* once they are opened */
};

/* Its bytes and its genesis, which must be that of --genesis-hash. Reads `path`
 * unless `fd`, which stays the caller's, is one. */
enum err checked_backup_open(struct checked_backup **out, const struct cli *cli,
			     const char *path, int fd,
			     struct err_text *text) MUST_USE;
/* Its state follows from the genesis. ERR_CHECK_FAILED, ERR_BAD_CERTIFICATE,
 * ERR_DATA_NEWER. */
enum err checked_backup_prove(struct checked_backup *b, const struct cli *cli,
			      bool full, struct err_text *text) MUST_USE;
/* Asks for the passphrase. */
enum err checked_backup_unlock(struct checked_backup *b, struct cli *cli,
			       struct err_text *text) MUST_USE;
void checked_backup_close(struct checked_backup **b);

/* The answer of a command that began then, by clock_mono_us(). */
json_t *checked_backup_answer(const struct checked_backup *b, const char *path,
			      uint64_t began_us);
void checked_backup_show(struct cli *cli, const json_t *o);

/* What is in it and what not, from its title on. */
void backup_words(char out[BACKUP_WORDS_BYTES],
		  const struct backup_about *about, bool has_keys);

/* A backup_visit for a struct progress that counts BACKUP_MB. */
enum err backup_progress(void *progress, const struct backup_piece *piece,
			 struct err_text *text);
/* What was too quick to be shown leaves no line. */
void backup_progress_end(struct progress *p, uint64_t done);

#endif
