/* Waiting results: their explanation, and the command `proposal appeal`.
 * SPEC authority 2.11. */
#ifndef BCAI_CLI_GOVERNANCE_REVIEW_H
#define BCAI_CLI_GOVERNANCE_REVIEW_H

#include "cli/core/cli.h"

/* `o` is a proposal, a row of a list or the result of tally.get. */
bool review_shows_waiting(const json_t *o);
/* Print the lines that apply, if any. */
void review_show(const json_t *o);
/* Print the ballots that an appeal against a result needs, if `tally` is one.
 */
void review_show_needed(const json_t *tally);

#endif
