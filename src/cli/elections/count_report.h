/* The output of `count` and `replay` for a ballot file. */
#ifndef BCAI_CLI_ELECTIONS_COUNT_REPORT_H
#define BCAI_CLI_ELECTIONS_COUNT_REPORT_H

#include "cli/core/cli.h"
#include "cli/elections/ballot_file.h"

/* Add the file's names and assumptions to a result of json_count_result(), and
 * print it. Steals `result` and returns the exit code. */
int count_report(struct cli *cli, const struct ballot_file *f, json_t *result);

#endif
