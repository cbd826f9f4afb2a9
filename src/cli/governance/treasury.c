/* The `treasury` command: balances and payments. */
#include "cli/core/render.h"

#include "cli/core/network_rules.h"
#include "cli/core/options.h"

#include <stdio.h>
#include <string.h>

/* Format the amount of a balance or a payment. Any token contract can claim any
 * symbol, so the address is always shown with it. */
static const char *amount_on(const json_t *chain, const json_t *row)
{
	static char text[256];
	const char *amount = json_get_text(row, "amount");
	const char *token = json_get_text(row, "token");
	const char *symbol = json_get_text(row, "symbol");
	uint64_t decimals = json_get_number(row, "decimals");

	if (!amount[0])
		return "unknown; see the transaction";
	if (!token[0])
		snprintf(text, sizeof(text), "%s", show_coins(chain, amount));
	else if (symbol[0] && decimals > 0 && decimals <= WEI_PLACES)
		snprintf(text, sizeof(text), "%s %s (%s)",
			 show_decimal(amount, (unsigned)decimals), symbol,
			 token);
	else
		snprintf(text, sizeof(text), "%s base units of %s",
			 show_thousands(amount), token);
	return text;
}

static const char *amount_text(struct cli *cli, const json_t *payment)
{
	(void)cli;
	return amount_on(payment, payment);
}

static const char *problem_text(const char *problem)
{
	if (strcmp(problem, "no_end_point") == 0)
		return "this node has no RPC endpoint for the chain, or has "
		       "not "
		       "adopted its contracts";
	if (strcmp(problem, "budget") == 0)
		return "the RPC call budget for balance queries is used up; "
		       "try again later";
	return "not every balance could be read yet; if this lasts, run "
	       "`bcai-gov chain status`";
}

static void show_chain(const json_t *chain)
{
	const char *problem = json_get_text(chain, "problem");
	const json_t *row;
	size_t i;

	printf("chain       %s, at %s\n", show_chain_id(chain),
	       json_get_text(chain, "address"));
	if (json_get_text(chain, "safe")[0])
		printf("  Safe      %s owns these funds\n",
		       json_get_text(chain, "safe"));
	if (json_is_false(json_object_get(chain, "module_enabled")))
		puts("  warning   the Safe's module is disabled, so due "
		     "payments are cancelled; see \"chain doctor\"");
	json_array_foreach (json_object_get(chain, "balances"), i, row)
		printf("  balance   %s, as of %s\n", amount_on(chain, row),
		       show_time(json_get_number(row, "read_ms")));
	if (problem[0])
		printf("  warning   %s\n", problem_text(problem));
}

/* The balance of the asset of a payment; NULL if it is not listed. */
static const json_t *balance_of(const json_t *treasury, const json_t *payment)
{
	const json_t *chain, *balance;
	size_t i, k;

	json_array_foreach (json_object_get(treasury, "chains"), i, chain) {
		if (json_get_number(chain, "chain") !=
		    json_get_number(payment, "chain"))
			continue;
		json_array_foreach (json_object_get(chain, "balances"), k,
				    balance)
			if (strcmp(json_get_text(balance, "token"),
				   json_get_text(payment, "token")) == 0)
				return balance;
	}
	return NULL;
}

/* Return a copy of the payments with the symbol and the decimals that the
 * balances report for their tokens. */
static json_t *payments_with_units(const json_t *treasury, const char *field)
{
	json_t *payments = json_deep_copy(json_object_get(treasury, field));
	json_t *payment;
	size_t i;

	json_array_foreach (payments, i, payment) {
		const json_t *balance = balance_of(treasury, payment);

		if (!balance)
			continue;
		json_object_set(payment, "symbol",
				json_object_get(balance, "symbol"));
		json_object_set(payment, "decimals",
				json_object_get(balance, "decimals"));
	}
	return payments;
}

static void show_foreign(struct cli *cli, const json_t *t)
{
	static const struct column COLUMNS[] = {
		{"CHAIN", "chain", CELL_DIGITS, NULL},
		{"TO", "to", CELL_TEXT, NULL},
		{"AMOUNT", "amount", CELL_TEXT, amount_text},
		{"TRANSACTION", "tx", CELL_TEXT, NULL},
	};
	json_t *payments = payments_with_units(t, "foreign");

	if (json_array_size(payments) > 0) {
		puts("\npaid with stolen keys, or by a decision that was lost "
		     "in a restore:");
		SHOW_ROWS(cli, payments, COLUMNS);
	}
	json_decref(payments);
}

static void put_foreign(struct cli *cli, json_t *treasury)
{
	json_t *rows = rules_lookup_rows(cli, "treasury.foreign", json_object(),
					 "payments");

	if (!rows && json_array_size(json_object_get(treasury, "chains")) > 0)
		cli_note(cli, "the node does not report whether payments were "
			      "made with stolen keys");
	if (json_array_size(rows) > 0)
		json_put(treasury, "foreign", json_incref(rows));
	json_decref(rows);
}

static void show_treasury(struct cli *cli, const json_t *t)
{
	static const struct column COLUMNS[] = {
		{"#", "proposal", CELL_NUMBER, NULL},
		{"CHAIN", "chain", CELL_DIGITS, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"TO", "to", CELL_TEXT, NULL},
		{"AMOUNT", "amount", CELL_TEXT, amount_text},
	};
	json_t *payments = payments_with_units(t, "payments");
	const json_t *chain;
	size_t i;

	printf("ledger      %s from forfeited deposits\n",
	       show_tokens(json_get_text(t, "ledger")));
	json_array_foreach (json_object_get(t, "chains"), i, chain)
		show_chain(chain);
	if (json_array_size(payments) > 0) {
		putchar('\n');
		SHOW_ROWS(cli, payments, COLUMNS);
	}
	json_decref(payments);
	show_foreign(cli, t);
}

static int cmd_TREASURY(struct cli *cli)
{
	json_t *treasury, *payments;
	const uint64_t limit = cli_value(cli, "limit", 0);
	int failed;

	failed = cli_call(cli, "treasury.get", json_object(), &treasury);
	if (failed)
		return failed;
	failed = cli_call_pages(cli, "treasury.get", json_object(), "payments",
				limit, &payments);
	if (failed) {
		json_decref(treasury);
		return failed;
	}
	/* A page ends at a chain batch boundary, so it can exceed the limit. */
	while (limit > 0 && json_array_size(payments) > limit)
		json_array_remove(payments, limit);
	json_put(treasury, "payments", payments);
	json_object_del(treasury, "cursor");
	put_foreign(cli, treasury);
	return cli_emit(cli, treasury, show_treasury);
}

static const struct cli_field TREASURY_OUTPUT[] = {
	OUT_FROM("", "treasury.get"), OUT("foreign.token", ADDRESS),
	OUT("foreign.to", ADDRESS),   OUT("foreign.amount", BASE),
	OUT("foreign.chain", ID),     OUT("foreign.nonce", ID),
	OUT("foreign.tx", ID),	      OUT_END,
};

const struct cli_command COMMAND_TREASURY = {
	.words = "treasury",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "Show the treasury's balances and payments",
	.details = "Shows the balances of the native coin, the network's "
		   "token, the "
		   "tokens of recent payments and the tokens in the node's "
		   "setting "
		   "\"assets\". The treasury may own other tokens. Payments "
		   "that were made with stolen keys are listed separately.",
	.options = CLI_LIST_OPTIONS,
	.output = TREASURY_OUTPUT,
	.run = cmd_TREASURY,
};
