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
/* One row for each option in each round that has votes. */
json_t *result_round_rows(const json_t *result);
/* Sentences about a tie that the tie order decided, and about a count that
 * reached its work limit. */
json_t *result_warnings(const json_t *result);

/* Options count from 0 here. The label is valid until the next call. */
const char *result_label(const json_t *result, size_t option);
/* Whether the field `list` of a result or round has the option. */
bool result_lists(const json_t *object, const char *list, size_t option);
/* A tie that only orders the winners does not count. */
bool result_has_tie(const json_t *result, const json_t *round);
/* The rule that decided the round's tie, as a noun phrase. */
const char *result_tie_rule(const json_t *round);

#endif
