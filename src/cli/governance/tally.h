/* A proposal's headline and its votes, for people: `tally` shows these alone,
 * `proposal show` among all else. */
#ifndef BCAI_CLI_GOVERNANCE_TALLY_H
#define BCAI_CLI_GOVERNANCE_TALLY_H

#include "cli/core/cli.h"

/* "#41 "Raise the quorum"   VOTING   closes …" from proposal.get or tally.get.
 */
void tally_show_headline(struct cli *cli, const json_t *o);
/* What tally.get answers; `explain` as the option. */
void tally_show_votes(struct cli *cli, const json_t *tally, bool explain);

#endif
