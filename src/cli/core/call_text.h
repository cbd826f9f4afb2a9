/* Output of the call data for which an action's one-line description is too
 * short, and of simulated balances. Calls are decoded here, not by the node. */
#ifndef BCAI_CLI_CORE_CALL_TEXT_H
#define BCAI_CLI_CORE_CALL_TEXT_H

#include "governance/proposals/actions.h"

#include <jansson.h>
#include <stdio.h>

/* Print the arguments of a call unless `words` contains them, or else its data
 * in hex. Both functions print nothing for other kinds of actions. */
void call_text_print(FILE *out, const struct action *action, const char *words);
void call_text_print_json(FILE *out, const json_t *action);

/* Print the treasury's balances, if a result of action.simulate traces them. */
void call_text_print_balances(FILE *out, const json_t *simulation);

#endif
