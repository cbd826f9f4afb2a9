/* Explanations of short votes and second calls. SPEC authority 2.6, 2.9. */
#ifndef BCAI_CLI_GOVERNANCE_CALLS_H
#define BCAI_CLI_GOVERNANCE_CALLS_H

#include "cli/core/cli.h"
#include "governance/payload.h"

/* Print the lines that apply to a tally, if any. */
void calls_show_attendance(const json_t *tally);
void calls_show_repetition(const json_t *tally);
/* Before signing: warn if the chosen dates make a short vote. */
void calls_note_short_vote(struct cli *cli, const struct payload_submit *s);

#endif
