#include "cli/signing/assets.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/sign.h"
#include "cli/signing/sign.h"
#include "governance/elections/definition.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* 10^78 does not fit into 256 bits. */
#define DECIMALS_MAX 77

#define SYMBOL_MAX    31u
#define PRINT_WAIT_MS 4000u

void assets_fini(struct assets *assets)
{
	json_decref(assets->treasury);
	json_decref(assets->tokens);
	json_decref(assets->call);
}

static const json_t *chain_row(const json_t *treasury, uint64_t chain)
{
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(treasury, "chains"), i, row)
		if (json_get_number(row, "chain") == chain)
			return row;
	return NULL;
}

static const json_t *find_chain(struct assets *assets, struct cli *cli,
				uint64_t chain)
{
	if (!assets->is_requested && !cli_signs_offline(cli))
		assets->treasury = rules_lookup(cli, "treasury.get", NULL);
	assets->is_requested = true;
	return chain_row(assets->treasury, chain);
}

static const json_t *find_balance(const json_t *chain,
				  const struct evm_address *token)
{
	struct evm_address listed;
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(chain, "balances"), i, row)
		if (evm_address_parse(&listed, json_get_text(row, "token")) &&
		    evm_address_equal(&listed, token))
			return row;
	return NULL;
}

static void request_tokens(struct assets *assets, struct cli *cli)
{
	if (!assets->are_tokens_requested && !cli_signs_offline(cli))
		assets->tokens = rules_lookup(cli, "treasury.get",
					      json_pack("{sb}", "tokens", 1));
	assets->are_tokens_requested = true;
}

bool assets_has_token(struct assets *assets, struct cli *cli, uint64_t chain,
		      const struct evm_address *address)
{
	struct evm_address listed;
	const json_t *token;
	size_t i;

	request_tokens(assets, cli);
	json_array_foreach (
		json_object_get(chain_row(assets->tokens, chain), "tokens"), i,
		token)
		if (json_is_string(token) &&
		    evm_address_parse(&listed, json_string_value(token)) &&
		    evm_address_equal(&listed, address))
			return true;
	return false;
}

bool assets_are_listed(struct assets *assets, struct cli *cli, uint64_t chain)
{
	request_tokens(assets, cli);

	const json_t *row = chain_row(assets->tokens, chain);

	return row && !json_get_text(row, "problem")[0];
}

/* The field `decimals` of a balance or a simulated call; -1 if unknown. */
static int decimals_of(const json_t *row)
{
	const json_t *field = json_object_get(row, "decimals");
	const json_int_t value = json_integer_value(field);

	return json_is_integer(field) && value >= 0 && value <= DECIMALS_MAX
		       ? (int)value
		       : -1;
}

/* A simulation reports the decimals and the symbol of any token. */
static json_t *simulate_payment(struct cli *cli, const struct action *payment)
{
	const struct action_list one = {.list = payment, .count = 1};
	json_t *result = rules_lookup(cli, "action.simulate",
				      cli_preview_params(&one, TYPE_TREASURY)),
	       *call;

	call = json_incref(json_array_get(json_object_get(result, "calls"), 0));
	json_decref(result);
	return call;
}

/* All projects of a budget pay in one token, which needs one simulation. */
static const json_t *unlisted_token(struct assets *assets, struct cli *cli,
				    const struct action *payment)
{
	const struct action_transfer *t = &payment->transfer;

	if (t->chain != assets->simulated.chain ||
	    !evm_address_equal(&t->token, &assets->simulated.token)) {
		json_decref(assets->call);
		assets->call = simulate_payment(cli, payment);
	}
	assets->simulated = *t;
	return assets->call;
}

/* The token's balance or simulated call, or NULL. */
static const json_t *find_token(struct assets *assets, struct cli *cli,
				const struct action *payment)
{
	const json_t *chain = find_chain(assets, cli, payment->transfer.chain);
	const json_t *balance = find_balance(chain, &payment->transfer.token);

	/* Do not wait for an RPC endpoint again that has just failed. */
	if (!balance && json_array_size(json_object_get(chain, "balances")))
		return unlisted_token(assets, cli, payment);
	return balance;
}

int assets_decimals(struct assets *assets, struct cli *cli,
		    const struct action *payment)
{
	return decimals_of(find_token(assets, cli, payment));
}

const char *assets_symbol(struct assets *assets, struct cli *cli,
			  const struct action *payment)
{
	return json_get_text(find_token(assets, cli, payment), "symbol");
}

/* A symbol with spaces could imitate the rest of the sentence. */
static bool is_plain_symbol(const char *symbol)
{
	const size_t size = strlen(symbol);

	for (size_t i = 0; i < size; i++)
		if (symbol[i] <= ' ' || symbol[i] > '~')
			return false;
	return size > 0 && size <= SYMBOL_MAX;
}

struct saved_timeout {
	uint64_t ms;
	bool is_given;
};

static struct saved_timeout shorten_timeout(struct cli *cli)
{
	const struct saved_timeout saved = {cli->timeout_ms,
					    cli->timeout_given};

	if (!saved.is_given)
		cli->timeout_ms = PRINT_WAIT_MS;
	cli->timeout_given = true;
	return saved;
}

static void restore_timeout(struct cli *cli, struct saved_timeout saved)
{
	cli->timeout_ms = saved.ms;
	cli->timeout_given = saved.is_given;
}

bool assets_format_amount(char out[ASSETS_AMOUNT_BYTES], struct assets *assets,
			  struct cli *cli, const struct action *payment)
{
	const struct action_transfer *t = &payment->transfer;
	const struct saved_timeout saved = shorten_timeout(cli);
	const json_t *chain = find_chain(assets, cli, t->chain);
	const json_t *balance = find_balance(chain, &t->token);
	const json_t *token = find_token(assets, cli, payment);
	const char *symbol = json_get_text(token, "symbol");
	const bool is_known = balance && !json_get_flag(balance, "unverified");
	const int decimals = decimals_of(token);
	char digits[U256_TEXT_BYTES];

	restore_timeout(cli, saved);
	if (decimals < 0)
		return false;
	u256_format(digits, &t->amount);
	snprintf(out, ASSETS_AMOUNT_BYTES, "%s %s%s",
		 show_decimal(digits, (unsigned)decimals),
		 is_plain_symbol(symbol) ? symbol : "of a token",
		 is_known ? "" : " (unverified)");
	return true;
}

bool assets_is_treasury(struct assets *assets, struct cli *cli, uint64_t chain,
			const char *address)
{
	const struct saved_timeout saved = shorten_timeout(cli);
	const json_t *row = find_chain(assets, cli, chain);

	restore_timeout(cli, saved);
	return row && strcmp(json_get_text(row, "address"), address) == 0;
}

static void print_payment(struct assets *assets, struct cli *cli,
			  const struct action *payment, uint32_t number)
{
	char amount[ASSETS_AMOUNT_BYTES], to[EVM_ADDRESS_TEXT_BYTES];

	if (!assets_format_amount(amount, assets, cli, payment)) {
		fprintf(stderr,
			"action %u: the node cannot report the token's "
			"decimals\n",
			number);
		return;
	}
	evm_address_format(to, &payment->transfer.to);
	fprintf(stderr, "action %u pays %s to %s, according to the node\n",
		number, amount, to);
}

/* `option` is 0 outside an election. */
static void print_payments(struct assets *assets, struct cli *cli,
			   const struct action_list *actions, uint32_t option)
{
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind != ACTION_TRANSFER || !a->transfer.has_token)
			continue;
		if (option > 0)
			fprintf(stderr, "option %u: ", option);
		print_payment(assets, cli, a, i + 1);
	}
}

static void print_all(struct assets *assets, struct cli *cli,
		      const struct action_list *actions)
{
	struct election_definition d;

	if (!election_of_actions(&d, actions)) {
		print_payments(assets, cli, actions, 0);
		return;
	}
	for (uint32_t i = 0; i < d.option_count; i++) {
		struct action room[ACTIONS_MAX];
		const struct action_list own =
			election_option_actions(&d.options[i], room);

		print_payments(assets, cli, &own, i + 1);
	}
}

static void print_simulation(struct cli *cli, uint32_t proposal,
			     const struct action_list *actions)
{
	bool has_call = false;

	for (uint32_t i = 0; i < actions->count; i++)
		has_call |= actions->list[i].kind == ACTION_TREASURY_CALL;
	if (!has_call || cli_signs_offline(cli))
		return;

	json_t *result = rules_lookup(cli, "action.simulate",
				      cli_params_number("proposal", proposal));

	fputs(result ? "simulation, according to the node:\n"
		     : "the node cannot simulate the calls\n",
	      stderr);
	if (result)
		show_simulation(stderr, result);
	json_decref(result);
}

void assets_print_payments(struct assets *assets, struct cli *cli,
			   uint32_t proposal, const struct action_list *actions)
{
	const struct saved_timeout saved = shorten_timeout(cli);

	print_all(assets, cli, actions);
	if (proposal > 0)
		print_simulation(cli, proposal, actions);
	restore_timeout(cli, saved);
}
