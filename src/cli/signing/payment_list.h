/* Reader for a list of payments in a CSV file (doc/guide/treasury.md). */
#ifndef BCAI_CLI_SIGNING_PAYMENT_LIST_H
#define BCAI_CLI_SIGNING_PAYMENT_LIST_H

#include "cli/core/cli.h"
#include "governance/proposals/actions.h"

/* Whether the file's name marks it as such a list. */
bool payment_list_has_suffix(const char *path);
/* Append a transfer for each row to the *count entries of `actions`. An error
 * names the line. */
enum err payment_list_read(struct cli *cli, struct action actions[ACTIONS_MAX],
			   uint32_t *count, const char *path,
			   struct err_text *text) MUST_USE;

#endif
