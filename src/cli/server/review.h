/* The review of a new site's rules on a terminal, before they are permanent. */
#ifndef BCAI_CLI_SERVER_REVIEW_H
#define BCAI_CLI_SERVER_REVIEW_H

#include "cli/core/cli.h"

#include "ledger/genesis.h"

#define REVIEW_ANSWER_BYTES 56U

/* Whether a person can answer questions: the command has a terminal, and
 * neither --yes nor an output format for programs. */
bool review_is_attended(const struct cli *cli);

/* Whether --param sets this parameter, so that no question is needed. */
bool review_has_param(const struct cli *cli, const char *name);

/* Read one line, without its spaces. An overlong line gives an invalid answer.
 * ERR_USAGE at the end of the input. */
enum err review_prompt(char out[REVIEW_ANSWER_BYTES], const char *label,
		       const char *proposed, struct err_text *text) MUST_USE;

/* Print the rules, the offices and the values of --param to stderr. */
void review_print(const struct cli *cli, const struct genesis *genesis);

/* Ask for the quorum if the members vote in meetings. Then print the rules, and
 * ask once. ERR_USAGE if they are declined. */
enum err review_confirm(const struct cli *cli, struct genesis *genesis,
			struct err_text *text) MUST_USE;

#endif
