/* Reasons why an election may not have the effect that its user expects. */
#ifndef BCAI_CLI_ELECTIONS_CAVEATS_H
#define BCAI_CLI_ELECTIONS_CAVEATS_H

#include "cli/core/cli.h"
#include "governance/elections/definition.h"

/* The reason why an election has no result or no effect, or NULL. `o` is a
 * proposal, a tally or a result of election.get. */
const char *caveat_of_result(const json_t *o);
/* Warn if amending this result of proposal.get would clear consents. */
void caveat_warn_of_amendment(struct cli *cli, const json_t *draft);

/* Warn of candidates whose label is the name of another member. */
void caveat_warn_of_labels(struct cli *cli,
			   const struct election_definition *d);
/* Warn of rules that are unlikely to give the result that a proposer wants. */
void caveat_warn_of_rules(struct cli *cli, const struct election_definition *d);
/* Print the related elections and the time of the handover, if any. */
void caveat_show_course(const json_t *o);

#endif
