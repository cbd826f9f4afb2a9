/* The `chain deploy` command: creates a network's contracts on an EVM chain,
 * with their safeguards in place from the first block. */
#include "cli/chain/own_node.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/binding.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/deploy_plan.h"
#include "cli/evm/deposit_rules.h"
#include "cli/evm/gateway.h"
#include "cli/evm/new_token.h"
#include "cli/evm/onboarding.h"
#include "cli/evm/terms_spec.h"
#include "cli/power/founding.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/sign.h"
#include "governance/bridge/chain_names.h"
#include "governance/token_text.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DEPLOY_WAIT_MS 300000u
/* The selector of enableModule(address), and the padding of its argument. */
#define ENABLE_MODULE "0x610b5925000000000000000000000000"

struct deploy {
	struct cli *cli;
	struct onboarding node;
	struct members members;
	struct evm_key *payer;
	struct evm_address token;
	struct limits limits;
	struct asset_limit initial[LIMITS_MAX];
	struct deploy_spec spec;
	struct deploy_plan plan;
	struct deployment made;
	struct deposit_rules rules;
	bool closes_vault; /* because of the quorum, not of an option */
	bool is_own;	   /* a validator deploys with its own keys */
	bool is_restarted;
	bool lacks_coins;
	bool is_module; /* the Safe has enabled the treasury */
	struct err_text text;
};

/* ---- Options ---- */

static enum err take_address(struct deploy *d, const char *option,
			     struct evm_address *out)
{
	const char *given = cli_option(d->cli, option);
	char subject[32];

	if (!given ||
	    (address_spec_parse(out, given) && !evm_address_is_zero(out)))
		return ERR_OK;
	snprintf(subject, sizeof(subject), "--%s", option);
	return address_spec_refuse(subject, given, &d->text);
}

static enum err check_anchor_only(struct deploy *d)
{
	static const char *const FOR_FUNDS[] = {
		"token",    "token-holder", "supply", "safe",
		"limit",    "delay",	    "guards", "retry",
		"recovery", "silence",	    "notice"};

	for (size_t i = 0; i < sizeof(FOR_FUNDS) / sizeof(*FOR_FUNDS); i++)
		if (cli_option(d->cli, FOR_FUNDS[i]))
			return err_set(&d->text, ERR_USAGE,
				       "--%s is for contracts with funds; omit "
				       "it, or omit --anchor-only",
				       FOR_FUNDS[i]);
	return ERR_OK;
}

static enum err take_options(struct deploy *d)
{
	struct cli *cli = d->cli;
	const bool anchor_only = cli_flag(cli, "anchor-only");
	enum err e;

	if (anchor_only && check_anchor_only(d))
		return ERR_USAGE;
	d->spec.supply_tokens = DEPLOY_SUPPLY_TOKENS;
	d->spec.timeout_ms =
		cli->timeout_given ? cli->timeout_ms : DEPLOY_WAIT_MS;
	d->spec.teller = cli_teller(cli);
	d->spec.token = cli_option(cli, "token") ? &d->token : NULL;
	d->spec.terms = TERMS_DEFAULT;
	if (cli_option(cli, "limit") || cli_option(cli, "guards"))
		d->spec.terms.delay_s = TERMS_DELAY_S;
	d->is_own = (anchor_only || cli_option(cli, "safe")) &&
		    !cli_option(cli, "payer") && !cli_option(cli, "members") &&
		    !cli_option(cli, "config");
	if (d->is_own && !cli_option(cli, "endpoint"))
		return err_set(&d->text, ERR_USAGE,
			       "--endpoint URL is required");
	if (!cli_option(cli, "endpoint") ||
	    (!d->is_own && !cli_option(cli, "payer")))
		return err_set(&d->text, ERR_USAGE,
			       "--endpoint URL and --payer KEY are required; a "
			       "validator can omit --payer with --anchor-only");
	e = take_address(d, "token", &d->token);
	if (!e)
		e = take_address(d, "token-holder", &d->plan.holder);
	if (!e)
		e = take_address(d, "safe", &d->spec.safe);
	if (!e)
		e = onboarding_take_options(&d->node, cli, &d->text);
	if (!e)
		e = terms_take(cli, &d->spec.terms, &d->text);
	d->spec.supply_tokens = cli_value(cli, "supply", d->spec.supply_tokens);
	return e;
}

static enum err take_limits(struct deploy *d)
{
	struct evm_address stake = {{0}}, token = {{0}};
	enum err e;

	stake.b[EVM_ADDRESS_BYTES - 1] = CHAIN_ASSET_STAKE;
	token.b[EVM_ADDRESS_BYTES - 1] = CHAIN_ASSET_TOKEN;
	limits_init(&d->limits, d->spec.token ? d->spec.token : &token, &stake);
	e = limits_take(&d->limits, d->cli, d->node.client, true, &d->text);
	for (unsigned i = 0; i < d->limits.count; i++)
		if (d->limits.list[i].given)
			d->initial[d->spec.limit_count++] =
				(struct asset_limit){d->limits.list[i].asset,
						     d->limits.list[i].most};
	d->spec.limits = d->initial;
	return e;
}

/* ---- Safeguards ---- */

static bool may_be_unprotected(const struct deploy *d)
{
	return cli_flag(d->cli, "no-safeguards") ||
	       onboarding_is_test_chain(chain_client_id(d->node.client));
}

static enum err take_binding(struct deploy *d)
{
	struct chain_binding binding;
	enum err e = binding_take(d->cli, &binding, &d->text);

	d->spec.binding.network = binding.network;
	d->spec.binding.salted = binding.salted;
	if (e != ERR_NOT_FOUND || cli_option(d->cli, "genesis"))
		return e;
	if (!may_be_unprotected(d))
		return ERR_USAGE;
	json_push(d->plan.warnings,
		  json_string("no node or genesis was found, so the gateway is "
			      "not bound to a network"));
	return ERR_OK;
}

static bool options_imply_deposits(const struct deploy *d)
{
	return cli_option(d->cli, "token") ||
	       cli_option(d->cli, "token-holder") ||
	       d->limits.list[ASSET_STAKE].given;
}

static enum err check_voting_rules(struct deploy *d)
{
	if (!onboarding_begins_deposits(&d->node, &d->spec))
		return ERR_OK;
	deposit_rules_read(&d->rules, d->cli, may_be_unprotected(d));
	if (options_imply_deposits(d) ||
	    !deposit_rules_need_majority(&d->rules))
		return deposit_rules_check(&d->rules,
					   "add --second-chain for a closed "
					   "vault and a treasury",
					   &d->text);
	d->closes_vault = true;
	d->spec.is_second = true;
	cli_note(
		d->cli,
		"the vault will be closed permanently: decisions need a "
		"majority of all stake, so depositors who never vote could end "
		"them");
	return ERR_OK;
}

/* The rules may have changed since this payer deployed the contracts. */
static enum err check_found_vault(struct deploy *d)
{
	if (!onboarding_begins_deposits(&d->node, &d->spec) ||
	    onboarding_was_handed_over(&d->spec.binding))
		return ERR_OK;
	deposit_rules_read(&d->rules, d->cli, true);
	return deposit_rules_check(&d->rules,
				   "deploy a closed vault with another payer",
				   &d->text);
}

static enum err check_safeguards(struct deploy *d)
{
	const struct chain_terms *t = &d->spec.terms;
	char missing[TERMS_MISSING_BYTES];
	enum err e;

	if (d->node.anchor_only)
		return ERR_OK;
	if (!t->delay_s && (d->spec.limit_count || t->guards.count))
		return err_set(&d->text, ERR_USAGE,
			       "limits and guards have no effect without a "
			       "delay; set --delay");
	if (terms_missing(missing, t) && !may_be_unprotected(d))
		return err_set(
			&d->text, ERR_USAGE,
			"the gateway would have %s, so stolen or lost "
			"validator keys could cost all funds; give "
			"--guards, --recovery and --limit, deploy without "
			"funds with --anchor-only, or accept the risk with "
			"--no-safeguards",
			missing);
	if (t->delay_s && !d->spec.is_second &&
	    !d->limits.list[ASSET_STAKE].given)
		return err_set(&d->text, ERR_USAGE,
			       "--limit stake=AMOUNT is required, such as "
			       "stake=5000tokens; with stake=0, every "
			       "withdrawal waits for the delay and guards can "
			       "cancel it");
	e = terms_check_disjoint(t, &d->text);
	if (!e)
		e = terms_check_node_keys(d->cli, t, d->members.list,
					  d->members.count, &d->text);
	if (!e && !cli_flag(d->cli, "no-safeguards"))
		e = terms_check_rollup(t, chain_client_id(d->node.client),
				       &d->text);
	return e;
}

static void warn_if_unsalted(struct deploy *d)
{
	if (!hash_is_zero(&d->spec.binding.network) && !d->spec.binding.salted)
		json_push(d->plan.warnings,
			  json_string("the gateway will accept signatures of "
				      "any network with the same chain keys; "
				      "to prevent that, deploy through a "
				      "running node with protocol version 9"));
}

/* ---- A new token ---- */

/* Once a vault has accepted deposits, the genesis no longer gives the stake. */
static enum err take_backing(struct deploy *d)
{
	if (!new_token_is_possible(&d->made, &d->spec) || d->spec.is_second ||
	    (d->spec.epoch > DEPLOY_EPOCH &&
	     !onboarding_begins_deposits(&d->node, &d->spec)))
		return ERR_OK;
	onboarding_take_backing(&d->spec, d->cli);
	if (d->spec.backing || hash_is_zero(&d->spec.binding.network) ||
	    onboarding_is_test_chain(d->made.chain))
		return ERR_OK;
	return err_set(&d->text, ERR_USAGE,
		       "the new token must back the genesis stake; give the "
		       "network's genesis file with --genesis");
}

static enum err check_supply(struct deploy *d)
{
	char amount[TOKEN_TEXT_BYTES];

	if (d->spec.supply_tokens * TOKEN >= d->spec.backing)
		return ERR_OK;
	return err_set(&d->text, ERR_USAGE,
		       "the token's supply cannot back the genesis stake of "
		       "%s; raise --supply",
		       token_text(amount, d->spec.backing));
}

static enum err hand_over(struct deploy *d)
{
	const enum err e = new_token_hand_over(&d->made, d->node.client,
					       &d->spec, &d->text);

	if (e)
		cli_note(d->cli, "the payer may still have the new token's "
				 "supply; repeat this command to hand it over");
	return e;
}

/* ---- Reading the result ---- */

static bool have_given_limits(const struct limits *given,
			      const struct limits *there)
{
	for (unsigned i = 0; i < given->count; i++)
		if (given->list[i].given &&
		    memcmp(&given->list[i].most, &there->list[i].most,
			   sizeof(struct u256)) != 0)
			return false;
	return true;
}

static enum err read_limits(struct deploy *d, struct limits *out)
{
	const struct chain_contracts *c = &d->made.contracts;

	*out = d->limits;
	out->list[ASSET_TOKEN].asset = c->token;
	out->list[ASSET_STAKE].asset = c->vault;
	for (unsigned i = 0; i < out->count; i++)
		out->list[i].given = false;
	return limits_read(out, d->node.client, &c->gateway, &d->text);
}

/* Replace the options by what the contracts report. Those may come from an
 * earlier run, and must not contradict an option. */
static enum err read_back(struct deploy *d)
{
	const struct chain_contracts *c = &d->made.contracts;
	struct chain_client *client = d->node.client;
	struct chain_terms terms = {.retry_s = 0};
	struct limits limits = d->limits;
	struct gateway_state state;
	struct evm_address safe;
	enum err e = gateway_state_read(&state, client, &c->gateway, &d->text);

	if (!e && state.version >= GATEWAY_WITH_POLICY)
		e = gateway_terms(&terms, client, &c->gateway, &d->text);
	if (!e && terms.delay_s)
		e = read_limits(d, &limits);
	if (!e)
		e = gateway_read_safe(&safe, client, &c->treasury, &d->text);
	if (e)
		return e;
	if (((terms_are_given(d->cli) || d->spec.limit_count) &&
	     memcmp(&terms, &d->spec.terms, sizeof(terms)) != 0) ||
	    !have_given_limits(&d->limits, &limits))
		return err_set(
			&d->text, ERR_USAGE,
			"this payer has already deployed the contracts with a "
			"different gateway policy; change it with \"chain "
			"policy\", or deploy new contracts with another payer");
	if (cli_option(d->cli, "safe") &&
	    !evm_address_equal(&safe, &d->spec.safe))
		return err_set(&d->text, ERR_USAGE,
			       "this payer has already deployed the contracts "
			       "without this Safe; deploy new contracts with "
			       "another payer");
	d->spec.terms = terms;
	d->spec.binding = state.binding;
	d->spec.safe = safe;
	d->limits = limits;
	if (!evm_address_is_zero(&safe))
		e = gateway_is_module(&d->is_module, client, &safe,
				      &c->treasury, &d->text);
	if (!e)
		e = gateway_vault_is_closed(&d->spec.is_second, client,
					    &c->vault, &d->text);
	return e ? e
		 : onboarding_check_anchor_only(&d->node, &d->spec, c,
						&d->text);
}

/* ---- The command ---- */

/* Nothing is paid for contracts that the configuration could not take. */
static enum err plan(struct deploy *d)
{
	enum err e = deploy_find(&d->made, d->node.client, &d->spec, &d->text);

	if (e)
		return e;
	if (!evm_address_is_zero(&d->made.contracts.gateway)) {
		e = read_back(d);
		if (!e)
			e = check_found_vault(d);
		if (!e)
			e = take_backing(d);
		if (!e && d->cli->dry_run)
			e = deploy_plan_handover(&d->made, d->node.client,
						 &d->spec, &d->text);
	} else {
		warn_if_unsalted(d);
		e = check_voting_rules(d);
		if (!e)
			e = check_safeguards(d);
		if (!e)
			e = take_backing(d);
		if (!e)
			e = check_supply(d);
		if (!e)
			e = chain_config_check(d->node.config, d->made.chain,
					       &d->text);
		if (!e)
			e = deploy_plan(&d->plan, &d->made, d->node.client,
					&d->spec, &d->text);
		/* A key that this run has created cannot have coins yet. */
		d->lacks_coins = e == ERR_CHAIN_PAYER_LOW && d->is_own &&
				 d->cli->dry_run;
		if (d->lacks_coins)
			e = ERR_OK;
	}
	return e ? e
		 : onboarding_check_safeguards(
			   &d->node, d->plan.warnings, d->cli, &d->spec,
			   &d->made.contracts, &d->members, &d->text);
}

/* The vault is closed, but still needs a token with 18 decimals. If the
 * network's token cannot serve, a new token without supply does. */
static enum err take_power_token(struct deploy *d)
{
	const struct power_token *token = &d->node.token;
	const char *limit;

	d->spec.is_second = true;
	if (d->spec.token || cli_option(d->cli, "supply"))
		return err_set(&d->text, ERR_USAGE,
			       "the genesis names this network's token; omit "
			       "--token and --supply");
	if (token->chain == chain_client_id(d->node.client) &&
	    token->decimals == WEI_PLACES) {
		d->token = token->address;
		d->spec.token = &d->token;
		return ERR_OK;
	}
	d->spec.supply_tokens = 0;
	cli_note(d->cli,
		 "the contracts need a token with 18 decimals on this chain, "
		 "so their \"token\" is a placeholder without supply; name %s "
		 "by its address in limits",
		 token->symbol);
	for (int at = 0; (limit = cli_option_next(d->cli, "limit", &at));)
		if (strncasecmp(limit, "token=", strlen("token=")) == 0)
			return err_set(&d->text, ERR_USAGE,
				       "--limit token=… would limit the "
				       "placeholder; give the token's address");
	return ERR_OK;
}

static enum err confirm_main_chain(struct deploy *d)
{
	json_t *chain = json_pack("{so}", "chain", json_u64(d->made.chain));
	char question[160];

	snprintf(question, sizeof(question),
		 "Chain %s will remain this network's main chain permanently, "
		 "also for later funds. Deploy there?",
		 show_chain_id(chain));
	json_decref(chain);
	if (cli_confirm(d->cli, question))
		return ERR_OK;
	return err_set(&d->text, ERR_USAGE,
		       "nothing was deployed, because the first chain remains "
		       "the main chain permanently; confirm chain %" PRIu64
		       " at a terminal, or with --yes",
		       d->made.chain);
}

static enum err confirm_closed_vault(struct deploy *d)
{
	if (cli_confirm(d->cli, "Deploy a treasury with a closed vault?"))
		return ERR_OK;
	return deposit_rules_check(&d->rules,
				   "nothing was deployed: confirm the closed "
				   "vault with --yes",
				   &d->text);
}

static enum err deploy(struct deploy *d)
{
	struct cli *cli = d->cli;
	enum err e = onboarding_open(&d->node, &d->spec, cli, &d->text);

	if (e)
		return e;
	d->spec.payer = d->payer;
	d->spec.members = d->members.list;
	d->spec.member_count = d->members.count;
	if (cli_option(cli, "members"))
		memset(&d->spec.in_use, 0, sizeof(d->spec.in_use));

	const bool has_power_token = founding_find_token(&d->node.token, cli);

	if (d->node.anchor_only)
		d->spec.supply_tokens = 0;
	if (has_power_token && !d->node.anchor_only)
		e = take_power_token(d);
	else if (d->node.anchor_only || cli_flag(cli, "second-chain"))
		d->spec.is_second = true;
	else if (d->spec.is_second)
		cli_note(cli,
			 "the node or %s has another main chain, so the vault "
			 "on this chain will not accept stake",
			 d->node.config);
	if (!e)
		e = take_binding(d);
	if (!e)
		e = take_limits(d);
	if (!e)
		e = plan(d);
	if (e || cli->dry_run)
		return e;
	if (d->node.anchor_only && !d->node.has_main_chain &&
	    evm_address_is_zero(&d->made.contracts.gateway))
		e = confirm_main_chain(d);
	else if (d->closes_vault)
		e = confirm_closed_vault(d);
	if (!e)
		e = deploy_contracts(&d->made, d->node.client, &d->spec,
				     &d->text);
	if (!e && d->made.transactions > 0)
		e = read_back(d);
	if (!e && !d->node.anchor_only)
		e = hand_over(d);
	return e ? e
		 : onboarding_write(&d->node, cli, &d->made, &d->limits,
				    &d->text);
}

static json_t *deployed_value(const struct deploy *d)
{
	json_t *o = onboarding_value(&d->node, &d->spec, &d->made, &d->limits,
				     d->plan.warnings);

	json_put(o, "transactions", json_count(d->made.transactions));
	json_put(o, "gas", json_u64(d->made.gas));
	json_put(o, "fee_wei", json_u128(d->made.fee_wei));
	if (d->spec.token)
		json_put(o, "token", json_address(d->spec.token));
	if (d->plan.deposit_tried)
		json_put(o, "trial_deposit_from",
			 json_address(&d->plan.holder));
	if (!evm_address_is_zero(&d->spec.safe))
		json_put(o, "module_enabled", json_boolean(d->is_module));
	onboarding_put_safeguards(o, &d->node);
	if (!d->is_own)
		return o;
	json_put(o, "payer", json_address(evm_key_address(d->payer)));
	json_put(o, "payer_low", json_boolean(d->lacks_coins));
	json_put(o, "restarted", json_boolean(d->is_restarted));
	return o;
}

static void show_next_steps(const json_t *o)
{
	const json_t *contracts = json_object_get(o, "contracts");

	if (json_object_get(o, "payer"))
		onboarding_show_restart(o);
	if (json_get_flag(o, "anchor_only") &&
	    (json_get_number(o, "members") > 1 || !json_object_get(o, "payer")))
		printf("\nEvery other operator runs:\nbcai-gov chain adopt "
		       "--anchor-only --gateway %s --endpoint URL\n",
		       json_get_text(contracts, "gateway"));
	else if (!json_object_get(o, "payer"))
		printf("\nEvery other operator checks the contracts and "
		       "configures their node with:\nbcai-gov chain adopt "
		       "--gateway %s --endpoint URL\nThen all validators "
		       "restart.\n",
		       json_get_text(contracts, "gateway"));
	if (json_is_false(json_object_get(o, "module_enabled")))
		printf("\nWhen \"chain doctor\" reports no other problem, the "
		       "Safe's owners call\nenableModule(%s) on the Safe. That "
		       "is the\ntreasury. Never enable the gateway.\n"
		       "Any decision that \"chain doctor\" lists can then be "
		       "executed.\n",
		       json_get_text(contracts, "treasury"));
	if (json_is_false(json_object_get(o, "module_enabled")))
		printf("to          %s\nvalue       0\ndata       "
		       " " ENABLE_MODULE "%s\n",
		       json_get_text(o, "safe"),
		       json_get_text(contracts, "treasury") + strlen("0x"));
}

/* The placeholder token has no supply, so its limit has no effect. */
static void show_contracts(const json_t *o)
{
	json_t *copy = json_deep_copy(o);

	if (json_get_flag(o, "token_power") && !json_get_text(o, "token")[0])
		json_array_remove(json_object_get(copy, "limits"), ASSET_TOKEN);
	onboarding_show(copy);
	json_decref(copy);
}

static void show(struct cli *cli, const json_t *o)
{
	printf("chain       %s, %sgoverned by %s\n", show_chain_id(o),
	       cli->dry_run ? "would be " : "",
	       show_some(json_get_number(o, "members"), "validator"));
	if (!json_is_object(json_object_get(o, "contracts")) &&
	    !json_get_flag(o, "anchor_only"))
		printf("token       %s\n",
		       json_get_text(o, "token")[0] ? json_get_text(o, "token")
		       : json_get_flag(o, "token_power")
			       ? "a new placeholder without supply"
			       : "a new token, of which the payer keeps "
				 "nothing");
	show_contracts(o);
	if (json_get_text(o, "trial_deposit_from")[0])
		printf("deposit     simulated successfully from %s\n",
		       json_get_text(o, "trial_deposit_from"));
	printf("%s%s, for %s gas in %s\n",
	       cli->dry_run ? "would pay   about " : "paid        ",
	       show_coins(o, json_get_text(o, "fee_wei")),
	       show_thousands(json_get_text(o, "gas")),
	       show_some(json_get_number(o, "transactions"), "transaction"));
	if (json_object_get(o, "payer") && json_get_flag(o, "payer_low"))
		printf("payer       %s needs %s; send it about twice that "
		       "amount\n",
		       json_get_text(o, "payer"),
		       chain_coins(json_get_number(o, "chain")));
	else if (json_object_get(o, "payer"))
		printf("payer       %s also pays for the node's later "
		       "transactions\n",
		       json_get_text(o, "payer"));
	if (cli->dry_run) {
		puts(json_object_get(o, "payer")
			     ? "nothing was sent"
			     : "nothing was sent or written");
		return;
	}
	onboarding_show_config(o);
	show_next_steps(o);
}

static int cmd_CHAIN_DEPLOY(struct cli *cli)
{
	struct deploy *d = mem_alloc(sizeof(*d));
	enum err e;
	int code;

	d->cli = cli;
	d->plan.warnings = json_array();
	e = take_options(d);
	if (e)
		code = cli_fail_code(cli, e, d->text.text);
	else if (d->is_own)
		code = own_node_prepare(cli, !d->node.anchor_only, &d->members,
					&d->payer);
	else
		code = members_take(cli, &d->members);
	if (!code && !d->is_own)
		code = cli_open_evm_key(cli, cli_option(cli, "payer"),
					&d->payer);
	if (!code) {
		e = deploy(d);
		if (!e && d->is_own && !cli->dry_run)
			d->is_restarted =
				own_node_restart(cli, d->plan.warnings);
		code = e ? cli_fail_code(cli, e, d->text.text)
			 : cli_emit(cli, deployed_value(d), show);
		deposit_rules_print_remedy(&d->rules);
	}
	chain_client_close(&d->node.client);
	evm_key_free(&d->payer);
	json_decref(d->plan.warnings);
	free(d);
	return code;
}

static const struct cli_option DEPLOY_OPTIONS[] = {
	{"endpoint", "URL", false,
	 "RPC endpoint of the chain; also written to the configuration "
	 "(required)"},
	{"anchor-only", NULL, false,
	 "Deploy contracts that only store anchors, without funds or "
	 "safeguards. Requires a confirmation, because the first chain remains "
	 "the main chain permanently"},
	{"payer", "KEY", false,
	 "Funded EVM key that pays for the deployment (required, unless a "
	 "validator gives --anchor-only or the only validator gives --safe)"},
	OPTION_SIGNERS,
	{"token", "ADDRESS", false,
	 "Existing ERC-20 token with 18 decimals to use for stake (default: "
	 "the token of the genesis, or a new token)"},
	{"token-holder", "ADDRESS", false,
	 "Owner of that token from which to simulate a deposit (default: the "
	 "payer, the Safe or a recent recipient)"},
	{"supply", "TOKENS", false,
	 "Supply of the new token, which backs the genesis stake; the rest "
	 "goes to the treasury (default: 1000000000)",
	 VALUE_NUMBER, 0, UINT64_MAX / 1000000},
	{"safe", "ADDRESS", false,
	 "Existing Safe from which the treasury pays, as its module (default: "
	 "the treasury contract keeps the funds)"},
	{"limit", "ASSET=AMOUNT", true,
	 "Amount per day that is paid without delay, such as coin=10coins, "
	 "stake=5000tokens or token=any. ASSET is coin, token, stake or a "
	 "token address (default: 0; required for stake if there is a delay)"},
	{"delay", "TIME", false,
	 "How long the gateway delays payments above the limit and changes of "
	 "its signers (default: 2d with --limit or --guards, otherwise none)",
	 VALUE_DURATION},
	{"guards", "GROUP", false,
	 "Addresses that can cancel a delayed chain batch and freeze the "
	 "gateway, in the format of --recovery (default: none)"},
	OPTION_RETRY,
	OPTION_RECOVERY,
	OPTION_SILENCE,
	OPTION_NOTICE,
	{"no-safeguards", NULL, false,
	 "Deploy although the delay, the guards, the recovery set or the "
	 "binding to a network is missing, or deposits would vote "
	 "quadratically"},
	{"second-chain", NULL, false,
	 "Deploy a closed vault, which accepts no stake, also on the main "
	 "chain; implied if the node or the "
	 "configuration has another main chain"},
	OPTION_FINALITY_DEPTH,
	OPTION_CONFIG_FILE,
	OPTION_FEE_CAP,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_DEPLOY = {
	.words = "chain deploy",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Deploy the contracts on an EVM chain",
	.details =
		"Deploys the gateway, treasury, vault and parameters "
		"contracts, "
		"and a token unless --token is given. The gateway is bound to "
		"the network of the node, or of --genesis. Then adds the chain "
		"to the configuration file. Except on a local test chain (IDs "
		"1337, 31337 and 31338), the command requires guards, a "
		"recovery set and a limit for stake, unless it has "
		"--anchor-only or --no-safeguards. If decisions need a "
		"majority of all stake, the vault is closed permanently, which "
		"requires a confirmation. If the command is interrupted, run "
		"it again: it reuses the contracts that the "
		"payer has already deployed. --dry-run makes the same checks, "
		"including a simulated deposit of the token, and estimates the "
		"cost. Except on a local test chain, it exits with 6 if a "
		"treasury or gateway of another deployment is a module of the "
		"Safe. Without --payer, it creates this validator's EVM keys, "
		"also in a dry run, and pays with them. "
		"As root on a server with the package, it then makes a backup "
		"and restarts the node.",
	.options = DEPLOY_OPTIONS,
	.is_local = true,
	.output = DEPLOYMENT_OUTPUT,
	.run = cmd_CHAIN_DEPLOY,
};
