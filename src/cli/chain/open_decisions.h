/* The decisions that could still be executed on a chain, for `chain doctor`:
 * those with a pending chain batch, in their timelock, or in an open vote. */
#ifndef BCAI_CLI_CHAIN_OPEN_DECISIONS_H
#define BCAI_CLI_CHAIN_OPEN_DECISIONS_H

#include "cli/core/cli.h"

/* A new array of {proposal, text}, or NULL if the list would be incomplete.
 * `chain` is the chain's row of chain.status. */
json_t *open_decisions_read(struct cli *cli, const json_t *chain);
/* A new string such as "#3, #4". */
json_t *open_decisions_numbers(const json_t *decisions);
/* Append a finding for each. `decisions` may be NULL. */
void open_decisions_report(json_t *findings, const json_t *decisions);

#endif
