/* Text output of token payments in whole tokens, such as "1,500 DAI".
 *
 * The ledger has only base units and the token's address. Symbols and decimals
 * are the node's unverified report (assets.h), so the exact values stay in the
 * output. Without that report, a payment is printed in base units alone. */
#ifndef BCAI_CLI_SIGNING_PAYMENT_TEXT_H
#define BCAI_CLI_SIGNING_PAYMENT_TEXT_H

#include "cli/signing/assets.h"

#include <stdio.h>

/* Set `cli`, and zero the rest. Release `assets` with assets_fini(). A command
 * that has not reached a node sends no request. */
struct payment_text {
	struct cli *cli;
	struct assets assets;
};

/* Print `lead` and a token transfer, and its exact values after `indent`
 * spaces on a second line. Prints nothing and returns false for any other
 * action, or if the token is unknown. */
bool payment_text_print(FILE *out, struct payment_text *text, const char *lead,
			int indent, const struct action *action);

/* Like show_actions() and show_changes(). `actions` is a JSON array. */
void payment_text_show_actions(struct cli *cli, const char *label,
			       const json_t *actions);
void payment_text_show_changes(struct cli *cli, const json_t *preview,
			       const json_t *actions);

/* Print the payment that a call of execution.show makes, if it makes one. */
void payment_text_show_call(struct payment_text *text, uint64_t chain,
			    const json_t *call);

#endif
