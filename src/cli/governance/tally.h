/* Human-readable output of a proposal's headline and tally, shared by `tally`
 * and `proposal show`, and conversion of weights to shares. */
#ifndef BCAI_CLI_GOVERNANCE_TALLY_H
#define BCAI_CLI_GOVERNANCE_TALLY_H

#include "cli/core/cli.h"
#include "cli/core/render.h"

/* Print a line such as `#41 "Raise the quorum"   VOTING   closes …` from a
 * proposal.get or tally.get result. */
void tally_show_headline(struct cli *cli, const json_t *o);
/* Explain a vote that is still open although its end has passed. Prints nothing
 * for other proposals. `indent` is the width of the label column. */
void tally_show_overdue(struct cli *cli, const json_t *o, int indent);
/* Print a proposal's id, description and actions or election. `consents` is
 * that field of election.get, or NULL. */
void tally_show_contents(struct cli *cli, const json_t *o,
			 const json_t *consents);
/* If the proposal ended before voting opened, print that and return true. It
 * has no voting-power snapshot, so its totals would be today's. */
bool tally_show_unopened(const json_t *o);
/* The end of voting that people see in a row or a tally: the scheduled end, or
 * the later end that a detector alert would cause. A short vote that needs
 * attendance keeps its scheduled end, because ballots usually confirm it. */
uint64_t tally_shown_end_ms(const json_t *vote);
/* The words that follow that end: " at the latest" if ballots can end the vote
 * early, and otherwise "". */
const char *tally_end_suffix(const json_t *vote);
/* The field `forecast` of a vote that has not opened. */
void tally_show_forecast(struct cli *cli, const json_t *forecast, bool explain);
/* Print a tally.get result. `explain` adds the lines of --explain. */
void tally_show_votes(struct cli *cli, const json_t *tally, bool explain);
/* Print the checks and the certified rules in the recount of a record. */
void tally_show_checks(const json_t *tally);

/* Return the approval threshold: ">50%", "≥2/3" or "unanimity". */
const char *tally_approval_rule(const json_t *tally);
/* Return the choices that count towards the quorum, as text. */
const char *tally_quorum_ballots(const json_t *tally);

/* Format `weight` as a percentage of the total voting power of a proposal,
 * which is fetched from the node. Returns NULL if voting has not opened or the
 * request fails. The result is valid as long as that of show_percent(). */
const char *tally_share(struct cli *cli, uint64_t proposal, const char *weight);
/* Write the table columns for the ballots' own voting power and, if there is
 * any, their delegated voting power. Returns the number of columns. */
int tally_power_columns(struct cli *cli, struct column out[2],
			const json_t *ballots);

#endif
