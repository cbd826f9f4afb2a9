/* Sentences about the support that winners need, and about separate payments.
 * SPEC elections 4 and 5. */
#ifndef BCAI_CLI_ELECTIONS_SUPPORT_TEXT_H
#define BCAI_CLI_ELECTIONS_SUPPORT_TEXT_H

#include "cli/core/cli.h"
#include "governance/elections/definition.h"

/* Print the rules that apply to an election, or a warning if its protocol
 * version lacks them. `state` is a result of election.get, or NULL. Prints
 * nothing if the rules are unknown. */
void support_print_rules(FILE *out, struct cli *cli,
			 const struct election_definition *d,
			 const json_t *state);
/* The same before signing. With output for programs, only the warning is
 * printed. */
void support_present(struct cli *cli, const struct election_definition *d,
		     const json_t *state);

/* Print "unsupported" and "payouts" of `state`. `d` may be NULL. */
void support_show_outcome(const struct election_definition *d,
			  const json_t *state);
/* Append the same to the rows of result_rows(). */
void support_add_columns(json_t *rows, const struct election_definition *d,
			 const json_t *state);

#endif
