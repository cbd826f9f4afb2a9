/* The validators, now, next and before, and those who would be. */
#include "cli/core/cli.h"

#include "cli/core/epochs.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/validator/availability.h"
#include "cli/validator/status.h"

#include <string.h>

static const char *change_text(struct cli *cli, const json_t *row)
{
	const char *next = json_get_text(row, "pending_weight");

	(void)cli;
	return strcmp(json_get_text(row, "weight"), next) ? show_thousands(next)
							  : "";
}

/* Who can put another key in its place. */
static const char *owner_text(struct cli *cli, const json_t *row)
{
	const char *owner = json_get_text(row, "owner");

	return owner[0] ? show_account(cli, owner) : "";
}

static const char *unknown_text(struct cli *cli, const json_t *row)
{
	(void)cli;
	(void)row;
	return "unknown";
}

static void show_validators(struct cli *cli, const json_t *result)
{
	const bool is_unverified = !json_object_get(result, "quorum");
	const struct column columns[] = {
		{"VALIDATOR", "node_id", CELL_UNIT, NULL},
		{"WEIGHT", "weight", CELL_NUMBER, NULL},
		{"NEW WEIGHT", NULL, CELL_NUMBER, change_text},
		{"STATE", "state", CELL_TEXT, NULL},
		{"SINCE EPOCH", "since_epoch", CELL_NUMBER, NULL},
		{"PROTOCOL", "protocol", CELL_NUMBER, NULL},
		{"ONLINE", "online", CELL_FLAG,
		 is_unverified ? unknown_text : NULL},
		{"LAST SIGNED", "last_signed_height", CELL_NUMBER, NULL},
		{"OWNER", NULL, CELL_TEXT, owner_text},
		{"PUBLIC KEY", "node_id", CELL_TEXT, NULL},
	};
	/* Of who has signed nothing so far. */
	static const struct column WITH_OTHERS[] = {
		{"VALIDATOR", "node_id", CELL_UNIT, NULL},
		{"WEIGHT", "weight", CELL_NUMBER, NULL},
		{"NEW WEIGHT", NULL, CELL_NUMBER, change_text},
		{"STATE", "state", CELL_TEXT, NULL},
		{"SINCE EPOCH", "since_epoch", CELL_NUMBER, NULL},
		{"AT HEIGHT", "height", CELL_NUMBER, NULL},
		{"DECLARED", "declared_ms", CELL_UNIT, NULL},
		{"OWNER", NULL, CELL_TEXT, owner_text},
		{"PUBLIC KEY", "node_id", CELL_TEXT, NULL},
	};
	const json_t *list = json_object_get(result, "validators");

	if (cli_option(cli, "period"))
		validator_availability_show(cli, list);
	else if (cli_flag(cli, "pending") || cli_flag(cli, "candidates"))
		SHOW_ROWS_OF(cli, "validator.list:validators", list,
			     WITH_OTHERS);
	else
		SHOW_ROWS_OF(cli, "validator.list:validators", list, columns);
	validator_status_show(cli, result);
}

static int cmd_VALIDATORS(struct cli *cli)
{
	json_t *params, *result, *list;
	int failed;

	if (cli_flag(cli, "history") &&
	    (cli_flag(cli, "pending") || cli_flag(cli, "candidates") ||
	     cli_option(cli, "period")))
		return cli_fail_code(cli, ERR_USAGE,
				     "--history cannot be combined with "
				     "--pending, --candidates or --period");
	if (cli_option(cli, "until") && !cli_option(cli, "period"))
		return cli_fail_code(cli, ERR_USAGE,
				     "--until requires --period");
	if (cli_flag(cli, "history"))
		return epochs_show(cli);
	if (cli_option(cli, "limit"))
		return cli_fail_code(cli, ERR_USAGE,
				     "--limit requires --history");
	params = json_object();
	if (cli_flag(cli, "pending"))
		json_put(params, "pending", json_true());
	if (cli_flag(cli, "candidates"))
		json_put(params, "candidates", json_true());
	failed = cli_call(cli, "validator.list", params, &result);
	if (failed)
		return failed;
	list = json_object_get(result, "validators");
	if (cli_option(cli, "period"))
		failed = validator_availability_add(cli, list);
	if (failed) {
		json_decref(result);
		return failed;
	}
	if (cli->format == FORMAT_TABLE)
		return cli_emit(cli, result, show_validators);
	json_incref(list);
	json_decref(result);
	return cli_emit(cli, list, show_validators);
}

static const struct cli_option VALIDATORS_OPTIONS[] = {
	{"pending", NULL, false,
	 "List the future validator set, with each validator's current weight"},
	{"history", NULL, false,
	 "List the validator set of each consensus epoch, newest first"},
	{"candidates", NULL, false,
	 "Also list nodes that have declared themselves ready to validate"},
	{"period", "TIME", false,
	 "Report each validator's availability over this period, such as 30d; "
	 "at most 366d",
	 VALUE_DURATION, 1},
	{"until", "DATE", false,
	 "With --period, the end of the period (default: the last finalised "
	 "block)",
	 VALUE_END_DATE},
	{"limit", "N", false,
	 "With --history, show at most N epochs; 0 means all (default: "
	 "0)",
	 VALUE_NUMBER, 0, UINT32_MAX},
	OPTIONS_END};

static const struct cli_field VALIDATORS_OUTPUT[] = {
	OUT_FROM("", "validator.list:validators"),
	OUT_FROM("", "validator.history:epochs"),
	OUT_FROM("", "validator.availability:validators"),
	OUT_FROM("", "validator.availability"),
	OUT_END,
};

const struct cli_command COMMAND_VALIDATORS = {
	.words = "validators",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "List the validators of the current consensus epoch",
	.details = "NEW WEIGHT is a weight that has been decided but is not in "
		   "effect yet. PROTOCOL is a validator's protocol version, "
		   "LAST SIGNED the height of its last signature, and OWNER "
		   "the key that can replace its key. AVAILABILITY is the "
		   "share of the MEASURED time in which a validator filled its "
		   "turns as leader. Halts, and times for which this node has "
		   "no blocks, are reported separately.",
	.options = VALIDATORS_OPTIONS,
	.output = VALIDATORS_OUTPUT,
	.run = cmd_VALIDATORS,
};
