/* Human-readable output of the results of voter.power, voter.agenda and
 * vote.get. */
#ifndef BCAI_CLI_GOVERNANCE_VOTER_POWER_H
#define BCAI_CLI_GOVERNANCE_VOTER_POWER_H

#include "cli/core/cli.h"

/* Print an account's power from the token. Returns false, and prints nothing,
 * if the network has no token. */
bool voter_show_token_power(struct cli *cli, const json_t *v);
void voter_show_power(struct cli *cli, const json_t *v);
void voter_show_agenda(struct cli *cli, const json_t *list);
void voter_show_ballot(struct cli *cli, const json_t *ballot);
/* If `why` is "excluded", print the exception of SPEC members 5.4. */
void voter_show_exclusion(struct cli *cli, const char *why);

#endif
