/* Elections and their ballots in the output of commands that also handle
 * ordinary proposals. */
#ifndef BCAI_CLI_ELECTIONS_SUMMARY_H
#define BCAI_CLI_ELECTIONS_SUMMARY_H

#include "cli/core/cli.h"

/* Print the definition in a result of proposal.get. Returns false for an
 * ordinary proposal. `consents` is as for election_print(). */
bool summary_show_definition(struct cli *cli, const json_t *proposal,
			     const json_t *consents);
/* Explain why an election in this `state` has no result, or no effect. */
void summary_show_status(const json_t *o);
/* Print the winners in a proposal or tally, and the commands for elections.
 * Prints nothing for an ordinary proposal. */
void summary_show_outcome(struct cli *cli, const json_t *o);
/* The winners in the recount of a vote record, which has the definition. */
void summary_show_recounted(const json_t *o);
/* The actions of an ordinary proposal, or of an election's winners. The caller
 * owns the list. */
json_t *summary_enacted_actions(const json_t *proposal);

/* The ballot's marks with the labels of the options, or else its choice.
 * `subject` is the ballot or the row that contains it, and has `proposal`. The
 * text is valid until the next call. */
const char *summary_ballot(struct cli *cli, const json_t *subject,
			   const json_t *ballot);
/* The same as a callback for a table's column. */
const char *summary_ballot_cell(struct cli *cli, const json_t *row);
/* The same for a row of plaintext.list, which does not show whether a ballot
 * without marks belongs to an election. */
const char *summary_plaintext_cell(struct cli *cli, const json_t *row);

/* Print the support that winners need; and the options that lacked it, with the
 * separate payments. `state` is a result of election.get. */
void summary_show_support_rules(struct cli *cli, const json_t *proposal,
				const json_t *state);
void summary_show_support(const json_t *proposal, const json_t *state);
/* Print the holders whom a proposal dismisses. `cli` may be NULL. */
void summary_show_dismissed(const struct cli *cli, const json_t *proposal);

#endif
