/* Reasons why an election may not have the effect that its user expects. */
#ifndef BCAI_CLI_ELECTIONS_CAVEATS_H
#define BCAI_CLI_ELECTIONS_CAVEATS_H

#include "cli/core/cli.h"

/* The reason why an election has no result or no effect, or NULL. `o` is a
 * proposal, a tally or a result of election.get. */
const char *caveat_of_result(const json_t *o);
/* Warn if amending this result of proposal.get would clear consents. */
void caveat_warn_of_amendment(struct cli *cli, const json_t *draft);

#endif
