/* The voting rules under which a network may get a vault that accepts deposits,
 * and the proposals that lead to such rules. */
#ifndef BCAI_CLI_EVM_DEPOSIT_RULES_H
#define BCAI_CLI_EVM_DEPOSIT_RULES_H

#include "cli/core/cli.h"

struct deposit_rules {
	bool apply; /* the network is known, and deposits give voting power */
	bool allows_quadratic;
	bool has_remedy; /* deposit_rules_check() has refused, and a vote helps
			  */
	struct governance_params now;
	struct governance_params next; /* from the next governance epoch on */
	uint64_t next_ms;	       /* 0: no change is pending */
	uint64_t changed_ms[PARAM_COUNT]; /* by a proposal; 0: never */
};

/* Read the rules from the node, or else from the genesis. Without either, they
 * do not apply. */
void deposit_rules_read(struct deposit_rules *out, struct cli *cli,
			bool allows_quadratic);
/* Whether decisions need a majority of all stake, and no vote has lowered that
 * quorum. */
bool deposit_rules_need_majority(const struct deposit_rules *rules);
/* Returns ERR_USAGE if depositors could make the quorum unreachable, decide
 * before others can react, or gain votes by using many keys, now or with the
 * pending changes. `to_close` is the step that gives a closed vault instead. */
enum err deposit_rules_check(struct deposit_rules *rules, const char *to_close,
			     struct err_text *text) MUST_USE;
/* Print the proposals that end a refusal of deposit_rules_check() to standard
 * error. Prints nothing if there was no such refusal. */
void deposit_rules_print_remedy(const struct deposit_rules *rules);

#endif
