/* The commands `power check` and `power connect`, for founders and operators.
 */
#include "base/arena.h"
#include "cli/core/amounts.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/onboarding.h"
#include "cli/power/founding.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- power check ---- */

static const char *value_cell(struct cli *cli, const json_t *row)
{
	static struct param_text shown;

	(void)cli;
	shown = amounts_parameter(json_get_text(row, "name"),
				  json_get_number(row, "value"));
	return shown.text;
}

static void show_check(struct cli *cli, const json_t *o)
{
	static const struct column COLUMNS[] = {
		{"PARAMETER", "name", CELL_TEXT, NULL},
		{"VALUE", "value", CELL_DIGITS, NULL},
		{"MEANING", "value", CELL_TEXT, value_cell},
	};
	const json_t *token = json_object_get(o, "token");

	fputs("token   ", stdout);
	founding_show_token(token);
	printf("supply  %s\n", show_tokens(json_get_text(o, "base")));
	if (json_object_get(o, "history"))
		printf("history %s\n", json_get_text(o, "history"));
	printf("unit    %s; smaller amounts do not count\n\n",
	       show_tokens("1"));
	SHOW_ROWS(cli, json_object_get(o, "parameters"), COLUMNS);
	if (!json_object_get(o, "history"))
		puts("\nOnly delegated tokens vote. With --balances, all "
		     "tokens vote and nobody needs to delegate.");
	puts("\nThe token is suitable. Found a network with --token and "
	     "--endpoint, and change any value with --param.");
}

static json_t *proposed_parameters(const struct genesis *genesis)
{
	static const char *const NAMES[] = {
		"proposal.min_stake", "vote.min_stake",
		"standard.quorum_bp", "standard.delay_ms",
		"standard.voting_ms", "standard.timelock_ms",
		"epoch.length_ms"};
	json_t *rows = json_array();

	for (size_t i = 0; i < sizeof(NAMES) / sizeof(*NAMES); i++) {
		const size_t index = genesis_param_find(NAMES[i]);
		const uint64_t value = genesis_param_get(genesis, index);
		struct governance_param_info info;

		genesis_param_info(&info, index);
		if (value > 0)
			json_push(rows,
				  json_pack("{sssoss}", "name", NAMES[i],
					    "value", json_u64(value), "unit",
					    param_unit_name(info.unit)));
	}
	return rows;
}

static int refuse(struct cli *cli, enum err e, const struct err_text *text)
{
	if (e != ERR_CHECK_FAILED)
		return cli_fail_code(cli, e, text->text);
	return cli_fail_with(
		cli, e, text->text,
		"doc/reference/token-power.md describes suitable tokens and "
		"endpoints; --balances ignores a token's votes");
}

static enum err add_history(json_t *o, const struct cli *cli,
			    const struct genesis *genesis,
			    struct err_text *text)
{
	struct old_state state;
	const enum err e = founding_check_history(&state, cli, genesis, text);

	if (e)
		return e;
	json_put(o, "history", json_cstring(state.summary.text));
	json_put(o, "history_verified", json_boolean(state.is_complete));
	return ERR_OK;
}

static int cmd_POWER_CHECK(struct cli *cli)
{
	struct err_text text = {""};
	struct token_facts facts;
	const char *pair = cli_option(cli, "param");

	if (pair &&
	    strncmp(pair, FOUNDING_SUPPLY, strlen(FOUNDING_SUPPLY)) != 0)
		return cli_fail_code(
			cli, ERR_USAGE,
			"--param takes only power.supply=COUNT here");

	enum err e = founding_probe(&facts, cli, cli->words[0], &text);

	if (e)
		return refuse(cli, e, &text);

	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	json_t *o = json_object();

	genesis_init(genesis);
	genesis->protocol = PROTOCOL_VERSION;
	founding_apply(genesis, &facts);
	json_put(o, "token", voting_token_value(&facts.token));
	json_put(o, "supply", json_u256(&facts.supply));
	json_put(o, "base", json_u64(facts.base));
	json_put(o, "parameters", proposed_parameters(genesis));
	if (facts.token.source == TOKEN_SOURCE_BALANCES)
		e = add_history(o, cli, genesis, &text);
	genesis_fini(genesis);
	free(genesis);
	if (e) {
		json_decref(o);
		return refuse(cli, e, &text);
	}
	amounts_use_token(json_object_get(o, "token"));
	return cli_emit(cli, o, show_check);
}

static const struct cli_option CHECK_OPTIONS[] = {
	{"endpoint", "URL", false,
	 "RPC endpoint of the token's chain (required)"},
	OPTION_BALANCES,
	{"param", "KEY=VALUE", false,
	 "Give power.supply, the number of tokens of an ERC-721 token without "
	 "totalSupply()"},
	OPTIONS_END};

static const struct cli_field CHECK_OUTPUT[] = {
	OUT_FROM("token", "voting_token"),
	OUT("supply", BASE),
	OUT("base", TOKENS),
	OUT("parameters.value", VARIES),
	OUT("parameters.name", NONE),
	OUT_END,
};

const struct cli_command COMMAND_POWER_CHECK = {
	.words = "power check",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "TOKEN",
	.doc = "Check whether a token can give voting power",
	.details = "Reads the token's interface, clock, decimals and supply, "
		   "and prints the main parameters that --token would choose "
		   "for a new network. Needs no node. Exits with 6 if the "
		   "token is unsuitable, or if the endpoint lacks the old "
		   "state that balances need.",
	.options = CHECK_OPTIONS,
	.output = CHECK_OUTPUT,
	.run = cmd_POWER_CHECK,
};

/* ---- power connect ---- */

static void show_connected(struct cli *cli, const json_t *o)
{
	fputs("the endpoint serves ", stdout);
	founding_show_token(json_object_get(o, "token"));
	if (cli->dry_run)
		puts("nothing was written");
	else if (json_get_flag(o, "config_changed"))
		puts("added to config.yaml; restart the node");
	else
		puts("not added, because config.yaml already lists the chain; "
		     "edit its endpoints there");
}

static int cmd_POWER_CONNECT(struct cli *cli)
{
	struct err_text text = {""};
	struct power_token token;
	bool added = false;

	if (!founding_find_token(&token, cli))
		return cli_fail_with(cli, ERR_TOKEN_POWER,
				     "neither the node nor the data "
				     "directory's genesis has a token",
				     "`bcai-gov chain adopt` connects a node "
				     "to a network's contracts");

	enum err e = founding_check_endpoint(cli, &token, &text);

	if (!e && !cli->dry_run)
		e = founding_add_endpoint(cli, &token, &added, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	return cli_emit(cli,
			json_pack("{sosb}", "token", voting_token_value(&token),
				  "config_changed", added),
			show_connected);
}

static const struct cli_option CONNECT_OPTIONS[] = {
	{"endpoint", "URL", false,
	 "RPC endpoint of the token's chain (required)"},
	OPTION_FINALITY_DEPTH,
	OPTIONS_END};

static const struct cli_field CONNECT_OUTPUT[] = {
	OUT_FROM("token", "voting_token"),
	OUT_END,
};

const struct cli_command COMMAND_POWER_CONNECT = {
	.words = "power connect",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "Give this node an RPC endpoint for the network's token",
	.details = "Compares the token at the endpoint with the genesis, and "
		   "adds the chain to config.yaml. Every validator needs an "
		   "endpoint, but no EVM key and no coins.",
	.options = CONNECT_OPTIONS,
	.is_local = true,
	.output = CONNECT_OUTPUT,
	.run = cmd_POWER_CONNECT,
};
