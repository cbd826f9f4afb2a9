/* The parameters in force, and those that a new network has. */
#include "cli/core/cli.h"

#include "base/protocol.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "governance/proposals/actions.h"
#include "ledger/genesis.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* A timing parameter that proposals can change. SPEC governance 12.1. */
static bool is_timing(const json_t *row)
{
	return network_param_find(json_get_text(row, "name")) <
		       NETWORK_PARAM_COUNT &&
	       strcmp(json_get_text(row, "class"), "fixed") != 0;
}

static const char *next_text(struct cli *cli, const json_t *row)
{
	static char text[96];
	const char *pending = json_get_text(row, "pending");

	(void)cli;
	if (!pending[0])
		return "";
	snprintf(text, sizeof(text), "%s from %s", pending,
		 is_timing(row)
			 ? "the next consensus epoch"
			 : show_time(json_get_number(row, "pending_from_ms")));
	return text;
}

static const char *bounds_text(struct cli *cli, const json_t *row)
{
	static char text[64];

	(void)cli;
	snprintf(text, sizeof(text), "%s to %s", json_get_text(row, "min"),
		 json_get_text(row, "max"));
	return text;
}

static const char *step_text(struct cli *cli, const json_t *row)
{
	const char *step = json_get_text(row, "step");

	(void)cli;
	if (is_timing(row))
		return "factor 4";
	return step[0] ? step : "any";
}

static const char *class_text(struct cli *cli, const json_t *row)
{
	const char *class = json_get_text(row, "class");
	const struct action change = {
		.kind = ACTION_PARAMETER,
		.parameter.key = cli_bytes(json_get_text(row, "name")),
	};

	(void)cli;
	if (strcmp(class, "fixed") == 0 ||
	    action_is_allowed(TYPE_PARAMETER, &change, PROTOCOL_VERSION))
		return class;
	return "constitutional";
}

/* A duration in the largest unit that divides it, so that nothing is rounded.
 */
static void exact_duration(char *out, size_t size, uint64_t ms)
{
	static const struct {
		uint64_t ms;
		const char *name;
	} UNITS[] = {{MS_DAY, "d"},
		     {MS_HOUR, "h"},
		     {60 * MS_SECOND, "min"},
		     {MS_SECOND, "s"},
		     {1, "ms"}};
	size_t i = 0;

	while (ms % UNITS[i].ms != 0 || (ms == 0 && UNITS[i].ms > MS_SECOND))
		i++;
	snprintf(out, size, "%s %s", show_count(ms / UNITS[i].ms),
		 UNITS[i].name);
}

/* The value in everyday units, or "" if the integer needs no conversion. */
static const char *readable(const json_t *row, const char *field, bool heads)
{
	static char text[64];
	const char *unit = json_get_text(row, "unit");
	const char *digits = json_get_text(row, field);
	const uint64_t value = json_get_number(row, field);

	text[0] = '\0';
	if (strcmp(unit, "ms") == 0)
		exact_duration(text, sizeof(text), value);
	else if (strcmp(unit, "bp") == 0)
		return show_bp(value);
	else if (heads && strcmp(unit, "mechanism") == 0)
		return "overridden by members.equal";
	else if (heads)
		return text; /* Tokens and points are unused. */
	else if (strcmp(unit, "micro-tokens") == 0)
		return show_tokens(digits);
	else if (strcmp(unit, "milli-points") == 0)
		return show_amount(digits, 3, "point");
	else if (strcmp(unit, "mechanism") == 0 &&
		 mechanism_name((uint32_t)value))
		return mechanism_name((uint32_t)value);
	return text;
}

/* Mark a parameter that the network's protocol version does not have yet. */
static void mark_unavailable(json_t *row, uint64_t protocol)
{
	const size_t index = governance_param_find(json_get_text(row, "name"));
	struct governance_param_info info;

	if (protocol == 0 || index == PARAM_COUNT)
		return;
	governance_param_info(&info, index);
	if (info.since > protocol)
		json_put(
			row, "doc",
			json_sprintf(
				"(not available until protocol version %" PRIu32
				") %s",
				info.since, json_get_text(row, "doc")));
}

/* Return a copy of the rows for display, with the field "readable" added. */
static json_t *table_rows(const json_t *list, const char *field, bool heads,
			  uint64_t protocol)
{
	json_t *rows = json_deep_copy(list), *row;
	size_t i;

	json_array_foreach (rows, i, row) {
		json_put(row, "readable",
			 json_string(readable(row, field, heads)));
		mark_unavailable(row, protocol);
	}
	return rows;
}

/* Values have no commas, so that they can be copied into KEY=VALUE. */
static void show_params(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, NULL},
		{"VALUE", "value", CELL_DIGITS, NULL},
		{"PENDING", NULL, CELL_TEXT, next_text},
		{"UNIT", "unit", CELL_TEXT, NULL},
		{"READABLE", "readable", CELL_TEXT, NULL},
		{"RANGE", NULL, CELL_TEXT, bounds_text},
		{"MAX STEP", NULL, CELL_NUMBER, step_text},
		{"CLASS", "class", CELL_TEXT, class_text},
		{"DESCRIPTION", "doc", CELL_TEXT, NULL},
	};
	const bool heads = cli_counts_heads(cli);
	json_t *rows = table_rows(list, "value", heads, rules_protocol(cli));

	SHOW_ROWS(cli, rows, COLUMNS);
	json_decref(rows);
}

static void show_defaults(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, NULL},
		{"DEFAULT", "default", CELL_DIGITS, NULL},
		{"UNIT", "unit", CELL_TEXT, NULL},
		{"READABLE", "readable", CELL_TEXT, NULL},
		{"RANGE", NULL, CELL_TEXT, bounds_text},
		{"DESCRIPTION", "doc", CELL_TEXT, NULL},
	};
	json_t *rows = table_rows(list, "default", false, 0);

	SHOW_ROWS(cli, rows, COLUMNS);
	json_decref(rows);
}

static json_t *defaults(void)
{
	json_t *list = json_array();

	for (size_t i = 0; i < GENESIS_PARAM_COUNT; i++) {
		struct governance_param_info info;
		json_t *row = json_object();

		genesis_param_info(&info, i);
		json_put(row, "name", json_string(info.name));
		json_put(row, "default", json_u64(info.value_default));
		json_put(row, "unit", json_string(param_unit_name(info.unit)));
		json_put(row, "min", json_u64(info.min));
		json_put(row, "max", json_u64(info.max));
		json_put(row, "doc", json_string(info.sentence));
		json_push(list, row);
	}
	return list;
}

static int cmd_PARAMS(struct cli *cli)
{
	if (cli_flag(cli, "defaults"))
		return cli_emit(cli, defaults(), show_defaults);
	return cli_list_whole(cli, "params.list", NULL, "params", show_params);
}

static const struct cli_option PARAMS_OPTIONS[] = {
	{"defaults", NULL, false,
	 "List the defaults for a new network, which --param can change; works "
	 "offline"},
	OPTIONS_END};

const struct cli_command COMMAND_PARAMS = {
	.words = "params",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "List the governance parameters and their limits",
	.details = "VALUE, PENDING, RANGE and MAX STEP are integers in the "
		   "given UNIT, the form that --action 'parameter KEY=VALUE' "
		   "takes. READABLE repeats the value in everyday units. MAX "
		   "STEP is the largest change that one proposal can make. "
		   "CLASS \"normal\" can be changed by a parameter proposal, "
		   "\"emergency\" also by an emergency proposal or the "
		   "council, \"constitutional\" only by a constitutional "
		   "proposal (JSON reports it as \"normal\"), and \"fixed\" "
		   "not at all. A change of the timing of consensus "
		   "or checkpoints takes effect with the next consensus epoch.",
	.options = PARAMS_OPTIONS,
	.output = OUTPUT_OF("params.list:params"),
	.run = cmd_PARAMS,
};
