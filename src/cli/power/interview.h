/* The questions with which the founder of a network with a token chooses its
 * rules on a terminal. */
#ifndef BCAI_CLI_POWER_INTERVIEW_H
#define BCAI_CLI_POWER_INTERVIEW_H

#include "cli/power/token_probe.h"
#include "ledger/genesis.h"

/* Both functions do nothing in an unattended run, and return ERR_USAGE if the
 * input ends. */

/* Offer balances for a token with votes, and update `facts`. */
enum err interview_source(struct token_facts *facts, const struct cli *cli,
			  struct err_text *text) MUST_USE;
/* Change the result of founding_apply(). --param answers a question. */
enum err interview_rules(struct genesis *genesis, struct cli *cli,
			 const struct token_facts *facts,
			 struct err_text *text) MUST_USE;

#endif
