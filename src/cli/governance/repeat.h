/* The notes on a vote that has lost ballots or its key, and the command
 * `proposal repeat`. SPEC authority 4. */
#ifndef BCAI_CLI_GOVERNANCE_REPEAT_H
#define BCAI_CLI_GOVERNANCE_REPEAT_H

#include <jansson.h>

/* For a proposal or a tally. */
void repeat_show_losses(const json_t *o);

#endif
