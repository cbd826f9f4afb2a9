#include "cli/core/amounts.h"

#include <stdio.h>

static struct cli *running;
static struct power_token given;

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
