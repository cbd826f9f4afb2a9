/* A vote's report as one table, for CSV and TSV. */
#ifndef BCAI_CLI_REPORT_REPORT_ROWS_H
#define BCAI_CLI_REPORT_REPORT_ROWS_H

#include "cli/core/cli.h"

/* Every row has every column, and names its kind in `section`. The caller owns
 * *rows, also after an error. */
enum err report_rows(struct cli *cli, json_t **rows, const json_t *report,
		     struct err_text *text) MUST_USE;

#endif
