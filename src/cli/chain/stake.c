/* Stake that changes hands, comes from the main chain or goes there. */
#include "cli/signing/sign.h"

#include "base/hex.h"
#include "base/protocol.h"
#include "cli/core/journal_path.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/control_check.h"
#include "cli/evm/deploy.h"
#include "cli/evm/deposit_terms.h"
#include "cli/evm/onboarding.h"
#include "cli/evm/tx_journal.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/attestation.h"
#include "cli/signing/losses.h"
#include "cli/signing/resolve_id.h"
#include "governance/token_text.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define DEPOSIT_WAIT_MS 120000u

static int cmd_STAKE_TRANSFER(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_TRANSFER};
	struct err_text text = {""};
	int failed;

	if (cli_tokens(cli->words[1], &payload.transfer.amount, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	failed = id_recipient(cli, cli->words[0], &payload.transfer.to);
	return failed ? failed : cli_transact_show(cli, &payload);
}

const struct cli_command COMMAND_STAKE_TRANSFER = {
	.words = "stake transfer",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "KEY|PUBKEY TOKENS",
	.doc = "Transfer stake to an existing or new account",
	.options = CLI_SIGN_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_STAKE_TRANSFER,
};

static enum err check_prefix(struct cli *cli, const char *word,
			     struct err_text *text)
{
	json_t *chains = address_spec_bare(word) == word
				 ? NULL
				 : rules_lookup(cli, "chain.status", NULL);
	const uint64_t chain =
		json_get_number(chain_client_main(chains), "chain");

	json_decref(chains);
	return address_spec_check(word, chain, text);
}

static int cmd_STAKE_WITHDRAW(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_WITHDRAW};
	struct err_text text = {""};

	if (!address_spec_parse(&payload.withdraw.to, cli->words[0]))
		return cli_fail_code(
			cli, ERR_USAGE,
			"invalid EVM address: expected 0x and 40 hex digits, "
			"either with a valid checksum or all in one case");
	if (check_prefix(cli, cli->words[0], &text) ||
	    cli_tokens(cli->words[1], &payload.withdraw.amount, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return cli_transact_show(cli, &payload);
}

static const struct cli_option WITHDRAW_OPTIONS[] = {
	OPTION_AS, OPTION_ACCEPT_LOSS, OPTION_VALID, OPTION_NONCE, OPTIONS_END};

const struct cli_command COMMAND_STAKE_WITHDRAW = {
	.words = "stake withdraw",
	.group = CLI_GROUP_CHAIN,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "ADDRESS TOKENS",
	.doc = "Withdraw mature stake to a main-chain address",
	.details = "The stake leaves the account immediately. The vault pays "
		   "after stake.maturity_ms, and after the gateway's delay if "
		   "the amount exceeds its limit for stake. While the vault "
		   "does not back all stake, an account can withdraw only its "
		   "own deposits and tokens that no other depositor claims.",
	.options = WITHDRAW_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_STAKE_WITHDRAW,
};

/* ---- Into the vault ---- */

struct deposit {
	struct public_key account;
	bool is_backing; /* nobody's: of stake that no deposit brought */
	struct chain_contracts contracts;
	struct chain_client *client;
	struct evm_key *from;
	bool is_wallet; /* --from is an address, whose wallet sends the calls */
	json_t *consequences;
	struct deploy_stake stake;
	const char *unchecked; /* the risks that nobody has checked, or NULL */
	char warning[ERR_TEXT_BYTES]; /* why the tokens may be lost, or "" */
	struct losses losses;
};

/* Only a validator reads the contracts' events, and it needs some time after
 * its start. */
static bool has_read_events(const json_t *chain)
{
	return json_is_object(json_object_get(chain, "vault")) &&
	       json_get_flag(chain, "reachable") &&
	       json_get_number(chain, "gateway_version") != 0;
}

static const char *unchecked_risks(const struct control *c, const json_t *chain)
{
	if (has_read_events(chain))
		return NULL;
	if (c->signers == CONTROL_UNCHECKED ||
	    c->rotations == CONTROL_UNCHECKED)
		return "forged rotations, other uses of stolen keys, and a "
		       "difference between the vault and the ledger";
	return "earlier uses of stolen keys, and a difference between the "
	       "vault and the ledger";
}

static const char *gateway_obstacle(const struct gateway_state *s)
{
	if (s->safety.frozen_since_s)
		return "the guards have frozen the gateway";
	if (s->at.recovery_s)
		return "the recovery set has nominated new signers";
	return s->safety.handover_from_s ? "a handover is pending" : NULL;
}

/* Check the chain's latest block, which the node may not have read. */
static enum err check_contracts(struct cli *cli, struct deposit *d,
				const json_t *chain, struct err_text *text)
{
	struct control c;
	uint64_t shortage = 0;
	enum err e = control_read(&c, cli, d->client, chain,
				  &d->contracts.gateway, text);

	if (e)
		return e;
	if (control_problem(&c))
		return err_set(text, ERR_WRONG_STATE, "%s",
			       control_problem(&c));
	d->unchecked = unchecked_risks(&c, chain);
	if (d->is_backing)
		return ERR_OK;
	if (gateway_obstacle(&c.state))
		return err_set(text, ERR_WRONG_STATE, "%s",
			       gateway_obstacle(&c.state));
	e = gateway_vault_shortage(&shortage, d->client, &d->contracts, text);
	if (!e && shortage)
		return err_set(
			text, ERR_WRONG_STATE,
			"the vault owns fewer tokens than it has recorded");
	return e;
}

/* Refuse a deposit that the depositor might not get back. Backing is the remedy
 * for unbacked stake and a short vault, so it is refused only when the vault
 * itself is at risk. */
static enum err check_deposit(struct cli *cli, struct deposit *d,
			      const json_t *chain, struct err_text *text)
{
	const char *reason = json_get_text(chain, "deposits_refused");

	if (!json_get_flag(chain, "open") || json_get_flag(chain, "closing"))
		return err_set(text, ERR_WRONG_STATE,
			       "the main chain is closed or being closed");
	if (json_get_flag(chain, "keys_stolen") &&
	    (d->is_backing || !reason[0]))
		return err_set(text, ERR_WRONG_STATE,
			       "stolen keys may control the gateway; see "
			       "`chain doctor`");
	if (d->is_backing)
		return check_contracts(cli, d, chain, text);
	if (reason[0])
		return err_set(text, ERR_WRONG_STATE, "%s", reason);
	/* A node without a client for the chain reports no reason. */
	if (json_get_number(chain, "unbacked") &&
	    rules_protocol(cli) < PROTOCOL_BACKED_STAKE)
		return err_set(
			text, ERR_WRONG_STATE,
			"%s of stake are unbacked and could withdraw this "
			"deposit; back them with \"stake deposit none\"",
			show_tokens(json_get_text(chain, "unbacked")));
	return check_contracts(cli, d, chain, text);
}

/* The unbacked stake, including releases that the ledger has not recorded. */
static uint64_t missing_backing(const json_t *chain)
{
	const json_t *vault = json_object_get(chain, "vault");
	const uint64_t recorded = json_get_number(vault, "state");
	const uint64_t covered = json_get_number(vault, "contract") +
				 json_get_number(chain, "excess_backing");

	return json_get_number(chain, "unbacked") +
	       (!json_get_flag(vault, "equal") && recorded > covered
			? recorded - covered
			: 0);
}

/* Backing in excess of the unbacked stake belongs to nobody. A deposit counts
 * only once it is finalised, so the vault may already contain an earlier one.
 */
static enum err find_surplus(struct deposit *d, const json_t *chain,
			     struct err_text *text)
{
	const json_t *vault = json_object_get(chain, "vault");
	const uint64_t unbacked = missing_backing(chain);
	const uint64_t recorded = json_get_number(vault, "state");
	const uint64_t read = json_get_number(vault, "contract");
	const uint64_t counted =
		!json_get_flag(vault, "equal") && read < recorded ? read
								  : recorded;
	char amount[TOKEN_TEXT_BYTES], cause[ERR_TEXT_BYTES];
	struct hash total = {{0}};
	const enum err e = json_is_object(vault)
				   ? chain_client_word(d->client, &total,
						       &d->contracts.vault,
						       "total()", text)
				   : ERR_OK;
	const uint64_t in_vault = abi_word_number(&total);
	const uint64_t pending = in_vault > counted ? in_vault - counted : 0;
	const uint64_t needed = unbacked > pending ? unbacked - pending : 0;

	if (e || d->stake.micro_tokens <= needed)
		return e;
	snprintf(cause, sizeof(cause),
		 pending ? "nobody can withdraw excess backing, and deposits "
			   "of %s are not finalised yet"
			 : "nobody can withdraw excess backing, and the "
			   "unbacked stake is only %s",
		 token_text(amount, pending ? pending : unbacked));
	losses_add(&d->losses, loss_of_stake(d->stake.micro_tokens - needed),
		   cause,
		   "once earlier deposits are finalised, deposit the row "
		   "\"unbacked\" of \"chain status\"");
	return ERR_OK;
}

/* A public key has no checksum, and many mistyped keys are valid. */
static void warn_of_new_account(struct cli *cli, struct deposit *d)
{
	const char *word = cli->words[0];
	struct admin_error error;
	struct public_key typed;
	json_t *voter = NULL;

	if (hex_decode(typed.b, PUBLIC_KEY_BYTES, word, strlen(word)) &&
	    cli_ask(cli, "voter.get", cli_params_text("account", word), &voter,
		    &error) == ERR_UNKNOWN_ACCOUNT)
		snprintf(d->warning, sizeof(d->warning),
			 "no account has this key yet; compare all 64 digits, "
			 "because a deposit for a mistyped key is lost");
	json_decref(voter);
}

/* Only a user at a terminal must confirm, so that scripts keep working. A
 * script that captures the result often leaves stdin and stderr unchanged. */
static int confirm_warning(struct cli *cli, const struct deposit *d)
{
	const bool is_interactive =
		cli->terminal && cli->progress && isatty(STDIN_FILENO);
	const json_t *consequence;
	bool must_confirm;
	size_t i;

	json_array_foreach (d->consequences, i, consequence)
		cli_note(cli, "note: %s", json_string_value(consequence));
	if (d->warning[0]) {
		cli_note(cli, "warning: %s", d->warning);
		must_confirm = is_interactive;
	} else {
		must_confirm =
			is_interactive && json_array_size(d->consequences) &&
			!onboarding_is_test_chain(chain_client_id(d->client));
	}
	if (cli->dry_run || d->is_wallet || !must_confirm ||
	    cli_confirm(cli, "Deposit anyway?"))
		return CLI_EXIT_OK;
	return cli_fail_with(cli, ERR_USAGE, "the deposit was not confirmed",
			     "nothing was sent");
}

static int refuse_deposit(const struct cli *cli, const char *reason)
{
	char message[ERR_TEXT_BYTES + 32];

	snprintf(message, sizeof(message), "the deposit is refused: %s",
		 reason);
	return cli_fail_with(cli, ERR_WRONG_STATE, message,
			     "\"chain doctor\" explains the problem");
}

/* The main chain, as the node knows it. */
static int open_chain(struct cli *cli, struct deposit *d)
{
	struct err_text text = {""};
	enum err e = ERR_NO_MAIN_CHAIN;
	const json_t *c;
	json_t *chains;
	int failed = cli_call(cli, "chain.status", NULL, &chains);

	if (failed)
		return failed;
	c = chain_client_main(chains);
	if (json_get_contracts(json_object_get(c, "contracts"), &d->contracts))
		e = chain_client_open_known(&d->client, cli, c, &text);
	if (!e)
		e = check_deposit(cli, d, c, &text);
	if (!e && d->is_backing)
		e = find_surplus(d, c, &text);
	else if (!e)
		warn_of_new_account(cli, d);
	json_decref(chains);
	if (e == ERR_NO_MAIN_CHAIN && !text.text[0])
		return cli_fail_with(
			cli, e, "the network has no open main chain",
			"`bcai-gov chain status` shows whether a chain is "
			"waiting for the validators' attestations");
	if (e == ERR_WRONG_STATE)
		return refuse_deposit(cli, text.text);
	if (!e && d->unchecked)
		cli_note(
			cli,
			"not checked, because this node has not read the "
			"contracts' events: %s; a validator's node checks them",
			d->unchecked);
	if (e)
		return cli_fail_code(cli, e, text.text);
	d->consequences =
		deposit_consequences(cli, d->client, &d->contracts.token,
				     d->is_backing ? NULL : &d->account,
				     d->is_wallet ? &d->stake.wallet : NULL);
	return confirm_warning(cli, d);
}

static int take_deposit(struct cli *cli, struct deposit *d)
{
	struct err_text text = {""};
	struct evm_address address;
	int failed;

	if (!cli_option(cli, "from"))
		return cli_fail_code(cli, ERR_USAGE,
				     "--from is required: the EVM key whose "
				     "address owns the tokens");
	if (cli_tokens(cli->words[1], &d->stake.micro_tokens, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	if (d->stake.micro_tokens < DEPLOY_DEPOSIT_MIN)
		return cli_fail_code(cli, ERR_USAGE,
				     "the minimum deposit is 1 token");
	if (address_spec_parse(&address, cli->words[0]))
		return cli_fail_code(cli, ERR_USAGE,
				     "an EVM address is not an account; give "
				     "the account's name or public key");
	d->is_backing = strcmp(cli->words[0], "none") == 0;
	d->is_wallet =
		address_spec_parse(&d->stake.wallet, cli_option(cli, "from"));
	failed = attestation_refuse(cli, "there are no deposits");
	if (!failed && !d->is_backing)
		failed = id_whole_account(cli, cli->words[0], &d->account);
	if (!failed && !d->is_backing && !public_key_is_usable(&d->account))
		return cli_fail_code(cli, ERR_USAGE,
				     "the account is not a valid Ed25519 "
				     "public key, so nobody could use the "
				     "stake; an EVM address is not an account");
	if (!failed)
		failed = open_chain(cli, d);
	if (!failed && !d->is_wallet)
		failed = cli_open_evm_key(cli, cli_option(cli, "from"),
					  &d->from);
	d->stake.key = d->from;
	d->stake.contracts = &d->contracts;
	d->stake.account = d->is_backing ? NULL : &d->account;
	d->stake.timeout_ms =
		cli->timeout_given ? cli->timeout_ms : DEPOSIT_WAIT_MS;
	d->stake.teller = cli_teller(cli);
	return failed;
}

static json_t *deposit_value(const struct deposit *d)
{
	json_t *o = json_object();

	json_put(o, "account",
		 d->is_backing ? json_null() : json_key(&d->account));
	json_put(o, "amount", json_u64(d->stake.micro_tokens));
	json_put(o, "chain", json_u64(chain_client_id(d->client)));
	if (d->unchecked)
		json_put(o, "unchecked", json_string(d->unchecked));
	if (d->warning[0])
		json_put(o, "warning", json_string(d->warning));
	return o;
}

/* These fields come last, because CSV columns follow their order. */
static void put_advice(json_t *o, const struct deposit *d)
{
	if (json_array_size(d->consequences) > 0)
		json_put(o, "consequences", json_incref(d->consequences));
	if (!d->is_wallet)
		return;
	json_put(o, "wallet", json_address(&d->stake.wallet));
	json_put(o, "calls", deploy_deposit_calls(&d->stake));
}

static void show_calls(const json_t *o)
{
	const json_t *call;
	size_t i;

	printf("nothing was sent; send these calls from %s in this order, "
	       "with value 0:\n",
	       json_get_text(o, "wallet"));
	json_array_foreach (json_object_get(o, "calls"), i, call)
		printf("to          %s\ndata        %s\n",
		       json_get_text(call, "to"), json_get_text(call, "data"));
}

static void show_deposit(struct cli *cli, const json_t *o)
{
	const char *tokens = show_tokens(json_get_text(o, "amount"));
	const char *key = json_get_text(o, "account");
	const char *who = key[0] ? show_account(cli, key) : "no account";

	if (cli->dry_run || json_object_get(o, "calls")) {
		printf("would deposit %s in the vault for %s\n", tokens, who);
		if (json_object_get(o, "calls"))
			show_calls(o);
		return;
	}
	if (json_get_flag(o, "earlier"))
		puts("found the deposit of an interrupted earlier run; nothing "
		     "was paid twice");
	printf("deposited %s in the vault, transaction %s\n", tokens,
	       json_get_text(o, "tx"));
	if (key[0] && rules_has_equal_votes(cli))
		puts("the deposit gives no stake, and will be refunded");
	else if (key[0])
		printf("%s receives the stake once the validators have seen "
		       "the deposit in a finalised block\n",
		       who);
	else if (!cli_flag(cli, "accept-loss"))
		puts("the tokens back existing stake once the validators have "
		     "seen the deposit in a finalised block");
}

/* Open the journal, whose name is unique to this deposit. */
static enum err open_begun(struct cli *cli, struct deposit *d,
			   struct err_text *text)
{
	const struct evm_address *payer = evm_key_address(d->from);
	uint64_t chain = chain_client_id(d->client);
	uint8_t what[2 * 8 + 2 * EVM_ADDRESS_BYTES + PUBLIC_KEY_BYTES];
	char hex[HASH_HEX_BYTES], name[64], path[FILE_PATH_BYTES];
	struct writer w;
	struct hash id;

	writer_init(&w, what, sizeof(what));
	write_u64(&w, chain);
	write_u64(&w, d->stake.micro_tokens);
	write_bytes(&w, payer->b, EVM_ADDRESS_BYTES);
	write_bytes(&w, d->contracts.vault.b, EVM_ADDRESS_BYTES);
	write_bytes(&w, d->account.b, PUBLIC_KEY_BYTES);
	keccak256(&id, what, w.size);
	hash_hex(hex, &id);
	snprintf(name, sizeof(name), "deposit-%.32s.journal", hex);
	if (!journal_path_choose(path, cli, name))
		return ERR_OK;
	return tx_journal_open(&d->stake.begun, path, chain, payer, text);
}

static enum err pay_in(const struct deposit *d, json_t *o,
		       struct err_text *text)
{
	char tx[2 + HASH_HEX_BYTES] = "0x";
	struct chain_paid paid;
	enum err e = deploy_deposit(&paid, d->client, &d->stake, text);

	if (e)
		return e;
	hash_hex(tx + 2, &paid.tx);
	json_put(o, "tx", json_string(tx));
	json_put(o, "block", json_u64(paid.block));
	json_put(o, "fee_wei", json_u128(paid.fee_wei));
	json_put(o, "earlier", json_boolean(paid.earlier));
	return ERR_OK;
}

static int cmd_STAKE_DEPOSIT(struct cli *cli)
{
	struct deposit d = {.client = NULL};
	struct err_text text = {""};
	int failed = take_deposit(cli, &d);
	json_t *o = failed ? NULL : deposit_value(&d);
	const bool sends = !cli->dry_run && !d.is_wallet;
	enum err e = ERR_OK;

	if (!failed)
		e = !sends ? deploy_check_balance(d.client, &d.stake, &text)
			   : open_begun(cli, &d, &text);
	/* An interrupted deposit is resumed, and so adds no surplus. */
	if (!failed && !e && !deploy_deposit_is_begun(&d.stake))
		failed = losses_refuse(cli, &d.losses);
	if (!failed && sends && !e)
		e = pay_in(&d, o, &text);
	if (!failed)
		put_advice(o, &d);
	json_decref(d.consequences);
	chain_client_close(&d.client);
	evm_key_free(&d.from);
	if (!failed && e)
		failed = cli_fail_code(cli, e, text.text);
	if (failed)
		json_decref(o);
	else
		failed = cli_emit(cli, o, show_deposit);
	/* Only who has been told of it means another by the same words. */
	tx_journal_close(&d.stake.begun, !failed);
	return failed;
}

static const struct cli_option DEPOSIT_OPTIONS[] = {
	{"from", "EVM-KEY|ADDRESS", false,
	 "EVM key that owns the tokens and pays for gas (required). With the "
	 "address of a Safe or another wallet, print the calls for that wallet "
	 "instead of sending them"},
	OPTION_ACCEPT_LOSS,
	OPTION_ENDPOINT,
	OPTION_FEE_CAP,
	OPTIONS_END};

static const struct cli_field STAKE_DEPOSIT_OUTPUT[] = {
	OUT("account", ACCOUNT), OUT("amount", TOKENS),	   OUT("chain", ID),
	OUT("tx", ID),		 OUT("block", HEIGHT),	   OUT("fee_wei", BASE),
	OUT("wallet", ADDRESS),	 OUT("calls.to", ADDRESS), OUT_END,
};

const struct cli_command COMMAND_STAKE_DEPOSIT = {
	.words = "stake deposit",
	.group = CLI_GROUP_CHAIN,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "KEY|PUBKEY|none TOKENS",
	.doc = "Deposit main-chain tokens as an account's stake",
	.details =
		"Transfers the tokens to the vault. The account is credited "
		"once the validators have seen the deposit in a finalised "
		"block. With \"none\" as the account, nobody is credited: "
		"the tokens back existing stake that did not come from a "
		"deposit, so that it can be withdrawn. The command refuses "
		"a deposit that might not be withdrawable, for example "
		"while the gateway is frozen. If the node is not a "
		"validator, the command names the risks that remain "
		"unchecked; use --dry-run to see them first. It refuses more "
		"backing than is needed. It warns of a deposit for a public "
		"key without an account; at a terminal, it then asks for "
		"confirmation. The "
		"command also states the lasting consequences of the "
		"deposit, which a user at a terminal must confirm, except "
		"on a local test chain.",
	.options = DEPOSIT_OPTIONS,
	.output = STAKE_DEPOSIT_OUTPUT,
	.run = cmd_STAKE_DEPOSIT,
};
