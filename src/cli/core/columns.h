/* The selection of the columns of CSV and TSV lists (--columns), and the
 * position of columns that are newer than a release. */
#ifndef BCAI_CLI_CORE_COLUMNS_H
#define BCAI_CLI_CORE_COLUMNS_H

#include "cli/core/cli.h"

/* These functions report their error, and return the exit code. */

/* Check --columns before the command runs. Only commands without side effects
 * accept it, because the valid names depend on the result. */
int columns_check(const struct cli *cli);
/* Refuse --columns, if it was given, because the result is not a list. */
int columns_refuse(const struct cli *cli);
/* The keys of `columns` are the headers of all rows. Change them to the headers
 * to print, in order. */
int columns_arrange(const struct cli *cli, json_t *columns);

/* The leading columns that the list has for any data, as keys; may be empty. */
json_t *columns_fixed_in_csv(const struct cli *cli);
/* `vote list` and `election show` have a layout for each
 * kind of vote, on which a script can rely. Restore that layout in an arranged
 * CSV header, by moving the unused columns to the end. */
void columns_keep_released(const struct cli *cli, json_t *columns,
			   const json_t *rows);

#endif
