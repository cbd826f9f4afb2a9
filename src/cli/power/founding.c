#include "cli/power/founding.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "cli/core/network_rules.h"
#include "cli/evm/chain_config.h"
#include "cli/evm/endpoint_probe.h"
#include "cli/power/interview.h"
#include "cli/setup/setup.h"
#include "cli/signing/address_spec.h"
#include "cli/testnet/demo_token.h"
#include "ledger/preset.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* doc/concepts.md gives the reason for each value. */
#define QUORUM_BP	 400U
#define PROPOSER_DIVISOR 1000U
#define VOTER_DIVISOR	 1000000U
#define DUST_DIVISOR	 1000000000U

/* The largest power of ten up to `value`, and at least 1. */
static uint64_t round_down(uint64_t value)
{
	uint64_t round = 1;

	while (round <= value / 10)
		round *= 10;
	return round;
}

static uint64_t one_token(const struct power_token *token)
{
	uint64_t power = 1;

	for (unsigned i = token->unit_exponent; i < token->decimals; i++)
		power *= 10;
	return power;
}

void founding_apply(struct genesis *genesis, const struct token_facts *facts)
{
	uint64_t *value = genesis->governance.value;
	const uint64_t least = round_down(facts->base / VOTER_DIVISOR);
	const uint64_t dust = round_down(facts->base / DUST_DIVISOR);
	const uint64_t token = one_token(&facts->token);
	const uint64_t one = token > dust ? token : dust;

	preset_apply(genesis, PRESET_TOKENS);
	genesis_set_token(genesis, &facts->token);
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		if (type != TYPE_EMERGENCY)
			value[PARAM_GLOBALS + (type - 1) * PARAM_TYPES +
			      PARAM_TYPE_QUORUM_BP] = QUORUM_BP;
	}
	value[PARAM_PROPOSAL_MIN_STAKE] =
		round_down(facts->base / PROPOSER_DIVISOR);
	value[PARAM_VOTE_MIN_STAKE] = least < one ? least : one;
	if (facts->token.source == TOKEN_SOURCE_COMPOUND &&
	    genesis->protocol < PROTOCOL_READ_SUPPLY)
		value[PARAM_POWER_SUPPLY] = facts->base;
}

static enum err open_endpoint(struct chain_client **out, const struct cli *cli,
			      uint64_t chain, struct err_text *text)
{
	const char *url = cli_option(cli, "endpoint");

	*out = NULL;
	if (!url)
		return err_set(text, ERR_USAGE,
			       "--endpoint URL is required: an RPC endpoint of "
			       "the token's chain");

	const enum err e = chain_client_open(out, url, chain, text);

	return e ? e : chain_client_take_options(*out, cli, text);
}

static enum err check_usual_history(struct chain_client *client,
				    const struct power_token *token,
				    struct err_text *text)
{
	struct old_state unused;

	return token->source == TOKEN_SOURCE_BALANCES
		       ? old_state_check(&unused, client, &token->address,
					 OLD_STATE_USUAL_MS, text)
		       : ERR_OK;
}

enum err founding_check_history(struct old_state *out, const struct cli *cli,
				const struct genesis *genesis,
				struct err_text *text)
{
	struct chain_client *client;
	enum err e = open_endpoint(&client, cli, genesis->token.chain, text);

	if (!e)
		e = old_state_check(out, client, &genesis->token.address,
				    old_state_needed_ms(&genesis->governance),
				    text);
	chain_client_close(&client);
	return e;
}

/* The value of --param power.supply, or NULL. */
static const char *stated_supply(const struct cli *cli)
{
	const char *value = NULL;
	const char *pair;
	int at = 0;

	while ((pair = cli_option_next(cli, "param", &at)))
		if (strncmp(pair, FOUNDING_SUPPLY, strlen(FOUNDING_SUPPLY)) ==
		    0)
			value = pair + strlen(FOUNDING_SUPPLY);
	return value;
}

enum err founding_probe(struct token_facts *out, const struct cli *cli,
			const char *word, struct err_text *text)
{
	return founding_probe_as(out, cli, word, cli_flag(cli, "balances"),
				 text);
}

enum err founding_probe_as(struct token_facts *out, const struct cli *cli,
			   const char *word, bool wants_balances,
			   struct err_text *text)
{
	struct chain_client *client;
	struct evm_address address;

	if (!address_spec_parse(&address, word))
		return address_spec_refuse("the token", word, text);

	enum err e = open_endpoint(&client, cli, 0, text);

	if (!e)
		e = token_probe(out, client, &address, wants_balances,
				stated_supply(cli), text);
	if (!e)
		e = check_usual_history(client, &out->token, text);
	chain_client_close(&client);
	return e;
}

enum err founding_take_token(struct cli *cli, struct genesis *genesis,
			     struct err_text *text)
{
	const char *word = cli_option(cli, "token");
	struct token_facts facts = {.base = 0};

	if (!word && cli_flag(cli, "balances"))
		return err_set(text, ERR_USAGE, "--balances requires --token");
	if (!word)
		return cli_option(cli, "endpoint")
			       ? err_set(text, ERR_USAGE,
					 "--endpoint requires --token")
			       : ERR_OK;

	if (setup_counts_heads(genesis))
		return err_set(text, ERR_USAGE,
			       "--token excludes one vote for each member; "
			       "omit --preset");

	enum err e = ERR_OK;

	if (demo_token_is_chosen(cli))
		demo_token_facts(&facts, cli_flag(cli, "balances"));
	else
		e = founding_probe(&facts, cli, word, text);
	if (!e)
		e = interview_source(&facts, cli, text);
	if (e)
		return e;
	founding_apply(genesis, &facts);
	return interview_rules(genesis, cli, &facts, text);
}

/* ---- The node's endpoint ---- */

static uint64_t depth_of(const struct cli *cli)
{
	return cli_takes(cli, "finality-depth")
		       ? cli_value(cli, "finality-depth", 0)
		       : 0;
}

/* A validator that never sees a finalised block would never take a reading. */
static enum err check_finality(struct chain_client *client,
			       struct err_text *text)
{
	uint64_t block;
	const enum err e = endpoint_probe_final_block(client, &block, text);

	if (e != ERR_CHAIN_REFUSED)
		return e;
	return err_set(text, e,
		       "the endpoint has no \"finalized\" block; use another "
		       "one, or connect the node with \"power connect "
		       "--finality-depth N\" if the chain has no finality");
}

enum err founding_check_endpoint(struct cli *cli,
				 const struct power_token *token,
				 struct err_text *text)
{
	struct chain_client *client = NULL;
	struct token_facts facts;
	enum err e = open_endpoint(&client, cli, token->chain, text);

	if (!e)
		e = token_probe_compare(&facts, client, token, text);
	if (!e)
		e = check_usual_history(client, token, text);
	if (!e && depth_of(cli) == 0)
		e = check_finality(client, text);
	chain_client_close(&client);
	return e;
}

enum err founding_add_endpoint(const struct cli *cli,
			       const struct power_token *token, bool *added,
			       struct err_text *text)
{
	struct chain_section section = {
		.chain = token->chain,
		.end_point = cli_option(cli, "endpoint"),
		.finality_depth = depth_of(cli),
	};
	struct config_set *set = config_new();
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, cli->data_dir, "config.yaml");
	bool is_added = false;

	if (!e && !chain_config_read(set, path, token->chain))
		e = chain_config_add(path, &section, &is_added, text);
	if (added)
		*added = is_added;
	config_free(&set);
	return e;
}

/* ---- An existing network ---- */

static bool read_token(struct power_token *out, const char *path)
{
	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	struct err_text unused;

	genesis_init(genesis);

	const bool has = !genesis_json_read(genesis, path, &unused) &&
			 genesis->token.source;

	if (has)
		*out = genesis->token;
	genesis_fini(genesis);
	free(genesis);
	return has;
}

bool founding_find_token(struct power_token *out, struct cli *cli)
{
	const char *file = cli_option(cli, "genesis");
	char path[FILE_PATH_BYTES];

	*out = (struct power_token){.source = TOKEN_SOURCE_NONE};
	if (rules_protocol(cli) > 0) {
		const struct power_token *token = cli_power_token(cli);

		if (token)
			*out = *token;
		return token != NULL;
	}
	if (file)
		return read_token(out, file);
	return !file_path(path, cli->data_dir, "genesis.json") &&
	       read_token(out, path);
}

/* ---- Output ---- */

void founding_show_token(const json_t *token)
{
	printf("%s at %s on chain %s (%s, %s clock, %" PRIu64 " decimals)\n",
	       json_get_text(token, "symbol"), json_get_text(token, "address"),
	       json_get_text(token, "chain"), json_get_text(token, "source"),
	       json_get_text(token, "clock"),
	       json_get_number(token, "decimals"));
}
