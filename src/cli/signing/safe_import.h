/* The action "import FILE", which stands for the transactions in a file of the
 * Safe Transaction Builder, or for a list of payment_list.h. */
#ifndef BCAI_CLI_SIGNING_SAFE_IMPORT_H
#define BCAI_CLI_SIGNING_SAFE_IMPORT_H

#include "cli/signing/call_defaults.h"

/* The words "FILE [gas=N]" of such an action, or NULL for any other action. */
const char *safe_import_path(const char *spec);

/* Compare the file with the node's chain and Safe, and append its actions to
 * the *count entries of both arrays. */
enum err safe_import(struct cli *cli, const char *words,
		     struct action actions[ACTIONS_MAX],
		     struct call_omitted omitted[ACTIONS_MAX], uint32_t *count,
		     struct arena *arena, struct err_text *text) MUST_USE;

#endif
