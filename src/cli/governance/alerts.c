/* What the detectors found, for people. */
#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/tally.h"
#include "cli/signing/payload.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define FIGURES_BYTES 320

static enum field_unit figure_unit(const char *name)
{
	const struct rpc_field *field =
		cli_source_field(&COMMAND_ALERTS, ":figures", name);

	return field ? field->unit : UNIT_VARIES;
}

/* The name of a figure that holds an enumeration value, or NULL. */
static const char *figure_name(const json_t *row, const char *name,
			       uint32_t value)
{
	if (strcmp(name, "choice") == 0)
		return choice_name(value);
	if (strcmp(name, "kind") != 0)
		return NULL;
	return json_get_text(row, "evidence_kind")[0]
		       ? json_get_text(row, "evidence_kind")
		       : payload_signed_name(value);
}

/* The figure holds the first 16 bytes of a digest; show the first 8 in hex. */
static const char *digest_text(const char *digits)
{
	static char text[24];
	const unsigned __int128 half = parse_u128(digits);

	if (half == 0)
		return "none";
	snprintf(text, sizeof(text), "%016" PRIx64 "…", (uint64_t)(half >> 64));
	return text;
}

static const char *figure_value(struct cli *cli, const json_t *row,
				const char *name, const char *digits)
{
	const uint64_t value = (uint64_t)parse_u128(digits);
	const enum field_unit unit = figure_unit(name);
	const char *text = figure_name(row, name, (uint32_t)value);

	if (text)
		return text;
	if (strcmp(name, "signed") == 0 || strcmp(name, "decided") == 0)
		return digest_text(digits);
	if (unit == UNIT_VARIES)
		return show_thousands(digits);
	if (unit != UNIT_WEIGHT ||
	    unit_in_network(cli, UNIT_VOTING_STAKE) == UNIT_COUNT)
		return show_in_unit(cli, digits, unit);
	text = tally_share(cli, json_get_number(row, "proposal"), digits);
	return text ? text : "–";
}

/* The field name without its unit, with spaces for underscores. */
static void figure_label(char *out, size_t size, const char *name)
{
	snprintf(out, size, "%s", name);
	if (figure_unit(name) == UNIT_BP || figure_unit(name) == UNIT_DURATION)
		out[strlen(out) - 3] = '\0';
	for (char *c = out; *c; c++)
		if (*c == '_')
			*c = ' ';
}

static const char *figures_text(struct cli *cli, const json_t *row)
{
	static char text[FIGURES_BYTES];
	const json_t *figures = json_object_get(row, "figures");
	const char *name;
	json_t *value;
	size_t used = 0;

	if (json_object_get(row, "finding"))
		return json_get_text(row, "finding");
	text[0] = '\0';
	json_object_foreach ((json_t *)(uintptr_t)figures, name, value) {
		char label[48];

		figure_label(label, sizeof(label), name);
		snprintf(text + used, sizeof(text) - used, "%s%s %s",
			 used ? ", " : "", label,
			 figure_value(cli, row, name,
				      json_get_text(figures, name)));
		used = strlen(text);
	}
	return text;
}

static const char *accounts_text(struct cli *cli, const json_t *row)
{
	static char text[64];
	const json_t *list = json_object_get(row, "accounts");
	size_t n = json_array_size(list);

	if (n == 0)
		return "–";
	snprintf(text, sizeof(text), "%.40s",
		 show_account(cli, json_string_value(json_array_get(list, 0))));
	if (n > 1)
		snprintf(text + strlen(text), sizeof(text) - strlen(text),
			 " +%zu", n - 1);
	return text;
}

static void show_alerts(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"#", "alert", CELL_NUMBER, NULL},
		{"KIND", "kind", CELL_TEXT, NULL},
		{"PROPOSAL", "proposal", CELL_NUMBER, NULL},
		{"HEIGHT", "height", CELL_NUMBER, NULL},
		{"EXTENDED", "delayed", CELL_FLAG, NULL},
		{"ACCOUNTS", "accounts", CELL_TEXT, accounts_text},
		{"DETAILS", "figures", CELL_TEXT, figures_text},
	};

	SHOW_ROWS(cli, list, COLUMNS);
}

/* The option's number as a parameter, when it is given. */
static void put_number(struct cli *cli, json_t *params, const char *option,
		       const char *param)
{
	if (cli_option(cli, option))
		json_put(params, param, json_u64(cli_value(cli, option, 0)));
}

static int cmd_ALERTS(struct cli *cli)
{
	const char *kind = cli_option(cli, "kind");
	json_t *params = json_object(), *list;
	const uint64_t limit = cli_value(cli, "limit", 0);
	int failed;

	if (kind)
		json_put(params, "kind", json_text(kind, strlen(kind)));
	put_number(cli, params, "proposal", "proposal");
	put_number(cli, params, "from", "from_height");
	failed = cli_call_pages(cli, "alert.list", params, "alerts", limit,
				&list);
	return failed ? failed : cli_emit(cli, list, show_alerts);
}

static const struct cli_option ALERTS_OPTIONS[] = {
	{"kind", "KIND", false, "List only alerts of this kind"},
	{"proposal", "NUMBER", false, "List only alerts about this proposal",
	 VALUE_SERIAL, 0, UINT32_MAX},
	{"from", "HEIGHT", false, "List only alerts from this height or later",
	 VALUE_SERIAL, 0, UINT64_MAX},
	OPTION_LIMIT,
	OPTIONS_END};

const struct cli_command COMMAND_ALERTS = {
	.words = "alerts",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "List detector alerts, newest first",
	.details = "Detectors look for suspicious patterns in proposals, "
		   "ballots, delegations and validator behaviour. EXTENDED "
		   "shows whether the alert extended the voting period. For "
		   "the node's operational alerts, use \"monitor alerts\".",
	.options = ALERTS_OPTIONS,
	.list = {RPC_ALERT_LIST, "alerts[]"},
	.run = cmd_ALERTS,
};
