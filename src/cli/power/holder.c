/* The commands `power show` and `power delegate`, which explain and change a
 * wallet's votes in the token. */
#include "base/arena.h"
#include "admin/methods/power_methods.h"
#include "cli/core/amounts.h"
#include "chain/abi.h"
#include "chain/token_votes.h"
#include "chain/values.h"
#include "cli/core/render.h"
#include "cli/power/founding.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/attestation.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "crypto/chain_keystore.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define DELEGATE_WAIT_MS 300000U
#define CALL_BYTES	 1024U

/* An address, or the name of an EVM key. */
static bool find_address(struct evm_address *out, const struct cli *cli,
			 const char *word)
{
	struct key_info info;

	if (address_spec_parse(out, word))
		return true;
	if (keystore_info_evm(&info, cli->keys, word, NULL))
		return false;
	*out = info.address;
	return true;
}

/* ---- power show ---- */

struct wallet {
	struct chain_client *client;
	const struct power_token *token; /* with the unit of the reading */
	struct evm_address address;
	json_t *value;
	struct err_text text;
};

/* Takes `request`. */
static enum err put_amount(struct wallet *w, const char *name, json_t *request)
{
	struct u256 amount;
	uint64_t power = 0;
	enum err e = token_read(&amount, w->client, request, &w->text);

	if (!e && !power_from_votes(&power, w->token, &amount))
		e = err_set(&w->text, ERR_CHAIN_ANSWER,
			    "the token reports an amount above 2^56 units");
	json_put(w->value, name, json_u64(power));
	return e;
}

static json_t *request_about(const struct wallet *w, const char *function)
{
	return view_request_about(&w->token->address, function, &w->address,
				  NULL);
}

static const char *advice_for(const struct wallet *w,
			      const struct evm_address *delegate)
{
	const bool owns = json_get_number(w->value, "balance") > 0;
	const uint64_t votes = json_get_number(w->value, "votes");

	if (owns && evm_address_is_zero(delegate))
		return "These tokens are not delegated, so they have no votes. "
		       "To vote with them, delegate them to this address with "
		       "`bcai-gov power delegate`.";
	if (owns && !evm_address_equal(delegate, &w->address))
		return "The delegate votes with these tokens. To vote "
		       "yourself, run `bcai-gov power delegate`.";
	if (votes != json_get_number(w->value, "votes_in_reading"))
		return "The votes have changed since the reading. The change "
		       "counts in votes that open after a later reading.";
	return votes ? NULL : "This address has no tokens and no votes.";
}

static enum err read_wallet(struct wallet *w, const json_t *reading)
{
	const bool is_compound = w->token->source == TOKEN_SOURCE_COMPOUND;
	const struct hash address = abi_address_word(&w->address);
	struct hash word;
	enum err e = put_amount(w, "balance",
				request_about(w, "balanceOf(address)"));

	if (!e)
		e = put_amount(w, "votes",
			       request_about(w, is_compound
							? "getCurrentVotes("
							  "address)"
							: "getVotes(address)"));
	if (!e && json_is_object(reading))
		e = put_amount(w, "votes_in_reading",
			       token_request_votes(
				       w->token, &w->address,
				       json_get_number(reading, "timepoint")));
	if (!e)
		e = chain_client_view(w->client, &word, 1, &w->token->address,
				      "delegates(address)", &address, &w->text);
	if (e)
		return e;

	const struct evm_address delegate = abi_word_address(&word);
	const char *advice = advice_for(w, &delegate);

	json_put(w->value, "delegate",
		 evm_address_is_zero(&delegate) ? json_null()
						: json_address(&delegate));
	json_put(w->value, "advice",
		 advice ? json_string(advice) : json_null());
	return ERR_OK;
}

/* Some endpoints return zero for state that they have pruned. */
static enum err read_old_balance(struct wallet *w, uint64_t block)
{
	struct u256 supply;
	bool is_stated = false;
	const enum err e =
		token_read_total(&supply, &is_stated, w->client,
				 &w->token->address, &block, &w->text);

	if (e == ERR_CHAIN_REFUSED || e == ERR_CHAIN_CONTRACTS ||
	    (!e && !is_stated && u256_is_zero(&supply)))
		return err_set(&w->text, ERR_CHAIN_ANSWER,
			       "the endpoint did not return the state of block "
			       "%" PRIu64 "; use an archive endpoint",
			       block);
	return e ? e
		 : put_amount(
			   w, "votes_in_reading",
			   token_request_votes(w->token, &w->address, block));
}

static enum err read_balances(struct wallet *w, const json_t *reading)
{
	enum err e = put_amount(w, "balance",
				request_about(w, "balanceOf(address)"));

	json_object_set(w->value, "votes",
			json_object_get(w->value, "balance"));
	if (!e && json_is_object(reading))
		e = read_old_balance(w, json_get_number(reading, "block"));

	const char *advice = advice_for(w, &w->address);

	json_put(w->value, "advice",
		 advice ? json_string(advice) : json_null());
	return e;
}

/* Only an endpoint that the user has named must work. */
static int add_wallet(struct cli *cli, json_t *o,
		      const struct power_token *token)
{
	const json_t *reading = json_object_get(o, "reading");
	const struct power_token scaled = power_token_scaled(
		token, (uint8_t)json_get_number(reading, "scale"));
	struct wallet w = {.token = &scaled, .value = json_object()};
	enum err e = token_open_chain(&w.client, cli, token, &w.text);

	(void)evm_address_parse(
		&w.address,
		json_get_text(json_object_get(o, "holder"), "address"));
	if (!e)
		e = token->source == TOKEN_SOURCE_BALANCES
			    ? read_balances(&w, reading)
			    : read_wallet(&w, reading);
	chain_client_close(&w.client);
	json_put_scale(w.value, (uint8_t)json_get_number(reading, "scale"));
	json_put(o, "wallet", e ? json_null() : json_incref(w.value));
	json_decref(w.value);
	if (e && cli_option(cli, "endpoint"))
		return cli_fail_code(cli, e, w.text.text);
	if (e)
		cli_note(cli, "the wallet's tokens were not read: %s",
			 w.text.text);
	return CLI_EXIT_OK;
}

static int add_holder(struct cli *cli, json_t *o,
		      const struct power_token *token)
{
	const json_t *reading = json_object_get(o, "reading");
	json_t *params =
		json_is_object(reading)
			? cli_params_number("reading",
					    json_get_number(reading, "number"))
			: json_object();
	struct evm_address address;
	struct public_key key;
	json_t *holder;
	int failed = CLI_EXIT_OK;

	if (find_address(&address, cli, cli->words[0]))
		json_put(params, "address", json_address(&address));
	else if (!(failed = id_account(cli, cli->words[0], &key)))
		json_put(params, "key", json_key(&key));
	if (!failed)
		failed = cli_call(cli, "power.holder", json_incref(params),
				  &holder);
	json_decref(params);
	if (failed)
		return failed;
	json_put(o, "holder", holder);
	return add_wallet(cli, o, token);
}

static void show_wallet(const json_t *wallet)
{
	const char *delegate = json_get_text(wallet, "delegate");

	if (json_object_get(wallet, "delegate"))
		printf("balance   %s, delegated to %s\n",
		       amounts_show_power(json_get_text(wallet, "balance"),
					  wallet),
		       delegate[0] ? delegate : "nobody");
	printf("votes     %s now",
	       amounts_show_power(json_get_text(wallet, "votes"), wallet));
	if (json_object_get(wallet, "votes_in_reading"))
		printf(", %s in the reading",
		       amounts_show_power(
			       json_get_text(wallet, "votes_in_reading"),
			       wallet));
	putchar('\n');
	if (json_get_text(wallet, "advice")[0])
		printf("\n%s\n", json_get_text(wallet, "advice"));
}

static void show_link(struct cli *cli, const json_t *holder)
{
	const char *key = json_get_text(holder, "key");
	const char *power = json_get_text(holder, "power");

	printf("holder    %s\n", json_get_text(holder, "address"));
	if (json_get_flag(holder, "revoked"))
		puts("key       revoked; `bcai-gov power link` links another");
	else if (key[0])
		printf("key       %s, linked until %s\n",
		       show_account(cli, key),
		       show_time(json_get_number(holder, "expires_ms")));
	else
		puts("key       none; `bcai-gov power link` links one");
	printf("attested  %s\n", power[0] ? amounts_show_power(power, holder)
					  : "not requested in this reading");
}

static void show_power(struct cli *cli, const json_t *o)
{
	const json_t *reading = json_object_get(o, "reading");

	fputs("token     ", stdout);
	founding_show_token(json_object_get(o, "token"));
	if (json_is_object(reading))
		printf("reading   %" PRIu64 ", of block %s at %s\n"
		       "supply    %s\n",
		       json_get_number(reading, "number"),
		       show_thousands(json_get_text(reading, "block")),
		       show_time(json_get_number(reading, "time_ms")),
		       amounts_show_power(json_get_text(reading, "base"),
					  reading));
	else
		puts("reading   none yet; see `bcai-gov health`");
	if (json_get_flag(reading, "lost"))
		puts("lost      the validators can no longer read this "
		     "reading");
	if (json_object_get(o, "holder"))
		show_link(cli, json_object_get(o, "holder"));
	if (json_is_object(json_object_get(o, "wallet")))
		show_wallet(json_object_get(o, "wallet"));
}

static int cmd_POWER_SHOW(struct cli *cli)
{
	const struct power_token *token;
	struct hash genesis;
	const uint32_t proposal = (uint32_t)cli_value(cli, "proposal", 0);
	json_t *status;
	int failed = attestation_network(cli, &token, &genesis);

	if (!failed)
		failed = cli_call(cli, "power.get",
				  attestation_params(proposal), &status);
	if (failed)
		return failed;

	json_t *o = json_object();

	json_put(o, "token", voting_token_value(token));
	json_object_set(o, "reading", json_object_get(status, "reading"));
	json_decref(status);
	if (cli->word_count > 0)
		failed = add_holder(cli, o, token);
	if (!failed)
		return cli_emit(cli, o, show_power);
	json_decref(o);
	return failed;
}

static const struct cli_option SHOW_OPTIONS[] = {OPTION_READING_OF,
						 OPTION_ENDPOINT, OPTIONS_END};

static const struct cli_field SHOW_OUTPUT[] = {
	OUT_FROM("token", "voting_token"),
	OUT_FROM("reading", "power.get:reading"),
	OUT_FROM("holder", "power.holder"),
	OUT("wallet.balance", TOKENS),
	OUT("wallet.votes", TOKENS),
	OUT("wallet.votes_in_reading", TOKENS),
	OUT("wallet.delegate", ADDRESS),
	OUT_CSV("wallet.scale", COUNT, CSV_OMITTED),
	OUT_END,
};

const struct cli_command COMMAND_POWER_SHOW = {
	.words = "power show",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_max = 1,
	.arguments = "[ADDRESS|KEY]",
	.doc = "Show the token's reading, and a holder's voting power",
	.details = "KEY is an EVM key or a linked key. With an RPC endpoint, "
		   "also reads the holder's balance and delegate, and explains "
		   "why tokens do not count.",
	.options = SHOW_OPTIONS,
	.output = SHOW_OUTPUT,
	.run = cmd_POWER_SHOW,
};

/* ---- power delegate ---- */

struct delegation {
	const struct power_token *token;
	struct evm_address from;
	struct evm_address to;
	struct bytes call;
	json_t *value;
	struct err_text text;
};

static enum err take_addresses(struct delegation *d, const struct cli *cli)
{
	const char *from = cli_option(cli, "from");
	const char *to = cli->word_count > 0 ? cli->words[0] : from;

	if (!from || !find_address(&d->from, cli, from))
		return err_set(&d->text, ERR_USAGE,
			       "--from is required: the EVM key or the address "
			       "that owns the tokens");
	if (!find_address(&d->to, cli, to))
		return err_set(&d->text, ERR_USAGE,
			       "\"%.64s\" is neither an EVM address nor an EVM "
			       "key",
			       to);
	return address_spec_check_command(cli, d->token->chain, &d->text);
}

/* A token may accept the call without effect. */
static enum err check_delegate(struct delegation *d,
			       struct chain_client *client)
{
	const struct hash from = abi_address_word(&d->from);
	const struct hash to = abi_address_word(&d->to);
	struct hash word;
	const enum err e =
		chain_client_view(client, &word, 1, &d->token->address,
				  "delegates(address)", &from, &d->text);

	if (e || hash_equal(&word, &to))
		return e;
	return err_set(&d->text, ERR_CHECK_FAILED,
		       "the transaction succeeded, but the token reports "
		       "another delegate");
}

static int send_delegation(struct delegation *d, struct cli *cli)
{
	struct chain_client *client = NULL;
	struct evm_key *key;
	struct chain_paid paid;
	const int failed = cli_open_evm_key(cli, cli_option(cli, "from"), &key);

	if (failed)
		return failed;

	const struct chain_order order = {
		.key = key,
		.to = &d->token->address,
		.data = d->call,
		.timeout_ms =
			cli->timeout_given ? cli->timeout_ms : DELEGATE_WAIT_MS,
		.teller = cli_teller(cli),
		.repeatable = true,
	};
	enum err e = token_open_chain(&client, cli, d->token, &d->text);

	if (!e)
		e = chain_client_send(client, &paid, &order, &d->text);
	if (!e) {
		json_put(d->value, "tx", json_data(paid.tx.b, HASH_BYTES));
		json_put(d->value, "block", json_u64(paid.block));
		e = check_delegate(d, client);
	}
	chain_client_close(&client);
	evm_key_free(&key);
	return e ? cli_fail_code(cli, e, d->text.text) : CLI_EXIT_OK;
}

static void show_delegation(struct cli *cli, const json_t *o)
{
	(void)cli;
	if (json_object_get(o, "tx"))
		printf("%s has delegated its tokens to %s\ntx %s\n",
		       json_get_text(o, "from"), json_get_text(o, "delegate"),
		       json_get_text(o, "tx"));
	else
		printf("nothing was sent; send this call from %s on chain %s:\n"
		       "to    %s\ndata  %s\n",
		       json_get_text(o, "from"), json_get_text(o, "chain"),
		       json_get_text(o, "to"), json_get_text(o, "data"));
	puts("The delegation counts in votes that open after the validators "
	     "have read the token again.");
}

static int cmd_POWER_DELEGATE(struct cli *cli)
{
	struct delegation d = {.token = NULL};
	struct evm_address unused;
	struct arena arena;
	struct hash genesis;
	int code = attestation_network(cli, &d.token, &genesis);

	if (code)
		return code;
	if (d.token->source == TOKEN_SOURCE_BALANCES)
		return cli_fail_with(cli, ERR_TOKEN_POWER,
				     "this network counts balances, so a "
				     "delegation has no effect",
				     "`bcai-gov power link` lets a key vote "
				     "with your tokens");
	if (take_addresses(&d, cli))
		return cli_fail_code(cli, ERR_USAGE, d.text.text);

	const struct hash word = abi_address_word(&d.to);

	arena_init(&arena, CALL_BYTES);
	d.call = chain_encode_call(&arena, "delegate(address)", &word, 1);
	d.value = cli_params_number("chain", d.token->chain);
	json_put(d.value, "from", json_address(&d.from));
	json_put(d.value, "delegate", json_address(&d.to));
	json_put(d.value, "to", json_address(&d.token->address));
	json_put(d.value, "data", json_data(d.call.data, d.call.size));
	if (!cli->dry_run &&
	    !address_spec_parse(&unused, cli_option(cli, "from")))
		code = send_delegation(&d, cli);
	if (!code)
		code = cli_emit(cli, json_incref(d.value), show_delegation);
	json_decref(d.value);
	arena_fini(&arena);
	return code;
}

static const struct cli_option DELEGATE_OPTIONS[] = {
	{"from", "KEY|ADDRESS", false,
	 "EVM key that owns the tokens and pays the gas; with an address, the "
	 "call is printed instead (required)"},
	OPTION_ENDPOINT,
	OPTIONS_END};

static const struct cli_field DELEGATE_OUTPUT[] = {
	OUT("chain", ID),	  OUT("from", ADDRESS),
	OUT("delegate", ADDRESS), OUT("to", ADDRESS),
	OUT("data", ID),	  OUT("tx", ID),
	OUT("block", HEIGHT),	  OUT_END,
};

const struct cli_command COMMAND_POWER_DELEGATE = {
	.words = "power delegate",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_max = 1,
	.arguments = "[DELEGATE]",
	.doc = "Delegate a wallet's tokens, so that they have votes",
	.details =
		"Calls the token's delegate function. DELEGATE is an address "
		"or an EVM key (default: the wallet itself). The tokens "
		"stay in the wallet. The delegation replaces any earlier "
		"one, also in a Governor that uses the same token.",
	.options = DELEGATE_OPTIONS,
	.output = DELEGATE_OUTPUT,
	.run = cmd_POWER_DELEGATE,
};
