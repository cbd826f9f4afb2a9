/* The parameters in force, and those that a new network has. */
#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "ledger/genesis.h"

#include <stdio.h>

static const char *next_text(struct cli *cli, const json_t *row)
{
	static char text[96];
	const char *pending = json_get_text(row, "pending");

	(void)cli;
	snprintf(text, sizeof(text), "%s%s%s", pending,
		 pending[0] ? " from " : "",
		 pending[0] ? show_time(json_get_number(row, "pending_from_ms"))
			    : "");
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
	return step[0] ? step : "any";
}

/* Values as they are set: without commas. */
static void show_params(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, NULL},
		{"VALUE", "value", CELL_DIGITS, NULL},
		{"NEXT", NULL, CELL_TEXT, next_text},
		{"UNIT", "unit", CELL_TEXT, NULL},
		{"BOUNDS", NULL, CELL_TEXT, bounds_text},
		{"STEP", NULL, CELL_NUMBER, step_text},
		{"CLASS", "class", CELL_TEXT, NULL},
		{"WHAT", "doc", CELL_TEXT, NULL},
	};

	SHOW_ROWS(cli, list, COLUMNS);
}

static void show_defaults(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, NULL},
		{"DEFAULT", "default", CELL_DIGITS, NULL},
		{"UNIT", "unit", CELL_TEXT, NULL},
		{"BOUNDS", NULL, CELL_TEXT, bounds_text},
		{"WHAT", "doc", CELL_TEXT, NULL},
	};

	SHOW_ROWS(cli, list, COLUMNS);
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
		json_put(row, "unit", json_string(info.unit));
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
	 "those that a new network has, with what --param takes; asks no node"},
	OPTIONS_END};

const struct cli_command COMMAND_PARAMS = {
	.words = "params",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "the parameters in force, with their bounds",
	.options = PARAMS_OPTIONS,
	.run = cmd_PARAMS,
};
