/* What may be wrong between a node and its chains, and what to do. */
#include "cli/chain/open_decisions.h"
#include "cli/core/cli.h"

#include "base/arena.h"
#include "base/clock.h"
#include "chain/rpc.h"
#include "chain/values.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/control_check.h"
#include "cli/evm/deploy.h"
#include "cli/evm/endpoint_probe.h"
#include "cli/evm/gateway.h"
#include "cli/evm/known_code.h"
#include "cli/evm/safety_check.h"
#include "cli/power/diagnosis.h"
#include "crypto/evm_word.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct doctor {
	struct cli *cli;
	json_t *findings;
	const json_t *chain; /* of chain.status */
	bool has_contracts,
		file_has_contracts; /* in the node; in config.yaml */
	bool validates;
	struct chain_contracts contracts;
	struct chain_client *client;
	bool is_client_stale;
};

/* ---- End points ---- */

/* Check `url`, whose comparison with the other endpoints is `state`. Both are
 * NULL for the only endpoint. The best endpoint that works is kept for the
 * other checks. */
static void check_end_point(struct doctor *d, const char *url,
			    const struct endpoint_state *state,
			    struct endpoint_probe_use use)
{
	char name[128], prefix[sizeof(name) + 2] = "";
	struct err_text text = {""};
	struct chain_client *c;
	bool is_stale;
	enum err e = url ? chain_client_open(&c, url,
					     json_get_number(d->chain, "chain"),
					     &text)
			 : chain_client_open_known(&c, d->cli, d->chain, &text);

	if (url) {
		chain_url_redact(name, sizeof(name), url);
		snprintf(prefix, sizeof(prefix), "%s: ", name);
	}
	if (e) {
		endpoint_probe_add_failure(
			d->findings, e == ERR_CHAIN_UNREACHABLE ? prefix : "",
			e, &text);
		return;
	}
	/* This command has no option that could be invalid. */
	if (url)
		(void)!chain_client_take_options(c, d->cli, &text);
	use.prefix = prefix;
	if (!state)
		state = &chain_client_report(c)->endpoint[0];
	is_stale = freshness_is_stale(state->freshness);
	if (is_stale)
		add_finding(d->findings, "end point", false,
			    "%sthe endpoint %s; repair or replace it", prefix,
			    state->why.text);
	else
		add_finding(d->findings, "end point", true,
			    "%sreachable, and the chain ID matches", prefix);
	if (!endpoint_probe_run(d->findings, c, &use) ||
	    (d->client && (is_stale || !d->is_client_stale))) {
		chain_client_close(&c);
		return;
	}
	chain_client_close(&d->client);
	d->client = c;
	d->is_client_stale = is_stale;
}

static void check_end_points(struct doctor *d)
{
	struct endpoint_probe_use use = {.gateway = d->contracts.gateway,
					 .sends = d->validates};
	bool given = cli_option(d->cli, "endpoint") != NULL;
	struct config_set *set = config_new();
	const struct config_chain *config = NULL;
	char path[FILE_PATH_BYTES];

	if (!file_path(path, d->cli->data_dir, "config.yaml"))
		config = chain_config_read(set, path,
					   json_get_number(d->chain, "chain"));
	if (config) {
		use.start_block = config->start_block;
		use.finality_depth = config->finality_depth;
		use.fee_cap_gwei = d->validates ? config->fee_cap_gwei : 0;
	} else if (!given && json_get_number(d->chain, "final")) {
		/* Its file is elsewhere, but it has a way to final blocks. */
		use.finality_depth = json_get_number(d->chain, "head") -
				     json_get_number(d->chain, "final");
	}
	if (given || !config || config->endpoint_count == 1) {
		check_end_point(d, NULL, NULL, use);
	} else {
		struct endpoint_report report;

		chain_client_survey(&report, config);
		for (unsigned i = 0; i < config->endpoint_count; i++)
			check_end_point(d, config->endpoints[i],
					&report.endpoint[i], use);
	}
	config_free(&set);
}

/* ---- Code ---- */

static enum err is_ours(struct doctor *d, bool *ours,
			const struct evm_address *at, struct err_text *text)
{
	enum known_code known;
	enum err e = known_code_at(&known, d->client, at, text);

	*ours = known != CODE_UNKNOWN;
	return e;
}

/* What stands behind a proxy may have been
 * replaced, but by a chain batch alone. */
static void check_proxy(struct doctor *d, const char *name,
			const struct evm_address *at)
{
	char behind[EVM_ADDRESS_TEXT_BYTES];
	struct err_text text = {""};
	struct evm_address code_at;
	bool ours = false;
	enum err e = is_ours(d, &ours, at, &text);

	if (!e)
		e = chain_client_behind_proxy(d->client, &code_at, at, &text);
	if (!e && (!ours || evm_address_is_zero(&code_at))) {
		add_finding(d->findings, name, false,
			    "the contract at this address has unknown code; "
			    "check the address");
		return;
	}
	if (!e)
		e = is_ours(d, &ours, &code_at, &text);
	if (e) {
		add_finding(d->findings, name, false, "%s", text.text);
		return;
	}
	evm_address_format(behind, &code_at);
	add_finding(
		d->findings, name, true, "%s%s",
		ours ? "the code matches a known release"
		     : "upgraded by a chain batch to the implementation at ",
		ours ? "" : behind);
}

/* The others are made for one gateway. */
static void check_owned(struct doctor *d, const char *name,
			const struct evm_address *at)
{
	struct err_text text = {""};
	struct evm_address gateway;
	struct hash word;
	bool ours;
	enum err e = is_ours(d, &ours, at, &text);

	if (!e && ours)
		e = chain_client_word(d->client, &word, at, "gateway()", &text);
	if (e) {
		add_finding(d->findings, name, false, "%s", text.text);
		return;
	}
	if (!ours) {
		add_finding(d->findings, name, false,
			    "the contract at this address has unknown code; "
			    "check the address");
		return;
	}
	memcpy(gateway.b, word.b + HASH_BYTES - EVM_ADDRESS_BYTES,
	       EVM_ADDRESS_BYTES);
	if (evm_address_equal(&gateway, &d->contracts.gateway))
		add_finding(d->findings, name, true,
			    "the code matches a known release and is "
			    "controlled by the gateway");
	else
		add_finding(
			d->findings, name, false,
			"controlled by a different gateway; check the address");
}

/* ---- Members and money ---- */

/* A set waits so long for these signatures, then it begins without. */
#define SIGNED_AFTER_MS (10u * 60u * 1000u)

static void list_missing(char *out, size_t size, const json_t *rotation)
{
	const json_t *list = json_object_get(rotation, "missing");
	const json_t *names = json_object_get(rotation, "missing_names");
	size_t used = 0, i;
	const json_t *key;

	out[0] = '\0';
	json_array_foreach (list, i, key) {
		const char *label =
			show_label(json_string_value(json_array_get(names, i)),
				   json_string_value(key));

		if (used + strlen(label) + sizeof(",  and 999 more") > size) {
			snprintf(out + used, size - used, " and %zu more",
				 json_array_size(list) - i);
			return;
		}
		used += (size_t)snprintf(out + used, size - used, "%s%s",
					 i ? ", " : "", label);
	}
}

static void check_rotations(struct doctor *d)
{
	char missing[ERR_TEXT_BYTES];
	const json_t *r;
	size_t i;

	json_array_foreach (json_object_get(d->chain, "rotations"), i, r) {
		const json_t *s = json_object_get(r, "signed");
		bool late = clock_wall_ms() >
			    json_get_number(r, "made_ms") + SIGNED_AFTER_MS;

		if (json_get_flag(r, "certified"))
			continue;
		list_missing(missing, sizeof(missing), r);
		add_finding(d->findings, "next members", !late,
			    "signed by weight %s (%s required); "
			    "missing: %s%s",
			    json_get_text(s, "weight"),
			    json_get_text(s, "needed"), missing,
			    late ? "; start these nodes with their \"chain\" "
				   "keys, and repair any link that doctor "
				   "names, or the gateway stays blocked"
				 : "");
	}
}

static bool lacks_signatures(const struct doctor *d, uint64_t epoch)
{
	const json_t *r;
	size_t i;

	json_array_foreach (json_object_get(d->chain, "rotations"), i, r)
		if (json_get_number(r, "epoch") == epoch)
			return !json_get_flag(r, "certified");
	return false;
}

/* The gateway's signers differ from the current validators. */
static void explain_members(struct doctor *d, const struct control *c)
{
	const uint64_t epoch = json_get_number(d->chain, "epoch");

	if (c->signers == CONTROL_FOREIGN && c->state.safety.frozen_since_s)
		add_finding(d->findings, "members", false,
			    "the gateway has signers that this network did not "
			    "choose; unless the recovery set installed them, "
			    "keys were stolen, and the freeze must remain");
	else if (c->signers == CONTROL_FOREIGN)
		add_finding(
			d->findings, "members", false,
			"the gateway has signers that this network did not "
			"choose; unless the recovery set installed them, keys "
			"were stolen: the guards must run \"%s\" immediately",
			gateway_stop_command(c->state.version));
	else if (c->signers == CONTROL_UNCHECKED)
		add_finding(d->findings, "members", false,
			    "the gateway's signers or their weights differ "
			    "from the validator set");
	else if (c->state.at.epoch > epoch)
		add_finding(
			d->findings, "members", false,
			"the gateway already has the next validator set, which "
			"has not started yet; see \"validator status\"");
	else if (c->rotation_from_s && epoch > c->state.at.epoch + 1)
		add_finding_warning(
			d->findings, "members",
			"the first of %s to the current validators is delayed "
			"until %s; the guards can end each delay with \"chain "
			"approve\"",
			show_some(epoch - c->state.at.epoch, "rotation"),
			show_time(c->rotation_from_s * 1000));
	else if (c->rotation_from_s)
		add_finding_warning(
			d->findings, "members",
			"the rotation to the current validators is delayed "
			"until %s; the guards can end the delay with "
			"\"chain approve\"",
			show_time(c->rotation_from_s * 1000));
	else if (lacks_signatures(d, c->state.at.epoch + 1))
		add_finding(
			d->findings, "members", false,
			"the gateway still has an earlier validator set, which "
			"has not signed the rotation; if its keys are lost, "
			"the recovery set must run \"chain recover\"");
	else
		add_finding(d->findings, "members", false,
			    "the gateway still has an earlier validator set; "
			    "the current validators relay the signed rotation");
}

static void check_theft(struct doctor *d, const struct control *c)
{
	const char *problem = c->has_other_network ? NULL : control_problem(c);

	if (json_get_flag(d->chain, "keys_stolen"))
		problem = "the gateway has accepted a message that this "
			  "network did not certify";
	if (problem && c->state.safety.frozen_since_s)
		add_finding(
			d->findings, "theft", false,
			"%s; every validator must run \"key rotate chain\" "
			"once, and the freeze must remain until the gateway "
			"has the new keys",
			problem);
	else if (problem)
		add_finding(d->findings, "theft", false,
			    "%s; the guards must run \"%s\" immediately, "
			    "unless a restore explains it",
			    problem, gateway_stop_command(c->state.version));
	else if (json_get_flag(d->chain, "open") &&
		 !json_get_text(d->chain, "signer")[0])
		add_finding_warning(
			d->findings, "events",
			"this node does not read the gateway's "
			"events, so it can miss a theft; check on a "
			"validator");
}

/* The gateway has the signers that the network has decided on, but these can
 * still include a key that its validator has replaced. */
static void check_replaced_keys(struct doctor *d, uint32_t count)
{
	json_t *result = rules_lookup(d->cli, "chain.members", NULL);
	const size_t before = json_array_size(d->findings);
	struct err_text text;
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(result, "members"), i, row)
		if (members_has_waiting_address(d->cli, row, &text))
			add_finding_warning(d->findings, "members", "%s",
					    text.text);
	json_decref(result);
	if (json_array_size(d->findings) == before)
		add_finding(d->findings, "members", true,
			    "the gateway's signers match the %u validator%s",
			    count, count == 1 ? "" : "s");
}

static void check_members(struct doctor *d)
{
	struct members *m = mem_alloc(sizeof(*m));
	struct control c = {.signers = CONTROL_UNCHECKED};
	struct err_text text = {""};
	struct hash wanted;
	enum err e = members_ask(d->cli, m, &text);

	if (!e && json_get_flag(d->chain, "open"))
		e = control_read(&c, d->cli, d->client, d->chain,
				 &d->contracts.gateway, &text);
	else if (!e)
		e = gateway_state_read(&c.state, d->client,
				       &d->contracts.gateway, &text);
	deploy_members_hash(&wanted, m->list, m->count);
	if (e)
		add_finding(d->findings, "members", false, "%s", text.text);
	else if (hash_equal(&c.state.members, &wanted))
		check_replaced_keys(d, m->count);
	else
		explain_members(d, &c);
	if (e)
		c = (struct control){.signers = CONTROL_UNCHECKED};
	else if (json_get_flag(d->chain, "open") &&
		 c.rotations == CONTROL_UNCHECKED)
		add_finding_warning(
			d->findings, "rotations",
			"a forged rotation may be pending: not all delayed "
			"rotations could be compared with the ledger");
	check_theft(d, &c);
	free(m);
}

/* The balance of now, which the node may not have asked for lately, may be
 * too little. */
static void check_payer(struct doctor *d)
{
	const json_t *payer = json_object_get(d->chain, "payer");
	struct err_text text = {""};
	char digits[U256_TEXT_BYTES];
	struct evm_address address;
	struct u256 balance;
	struct hash code;
	enum err e;

	if (!evm_address_parse(&address, json_get_text(payer, "address"))) {
		add_finding(
			d->findings, "payer", false,
			"no payer key, so this node cannot relay; run \"key "
			"new payer --evm\" for the node's key directory");
		return;
	}
	e = chain_client_balance(d->client, &balance, &address, &text);
	if (!e)
		e = chain_client_code_hash(d->client, &code, &address, &text);
	if (!e)
		e = chain_client_ask_prices(d->client, FEE_MARKET_ANY_DATA,
					    &text);
	if (e) {
		add_finding(d->findings, "payer", false, "%s", text.text);
		return;
	}
	u256_format(digits, &balance);
	if (!hash_is_zero(&code))
		add_finding(
			d->findings, "payer", false,
			"%s has code, such as an EIP-7702 delegation, so the "
			"gateway rejects every chain batch from it; remove "
			"the delegation or create a new payer key",
			json_get_text(payer, "address"));
	else if (fee_market_is_low(chain_client_market(d->client), &balance))
		add_finding(d->findings, "payer", false,
			    "balance of %s is too low; send more to %s",
			    show_coins(d->chain, digits),
			    json_get_text(payer, "address"));
	else
		add_finding(d->findings, "payer", true, "%s",
			    show_coins(d->chain, digits));
}

/* Only the node can compare its key files with the gateways' signers. */
static void check_chain_keys(struct doctor *d)
{
	json_t *health = rules_lookup(d->cli, "node.health", NULL);
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(health, "checks"), i, row)
		if (strcmp(json_get_text(row, "name"), "chain keys") == 0 &&
		    !json_get_flag(row, "ok"))
			add_finding(d->findings, "chain keys", false, "%s",
				    json_get_text(row, "text"));
	json_decref(health);
}

static void check_vault(struct doctor *d)
{
	const json_t *vault = json_object_get(d->chain, "vault");
	const char *reconcile = json_get_text(d->chain, "reconcile");

	if (!json_get_flag(d->chain, "main") || !json_is_object(vault))
		return;
	if (json_get_flag(vault, "equal") &&
	    (!d->client || !json_get_flag(d->chain, "reachable"))) {
		add_finding_warning(d->findings, "stake",
				    "not checked, because an RPC endpoint is "
				    "unavailable; the "
				    "vault matched the ledger at the node's "
				    "last poll");
		return;
	}
	if (json_get_flag(vault, "equal")) {
		add_finding(d->findings, "stake", true,
			    "the vault's total matches the ledger");
		return;
	}
	add_finding(
		d->findings, "stake", false,
		"the vault counts %s and owns %s, but the ledger records "
		"%s; no stake is released until they match%s%s%s%s",
		show_tokens(json_get_text(vault, "contract")),
		json_get_text(d->chain, "vault_tokens")[0]
			? show_decimal(json_get_text(d->chain, "vault_tokens"),
				       6)
			: "an unknown amount",
		show_decimal(json_get_text(vault, "state"), 6),
		reconcile[0] ? "; the constitutional action \"" : "", reconcile,
		reconcile[0] ? "\" corrects the ledger" : "",
		reconcile[0] && json_get_number(vault, "contract") <
					json_get_number(vault, "state")
			? "; depositors share the loss unless somebody pays "
			  "it, once, with `stake deposit none`"
			: "");
}

static void check_deposits(struct doctor *d, bool closed)
{
	const bool is_main = json_get_flag(d->chain, "main");

	if (!json_get_flag(d->chain, "open"))
		return;
	if (cli_power_token(d->cli))
		add_finding(d->findings, "deposits", true, "%s",
			    closed ? "none, because holders keep their tokens"
				   : "the vault accepts deposits, but they "
				     "give no votes and are refunded");
	else if (is_main && closed)
		add_finding(d->findings, "deposits", true,
			    "none, because the vault is closed");
	else if (!is_main && !closed)
		add_finding(d->findings, "deposits", true,
			    "the vault accepts deposits but no account is "
			    "credited, because this is not the main chain; a "
			    "constitutional proposal can release them");
}

/* A node reads its chains from the configuration only when it starts. */
static bool config_has_contracts(const struct doctor *d)
{
	struct config_set *set = config_new();
	const struct config_chain *config = NULL;
	char path[FILE_PATH_BYTES];

	if (!file_path(path, d->cli->data_dir, "config.yaml"))
		config = chain_config_read(set, path,
					   json_get_number(d->chain, "chain"));

	const bool has =
		config && !evm_address_is_zero(&config->contracts.gateway);

	config_free(&set);
	return has;
}

static void report_unconfigured(struct doctor *d)
{
	add_finding(d->findings, "config", false,
		    "this validator does not sign or relay for the chain; %s",
		    d->file_has_contracts
			    ? "restart the node, which has not loaded the "
			      "chain from config.yaml"
			    : "run \"chain adopt\" and restart the node");
}

/* False for a chain that the running node uses only for its token. */
static bool has_gateway(const struct doctor *d)
{
	return json_get_flag(d->chain, "open") || d->has_contracts;
}

static void select_chain(struct doctor *d, const json_t *chain)
{
	d->chain = chain;
	d->has_contracts =
		json_get_contracts(json_object_get(chain, "contracts"),
				   &d->contracts) &&
		!evm_address_is_zero(&d->contracts.gateway);
	d->file_has_contracts = config_has_contracts(d);
}

static void check_safety(struct doctor *d)
{
	json_t *decisions = open_decisions_read(d->cli, d->chain);
	json_t *numbers = open_decisions_numbers(decisions);
	struct err_text text = {""};
	bool closed = false;
	const enum err e = gateway_vault_is_closed(&closed, d->client,
						   &d->contracts.vault, &text);

	safety_check(d->findings, d->cli, d->client, d->chain, &d->contracts,
		     closed, decisions ? json_string_value(numbers) : NULL);
	open_decisions_report(d->findings, decisions);
	if (!e)
		check_deposits(d, closed);
	else if (json_get_flag(d->chain, "open"))
		add_finding(d->findings, "deposits", false, "%s", text.text);
	json_decref(numbers);
	json_decref(decisions);
}

/* The node's chain keys serve all chains, so only the first chain has their
 * row. */
static void check_chain(struct doctor *d, bool is_first)
{
	const bool is_configured = json_get_flag(d->chain, "configured");
	size_t before = json_array_size(d->findings);
	const char *problem = json_get_text(d->chain, "problem");

	if (json_get_flag(d->chain, "closing"))
		add_finding_warning(d->findings, "open",
				    "the chain is being closed, and accepts no "
				    "new chain batches");
	else if (json_get_flag(d->chain, "closed"))
		add_finding(d->findings, "open", false,
			    "the chain is closed; to open it again, remove it "
			    "from the configuration and run \"chain deploy\" "
			    "or \"chain adopt\"");
	else if (!has_gateway(d) && d->file_has_contracts)
		add_finding(d->findings, "open", false,
			    "the contracts are not checked yet; restart the "
			    "node, which has not loaded them from config.yaml");
	else if (!json_get_flag(d->chain, "open") && !is_configured)
		add_finding(
			d->findings, "open", false,
			"the chain is not open, and this node has no contracts "
			"for it; run \"chain adopt\" and restart the node");
	else if (!json_get_flag(d->chain, "open"))
		add_finding(d->findings, "open", false,
			    "contracts attested by %s, but more than two "
			    "thirds of the weight is required; add the chain "
			    "to every validator's configuration",
			    show_some(json_get_number(d->chain, "said"),
				      "validator"));
	else if (d->validates && !is_configured)
		report_unconfigured(d);
	check_end_points(d);
	if (d->client && d->has_contracts) {
		check_proxy(d, "gateway", &d->contracts.gateway);
		check_proxy(d, "parameters", &d->contracts.parameters);
		check_owned(d, "treasury", &d->contracts.treasury);
		check_owned(d, "vault", &d->contracts.vault);
		check_members(d);
		check_safety(d);
	}
	check_rotations(d);
	if (d->client && d->validates && is_configured)
		check_payer(d);
	if (is_first)
		check_chain_keys(d);
	check_vault(d);
	if (json_get_text(d->chain, "endpoint_warning")[0])
		add_finding_warning(
			d->findings, "node", "%s",
			json_get_text(d->chain, "endpoint_warning"));
	if (problem[0])
		add_finding(d->findings, "node", false, "%s", problem);
	chain_client_close(&d->client);
	for (; before < json_array_size(d->findings); before++)
		json_put(json_array_get(d->findings, before), "chain",
			 json_copy(json_object_get(d->chain, "chain")));
}

/* By chain, each under its name when there are several. */
static void show_list(struct cli *cli, const json_t *list)
{
	size_t count = json_array_size(list), first = 0;

	while (first < count) {
		const char *chain =
			json_get_text(json_array_get(list, first), "chain");
		json_t *group = json_array();
		size_t i = first;

		for (; i < count; i++) {
			json_t *row = json_array_get(list, i);

			if (strcmp(json_get_text(row, "chain"), chain) != 0)
				break;
			json_array_append(group, row);
		}
		if (first > 0 || i < count)
			printf("chain %s\n",
			       show_chain_id(json_array_get(group, 0)));
		show_findings(cli, group, 12);
		json_decref(group);
		first = i;
	}
}

/* Only validators relay, and need coins for it. */
static int take_role(struct doctor *d)
{
	json_t *status;
	int failed = cli_call(d->cli, "node.status", NULL, &status);

	if (failed)
		return failed;
	d->validates = strcmp(json_get_text(status, "role"), "validator") == 0;
	json_decref(status);
	return CLI_EXIT_OK;
}

static int examine(struct doctor *d, const json_t *chains)
{
	const struct power_token *token = cli_power_token(d->cli);
	bool well;
	int code;

	if (json_array_size(chains) == 0 && !token)
		return cli_fail_with(
			d->cli, ERR_NO_MAIN_CHAIN,
			"the running node has no EVM chain",
			"restart the node after `bcai-gov chain deploy` or "
			"`bcai-gov chain adopt`");
	d->findings = json_array();
	if (token)
		diagnosis_add(d->findings, d->cli, token, d->validates);
	for (size_t i = 0; i < json_array_size(chains); i++) {
		select_chain(d, json_array_get(chains, i));
		if (!token || has_gateway(d) || d->file_has_contracts)
			check_chain(d, i == 0);
	}
	well = are_findings_good(d->findings);
	code = cli_emit(d->cli, d->findings, show_list);
	return well ? code : CLI_EXIT_CHECK_FAILED;
}

static int cmd_CHAIN_DOCTOR(struct cli *cli)
{
	struct doctor d = {.cli = cli};
	json_t *chains = NULL;
	int failed = take_role(&d);

	if (!failed)
		failed = cli_call(cli, "chain.status", NULL, &chains);
	if (!failed)
		failed = examine(&d, chains);
	json_decref(chains);
	return failed;
}

static const struct cli_option CHAIN_DOCTOR_OPTIONS[] = {OPTION_ENDPOINT,
							 OPTIONS_END};

const struct cli_command COMMAND_CHAIN_DOCTOR = {
	.words = "chain doctor",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Diagnose problems with the node's EVM chains",
	.details = "Checks each chain's RPC endpoints, contracts, gateway "
		   "signers, safeguards, Safe, vault, payer and chain keys. If "
		   "voting power comes from a token, compares its clock with "
		   "the genesis. "
		   "Exits with 6 "
		   "if a check fails. A warning, marked \"!\", does not change "
		   "the exit code.",
	.options = CHAIN_DOCTOR_OPTIONS,
	.is_local = true,
	.output = FINDING_OUTPUT,
	.run = cmd_CHAIN_DOCTOR,
};
