/* Fuzz target for parameter values. The first byte selects the token's unit,
 * and the rest is parsed in every unit. */
#include "base/arena.h"
#include "base/assert.h"
#include "governance/param_value.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void try_unit(enum param_unit unit, const char *input,
		     struct token_unit token)
{
	const struct governance_param_info info = {.unit = unit};
	struct err_text why;
	uint64_t value;
	uint64_t again = 0;

	if (param_parse(&value, &info, input, token, &why))
		return;

	const enum err err =
		param_parse(&again, &info,
			    param_format(unit, value, token).text, token, &why);

	assert(!err && again == value);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	if (size == 0)
		return 0;

	const struct power_token token = {
		.source = data[0] < 128 ? TOKEN_SOURCE_ERC5805
					: TOKEN_SOURCE_NONE,
		.decimals = (uint8_t)(data[0] % (TOKEN_DECIMALS_MAX + 2)),
		.symbol = "1INCH",
	};
	char *input = mem_alloc(size);

	memcpy(input, data + 1, size - 1);
#define TRY_UNIT(symbol, name, notation)                                       \
	try_unit(PARAM_UNIT_##symbol, input, token_unit_of(&token));
	PARAM_UNITS(TRY_UNIT)
#undef TRY_UNIT
	free(input);
	return 0;
}
