#include "cli/power/diagnosis.h"

#include "chain/rpc.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/endpoint_probe.h"
#include "cli/power/token_probe.h"

#include <inttypes.h>

struct diagnosis {
	json_t *findings;
	struct cli *cli;
	const struct power_token *token;
	bool needs_finality;
	uint64_t base; /* of the token's supply; 0 if it was not read */
};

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
	chain_client_close(&client);
	if (e) {
		add_finding(d->findings, "token", false, "%s: %s", name,
			    text.text[0] ? text.text : error_info(e)->sentence);
		return;
	}
	d->base = facts.base;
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
	json_t *status = rules_lookup(d->cli, "power.get", NULL);
	const json_t *reading = json_object_get(status, "reading");
	char supply[POWER_TEXT_BYTES];
	uint64_t base = 0;

	if (json_is_object(reading))
		add_finding(d->findings, "reading", true,
			    "the newest reading is of block %s at %s",
			    show_thousands(json_get_text(reading, "block")),
			    show_time(json_get_number(reading, "time_ms")));
	else
		add_finding(d->findings, "reading", false,
			    "none yet; validators with more than two thirds of "
			    "the weight need an RPC endpoint");
	if (d->token->source == TOKEN_SOURCE_COMPOUND &&
	    rules_param(d->cli, "power.supply", &base) && d->base > base)
		add_finding(d->findings, "supply", false,
			    "the supply has grown to %s, so some holders may "
			    "be unable to vote; propose power.supply=%" PRIu64,
			    power_text(supply, d->token, d->base), d->base);
	json_decref(status);
}

void diagnosis_add(json_t *findings, struct cli *cli,
		   const struct power_token *token, bool validates)
{
	struct diagnosis d = {.findings = findings, .cli = cli, .token = token};
	const size_t first = json_array_size(findings);

	check_endpoints(&d, validates);
	check_reading(&d);
	for (size_t i = first; i < json_array_size(findings); i++)
		json_put(json_array_get(findings, i), "chain",
			 json_u64(token->chain));
}
