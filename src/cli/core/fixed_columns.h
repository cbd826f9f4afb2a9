/* The columns that a CSV or TSV list has for any data. */
#ifndef BCAI_CLI_CORE_FIXED_COLUMNS_H
#define BCAI_CLI_CORE_FIXED_COLUMNS_H

#include "cli/core/cli.h"

/* Return a row with null for every field in the schema of the command's list.
 * For CSV, the keys are paths such as "ballot.choice". */
json_t *fixed_columns_blank_row(const struct cli *cli);
/* The keys of `columns` are the headers that the rows have. Change them to the
 * command's layout, then the keys of `declared`, then any remaining headers.
 * Consumes `declared`. */
void fixed_columns_apply(const struct cli *cli, json_t *columns,
			 json_t *declared);

#endif
