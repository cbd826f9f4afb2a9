/* Proposal submission, for commands that create a proposal. */
#ifndef BCAI_CLI_GOVERNANCE_PROPOSAL_H
#define BCAI_CLI_GOVERNANCE_PROPOSAL_H

#include "cli/signing/privacy.h"

/* The options that proposal_read_options() reads, except for --type. */
#define OPTIONS_PROPOSAL                                                       \
	{"title", "TEXT", false,                                               \
	 "Title: one line, at most 200 bytes (required)"},                     \
		{"description", "TEXT", false, "Description of the proposal"}, \
		{"description-file", "FILE", false,                            \
		 "Read the description from a file, or from standard input "   \
		 "with -"},                                                    \
		{"from", "DATE", false,                                        \
		 "When voting opens, in local time, such as 2027-03-01 or "    \
		 "\"1 March "                                                  \
		 "2027 18:00\"; \"none\" uses the delay of the proposal type " \
		 "(default: "                                                  \
		 "none)",                                                      \
		 VALUE_START_DATE},                                            \
		{"until", "DATE", false,                                       \
		 "When voting closes; a date without a time means the end of " \
		 "that day; "                                                  \
		 "\"none\" uses the voting period of the proposal type "       \
		 "(default: "                                                  \
		 "none)",                                                      \
		 VALUE_END_DATE},                                              \
		OPTION_PRIVACY(                                                \
			"secret for an election or a dismissal if the "        \
			"network "                                             \
			"permits that; otherwise the first permitted mode"),   \
	{                                                                      \
		"draft", NULL, false,                                          \
			"Save as a draft, to be submitted later with "         \
			"proposal publish"                                     \
	}

/* Fill in everything but the actions. The caller frees *description, which `s`
 * borrows. */
enum err proposal_read_options(struct cli *cli, struct payload_submit *s,
			       char **description,
			       struct err_text *text) MUST_USE;
/* Check the actions against the proposal's type and against pending proposals.
 */
enum err proposal_check_actions(struct cli *cli, const struct payload_submit *s,
				struct err_text *text) MUST_USE;

/* Sign and send a submission, then print its number and voting dates. Returns
 * the exit code. */
int proposal_send(struct cli *cli, const struct payload *payload);
/* Print the result of a submission. Takes ownership of `result`. */
int proposal_emit_submitted(struct cli *cli, json_t *result);

#endif
