/* The byte budget of a signing account, as its node reports it. SPEC governance
 * 18. */
#ifndef BCAI_CLI_SIGNING_BYTE_BUDGET_H
#define BCAI_CLI_SIGNING_BYTE_BUDGET_H

#include "cli/core/cli.h"

struct tx;

/* Refuse a transaction that is certain to exceed the budget at `now_ms`.
 * Returns an exit code, after printing any error. */
int byte_budget_check(struct cli *cli, const struct tx *tx, uint64_t now_ms);

/* Replace the hint of an ERR_BYTE_BUDGET by one with the time of the reset. */
void byte_budget_explain(struct cli *cli, const struct public_key *account,
			 struct admin_error *error);

/* When the budget resets, from a voter.get result; 0 if it is not reported. */
uint64_t byte_budget_reset_ms(const json_t *voter);

#endif
