/* Chains: putting the contracts there, and looking after them. */
#include "cli/core/cli.h"

#include "base/arena.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/deploy.h"
#include "cli/evm/endpoint_probe.h"
#include "cli/evm/gateway.h"
#include "cli/evm/terms_spec.h"
#include "cli/signing/sign.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NODE_PAYER     "payer" /* a key beside the node's own */
#define DEPLOY_WAIT_MS 300000u
#define DEPTH_MAX      100000u /* as the configuration takes it */

/* ---- Deploy ---- */

struct deploy {
	struct members members;
	struct evm_key *payer;
	struct chain_client *client;
	struct evm_address token;
	struct deploy_spec spec;
	struct deployment made;
	char config[FILE_PATH_BYTES];
	uint64_t finality_depth;
	bool added;
};

static enum err take_words(struct cli *cli, struct deploy *d,
			   struct err_text *text)
{
	const char *token = cli_option(cli, "token");
	const char *config = cli_option(cli, "config");
	enum err e = ERR_OK;

	d->spec.supply_tokens = DEPLOY_SUPPLY_TOKENS;
	d->spec.timeout_ms =
		cli->timeout_given ? cli->timeout_ms : DEPLOY_WAIT_MS;
	d->spec.teller = cli_teller(cli);
	if (!cli_option(cli, "endpoint") || !cli_option(cli, "payer"))
		return err_set(text, ERR_USAGE,
			       "--endpoint URL and --payer KEY are required");
	if (token && !evm_address_parse(&d->token, token))
		return err_set(text, ERR_USAGE,
			       "--token: \"%.64s\" is not an EVM address",
			       token);
	d->spec.token = token ? &d->token : NULL;
	if (config)
		snprintf(d->config, sizeof(d->config), "%s", config);
	else
		e = file_path(d->config, cli->data_dir, "config.yaml");
	if (!e)
		e = cli_number(cli, "finality-depth", DEPTH_MAX,
			       &d->finality_depth, text);
	d->spec.terms = TERMS_DEFAULT;
	if (!e)
		e = terms_take(cli, &d->spec.terms, text);
	return e ? e
		 : cli_number(cli, "supply", UINT64_MAX / 1000000,
			      &d->spec.supply_tokens, text);
}

/* A node that never sees a final block would wait for ever. */
static enum err check_finality(const struct deploy *d, struct err_text *text)
{
	struct config_set *set = config_new();
	const struct config_chain *old =
		chain_config_read(set, d->config, chain_client_id(d->client));
	uint64_t depth = old ? old->finality_depth : d->finality_depth, block;
	struct err_text said;
	enum err e;

	config_free(&set);
	if (d->finality_depth && depth != d->finality_depth)
		return err_set(text, ERR_CONFIG,
			       "%s already lists this chain with "
			       "finality_depth %" PRIu64
			       "; change the value in that file",
			       d->config, depth);
	e = depth ? ERR_OK
		  : endpoint_probe_final_block(d->client, &block, text);
	if (e != ERR_CHAIN_REFUSED)
		return e;
	said = *text;
	return err_set(text, e,
		       "no \"finalized\" block (%.80s); if the chain has no "
		       "finality, use --finality-depth N to treat a block as "
		       "final after N more blocks",
		       said.text);
}

/* Nothing is paid for what the configuration could not take. */
static enum err plan(struct deploy *d, struct err_text *text)
{
	struct deploy_spec dry = d->spec;
	enum err e;

	dry.dry_run = true;
	dry.teller.tell = NULL;
	e = deploy_contracts(&d->made, d->client, &dry, text);
	return e || d->made.transactions == 0
		       ? e
		       : chain_config_check(d->config, d->made.chain, text);
}

/* The first chain that opens is the main one. */
static bool is_second(struct cli *cli, uint64_t chain)
{
	struct admin_error error;
	const json_t *first;
	json_t *chains;
	bool is = cli_flag(cli, "second-chain");

	if (is || cli_ask(cli, "chain.status", NULL, &chains, &error))
		return is;
	first = chain_client_main(chains);
	is = first && json_get_number(first, "chain") != chain;
	json_decref(chains);
	return is;
}

static struct evm_address gateway_in_use(struct cli *cli, uint64_t chain)
{
	struct evm_address found = {{0}}, gateway;
	struct admin_error error;
	json_t *chains, *row;
	size_t i;

	if (cli_option(cli, "members") ||
	    cli_ask(cli, "chain.status", NULL, &chains, &error))
		return found;
	json_array_foreach (chains, i, row) {
		const json_t *contracts = json_object_get(row, "contracts");

		if (json_get_number(row, "chain") == chain &&
		    json_get_flag(row, "open") &&
		    evm_address_parse(&gateway,
				      json_get_text(contracts, "gateway")))
			found = gateway;
	}
	json_decref(chains);
	return found;
}

/* Contracts that a run before has made are as that run made them. */
static enum err take_found(struct cli *cli, struct deploy *d,
			   struct err_text *text)
{
	struct chain_terms found = {.retry_s = 0};
	enum err e = gateway_terms(&found, d->client,
				   &d->made.contracts.gateway, text);

	if (e && e != ERR_WRONG_STATE)
		return e;
	if (terms_are_given(cli) &&
	    memcmp(&found, &d->spec.terms, sizeof(found)) != 0)
		return err_set(
			text, ERR_USAGE,
			"this payer has already deployed the contracts with a "
			"different gateway policy; change it with \"chain "
			"policy\", or deploy new contracts with another payer");
	d->spec.terms = found;
	return gateway_vault_is_closed(&d->spec.is_second, d->client,
				       &d->made.contracts.vault, text);
}

static enum err write_config(struct cli *cli, struct deploy *d,
			     struct err_text *text)
{
	const struct chain_section section = {
		.chain = d->made.chain,
		.end_point = cli_option(cli, "endpoint"),
		.contracts = d->made.contracts,
		.payer = NODE_PAYER,
		.start_block = d->made.block,
		.finality_depth = d->finality_depth,
	};

	return chain_config_add(d->config, &section, &d->added, text);
}

static json_t *deployed_value(const struct deploy *d)
{
	const struct deployment *made = &d->made;
	json_t *o = json_object();

	json_put(o, "chain", json_u64(made->chain));
	json_put(o, "contracts",
		 evm_address_is_zero(&made->contracts.gateway)
			 ? json_null()
			 : json_contracts(&made->contracts));
	json_put(o, "members", json_count(d->members.count));
	json_put(o, "members_hash", json_hash(&made->members));
	json_put(o, "start_block", json_u64(made->block));
	json_put(o, "transactions", json_count(made->transactions));
	json_put(o, "gas", json_u64(made->gas));
	json_put(o, "fee_wei", json_u128(made->fee_wei));
	json_put(o, "terms", terms_value(&d->spec.terms));
	json_put(o, "takes_stake", json_boolean(!d->spec.is_second));
	json_put(o, "config", json_cstring(d->config));
	json_put(o, "config_changed", json_boolean(d->added));
	return o;
}

static void show_contracts(const json_t *contracts)
{
	const char *name;
	json_t *address;

	json_object_foreach ((json_t *)(uintptr_t)contracts, name, address)
		printf("%-11s %s\n", name, json_string_value(address));
}

static void show_terms(const json_t *o)
{
	terms_show(json_object_get(o, "terms"));
	if (!json_get_flag(o, "takes_stake"))
		puts("stake       not accepted: this is not the main chain, so "
		     "its vault is closed");
}

static void show_plan(const json_t *o)
{
	printf("chain       %s, would be governed by %s\n",
	       json_get_text(o, "chain"),
	       show_some(json_get_number(o, "members"), "validator"));
	show_terms(o);
	printf("would pay   about %s coins, for %s gas in %s\n",
	       show_decimal(json_get_text(o, "fee_wei"), WEI_PLACES),
	       show_thousands(json_get_text(o, "gas")),
	       show_some(json_get_number(o, "transactions"), "transaction"));
	puts("nothing was sent or written");
}

static void show_deployed(struct cli *cli, const json_t *o)
{
	if (cli->dry_run) {
		show_plan(o);
		return;
	}
	printf("chain       %s, governed by %s\n", json_get_text(o, "chain"),
	       show_some(json_get_number(o, "members"), "validator"));
	show_contracts(json_object_get(o, "contracts"));
	show_terms(o);
	printf("paid        %s coins, for %s gas in %s\n",
	       show_decimal(json_get_text(o, "fee_wei"), WEI_PLACES),
	       show_thousands(json_get_text(o, "gas")),
	       show_some(json_get_number(o, "transactions"), "transaction"));
	printf("%s %s\n",
	       json_get_flag(o, "config_changed") ? "added to   "
						  : "already in ",
	       json_get_text(o, "config"));
	puts("\nAdd the same addresses to the configuration of every "
	     "validator, each with its\nown RPC endpoint and payer key. Then "
	     "restart the validators.");
}

static enum err deploy(struct cli *cli, struct deploy *d, struct err_text *text)
{
	enum err e = chain_client_open(&d->client, cli_option(cli, "endpoint"),
				       0, text);

	d->spec.payer = d->payer;
	d->spec.members = d->members.list;
	d->spec.member_count = d->members.count;
	if (!e)
		e = chain_client_take_options(d->client, cli, text);
	if (!e)
		e = endpoint_probe_check_cancun(d->client, text);
	if (!e)
		e = check_finality(d, text);
	if (e)
		return e;
	d->spec.is_second = is_second(cli, chain_client_id(d->client)) ||
			    chain_config_has_other_first(
				    d->config, chain_client_id(d->client));
	if (d->spec.is_second && !cli_flag(cli, "second-chain"))
		cli_note(cli,
			 "the node or %s has another main chain, so the vault "
			 "on this chain will not accept stake",
			 d->config);
	d->spec.in_use = gateway_in_use(cli, chain_client_id(d->client));
	e = plan(d, text);
	if (!e && d->made.transactions == 0)
		e = take_found(cli, d, text);
	if (e || cli->dry_run)
		return e;
	e = deploy_contracts(&d->made, d->client, &d->spec, text);
	return e ? e : write_config(cli, d, text);
}

static int cmd_CHAIN_DEPLOY(struct cli *cli)
{
	struct deploy *d = mem_alloc(sizeof(*d));
	struct err_text text = {""};
	json_t *value = NULL;
	enum err e = take_words(cli, d, &text);
	int failed = e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;

	if (!failed)
		failed = members_take(cli, &d->members);
	if (!failed)
		failed = cli_open_evm_key(cli, cli_option(cli, "payer"),
					  &d->payer);
	if (!failed) {
		e = deploy(cli, d, &text);
		failed = e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
	}
	chain_client_close(&d->client);
	evm_key_free(&d->payer);
	if (!failed)
		value = deployed_value(d);
	free(d);
	return failed ? failed : cli_emit(cli, value, show_deployed);
}

static const struct cli_option DEPLOY_OPTIONS[] = {
	{"endpoint", "URL", false,
	 "RPC endpoint of the chain; also written to the configuration "
	 "(required)"},
	{"payer", "KEY", false,
	 "Funded EVM key that pays for the deployment (required)"},
	{"members", "FILE.csv", false,
	 "CSV file with address,weight of each validator (default: the node's "
	 "validator set)"},
	{"token", "ADDRESS", false,
	 "Existing ERC-20 token with 18 decimals to use for stake (default: "
	 "deploy a new token)"},
	{"supply", "TOKENS", false,
	 "Supply of the new token, all of which goes to the payer (default: "
	 "1000000000)"},
	OPTION_RETRY,
	OPTION_RECOVERY,
	OPTION_SILENCE,
	OPTION_NOTICE,
	{"second-chain", NULL, false,
	 "Deploy a vault that accepts no stake; implied if the node or the "
	 "configuration has another main chain"},
	{"finality-depth", "N", false,
	 "Treat a block as final after N more blocks, for a chain without a "
	 "\"finalized\" block (default: use that block)"},
	{"config", "FILE", false,
	 "Configuration file to add the chain to (default: config.yaml in the "
	 "data directory)"},
	OPTION_FEE_CAP,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_DEPLOY = {
	.words = "chain deploy",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Deploy the contracts on an EVM chain",
	.details = "Deploys the gateway, treasury, vault and parameters "
		   "contracts, and a token unless --token is given. Then adds "
		   "the chain to the configuration file. If the command is "
		   "interrupted, run it again: it reuses the contracts that "
		   "the payer has already deployed. With --dry-run it only "
		   "estimates the cost.",
	.options = DEPLOY_OPTIONS,
	.is_local = true,
	.run = cmd_CHAIN_DEPLOY,
};

/* ---- Status ---- */

static void show_calls(const json_t *calls)
{
	if (!json_is_object(calls))
		return;
	printf("  calls       %s in the last 24 hours, %s a day at the current "
	       "rate",
	       show_thousands(json_get_text(calls, "last_day")),
	       show_thousands(json_get_text(calls, "per_day")));
	if (json_get_number(calls, "budget"))
		printf(", budget of %s %s",
		       show_thousands(json_get_text(calls, "budget")),
		       show_mark(!json_get_flag(calls, "over_budget")));
	putchar('\n');
}

static void show_blocks(const json_t *c)
{
	if (!json_get_flag(c, "configured")) {
		puts("  this node is not configured for this chain");
		return;
	}
	printf("  endpoint    %s %s\n", json_get_text(c, "endpoint"),
	       json_get_flag(c, "reachable")	? show_mark(true)
	       : json_get_text(c, "problem")[0] ? "not used ✗"
						: "not contacted yet");
	show_calls(json_object_get(c, "calls"));
	if (json_get_number(c, "head")) {
		printf("  block       %s",
		       show_thousands(json_get_text(c, "head")));
		printf(", finalised %s\n",
		       show_thousands(json_get_text(c, "final")));
	}
	if (json_get_text(c, "problem")[0])
		printf("  problem     %s\n", json_get_text(c, "problem"));
}

/* Only where it does not yet count on the validators of now, or will soon count
 * on others. */
static void show_followers(const json_t *c)
{
	uint64_t epoch = json_get_number(c, "epoch");
	uint64_t there = json_get_number(c, "gateway_epoch");
	const json_t *r;
	size_t i;

	if (there > 0 && there < epoch)
		printf("  validators  the gateway is behind the validator set "
		       "by %s\n",
		       show_some(epoch - there, "change"));
	json_array_foreach (json_object_get(c, "rotations"), i, r) {
		const json_t *s = json_object_get(r, "signed");

		if (json_get_flag(r, "certified"))
			continue;
		printf("  next set    signed by weight %s (%s required); %s "
		       "missing\n",
		       json_get_text(s, "weight"), json_get_text(s, "needed"),
		       show_some(json_array_size(json_object_get(r, "missing")),
				 "signature"));
	}
}

static void show_money(const json_t *c)
{
	const json_t *payer = json_object_get(c, "payer");
	const json_t *vault = json_object_get(c, "vault");

	/* Before anybody was asked, nobody knows what it has. */
	if (json_is_object(payer) && !json_get_number(c, "head"))
		printf("  payer       %s\n", json_get_text(payer, "address"));
	else if (json_is_object(payer))
		printf("  payer       %s, %s coins%s\n",
		       json_get_text(payer, "address"),
		       show_decimal(json_get_text(payer, "balance_wei"),
				    WEI_PLACES),
		       json_get_flag(payer, "low") ? ": balance too low ✗"
						   : "");
	if (json_is_object(vault))
		printf("  vault       %s %s\n",
		       show_tokens(json_get_text(vault, "state")),
		       json_get_flag(vault, "equal")
			       ? show_mark(true)
			       : "in the ledger, but the contract's total "
				 "differs ✗");
}

static void show_chains(struct cli *cli, const json_t *list)
{
	const json_t *c;
	size_t i;

	(void)cli;
	if (json_array_size(list) == 0)
		puts("this network has no EVM chain; add one with \"chain "
		     "deploy\"");
	json_array_foreach (list, i, c) {
		printf("chain %s%s, %s\n", json_get_text(c, "chain"),
		       json_get_flag(c, "main") ? " (the main chain)" : "",
		       json_get_flag(c, "open") ? "open" : "not open yet");
		if (!json_get_flag(c, "open"))
			printf("  attested    by %s so far\n",
			       show_some(json_get_number(c, "said"),
					 "validator"));
		show_blocks(c);
		printf("  settled     %s of %s chain batches\n",
		       json_get_text(c, "settled"),
		       json_get_text(c, "next_nonce"));
		if (json_get_number(c, "held"))
			printf("  delayed     %s by the gateway; \"execution "
			       "list\" shows until when\n",
			       json_get_text(c, "held"));
		show_followers(c);
		show_money(c);
	}
}

static int cmd_CHAIN_STATUS(struct cli *cli)
{
	return cli_show(cli, "chain.status", NULL, show_chains);
}

const struct cli_command COMMAND_CHAIN_STATUS = {
	.words = "chain status",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Show the network's EVM chains as this node sees them",
	.run = cmd_CHAIN_STATUS,
};
