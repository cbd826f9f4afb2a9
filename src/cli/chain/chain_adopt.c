/* The `chain adopt` command: verifies contracts that somebody else has deployed
 * or handed over, and adds them to this node's configuration.
 *
 * Only the gateway's address is taken on trust. Everything else is read through
 * the operator's own RPC endpoint. */
#include "chain/evm_tx.h"
#include "chain/values.h"
#include "cli/chain/own_node.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/binding.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/deposit_rules.h"
#include "cli/evm/gateway.h"
#include "cli/evm/known_code.h"
#include "cli/evm/new_token.h"
#include "cli/evm/onboarding.h"
#include "cli/evm/succession.h"
#include "cli/evm/terms_spec.h"
#include "cli/power/founding.h"
#include "cli/signing/address_spec.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

struct adoption {
	struct cli *cli;
	struct onboarding node;
	struct members members;
	struct deploy_spec spec; /* what the network expects, then the policy */
	struct deployment found;
	struct gateway_state state;
	struct limits limits;
	struct deposit_rules rules;
	struct evm_address deployer; /* zeros: unknown */
	uint64_t deployer_nonce;
	bool is_restarted;
	json_t *warnings;
	struct err_text text;
};

/* ---- Code ---- */

static enum err check_code(struct adoption *a, const char *name,
			   const struct evm_address *at, bool is_proxy)
{
	struct chain_client *c = a->node.client;
	struct evm_address implementation;
	enum known_code known;
	enum err e = known_code_at(&known, c, at, &a->text);

	if (!e && known && is_proxy) {
		e = chain_client_behind_proxy(c, &implementation, at, &a->text);
		if (!e)
			e = known_code_at(&known, c, &implementation, &a->text);
	}
	if (!e && !known)
		return err_set(&a->text, ERR_CHECK_FAILED,
			       "the %s does not have the code of a known "
			       "release",
			       name);
	return e;
}

static enum err is_genuine(struct adoption *a, bool *is, const json_t *tx)
{
	struct evm_address sender, factory;
	struct bytes input;
	uint64_t nonce;
	enum err e;

	*is = false;
	if (json_is_string(json_object_get(tx, "to")) ||
	    !json_read_data(sender.b, EVM_ADDRESS_BYTES,
			    json_object_get(tx, "from")) ||
	    !json_read_quantity(&nonce, json_object_get(tx, "nonce")) ||
	    !json_read_bytes(&input, json_object_get(tx, "input")))
		return ERR_OK;
	a->deployer = sender;
	a->deployer_nonce = nonce;
	evm_created_address(&factory, &sender, nonce);
	e = deploy_has_created(&factory, &a->found.contracts.gateway)
		    ? known_code_is_deployment(is, a->node.client, input,
					       &a->text)
		    : ERR_OK;
	free((void *)input.data);
	return e;
}

/* Genuine code is not enough: another constructor could have put a payment into
 * the gateway's storage. */
static enum err check_origin(struct adoption *a)
{
	json_t *tx = NULL;
	struct hash id;
	bool genuine = false;
	enum err e = deploy_find_block(&a->found.block, &id, a->node.client,
				       &a->found.contracts.gateway, &a->text);

	if (!e && !hash_is_zero(&id))
		e = chain_client_ask(
			a->node.client, &tx, "eth_getTransactionByHash",
			json_pack("[o]", json_data(id.b, HASH_BYTES)),
			&a->text);
	if (e == ERR_CHAIN_REFUSED || (!e && !json_is_object(tx))) {
		json_push(
			a->warnings,
			json_string("the endpoint does not have the "
				    "transaction that created the contracts, "
				    "so their initial state is unverified; "
				    "run --dry-run with an archive endpoint"));
		e = ERR_OK;
	} else if (!e) {
		e = is_genuine(a, &genuine, tx);
		if (!e && !genuine)
			e = err_set(&a->text, ERR_CHECK_FAILED,
				    "the contracts were not created by \"chain "
				    "deploy\" of a known release");
	}
	json_decref(tx);
	return e;
}

static enum err check_contracts(struct adoption *a)
{
	struct chain_contracts *c = &a->found.contracts;
	enum err e = check_code(a, "gateway", &c->gateway, true);

	if (!e)
		e = gateway_read_contracts(c, a->node.client, &a->text);
	if (!e)
		e = check_code(a, "parameters contract", &c->parameters, true);
	if (!e)
		e = check_code(a, "treasury", &c->treasury, false);
	if (!e)
		e = check_code(a, "vault", &c->vault, false);
	return e ? e : check_origin(a);
}

/* ---- Network ---- */

static enum err check_network(struct adoption *a)
{
	const struct gateway_state *s = &a->state;
	char there[HASH_HEX_BYTES];
	struct chain_binding ours;
	enum err e = binding_take(a->cli, &ours, &a->text);

	hash_hex(there, &s->binding.network);
	if (!e && !hash_is_zero(&s->binding.network) &&
	    !hash_equal(&s->binding.network, &ours.network))
		return err_set(&a->text, ERR_CHECK_FAILED,
			       "the gateway belongs to the network %s; it can "
			       "change networks only by \"chain handover\" or "
			       "\"chain recover --successor\"",
			       there);
	/* The network has already attested the gateway that it uses. */
	if (e ||
	    evm_address_equal(&a->found.contracts.gateway, &a->spec.in_use))
		return e;
	if (!evm_address_is_zero(&a->spec.in_use))
		return err_set(&a->text, ERR_CHECK_FAILED,
			       "the network uses another gateway on this "
			       "chain; \"chain status\" shows it");
	if (hash_is_zero(&s->binding.network) &&
	    (s->at.next_nonce || s->at.last_anchor))
		return err_set(&a->text, ERR_CHECK_FAILED,
			       "the gateway has been used and is not bound to "
			       "this network");
	if (ours.salted && !s->binding.salted)
		json_push(
			a->warnings,
			json_string(
				"the gateway accepts signatures of any network "
				"with the same chain keys, because it was not "
				"deployed for protocol version 9"));
	if (!hash_equal(&s->members, &a->found.members))
		return err_set(&a->text, ERR_CHECK_FAILED,
			       "the gateway's signers or their weights differ "
			       "from the validator set");
	if (s->at.epoch != a->spec.epoch ||
	    s->binding.nonce != a->spec.binding.nonce)
		return err_set(&a->text, ERR_CHECK_FAILED,
			       "the gateway starts at epoch %" PRIu64
			       " and nonce %" PRIu64
			       ", but the network needs epoch %" PRIu64
			       " and nonce %" PRIu64,
			       s->at.epoch, s->binding.nonce, a->spec.epoch,
			       a->spec.binding.nonce);
	return ERR_OK;
}

/* The genesis describes the stake only until the network has used a vault. */
static void check_stake(struct adoption *a)
{
	const struct gateway_state *state = &a->state;
	const char *file = cli_option(a->cli, "genesis");
	char path[FILE_PATH_BYTES] = "";
	const struct succession s = {
		.vault = a->found.contracts.vault,
		.network = state->binding.network,
		.genesis = file ? file : path,
		.total = state->binding.first_total,
		.first_sequence = state->binding.first_sequence,
	};

	(void)!file_path(path, a->cli->data_dir, "genesis.json");
	if (a->spec.epoch == DEPLOY_EPOCH && state->at.last_anchor == 0 &&
	    state->at.next_nonce == state->binding.nonce)
		succession_check(a->warnings, a->node.client, &s);
}

/* On a test chain, the deployer may be a faucet. Tokens leave the treasury once
 * the network uses the gateway. */
static enum err check_new_token(struct adoption *a)
{
	if (evm_address_is_zero(&a->deployer) ||
	    !evm_address_is_zero(&a->spec.in_use) ||
	    onboarding_is_test_chain(a->found.chain))
		return ERR_OK;
	onboarding_take_backing(&a->spec, a->cli);
	return new_token_check(a->node.client, &a->spec, &a->found.contracts,
			       &a->deployer, a->deployer_nonce, &a->text);
}

/* ---- Policy ---- */

static void warn_if(struct adoption *a, enum err e)
{
	if (e)
		json_push(a->warnings, json_cstring(a->text.text));
}

static enum err read_policy(struct adoption *a)
{
	const struct chain_contracts *c = &a->found.contracts;
	struct chain_client *client = a->node.client;
	struct chain_terms *t = &a->spec.terms;
	char missing[TERMS_MISSING_BYTES];
	enum err e = gateway_read_safe(&a->spec.safe, client, &c->treasury,
				       &a->text);

	a->spec.binding = a->state.binding;
	limits_init(&a->limits, &c->token, &c->vault);
	if (!e && a->state.version >= GATEWAY_WITH_POLICY)
		e = gateway_terms(t, client, &c->gateway, &a->text);
	if (!e && t->delay_s)
		e = limits_read(&a->limits, client, &c->gateway, &a->text);
	if (!e)
		e = gateway_vault_is_closed(&a->spec.is_second, client,
					    &c->vault, &a->text);
	if (e || a->node.anchor_only)
		return e ? e
			 : onboarding_check_anchor_only(&a->node, &a->spec, c,
							&a->text);
	if (terms_missing(missing, t))
		json_push(a->warnings,
			  json_sprintf("the gateway has %s", missing));
	warn_if(a, terms_check_disjoint(t, &a->text));
	warn_if(a, terms_check_node_keys(a->cli, t, a->members.list,
					 a->members.count, &a->text));
	warn_if(a, terms_check_rollup(t, a->found.chain, &a->text));
	return ERR_OK;
}

static enum err adopt(struct adoption *a)
{
	enum err e = onboarding_open(&a->node, &a->spec, a->cli, &a->text);

	if (e)
		return e;
	(void)founding_find_token(&a->node.token, a->cli);
	a->found.chain = chain_client_id(a->node.client);
	a->spec.member_count = a->members.count;
	deploy_members_hash(&a->found.members, a->members.list,
			    a->members.count);
	e = check_contracts(a);
	if (!e)
		e = gateway_state_read(&a->state, a->node.client,
				       &a->found.contracts.gateway, &a->text);
	if (!e)
		e = check_network(a);
	if (!e)
		e = read_policy(a);
	if (!e && onboarding_begins_deposits(&a->node, &a->spec) &&
	    !onboarding_was_handed_over(&a->state.binding)) {
		deposit_rules_read(&a->rules, a->cli, true);
		e = deposit_rules_check(&a->rules,
					"have a closed vault deployed with "
					"--second-chain",
					&a->text);
		if (!e)
			e = check_new_token(a);
	}
	if (!e)
		e = onboarding_check_safeguards(&a->node, a->warnings, a->cli,
						&a->spec, &a->found.contracts,
						&a->members, &a->text);
	if (!e && !a->spec.is_second)
		check_stake(a);
	if (e || a->cli->dry_run)
		return e;
	return onboarding_write(&a->node, a->cli, &a->found, &a->limits,
				&a->text);
}

static json_t *adopted_value(const struct adoption *a)
{
	json_t *o = onboarding_value(&a->node, &a->spec, &a->found, &a->limits,
				     a->warnings);

	onboarding_put_safeguards(o, &a->node);
	if (a->node.anchor_only)
		json_put(o, "restarted", json_boolean(a->is_restarted));
	return o;
}

static void show(struct cli *cli, const json_t *o)
{
	printf("chain       %s, with contracts of a known release\n",
	       show_chain_id(o));
	onboarding_show(o);
	if (cli->dry_run) {
		puts("nothing was written");
		return;
	}
	onboarding_show_config(o);
	if (json_get_flag(o, "anchor_only")) {
		onboarding_show_restart(o);
		return;
	}
	puts("\nThe node attests these contracts when it restarts. Restart it "
	     "only if the token\nand the policy above are what the community "
	     "has agreed on.");
}

static int cmd_CHAIN_ADOPT(struct cli *cli)
{
	const char *gateway = cli_option(cli, "gateway");
	struct adoption *a = mem_alloc(sizeof(*a));
	enum err e = onboarding_take_options(&a->node, cli, &a->text);
	int code;

	a->cli = cli;
	a->warnings = json_array();
	if (!e && (!cli_option(cli, "endpoint") || !gateway ||
		   !address_spec_parse(&a->found.contracts.gateway, gateway)))
		e = err_set(&a->text, ERR_USAGE,
			    "--endpoint URL and --gateway with a valid EVM "
			    "address are required");
	code = e ? cli_fail_code(cli, e, a->text.text)
		 : members_take(cli, &a->members);
	if (!code && !cli_option(cli, "config") && !cli_option(cli, "members"))
		code = own_node_require_keys(cli);
	if (!code) {
		e = adopt(a);
		/* Such contracts have no policy to compare first. */
		if (!e && a->node.anchor_only && a->node.added &&
		    !cli_option(cli, "config"))
			a->is_restarted = own_node_restart(cli, a->warnings);
		code = e ? cli_fail_code(cli, e, a->text.text)
			 : cli_emit(cli, adopted_value(a), show);
		deposit_rules_print_remedy(&a->rules);
	}
	chain_client_close(&a->node.client);
	json_decref(a->warnings);
	free(a);
	return code;
}

static const struct cli_option CHAIN_ADOPT_OPTIONS[] = {
	{"gateway", "ADDRESS", false, "Address of the gateway (required)"},
	{"endpoint", "URL", false,
	 "This node's own RPC endpoint of the chain; also written to the "
	 "configuration (required)"},
	{"anchor-only", NULL, false,
	 "Accept only contracts of \"chain deploy --anchor-only\". As root on "
	 "a server with the package, also make a backup and restart the node"},
	OPTION_SIGNERS,
	OPTION_FINALITY_DEPTH,
	OPTION_CONFIG_FILE,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_ADOPT = {
	.words = "chain adopt",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Verify deployed contracts and configure this node",
	.details = "Checks that the contracts have the code of a known release "
		   "and were created by it, that the gateway is bound to this "
		   "network, that its signers are the validators, and that "
		   "the deployer has kept nothing of a new token. Then "
		   "prints the gateway policy and adds the chain to the "
		   "configuration file. Use it for contracts that another "
		   "operator has deployed, or that another network has handed "
		   "over. Exits with 6 if a check fails.",
	.options = CHAIN_ADOPT_OPTIONS,
	.is_local = true,
	.output = DEPLOYMENT_OUTPUT,
	.run = cmd_CHAIN_ADOPT,
};
