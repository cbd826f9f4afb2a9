/* Journal of a signed ledger transaction whose outcome has not been reported.
 *
 * Each request has its own file, which the running command locks. Every
 * signature appends a line of JSON before it is sent, and the last complete
 * line counts. A process has at most one journal open; without an open journal,
 * the functions that change it do nothing. */
#ifndef BCAI_CLI_SIGNING_REQUEST_JOURNAL_H
#define BCAI_CLI_SIGNING_REQUEST_JOURNAL_H

#include "cli/core/cli.h"

/* Open and lock the journal of a request, if a directory is writable. *entry
 * becomes the last line, which the caller owns, or NULL. A corrupt line gives
 * an empty object. ERR_DATA_LOCKED if another process runs the same request. */
enum err request_journal_open(json_t **entry, const struct cli *cli,
			      const struct hash *request,
			      struct err_text *text) MUST_USE;
bool request_journal_is_open(void);
/* Append `entry`, which is stolen, and sync it to disk. Its field `tx` is the
 * transaction's id. */
enum err request_journal_add(json_t *entry, struct err_text *text) MUST_USE;
/* Remove the line that was just added, because its transaction was refused. */
void request_journal_undo(void);
/* Remove all lines, because none of their transactions can take effect. */
void request_journal_clear(void);
/* Mark the request as successful. */
void request_journal_succeed(void);
/* Unlock the journal. Delete it if it is empty, or if the request was
 * successful and the user has received that result. */
void request_journal_close(bool is_reported);
/* Delete the journal of a transaction, given in hex, whose result another
 * command has reported. */
void request_journal_forget(const struct cli *cli, const char *tx);

#endif
