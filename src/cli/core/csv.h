/* Results for spreadsheets: -o csv (doc/guide/files.md).
 *
 * The columns are the members of the JSON result, with names beside keys, local
 * times, and tokens as people count them. base/sheet.h reads it back. */
#ifndef BCAI_CLI_CORE_CSV_H
#define BCAI_CLI_CORE_CSV_H

#include "cli/core/cli.h"

/* Members that begin so are cells of somebody's own list, and stay text. */
#define CSV_LISTED_PREFIX "list_"

/* A list as a header and a row each; anything else as rows of field and value.
 */
void csv_print(struct cli *cli, const json_t *value);
/* One row of a stream; the first brings the header. */
void csv_print_event(struct cli *cli, const json_t *event);
/* Rows that are lists of texts, the header first; each stays text. */
void csv_write_texts(const struct cli *cli, FILE *out, const json_t *rows);

#endif
