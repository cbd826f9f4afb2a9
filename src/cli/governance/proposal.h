/* What other commands need of proposals. */
#ifndef BCAI_CLI_PROPOSAL_H
#define BCAI_CLI_PROPOSAL_H

#include "cli/core/cli.h"

#include "base/arena.h"

/* Sign and send a submission, and show its number and dates; the exit code. */
int proposal_send(struct cli *cli, const struct payload *payload);

/* The actions of what proposal.get answered, from the layout that is hashed.
 * Parts live in the arena. */
enum err proposal_actions(const json_t *shown, struct action_list *out,
			  struct arena *arena, struct err_text *text) MUST_USE;

#endif
