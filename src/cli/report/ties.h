/* The ties in the count of an election, and the commands that decide them
 * differently. */
#ifndef BCAI_CLI_REPORT_TIES_H
#define BCAI_CLI_REPORT_TIES_H

#include "cli/core/cli.h"

/* `count` is as in cli/elections/result.h. A row has `round`, `option`,
 * `tied_with`, `decided_by`, `text` and, if the tie order decided,
 * `other_order` and `command`. */
json_t *ties_of(const json_t *count);
/* The ballot file that these commands read. */
const char *ties_file_name(const json_t *count);

#endif
