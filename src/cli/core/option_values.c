#include "cli/core/option_values.h"

#include "admin/json/genesis_json.h"
#include "base/span.h"
#include "cli/core/date.h"
#include "governance/param_value.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

static bool parse_share(uint64_t *value, const char *given)
{
	const struct governance_param_info info = {.name = "",
						   .unit = PARAM_UNIT_SHARE};

	return !param_parse(value, &info, given, TOKEN_UNIT_UNKNOWN, NULL);
}

static enum err check_range(const struct cli_option *o, bool is_parsed,
			    const uint64_t *value, const char *spellings,
			    const char *given, struct err_text *text)
{
	char from[32] = "";

	if (is_parsed && *value >= o->min && *value <= o->max)
		return ERR_OK;
	if (o->min > 0)
		snprintf(from, sizeof(from), "from %" PRIu64 " ", o->min);
	return err_set(text, ERR_USAGE,
		       "--%s must be a whole number %sup to %" PRIu64
		       "%s, not \"%.32s\"",
		       o->name, from, o->max, spellings, given);
}

enum err option_value_parse(uint64_t *value, const struct cli_option *o,
			    const char *given, struct err_text *text)
{
	const bool is_none = o->min == 0 && strcasecmp(given, "none") == 0;

	*value = 0;
	switch (o->type) {
	case VALUE_TEXT:
		break;
	case VALUE_NUMBER:
		return check_range(o, parse_u64(given, value), value, "", given,
				   text);
	case VALUE_SERIAL:
		return check_range(o, cli_shown_number(given, value), value, "",
				   given, text);
	case VALUE_SECONDS:
		return check_range(
			o, span_parse_in(value, given, MS_SECOND), value,
			" (seconds), or a duration such as 90s, 15m or 1h",
			given, text);
	case VALUE_DAYS:
		return check_range(o, span_parse_in(value, given, MS_DAY),
				   value,
				   " (days), or a duration such as 14d or 2w",
				   given, text);
	case VALUE_SHARE:
		return check_range(o, parse_share(value, given), value,
				   " (basis points), or a share such as 12.5%",
				   given, text);
	case VALUE_DURATION:
		return is_none ? ERR_OK : cli_duration(given, value, text);
	case VALUE_START_DATE:
		return is_none ? ERR_OK
			       : date_parse(value, given, DATE_DAY_START, text);
	case VALUE_END_DATE:
		return is_none ? ERR_OK
			       : date_parse(value, given, DATE_DAY_END, text);
	case VALUE_TOKENS:
		return cli_tokens(given, value, text);
	}
	return ERR_OK;
}

bool option_value_tokens(uint64_t *micro, const char *given)
{
	const struct governance_param_info info = {.name = "",
						   .unit = PARAM_UNIT_TOKENS};

	/* Unlike a parameter's value, a bare integer counts whole tokens. */
	return decimal_parse(micro, cli_bytes(given), 6) ||
	       (strcasestr(given, "token") &&
		!param_parse(micro, &info, given, token_unit_of(NULL), NULL));
}
