/* The notes on how a ballot relates to those already cast. */
#ifndef BCAI_CLI_SIGNING_EARLIER_BALLOTS_H
#define BCAI_CLI_SIGNING_EARLIER_BALLOTS_H

#include "cli/core/cli.h"
#include "governance/payload.h"

/* Print a note for each of the ballots that replaces an earlier ballot of the
 * key --as, or can end its vote. A failed lookup prints nothing, and never
 * prevents the vote. */
void earlier_ballots_note(struct cli *cli, const struct payload_vote *vote);

#endif
