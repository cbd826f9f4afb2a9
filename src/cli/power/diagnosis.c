#include "cli/power/diagnosis.h"

#include "chain/rpc.h"
#include "chain/token_history.h"
#include "chain/values.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/endpoint_probe.h"
#include "cli/power/old_state.h"
#include "cli/power/token_probe.h"

#include <inttypes.h>

struct diagnosis {
	json_t *findings;
	struct cli *cli;
	const struct power_token *token;
	bool needs_finality;
	uint64_t base; /* of the token's supply; 0 if it was not read */
	uint8_t scale;
	json_t *readings; /* the newest, and then those of open proposals */
};

/* ---- The history that votes need ---- */

/* Takes `params`. */
static void collect_reading(struct diagnosis *d, json_t *params)
{
	json_t *status = rules_lookup(d->cli, "power.get", params);
	json_t *reading = json_object_get(status, "reading");
	bool is_new = json_is_object(reading);
	const json_t *known;
	size_t i;

	json_array_foreach (d->readings, i, known)
		is_new &= json_get_number(known, "number") !=
			  json_get_number(reading, "number");
	if (is_new)
		json_array_append(d->readings, reading);
	json_decref(status);
}

static void collect_readings(struct diagnosis *d)
{
	json_t *rows = rules_lookup_rows(d->cli, "proposal.list",
					 cli_params_text("state", "open"),
					 "proposals");
	const json_t *row;
	size_t i;

	d->readings = json_array();
	collect_reading(d, NULL);
	json_array_foreach (rows, i, row)
		collect_reading(
			d, cli_params_number("proposal",
					     json_get_number(row, "proposal")));
	json_decref(rows);
}

static struct reading reading_at(const struct diagnosis *d, size_t index)
{
	const json_t *o = json_array_get(d->readings, index);
	struct reading r = {
		.epoch = (uint32_t)json_get_number(o, "number"),
		.point = {.block = json_get_number(o, "block"),
			  .timepoint = json_get_number(o, "timepoint"),
			  .base = json_get_number(o, "base"),
			  .scale = (uint8_t)json_get_number(o, "scale")},
		.attested = json_get_number(o, "attested"),
		.is_lost = json_get_flag(o, "lost"),
	};

	(void)json_read_data(r.point.block_hash.b, HASH_BYTES,
			     json_object_get(o, "block_hash"));
	return r;
}

static enum err check_results(const struct history_check *check,
			      const json_t *results, struct err_text *text)
{
	const enum history_verdict verdict =
		history_check_result(check, results, text);
	struct err_text why = {"the result is not an amount"};
	struct u256 unused;

	if (verdict == HISTORY_REPLACED || verdict == HISTORY_MISSING)
		return ERR_CHECK_FAILED;
	if (token_amount(&unused, json_array_get(results, 0)))
		return ERR_OK;
	(void)chain_result_error(json_array_get(results, 0), &why);
	return err_set(text, ERR_CHECK_FAILED,
		       "cannot read votes in reading %" PRIu32 ": %s",
		       check->reading.epoch, why.text);
}

/* Makes the calls of a validator's probe. */
static enum err probe_reading(const struct diagnosis *d,
			      struct chain_client *client, size_t index,
			      struct err_text *text)
{
	uint64_t stated = 0;
	const bool is_stated =
		rules_param(d->cli, "power.supply", &stated) && stated > 0;
	const struct history_check check = {.token = d->token,
					    .is_supply_stated = is_stated,
					    .reading = reading_at(d, index),
					    .newest = reading_at(d, 0),
					    .is_pruned = true};

	if (check.reading.is_lost)
		return ERR_OK;

	json_t *requests = json_pack(
		"[o]", token_request_votes(d->token, &d->token->address,
					   check.reading.point.timepoint));
	json_t *results = NULL;

	history_check_request(&check, requests);

	enum err e = chain_client_each(client, &results, requests, text);

	if (!e)
		e = check_results(&check, results, text);
	json_decref(results);
	return e;
}

static enum err check_old_state(const struct diagnosis *d,
				struct old_state *out,
				struct chain_client *client,
				struct err_text *text)
{
	json_t *list = rules_lookup(d->cli, "params.list", NULL);
	struct governance_params params = {0};
	struct governance_param_info info;

	if (!list)
		return err_set(text, ERR_NOT_READY,
			       "not checked, because the node did not return "
			       "its parameters");
	for (size_t i = 0; i < PARAM_COUNT; i++) {
		governance_param_info(&info, i);
		params.value[i] = rules_listed_param(list, info.name);
	}
	json_decref(list);
	return old_state_check(out, client, &d->token->address,
			       old_state_needed_ms(&params), text);
}

static void check_history(const struct diagnosis *d,
			  struct chain_client *client, const char *name)
{
	struct old_state state = {.is_complete = false};
	struct err_text text = {""};
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < json_array_size(d->readings); i++)
		e = probe_reading(d, client, i, &text);
	if (!e && d->token->source != TOKEN_SOURCE_BALANCES)
		return;
	if (!e)
		e = check_old_state(d, &state, client, &text);
	if (e || state.is_complete)
		add_finding(d->findings, "history", !e, "%s: %s", name,
			    e ? text.text : state.summary.text);
	else
		add_finding_warning(d->findings, "history", "%s: %s", name,
				    state.summary.text);
}

/* ---- Endpoints and readings ---- */

static void check_endpoint(struct diagnosis *d, const char *url)
{
	struct err_text text = {""};
	struct chain_client *client;
	struct token_facts facts;
	uint64_t block;
	char name[128];
	enum err e = chain_client_open(&client, url, d->token->chain, &text);

	chain_url_redact(name, sizeof(name), url);
	if (!e)
		e = token_probe_compare(&facts, client, d->token, &text);
	if (!e && d->needs_finality)
		e = endpoint_probe_final_block(client, &block, &text);
	if (!e)
		check_history(d, client, name);
	chain_client_close(&client);
	if (e) {
		add_finding(d->findings, "token", false, "%s: %s", name,
			    text.text[0] ? text.text : error_info(e)->sentence);
		return;
	}
	d->base = facts.base;
	d->scale = facts.scale;
	add_finding(d->findings, "token", true,
		    "%s: the %s clock, the interface and the decimals match "
		    "the genesis",
		    name, token_clock_name(d->token->clock));
}

static void check_endpoints(struct diagnosis *d, bool validates)
{
	const char *given = cli_option(d->cli, "endpoint");
	struct config_set *set = config_new();
	const struct config_chain *config = NULL;
	char path[FILE_PATH_BYTES];

	if (!file_path(path, d->cli->data_dir, "config.yaml"))
		config = chain_config_read(set, path, d->token->chain);
	d->needs_finality = !config || config->finality_depth == 0;
	if (given)
		check_endpoint(d, given);
	for (unsigned i = 0; !given && config && i < config->endpoint_count;
	     i++)
		check_endpoint(d, config->endpoints[i]);
	if (!given && !config && validates)
		add_finding(d->findings, "token", false,
			    "%s has no RPC endpoint for the token; run "
			    "\"power connect\"",
			    path);
	else if (!given && !config)
		add_finding_warning(d->findings, "token",
				    "not checked; give --endpoint");
	config_free(&set);
}

static void check_reading(const struct diagnosis *d)
{
	const json_t *reading = json_array_get(d->readings, 0);

	if (json_get_flag(reading, "lost"))
		add_finding_warning(d->findings, "reading",
				    "the newest reading is lost, so no vote "
				    "opens before the next governance epoch");
	else if (reading)
		add_finding(d->findings, "reading", true,
			    "the newest reading is of block %s at %s",
			    show_thousands(json_get_text(reading, "block")),
			    show_time(json_get_number(reading, "time_ms")));
	else
		add_finding(d->findings, "reading", false,
			    "none yet; validators with more than two thirds of "
			    "the weight need an RPC endpoint");
}

static void check_supply(const struct diagnosis *d)
{
	const bool is_read = rules_protocol(d->cli) >= PROTOCOL_READ_SUPPLY;
	char supply[POWER_TEXT_BYTES];
	uint64_t base = 0;

	if (d->scale > 0 && is_read)
		add_finding_warning(d->findings, "supply",
				    "it has outgrown the unit of voting power, "
				    "so the unit and the minimum stakes of new "
				    "votes are multiplied by 10^%u",
				    d->scale);
	else if (d->scale > 0)
		add_finding(d->findings, "supply", false,
			    "it exceeds 2^56 units of voting power; upgrade "
			    "the protocol version");
	else if (!is_read && d->token->source == TOKEN_SOURCE_COMPOUND &&
		 rules_param(d->cli, "power.supply", &base) && d->base > base)
		add_finding(d->findings, "supply", false,
			    "the supply has grown to %s, so some holders may "
			    "be unable to vote; upgrade the protocol version, "
			    "or propose power.supply=%" PRIu64,
			    power_text(supply, d->token, d->base), d->base);
}

void diagnosis_add(json_t *findings, struct cli *cli,
		   const struct power_token *token, bool validates)
{
	struct diagnosis d = {.findings = findings, .cli = cli, .token = token};
	const size_t first = json_array_size(findings);

	collect_readings(&d);
	check_endpoints(&d, validates);
	check_reading(&d);
	check_supply(&d);
	json_decref(d.readings);
	for (size_t i = first; i < json_array_size(findings); i++)
		json_put(json_array_get(findings, i), "chain",
			 json_u64(token->chain));
}
