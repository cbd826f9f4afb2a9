/* An election's definition as text: its rules, and each option with its effect.
 */
#ifndef BCAI_CLI_SIGNING_ELECTION_TEXT_H
#define BCAI_CLI_SIGNING_ELECTION_TEXT_H

#include "cli/core/cli.h"
#include "governance/elections/definition.h"

struct payment_text;

/* `cli` supplies the names of accounts, `consents` is that field of
 * election.get, and `payments` converts base units. Each may be NULL. */
void election_print(FILE *out, const struct cli *cli,
		    const struct election_definition *d, const json_t *consents,
		    struct payment_text *payments);
/* Identify the holders whom the actions dismiss, like candidates. */
void election_print_dismissed(FILE *out, const struct cli *cli,
			      const struct action_list *actions);

#endif
