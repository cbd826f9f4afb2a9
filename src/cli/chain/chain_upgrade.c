/* The `chain upgrade` command: deploys this release's gateway implementation.
 *
 * Anyone can deploy the implementation and pay for it. The gateway switches to
 * it only when a constitutional proposal calls for the upgrade. */
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/binding.h"
#include "cli/evm/deploy_plan.h"
#include "cli/evm/gateway.h"
#include "cli/evm/known_code.h"
#include "cli/evm/terms_spec.h"

#include <stdio.h>

struct upgrade {
	bool is_current; /* The gateway runs this release's code. */
	bool is_first;	 /* It runs version 1 and will get `terms`. */
	struct chain_terms terms;
	struct deployment made;
	struct hash network; /* to bind the gateway to; zeros: no binding */
};

/* ---- Inspection ---- */

static enum err look_at_gateway(struct gateway *g, struct upgrade *u)
{
	struct evm_address code;
	enum err e = chain_client_behind_proxy(g->client, &code,
					       &g->contracts.gateway, &g->text);

	if (!e)
		e = known_code_is_gateway(&u->is_current, g->client, &code,
					  &g->text);
	if (!e)
		e = gateway_terms(&u->terms, g->client, &g->contracts.gateway,
				  &g->text);
	if (!e && terms_are_given(g->cli))
		return err_set(&g->text, ERR_USAGE,
			       "this gateway already has a policy; change it "
			       "with \"chain policy\"");
	if (e != ERR_WRONG_STATE)
		return e;
	u->is_first = true;
	u->terms = TERMS_DEFAULT;
	return terms_take(g->cli, &u->terms, &g->text);
}

/* ---- Deployment ---- */

static bool is_deployed(const struct upgrade *u)
{
	return !evm_address_is_zero(&u->made.implementation);
}

static enum err make_code(struct gateway *g, struct upgrade *u)
{
	const struct chain_order order = gateway_order(g);
	const struct deploy_spec spec = {.payer = order.key,
					 .timeout_ms = order.timeout_ms,
					 .teller = order.teller};

	if (g->cli->dry_run)
		return deploy_plan_implementation(&u->made, g->client, &spec,
						  &g->text);
	return deploy_implementation(&u->made, g->client, &spec, &g->text);
}

static struct bytes encode_bind(struct gateway *g, const struct upgrade *u)
{
	if (hash_is_zero(&u->network))
		return (struct bytes){NULL, 0};
	return chain_encode_call(&g->arena, "bind(bytes32)", &u->network, 1);
}

/* The upgrade can make one call. A gateway of the first release needs that call
 * for its policy, and is bound by a second action. */
static enum err prepare(struct gateway *g, struct upgrade *u, json_t *actions)
{
	struct bytes bind = encode_bind(g, u), upgrade;
	enum err e = make_code(g, u);

	if (e || !is_deployed(u))
		return e;
	upgrade = chain_encode_upgrade(
		&g->arena, &u->made.implementation,
		u->is_first ? chain_encode_set_terms(&g->arena, &u->terms)
			    : bind);
	e = gateway_action(g, actions, upgrade);
	return e || !u->is_first || !bind.data
		       ? e
		       : gateway_later_action(g, actions, bind, upgrade);
}

static bool node_uses_gateway(const struct gateway *g)
{
	json_t *chains = rules_lookup(g->cli, "chain.status", NULL);
	struct chain_contracts contracts;
	const json_t *row;
	bool uses = false;
	size_t i;

	json_array_foreach (chains, i, row)
		uses |= json_get_number(row, "chain") ==
				chain_client_id(g->client) &&
			json_get_contracts(json_object_get(row, "contracts"),
					   &contracts) &&
			evm_address_equal(&contracts.gateway,
					  &g->contracts.gateway);
	json_decref(chains);
	return uses;
}

/* A binding is permanent, and validators stop using a gateway that is bound to
 * another network. A node that merely happens to run is therefore no source. */
static enum err take_network(struct gateway *g, struct upgrade *u)
{
	struct chain_binding binding;
	enum err e;

	if (!hash_is_zero(&g->state.binding.network))
		return ERR_OK;
	if (!cli_option(g->cli, "genesis") &&
	    !cli_option(g->cli, "genesis-hash") && !node_uses_gateway(g)) {
		cli_note(g->cli, "the gateway will not be bound to a network, "
				 "because no node that uses it responds; start "
				 "the node, or give --genesis FILE");
		return ERR_OK;
	}
	e = binding_take(g->cli, &binding, &g->text);
	u->network = binding.network;
	return e;
}

static void note_consequences(const struct gateway *g, const struct upgrade *u)
{
	struct err_text overlap;

	if (terms_check_disjoint(&u->terms, &overlap))
		cli_note(g->cli,
			 "%s; until then, no recovery is possible during a "
			 "freeze",
			 overlap.text);
	if (g->state.version >= GATEWAY_WITH_FREEZE)
		return;
	if (u->terms.delay_s)
		cli_note(
			g->cli,
			"after the upgrade, the gateway delays calls that move "
			"or approve its own assets (such as approve, "
			"setApprovalForAll, and ERC-4626 withdraw and redeem), "
			"even in an emergency chain batch");
	if (u->terms.guards.count && !u->terms.recovery.count)
		cli_note(g->cli,
			 "after the upgrade, the signers can overrule the "
			 "guards "
			 "after 90 days; set a recovery set to prevent that");
}

static enum err work(struct gateway *g, json_t *result)
{
	struct upgrade u = {.is_current = false};
	json_t *actions = json_array();
	enum err e = look_at_gateway(g, &u);

	json_put(result, "actions", actions);
	if (!e)
		e = take_network(g, &u);
	if (!e && !u.is_current)
		e = prepare(g, &u, actions);
	else if (!e && !hash_is_zero(&u.network))
		e = gateway_action(g, actions, encode_bind(g, &u));
	if (e)
		return e;
	note_consequences(g, &u);
	if (!hash_is_zero(&u.network))
		json_put(result, "network", json_hash(&u.network));
	json_put(result, "current", json_boolean(u.is_current));
	json_put(result, "code",
		 is_deployed(&u) ? json_address(&u.made.implementation)
				 : json_null());
	json_put(result, "gas", json_u64(u.made.gas));
	json_put(result, "fee_wei", json_u128(u.made.fee_wei));
	json_put(result, "terms", terms_value(&u.terms));
	return ERR_OK;
}

static void show(struct cli *cli, const json_t *o)
{
	const json_t *actions = json_object_get(o, "actions");

	gateway_show(o);
	if (json_get_text(o, "network")[0])
		printf("network     to be bound to %s\n",
		       json_get_text(o, "network"));
	if (json_get_flag(o, "current")) {
		puts("            already runs the code of this release");
		if (json_array_size(actions) > 0)
			gateway_show_proposal("Bind the gateway", actions);
		return;
	}
	terms_show(json_object_get(o, "terms"));
	if (json_get_number(o, "gas"))
		printf("%s   %s%s, for %s gas\n",
		       cli->dry_run ? "would pay" : "paid     ",
		       cli->dry_run ? "about " : "",
		       show_coins(o, json_get_text(o, "fee_wei")),
		       show_thousands(json_get_text(o, "gas")));
	if (json_array_size(actions) == 0) {
		puts("nothing was sent");
		return;
	}
	printf("new code    %s\n", json_get_text(o, "code"));
	gateway_show_proposal("Upgrade the gateway", actions);
}

static int cmd_CHAIN_UPGRADE(struct cli *cli)
{
	return gateway_command(cli, "payer", work, show);
}

static const struct cli_option CHAIN_UPGRADE_OPTIONS[] = {
	OPTION_ENDPOINT,
	{"payer", "KEY", false,
	 "Funded EVM key that pays for the deployment (required)"},
	OPTION_CHAIN,
	OPTION_GATEWAY,
	OPTION_RETRY,
	OPTION_RECOVERY,
	OPTION_SILENCE,
	OPTION_NOTICE,
	OPTION_FEE_CAP,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_UPGRADE = {
	.words = "chain upgrade",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Deploy new gateway code and prepare its proposal",
	.details = "Deploys the gateway implementation of this release and "
		   "prints the command that submits the upgrade as a "
		   "constitutional proposal. The proposal also stores this "
		   "network's genesis hash in the gateway. Only nodes check "
		   "that hash: the gateway still accepts signatures of any "
		   "network with the same chain keys. Install this release on "
		   "all validators "
		   "first. The gateway does not change until "
		   "that proposal is executed. --retry, --recovery, --silence "
		   "and --notice apply only to a gateway of the first release, "
		   "which has no policy yet.",
	.options = CHAIN_UPGRADE_OPTIONS,
	.is_local = true,
	.output = GATEWAY_OUTPUT,
	.run = cmd_CHAIN_UPGRADE,
};
