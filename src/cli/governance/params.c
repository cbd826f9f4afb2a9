/* The parameters in force, and those that a new network has. */
#include "cli/core/cli.h"

#include "base/protocol.h"
#include "cli/core/amounts.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/action_spec.h"
#include "governance/proposals/actions.h"
#include "ledger/genesis.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

/* A timing parameter that proposals can change. SPEC governance 12.1. */
static bool is_timing(const json_t *row)
{
	return network_param_find(json_get_text(row, "name")) <
		       NETWORK_PARAM_COUNT &&
	       strcmp(json_get_text(row, "class"), "fixed") != 0;
}

static struct param_text text_of(const json_t *row, const char *field)
{
	return amounts_parameter(json_get_text(row, "name"),
				 json_get_number(row, field));
}

static const char *next_text(struct cli *cli, const json_t *row)
{
	static char text[128];
	const char *pending = json_get_text(row, "pending");

	(void)cli;
	if (!pending[0])
		return "";
	snprintf(text, sizeof(text), "%s from %s", text_of(row, "pending").text,
		 is_timing(row)
			 ? "the next consensus epoch"
			 : show_time(json_get_number(row, "pending_from_ms")));
	return text;
}

static const char *bounds_text(struct cli *cli, const json_t *row)
{
	static char text[160];

	(void)cli;
	snprintf(text, sizeof(text), "%s to %s", text_of(row, "min").text,
		 text_of(row, "max").text);
	return text;
}

static const char *step_text(struct cli *cli, const json_t *row)
{
	static struct param_text step;

	(void)cli;
	if (is_timing(row))
		return "factor 4";
	step = text_of(row, "step");
	return json_get_text(row, "step")[0] ? step.text : "any";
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

static bool has_unit(const json_t *row, enum param_unit unit)
{
	return strcmp(json_get_text(row, "unit"), param_unit_name(unit)) == 0;
}

/* With one vote per member, mechanisms, tokens and points are unused. */
static json_t *readable(const json_t *row, const char *field, bool heads)
{
	if (heads && has_unit(row, PARAM_UNIT_MECHANISM))
		return json_string("overridden by members.equal");
	if (heads && (has_unit(row, PARAM_UNIT_TOKENS) ||
		      has_unit(row, PARAM_UNIT_POINTS)))
		return json_string("");
	return json_cstring(text_of(row, field).text);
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
		json_put(row, "readable", readable(row, field, heads));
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
		{"UNIT", "unit", CELL_TEXT, amounts_unit_cell},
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
		{"UNIT", "unit", CELL_TEXT, amounts_unit_cell},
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

/* The row with this name, or else all rows whose name starts with it, or else
 * all rows whose name contains it. */
static json_t *select_rows(const json_t *list, const char *prefix)
{
	json_t *rows = json_array(), *row;
	size_t i;

	json_array_foreach (list, i, row) {
		const char *name = json_get_text(row, "name");

		if (*prefix && strcasecmp(name, prefix) == 0) {
			json_decref(rows);
			return json_pack("[O]", row);
		}
		if (strncasecmp(name, prefix, strlen(prefix)) == 0)
			json_array_append(rows, row);
	}
	if (json_array_size(rows) > 0)
		return rows;
	json_array_foreach (list, i, row)
		if (strcasestr(json_get_text(row, "name"), prefix))
			json_array_append(rows, row);
	return rows;
}

static int emit_selected(struct cli *cli, const json_t *list,
			 void (*table)(struct cli *cli, const json_t *rows))
{
	const char *prefix = cli->word_count > 0 ? cli->words[0] : "";
	json_t *rows = select_rows(list, prefix);
	struct err_text text;

	if (json_array_size(rows) > 0 || !*prefix)
		return cli_emit(cli, rows, table);
	json_decref(rows);

	const size_t index = governance_param_find(prefix);
	struct governance_param_info info;

	if (index < PARAM_COUNT) {
		governance_param_info(&info, index);
		return cli_fail_code(cli,
				     err_set(&text, ERR_USAGE,
					     "%s is not available until "
					     "protocol version %" PRIu32
					     "; `proposal submit --action "
					     "upgrade` proposes it",
					     info.name, info.since),
				     text.text);
	}
	return cli_fail_code(cli, action_spec_unknown_parameter(prefix, &text),
			     text.text);
}

static int cmd_PARAMS(struct cli *cli)
{
	json_auto_t *request =
		json_pack("{sbsi}", "unused", true, "known_protocol",
			  (int)PROTOCOL_VERSION);
	json_auto_t *result = NULL;
	int failed;

	if (cli_flag(cli, "defaults")) {
		amounts_use_genesis(NULL);
		result = defaults();
		return emit_selected(cli, result, show_defaults);
	}
	failed = cli_next_page(cli, "params.list", request, &result);
	return failed ? failed
		      : emit_selected(cli, json_object_get(result, "params"),
				      show_params);
}

static const struct cli_option PARAMS_OPTIONS[] = {
	{"defaults", NULL, false,
	 "List the ledger's defaults, which founding and --param override; "
	 "works offline"},
	OPTIONS_END};

const struct cli_command COMMAND_PARAMS = {
	.words = "params",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_max = 1,
	.arguments = "[NAME]",
	.doc = "List the governance parameters and their limits",
	.details = "NAME selects one parameter, or all that start with it, or "
		   "else all that contain it. "
		   "VALUE is an integer in the given UNIT, and READABLE is the "
		   "same value in everyday units. --param and --action "
		   "'parameter KEY=VALUE' take both forms, such as 25%, 2/3, "
		   "14d, sealed or 9000tokens. MAX "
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
