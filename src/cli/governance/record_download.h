/* An ended vote's record, from a node or a file. SPEC proofs 6. */
#ifndef BCAI_CLI_GOVERNANCE_RECORD_DOWNLOAD_H
#define BCAI_CLI_GOVERNANCE_RECORD_DOWNLOAD_H

#include "cli/core/cli.h"

struct recount_subject;

/* The record is not verified: pass it to recount_record before any other use.
 * The caller owns *file, also after an error. Returns an exit code, after
 * printing any error. A `voter` is identified even in a large vote. */
int record_download(struct cli *cli, uint32_t number,
		    const struct public_key *voter, json_t **file);
/* The same for a saved record, without printing. Unless `subject` is NULL,
 * starts subject->workers for its genesis; the caller frees them. */
MUST_USE enum err record_read_file(json_t **file, const char *path,
				   struct recount_subject *subject,
				   struct err_text *text);
/* Print the limit of a check against a saved record. */
void record_show_height(const char *height);

#endif
