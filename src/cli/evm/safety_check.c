#include "cli/evm/safety_check.h"

#include "admin/json/json.h"
#include "base/protocol.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/evm/binding.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/gateway.h"
#include "cli/evm/group_check.h"
#include "cli/evm/guards_requests.h"
#include "cli/evm/known_code.h"
#include "cli/evm/safe_modules.h"
#include "cli/evm/terms_spec.h"
#include "governance/token_text.h"

#include <inttypes.h>
#include <string.h>

struct check {
	json_t *findings;
	struct cli *cli;
	struct chain_client *client;
	const json_t *chain;
	const struct chain_contracts *contracts;
	struct gateway_state state;
	const char *decisions;
	bool vault_closed;
	struct err_text text;
};

/* ---- Gateway ---- */

static void check_groups(struct check *c, const struct chain_terms *t,
			 const struct members *signers)
{
	struct chain_group council;
	struct err_text why;

	if (terms_check_disjoint(t, &why))
		add_finding_warning(c->findings, "groups", "%s", why.text);
	if (terms_check_node_keys(c->cli, t, signers->list, signers->count,
				  &why))
		add_finding_warning(c->findings, "groups", "%s", why.text);
	if (terms_check_rollup(t, chain_client_id(c->client), &why))
		add_finding_warning(c->findings, "delay", "%s", why.text);
	if (t->delay_s && !terms_council(c->cli, &council, &why) &&
	    memcmp(&council, &t->guards, sizeof(council)) != 0)
		add_finding(c->findings, "guards", true,
			    "the guards differ from the current council; "
			    "\"chain policy --guards council\" prepares a "
			    "proposal to update them");
}

static void report_terms(struct check *c, const struct chain_terms *t,
			 const struct members *signers)
{
	json_t *warnings = json_array(), *warning;
	const struct group_readiness ready =
		group_check(warnings, c->cli, c->client, t, signers);
	char missing[TERMS_MISSING_BYTES];
	size_t i;

	if (terms_missing(missing, t))
		add_finding_warning(c->findings, "terms",
				    "%s: stolen or lost keys can cost all "
				    "funds; see \"chain policy\"",
				    missing);
	else if (!group_readiness_suffices(&ready, t))
		add_finding_warning(c->findings, "terms",
				    "a delay, guards and a recovery set are "
				    "configured, but a group may be unable to "
				    "act");
	else
		add_finding(c->findings, "terms", true,
			    "a delay, guards and a recovery set are "
			    "configured; see \"chain policy\"");
	if (ready.known)
		add_finding(c->findings, "ready", true,
			    "%u of the guards and %u of the recovery set could "
			    "act now",
			    ready.guards, ready.recovery);
	if (ready.known && !group_readiness_suffices(&ready, t))
		json_put(json_array_get(c->findings,
					json_array_size(c->findings) - 1),
			 "warning", json_true());
	json_array_foreach (warnings, i, warning)
		add_finding_warning(c->findings, "groups", "%s",
				    json_string_value(warning));
	json_decref(warnings);
}

/* Contracts without funds need no safeguards. */
static enum err check_no_funds(struct check *c)
{
	char digits[U256_TEXT_BYTES];
	struct u256 wei;
	const enum err e = chain_client_balance(
		c->client, &wei, &c->contracts->treasury, &c->text);

	if (e)
		return e;
	u256_format(digits, &wei);
	if (strcmp(digits, "0") == 0)
		add_finding(c->findings, "terms", true,
			    "none is needed, because the contracts only store "
			    "anchors");
	else
		add_finding_warning(c->findings, "terms",
				    "the contracts are meant only for anchors, "
				    "but their treasury has received %s, which "
				    "no safeguard protects; pay it out by a "
				    "proposal",
				    show_coins(c->chain, digits));
	return ERR_OK;
}

static enum err check_terms(struct check *c)
{
	struct members signers;
	struct chain_terms t;
	enum err e;

	if (json_get_flag(c->chain, "anchor_only") && c->vault_closed)
		return check_no_funds(c);
	e = gateway_terms(&t, c->client, &c->contracts->gateway, &c->text);
	if (e == ERR_WRONG_STATE) {
		add_finding_warning(c->findings, "terms", "%s", c->text.text);
		return ERR_OK;
	}
	if (e)
		return e;
	if (members_ask(c->cli, &signers, &c->text))
		signers.count = 0;
	report_terms(c, &t, &signers);
	check_groups(c, &t, &signers);
	return ERR_OK;
}

static enum err check_binding(struct check *c)
{
	const struct chain_binding *there = &c->state.binding;
	char hex[HASH_HEX_BYTES];
	struct chain_binding ours;
	enum err e = binding_take(c->cli, &ours, &c->text);

	hash_hex(hex, &there->network);
	if (e)
		return e;
	if (c->state.version < GATEWAY_WITH_FREEZE)
		add_finding_warning(c->findings, "network",
				    "gateway version %" PRIu64
				    " is not bound to a network, cannot be "
				    "frozen and does not delay rotations; run "
				    "\"chain upgrade\"",
				    c->state.version);
	else if (hash_is_zero(&there->network))
		add_finding_warning(c->findings, "network",
				    "the gateway is not bound to a network; "
				    "\"chain upgrade\" prepares the proposal");
	else if (!hash_equal(&there->network, &ours.network))
		add_finding(c->findings, "network", false,
			    "the gateway belongs to the network %s", hex);
	else if (there->salted)
		add_finding(c->findings, "network", true,
			    "the gateway accepts only signatures for this "
			    "network");
	else
		add_finding(c->findings, "network", true,
			    "the gateway is bound to this network, but only "
			    "nodes enforce that; never copy chain keys to "
			    "another network");
	if (c->state.version == GATEWAY_WITH_FREEZE)
		add_finding_warning(
			c->findings, "upgrade",
			"gateway version 3 does not enforce the order of "
			"delayed decisions, and a temporary failure can end a "
			"payment; run \"chain upgrade\"");
	return ERR_OK;
}

static void check_control(struct check *c)
{
	const struct gateway_state *s = &c->state;

	if (s->safety.frozen_since_s)
		add_finding(
			c->findings, "freeze", false,
			"the guards froze the gateway at %s; nothing is "
			"paid until \"chain unfreeze\" or \"chain recover\"",
			show_time(s->safety.frozen_since_s * 1000));
	if (s->at.recovery_s)
		add_finding_warning(c->findings, "recovery",
				    "signers that the recovery set has "
				    "nominated can take over at %s",
				    show_time(s->at.recovery_s * 1000));
	if (s->safety.handover_from_s)
		add_finding_warning(
			c->findings, "handover",
			"another network can take over at %s; the "
			"guards can prevent that with \"chain "
			"oppose\"",
			show_time(s->safety.handover_from_s * 1000));
}

static enum err check_guards_requests(struct check *c)
{
	json_t *found = json_object();
	const enum err e = guards_requests_put(
		found, c->client, &c->contracts->gateway, &c->state, &c->text);

	if (json_object_get(found, "guards_requests"))
		add_finding_warning(c->findings, "new guards",
				    "the signers have requested other guards; "
				    "see \"chain policy\"");
	else if (!e && json_get_flag(found, "guards_requests_unread"))
		add_finding_warning(c->findings, "new guards",
				    "a request for other guards may be open: "
				    "not all of the signers' requests could be "
				    "read from the gateway's logs");
	json_decref(found);
	return e;
}

/* ---- Treasury ---- */

static enum err check_modules(struct check *c, const struct evm_address *safe)
{
	char shown[EVM_ADDRESS_TEXT_BYTES];
	struct safe_modules m;
	const enum err e =
		safe_modules_read(&m, c->client, safe, c->contracts, &c->text);

	if (e == ERR_CHAIN_CONTRACTS) {
		add_finding_warning(c->findings, "module", "%s", c->text.text);
		return ERR_OK;
	}
	for (unsigned i = 0; !e && i < m.count; i++) {
		evm_address_format(shown, &m.list[i]);
		if (safe_modules_check(&m, i, &c->text))
			add_finding(c->findings, "module", false, "%s",
				    c->text.text);
		else if (!evm_address_equal(&m.list[i],
					    &c->contracts->treasury) &&
			 !evm_address_equal(&m.list[i], &c->contracts->gateway))
			add_finding_warning(c->findings, "module",
					    "%s can also spend the Safe's "
					    "funds, regardless of the policy",
					    shown);
	}
	return e;
}

/* The network may have moved away from a Safe, which only the node knows. */
static enum err check_former_safe(struct check *c,
				  const struct evm_address *current)
{
	const char *module_text = json_get_text(c->chain, "retired_module");
	const char *safe_text = json_get_text(c->chain, "retired_safe");
	struct evm_address module, safe;
	bool enabled = false;
	enum err e;

	if (!evm_address_parse(&module, module_text) ||
	    !evm_address_parse(&safe, safe_text) ||
	    evm_address_equal(&safe, current))
		return ERR_OK;
	e = gateway_is_module(&enabled, c->client, &safe, &module, &c->text);
	if (enabled)
		add_finding(c->findings, "module", false,
			    "the closed contract %s is still a module of the "
			    "former Safe %s; its owners must call "
			    "disableModule",
			    module_text, safe_text);
	return e;
}

/* A payment cannot be recalled, so the advice names what it would let happen.
 */
static void report_disabled_module(struct check *c, const char *safe,
				   const char *treasury)
{
	if (!c->decisions) {
		add_finding(c->findings, "safe", false,
			    "the treasury is not a module of %s; leave it so "
			    "until the waiting decisions can be listed",
			    safe);
		return;
	}
	add_finding(c->findings, "safe", false,
		    "every payment is cancelled until the owners of %s "
		    "call enableModule(%s)",
		    safe, treasury);

	/* The list can exceed the length of a formatted finding. */
	json_t *row =
		json_array_get(c->findings, json_array_size(c->findings) - 1);

	if (c->decisions[0])
		json_put(row, "text",
			 json_format("%s; that would let %s execute, so first "
				     "wait until each unwanted decision has "
				     "expired",
				     json_get_text(row, "text"), c->decisions));
}

static enum err check_safe(struct check *c)
{
	char shown[EVM_ADDRESS_TEXT_BYTES], treasury[EVM_ADDRESS_TEXT_BYTES];
	bool has_treasury = false, has_gateway = false;
	struct evm_address safe;
	enum err e = gateway_read_safe(&safe, c->client,
				       &c->contracts->treasury, &c->text);

	if (!e)
		e = check_former_safe(c, &safe);
	if (e || evm_address_is_zero(&safe))
		return e;
	e = gateway_is_module(&has_treasury, c->client, &safe,
			      &c->contracts->treasury, &c->text);
	if (!e)
		e = gateway_is_module(&has_gateway, c->client, &safe,
				      &c->contracts->gateway, &c->text);
	if (e)
		return e;
	evm_address_format(shown, &safe);
	evm_address_format(treasury, &c->contracts->treasury);
	if (has_gateway)
		add_finding(
			c->findings, "safe", false,
			"the gateway is a module of %s, so any proposal can "
			"move its funds without a limit; the owners must "
			"disable that module",
			shown);
	if (has_treasury)
		add_finding(c->findings, "safe", true,
			    "the treasury is a module of %s", shown);
	else
		report_disabled_module(c, shown, treasury);
	return check_modules(c, &safe);
}

/* The treasury and the vault are not upgradable. */
static enum err check_age(struct check *c)
{
	enum known_code treasury, vault;
	enum err e = known_code_at(&treasury, c->client,
				   &c->contracts->treasury, &c->text);

	if (!e)
		e = known_code_at(&vault, c->client, &c->contracts->vault,
				  &c->text);
	if (e)
		return e;
	if (treasury == CODE_EARLIER)
		add_finding_warning(
			c->findings, "old treasury",
			"it cannot pay a token whose transfer returns false, "
			"and it would pay the zero address or a token's own "
			"contract; only the network refuses such payments, and "
			"only under a recent protocol version");
	if (treasury == CODE_WITHOUT_CALLS)
		add_finding_warning(
			c->findings, "old treasury",
			"it makes payments, but the action treasury-call needs "
			"new contracts; see UPGRADING.md");
	if (vault == CODE_EARLIER && json_get_flag(c->chain, "main"))
		add_finding_warning(
			c->findings, "old vault",
			"it accepts deposits during a freeze, while it lacks "
			"tokens, and for EVM addresses; use only \"stake "
			"deposit\", which refuses them");
	return ERR_OK;
}

/* ---- Stake ---- */

static void check_backing(struct check *c)
{
	const char *unbacked = json_get_text(c->chain, "unbacked");

	/* A vault that is being given up must not be funded, and a closed vault
	 * cannot be. */
	if (!json_get_number(c->chain, "unbacked") ||
	    json_get_flag(c->chain, "closing") || c->vault_closed)
		return;
	if (rules_protocol(c->cli) >= PROTOCOL_BACKED_STAKE)
		add_finding_warning(c->findings, "backing",
				    "%s of stake can vote but cannot be "
				    "withdrawn; \"stake deposit none TOKENS\" "
				    "backs them",
				    show_tokens(unbacked));
	else
		add_finding(c->findings, "backing", false,
			    "%s of stake are unbacked and can withdraw other "
			    "members' deposits; back them with \"stake deposit "
			    "none TOKENS\", or upgrade the protocol version",
			    show_tokens(unbacked));
}

static enum err check_stake(struct check *c)
{
	const char *refused = json_get_text(c->chain, "deposits_refused");
	char amount[TOKEN_TEXT_BYTES], vault[EVM_ADDRESS_TEXT_BYTES];
	uint64_t shortage = 0;
	enum err e;

	if (!json_get_flag(c->chain, "main"))
		return ERR_OK;
	e = gateway_vault_shortage(&shortage, c->client, c->contracts,
				   &c->text);
	evm_address_format(vault, &c->contracts->vault);
	if (shortage)
		add_finding(c->findings, "vault tokens", false,
			    "the vault owns fewer tokens than it has recorded, "
			    "so deposits are refused; transfer %s directly to "
			    "%s, without \"stake deposit\"",
			    token_text(amount, shortage), vault);
	check_backing(c);
	if (refused[0])
		add_finding_warning(c->findings, "deposits", "refused: %s",
				    refused);
	return e;
}

void safety_check(json_t *findings, struct cli *cli,
		  struct chain_client *client, const json_t *chain,
		  const struct chain_contracts *contracts, bool vault_closed,
		  const char *decisions)
{
	static const struct {
		const char *name;
		enum err (*run)(struct check *c);
	} STEPS[] = {
		{"terms", check_terms}, {"network", check_binding},
		{"safe", check_safe},	{"treasury", check_age},
		{"stake", check_stake}, {"new guards", check_guards_requests},
	};
	struct check c = {.findings = findings,
			  .cli = cli,
			  .client = client,
			  .chain = chain,
			  .contracts = contracts,
			  .vault_closed = vault_closed,
			  .decisions = decisions};

	if (gateway_state_read(&c.state, client, &contracts->gateway,
			       &c.text)) {
		add_finding(findings, "terms", false, "%s", c.text.text);
		return;
	}
	check_control(&c);
	for (size_t i = 0; i < sizeof(STEPS) / sizeof(STEPS[0]); i++)
		if (STEPS[i].run(&c))
			add_finding(findings, STEPS[i].name, false, "%s",
				    c.text.text);
}
