#include "cli/core/amounts.h"

#include "cli/core/input.h"
#include "cli/core/render.h"
#include "ledger/genesis.h"

#include <stdio.h>
#include <string.h>

static struct cli *running;
static struct power_token given;
static struct token_unit of_genesis;

void amounts_use_node(struct cli *cli)
{
	running = cli;
}

void amounts_use_token(const json_t *token)
{
	given.source = token_source_parse(json_get_text(token, "source"));
	given.decimals = (uint8_t)json_get_number(token, "decimals");
	given.unit_exponent = (uint8_t)json_get_number(token, "unit_exponent");
	snprintf(given.symbol, sizeof(given.symbol), "%s",
		 json_get_text(token, "symbol"));
}

static const struct power_token *token_in_use(void)
{
	if (given.source)
		return &given;
	return running && cli_has_node(running) ? cli_power_token(running)
						: NULL;
}

void amounts_use_genesis(const struct power_token *token)
{
	of_genesis = token_unit_of(token);
}

void amounts_find_unit(struct cli *cli)
{
	if (!cli->offline)
		(void)cli_power_token(cli);
	/* With --node, the data directory can belong to another network. */
	if (!amounts_unit().is_known && !cli->has_requested_token &&
	    (!cli->remote || cli_option(cli, "genesis")))
		(void)input_first_protocol(cli);
}

struct token_unit amounts_unit(void)
{
	const struct power_token *token = token_in_use();

	if (token)
		return token_unit_of(token);
	if (running &&
	    (running->remote ? cli_has_node(running) : running->knows_token))
		return token_unit_of(&running->token);
	return of_genesis;
}

struct param_text amounts_parameter(const char *name, uint64_t value)
{
	struct governance_param_info info = {.unit = PARAM_UNIT_NUMBER};
	const size_t index = genesis_param_find(name);

	if (index < GENESIS_PARAM_COUNT)
		genesis_param_info(&info, index);
	return param_format(info.unit, value, amounts_unit());
}

const char *amounts_unit_cell(struct cli *cli, const json_t *row)
{
	static struct param_text label;
	const char *unit = json_get_text(row, "unit");

	(void)cli;
	if (strcmp(unit, param_unit_name(PARAM_UNIT_TOKENS)) != 0)
		return unit;
	label = param_unit_label(PARAM_UNIT_TOKENS, amounts_unit());
	return label.text;
}

const char *amounts_symbol(void)
{
	const struct power_token *token = token_in_use();

	return token ? token->symbol : NULL;
}

unsigned amounts_places(enum field_unit unit)
{
	const struct power_token *token =
		unit == UNIT_TOKENS || unit == UNIT_VOTING_STAKE
			? token_in_use()
			: NULL;

	return token ? (unsigned)(token->decimals - token->unit_exponent)
		     : field_unit_places(unit);
}

const char *amounts_unscale(const char *digits, const json_t *o)
{
	static char product[U256_TEXT_BYTES + POWER_SCALE_MAX];
	const uint64_t scale = json_get_number(o, "scale");

	if (scale == 0 || digits[0] < '1' || digits[0] > '9')
		return digits;
	if (scale > POWER_SCALE_MAX)
		return "";
	(void)snprintf(product, sizeof(product), "%s%0*d", digits, (int)scale,
		       0);
	return product;
}

const char *amounts_show_power(const char *digits, const json_t *o)
{
	return show_tokens(amounts_unscale(digits, o));
}

bool amounts_is_power(enum field_unit unit)
{
	return unit == UNIT_TOKENS || unit == UNIT_VOTING_STAKE ||
	       unit == UNIT_WEIGHT;
}
