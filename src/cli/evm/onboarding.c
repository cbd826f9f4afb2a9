#include "cli/evm/onboarding.h"

#include "base/clock.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/endpoint_probe.h"
#include "cli/evm/gateway.h"
#include "cli/evm/new_token.h"
#include "cli/evm/succession.h"
#include "cli/evm/terms_spec.h"

#include <inttypes.h>
#include <stdio.h>

#define NODE_PAYER "payer" /* the name of a key in the node's key directory */

#define QUORUM_MIN_BP 400u
#define NOTICE_MIN_MS (3 * MS_DAY)
/* The quorum that founding proposes suffices if guards can stop a payment. */
#define GUARDED_QUORUM_MIN_BP 100U

enum err onboarding_take_options(struct onboarding *o, const struct cli *cli,
				 struct err_text *text)
{
	const char *config = cli_option(cli, "config");
	enum err e = ERR_OK;

	if (config)
		snprintf(o->config, sizeof(o->config), "%s", config);
	else
		e = file_path(o->config, cli->data_dir, "config.yaml");
	o->anchor_only = cli_flag(cli, "anchor-only");
	o->finality_depth = cli_value(cli, "finality-depth", o->finality_depth);
	return e ? err_set(text, e, "the data directory's path is too long")
		 : ERR_OK;
}

/* A node that never sees a finalised block would wait for ever. */
static enum err check_finality(const struct onboarding *o,
			       struct err_text *text)
{
	struct config_set *set = config_new();
	const struct config_chain *old =
		chain_config_read(set, o->config, chain_client_id(o->client));
	uint64_t depth = old ? old->finality_depth : o->finality_depth, block;
	struct err_text said;
	enum err e;

	config_free(&set);
	if (o->finality_depth && depth != o->finality_depth)
		return err_set(text, ERR_CONFIG,
			       "%s already lists this chain with "
			       "finality_depth %" PRIu64
			       "; change the value in that file",
			       o->config, depth);
	e = depth ? ERR_OK
		  : endpoint_probe_final_block(o->client, &block, text);
	if (e != ERR_CHAIN_REFUSED)
		return e;
	said = *text;
	return err_set(text, e,
		       "no \"finalized\" block (%.80s); if the chain has no "
		       "finality, use --finality-depth N to treat a block as "
		       "final after N more blocks",
		       said.text);
}

static void take_known_chain(struct onboarding *o, struct deploy_spec *spec,
			     const json_t *row)
{
	struct chain_contracts contracts = {.gateway = {{0}}};

	(void)json_get_contracts(json_object_get(row, "contracts"), &contracts);
	o->known_vault = contracts.vault;
	if (json_get_flag(row, "closed")) {
		spec->epoch = json_get_number(row, "first_epoch");
		spec->binding.nonce = json_get_number(row, "first_nonce");
	} else if (json_get_flag(row, "open")) {
		spec->in_use = contracts.gateway;
	}
}

static void ask_network(struct onboarding *o, struct deploy_spec *spec,
			struct cli *cli)
{
	const uint64_t chain = chain_client_id(o->client);
	json_t *chains = rules_lookup(cli, "chain.status", NULL);
	const json_t *main_chain = chain_client_main(chains), *row;
	size_t i;

	spec->epoch = DEPLOY_EPOCH;
	json_array_foreach (chains, i, row)
		if (json_get_number(row, "chain") == chain)
			take_known_chain(o, spec, row);
	o->has_main_chain = main_chain != NULL;
	/* The first chain that opens is the main chain. */
	spec->is_second =
		main_chain ? json_get_number(main_chain, "chain") != chain
			   : chain_config_has_other_first(o->config, chain);
	json_decref(chains);
}

enum err onboarding_open(struct onboarding *o, struct deploy_spec *spec,
			 struct cli *cli, struct err_text *text)
{
	enum err e = chain_client_open(&o->client, cli_option(cli, "endpoint"),
				       0, text);

	if (!e)
		e = chain_client_take_options(o->client, cli, text);
	if (!e)
		e = endpoint_probe_check_cancun(o->client, text);
	if (!e)
		e = check_finality(o, text);
	if (!e)
		ask_network(o, spec, cli);
	if (!e && o->anchor_only && spec->is_second)
		return err_set(text, ERR_USAGE,
			       "only the main chain stores anchors, and the "
			       "node or %s has another main chain; use an "
			       "endpoint of that chain",
			       o->config);
	return e;
}

/* The defaults of geth --dev and of anvil, and the second chain of a testnet.
 * The endpoint's host proves nothing: a local node may serve a real chain. */
bool onboarding_is_test_chain(uint64_t chain)
{
	return chain == 1337 || chain == 31337 || chain == 31338;
}

bool onboarding_was_handed_over(const struct chain_binding *binding)
{
	return binding->nonce > 0 || binding->first_total > 0 ||
	       binding->first_sequence > 0;
}

bool onboarding_begins_deposits(const struct onboarding *o,
				const struct deploy_spec *spec)
{
	struct err_text unused;
	bool was_closed = true;

	if (spec->is_second)
		return false;
	return evm_address_is_zero(&o->known_vault) ||
	       (!gateway_vault_is_closed(&was_closed, o->client,
					 &o->known_vault, &unused) &&
		was_closed);
}

void onboarding_take_backing(struct deploy_spec *spec, const struct cli *cli)
{
	const char *file = cli_option(cli, "genesis");
	char path[FILE_PATH_BYTES] = "";

	(void)!file_path(path, cli->data_dir, "genesis.json");
	spec->backing = new_token_backing(succession_genesis_stake(
		&spec->binding.network, file ? file : path));
}

enum err onboarding_check_anchor_only(const struct onboarding *o,
				      const struct deploy_spec *spec,
				      const struct chain_contracts *contracts,
				      struct err_text *text)
{
	const struct chain_terms *t = &spec->terms;
	struct hash supply;
	const char *part;
	enum err e;

	if (!o->anchor_only)
		return ERR_OK;
	e = chain_client_word(o->client, &supply, &contracts->token,
			      "totalSupply()", text);
	if (e)
		return e;
	if (!spec->is_second)
		part = "a vault that accepts deposits";
	else if (!hash_is_zero(&supply))
		part = "a token with a supply";
	else if (!evm_address_is_zero(&spec->safe))
		part = "a Safe";
	else if (t->delay_s || t->guards.count || t->recovery.count)
		part = "a delay, guards or a recovery set";
	else
		return ERR_OK;
	return err_set(text, ERR_CHECK_FAILED,
		       "these contracts are meant for funds, because they have "
		       "%s; omit --anchor-only to use them, or deploy new "
		       "contracts with another payer",
		       part);
}

/* A pending change counts if it lowers the value. */
static uint64_t lowest_value(const json_t *list, uint32_t type,
			     const char *field)
{
	char name[PARAM_NAME_BYTES];
	const json_t *row;
	size_t i;

	(void)snprintf(name, sizeof(name), "%s.%s", proposal_type_name(type),
		       field);

	const uint64_t value = rules_listed_param(list, name);

	json_array_foreach (json_object_get(list, "params"), i, row) {
		if (strcmp(json_get_text(row, "name"), name) == 0 &&
		    json_get_text(row, "pending")[0] &&
		    json_get_number(row, "pending") < value)
			return json_get_number(row, "pending");
	}
	return value;
}

/* While a network only signals, few holders oppose a lower quorum or a shorter
 * vote. */
static void check_thresholds(json_t *warnings, struct cli *cli,
			     uint64_t quorum_min_bp)
{
	/* A parameter proposal can lower the rules of the first two. */
	static const uint32_t TYPES[] = {TYPE_TREASURY, TYPE_CROSSCHAIN,
					 TYPE_CONSTITUTIONAL, TYPE_PARAMETER};
	json_t *list = rules_lookup(cli, "params.list", NULL);

	for (size_t i = 0; list && i < sizeof(TYPES) / sizeof(*TYPES); i++) {
		const uint32_t type = TYPES[i];
		const uint64_t quorum = lowest_value(list, type, "quorum_bp");
		const uint64_t notice_ms =
			lowest_value(list, type, "delay_ms") +
			lowest_value(list, type, "voting_ms");

		if (quorum < quorum_min_bp || notice_ms < NOTICE_MIN_MS)
			json_push(
				warnings,
				json_sprintf("%s of the supply can pass a %s "
					     "proposal within %s if nobody "
					     "objects; review `params` before "
					     "the network controls funds",
					     show_bp(quorum),
					     proposal_type_name(type),
					     show_duration(notice_ms)));
	}
	json_decref(list);
}

enum err onboarding_check_safeguards(struct onboarding *o, json_t *warnings,
				     struct cli *cli,
				     const struct deploy_spec *spec,
				     const struct chain_contracts *contracts,
				     const struct members *signers,
				     struct err_text *text)
{
	enum err e;

	o->ready = group_check(warnings, cli, o->client, &spec->terms, signers);
	if (o->token.source && !o->anchor_only)
		check_thresholds(warnings, cli,
				 spec->terms.delay_s && spec->terms.guards.count
					 ? GUARDED_QUORUM_MIN_BP
					 : QUORUM_MIN_BP);
	if (evm_address_is_zero(&spec->safe))
		return ERR_OK;
	e = safe_modules_read(&o->modules, o->client, &spec->safe, contracts,
			      text);
	if (e == ERR_CHAIN_CONTRACTS) {
		json_push(warnings,
			  json_sprintf("%s; make sure that no old treasury is "
				       "among them",
				       text->text));
		return ERR_OK;
	}
	for (unsigned i = 0; !e && i < o->modules.count; i++) {
		if (!safe_modules_check(&o->modules, i, text))
			continue;
		if (!onboarding_is_test_chain(chain_client_id(o->client)))
			return ERR_CHECK_FAILED;
		json_push(warnings, json_cstring(text->text));
	}
	return e;
}

static void add_asset(struct chain_section *section, struct evm_address *assets,
		      const struct evm_address *asset)
{
	for (unsigned i = 0; i < section->asset_count; i++)
		if (evm_address_equal(&assets[i], asset))
			return;
	if (section->asset_count < CONFIG_ASSETS_MAX)
		assets[section->asset_count++] = *asset;
}

enum err onboarding_write(struct onboarding *o, const struct cli *cli,
			  const struct deployment *d,
			  const struct limits *limits, struct err_text *text)
{
	struct evm_address assets[CONFIG_ASSETS_MAX];
	struct chain_section section = {
		.chain = d->chain,
		.end_point = cli_option(cli, "endpoint"),
		.contracts = d->contracts,
		.payer = NODE_PAYER,
		.start_block = d->block,
		.finality_depth = o->finality_depth,
		.assets = assets,
		.anchor_only = o->anchor_only,
	};

	for (unsigned i = ASSETS_NAMED;
	     i < limits->count && section.asset_count < CONFIG_ASSETS_MAX; i++)
		assets[section.asset_count++] = limits->list[i].asset;
	if (o->token.chain == d->chain &&
	    !evm_address_equal(&o->token.address, &d->contracts.token))
		add_asset(&section, assets, &o->token.address);
	return chain_config_add(o->config, &section, &o->added, text);
}

/* ---- Output ---- */

json_t *onboarding_value(const struct onboarding *o,
			 const struct deploy_spec *spec,
			 const struct deployment *d,
			 const struct limits *limits, json_t *warnings)
{
	json_t *v = json_object();

	json_put(v, "chain", json_u64(d->chain));
	json_put(v, "contracts",
		 evm_address_is_zero(&d->contracts.gateway)
			 ? json_null()
			 : json_contracts(&d->contracts));
	json_put(v, "members", json_count(spec->member_count));
	json_put(v, "members_hash", json_hash(&d->members));
	json_put(v, "start_block", json_u64(d->block));
	json_put(v, "terms", terms_value(&spec->terms));
	json_put(v, "takes_stake", json_boolean(!spec->is_second));
	json_put_flag(v, "token_power", o->token.source != TOKEN_SOURCE_NONE);
	json_put(v, "config", json_cstring(o->config));
	json_put(v, "config_changed", json_boolean(o->added));
	if (spec->terms.delay_s)
		limits_put(v, limits);
	if (!hash_is_zero(&spec->binding.network))
		json_put(v, "network", json_hash(&spec->binding.network));
	if (!evm_address_is_zero(&spec->safe))
		json_put(v, "safe", json_address(&spec->safe));
	if (json_array_size(warnings) > 0)
		json_put(v, "warnings", json_incref(warnings));
	json_put_flag(v, "anchor_only", o->anchor_only);
	return v;
}

void onboarding_put_safeguards(json_t *value, const struct onboarding *o)
{
	json_t *modules;

	group_readiness_put(value, &o->ready);
	if (o->modules.count == 0)
		return;
	modules = json_array();
	for (unsigned i = 0; i < o->modules.count; i++)
		json_push(modules, json_address(&o->modules.list[i]));
	json_put(value, "modules", modules);
}

static void show_anchor_only(const json_t *value)
{
	const char *gateway =
		json_get_text(json_object_get(value, "contracts"), "gateway");

	if (gateway[0])
		printf("gateway     %s\n", gateway);
	if (json_get_text(value, "network")[0])
		printf("network     %s\n", json_get_text(value, "network"));
	puts("funds       none: the contracts only store anchors");
	gateway_show_warnings(value);
}

void onboarding_show(const json_t *value)
{
	const char *name;
	json_t *item;
	size_t i;

	if (json_get_flag(value, "anchor_only")) {
		show_anchor_only(value);
		return;
	}
	json_object_foreach (json_object_get(value, "contracts"), name, item)
		printf("%-11s %s\n", name, json_string_value(item));
	if (json_get_text(value, "safe")[0])
		printf("Safe        %s, from which the treasury pays\n",
		       json_get_text(value, "safe"));
	json_array_foreach (json_object_get(value, "modules"), i, item)
		printf("module      %s can spend the Safe's funds\n",
		       json_string_value(item));
	if (json_get_text(value, "network")[0])
		printf("network     %s\n", json_get_text(value, "network"));
	terms_show(json_object_get(value, "terms"));
	group_readiness_show(value);
	limits_show(value);
	if (json_get_flag(value, "token_power"))
		puts("stake       none: holders vote with the tokens in their "
		     "wallets");
	else if (!json_get_flag(value, "takes_stake"))
		puts("stake       not accepted: the vault is closed");
	gateway_show_warnings(value);
}

void onboarding_show_config(const json_t *value)
{
	printf("%s %s\n",
	       json_get_flag(value, "config_changed") ? "added to   "
						      : "already in ",
	       json_get_text(value, "config"));
}

void onboarding_show_restart(const json_t *value)
{
	puts(json_get_flag(value, "restarted")
		     ? "\nThe node was backed up with its new keys, and "
		       "restarted."
		     : "\nRestart the node, and make a backup with its new "
		       "keys.");
}
