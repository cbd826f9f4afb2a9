/* Detection of records that need a newer client (SPEC proofs 4.9), by the names
 * of kinds in a response. With --node, admin/proven decides by the proven
 * records instead, because the node could invent a name. */
#ifndef BCAI_CLI_CORE_NEWER_H
#define BCAI_CLI_CORE_NEWER_H

#include "admin/proven/placeholder.h"
#include "cli/core/cli.h"

#define NEWER_TEXT "(needs a newer client)"

/* Replace each row of an unknown kind by a placeholder. If the result itself is
 * of an unknown kind, free it, set it to NULL and return ERR_DATA_NEWER. */
enum err newer_screen(const struct cli *cli, const char *method,
		      json_t **result, struct admin_error *error) MUST_USE;
/* Whether the result, or one of its rows, is of an unknown kind. */
bool newer_is_in(const char *method, const json_t *result);
/* Reduce an event of an unknown type to a placeholder. */
void newer_screen_event(json_t *event);
/* Set ERR_DATA_NEWER for the result of a method, and return it. */
enum err newer_error(struct admin_error *error, const char *method);
/* Request a record, and report an error if it needs a newer client or the node
 * withholds it. The command's own request reports other errors. Returns the
 * exit code. */
int newer_refuse(struct cli *cli, const char *method, const char *parameter,
		 uint64_t number);
/* If `row` is a placeholder, print its number as a line and return true. */
bool newer_print(const json_t *row, const char *prefix, const char *number);

#endif
