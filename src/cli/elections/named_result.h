/* The ledger's result of an election, in the form that result.h takes. The
 * election's state must have been fetched. */
#ifndef BCAI_CLI_ELECTIONS_NAMED_RESULT_H
#define BCAI_CLI_ELECTIONS_NAMED_RESULT_H

#include "cli/elections/fetch.h"

/* Before the count, the result has only the options. */
json_t *named_result(const struct fetched_election *e);
/* The same for the rounds, which treat an option with too little support as
 * withdrawn; such an option has the flag `unsupported`. */
json_t *named_rounds(const struct fetched_election *e);

#endif
