/* The notes before signing on a vote that can end early. They rest on the
 * node's unverified responses, so a failed lookup prints nothing. */
#ifndef BCAI_CLI_SIGNING_EARLY_END_NOTES_H
#define BCAI_CLI_SIGNING_EARLY_END_NOTES_H

#include "cli/core/cli.h"
#include "governance/payload.h"

/* Print whether the ballot will end the vote. `standing` is the voter's row of
 * voter.agenda for that vote, or NULL. */
void early_end_note_ballot(struct cli *cli, const json_t *standing,
			   const struct ballot *ballot);

/* Print that the vote which the payload submits or publishes can end early.
 * `preview` is the result of proposal.preview for it, or NULL. */
void early_end_note_proposal(struct cli *cli, const struct payload *payload,
			     const json_t *preview);

#endif
