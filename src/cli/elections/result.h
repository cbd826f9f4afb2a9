/* Presentation of an election result. Its only input is the JSON of
 * admin/json/count_json.h, with optional `title`, `assumptions`, `weight_unit`,
 * `weight_decimals`, and `name`, `id` and `unsupported` for each option. */
#ifndef BCAI_CLI_ELECTIONS_RESULT_H
#define BCAI_CLI_ELECTIONS_RESULT_H

#include "cli/core/cli.h"

/* Print the rounds, the tables and the winners; a callback for cli_emit. */
void result_show(struct cli *cli, const json_t *result);
/* One row for each option, for CSV and TSV. */
json_t *result_rows(const json_t *result);
/* Sentences about a tie that the tie order decided, and about a count that
 * reached its work limit. */
json_t *result_warnings(const json_t *result);

#endif
