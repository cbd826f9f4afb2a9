/* Sentences about the support that winners need, and about separate payments.
 * SPEC elections 4 and 5. */
#ifndef BCAI_CLI_ELECTIONS_SUPPORT_TEXT_H
#define BCAI_CLI_ELECTIONS_SUPPORT_TEXT_H

#include "cli/core/cli.h"
#include "governance/elections/definition.h"

/* Print the rules that apply to an election. `state` is a result of
 * election.get, or NULL. Prints nothing if the rules are unknown. */
void support_print_rules(FILE *out, struct cli *cli,
			 const struct election_definition *d,
			 const json_t *state);
/* The same before signing. Programs get no such output. */
void support_present(struct cli *cli, const struct election_definition *d,
		     const json_t *state);

/* Print "unsupported" and "payouts" of `state`. `d` may be NULL. */
void support_show_outcome(const struct election_definition *d,
			  const json_t *state);
/* Append the same to the rows of result_rows(). */
void support_add_columns(json_t *rows, const struct election_definition *d,
			 const json_t *state);

#endif
