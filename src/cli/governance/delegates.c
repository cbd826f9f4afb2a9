/* The `delegates` command: accounts that receive delegations, with their recent
 * votes. */
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/resolve_id.h"
#include "cli/core/choices.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char *voted_text(struct cli *cli, const json_t *row)
{
	static char text[48];
	const json_t *part = json_object_get(row, "participation");

	(void)cli;
	snprintf(text, sizeof(text), "%" PRIu64 " of %" PRIu64,
		 json_get_number(part, "voted"),
		 json_get_number(part, "eligible"));
	return text;
}

static const char *lately_text(struct cli *cli, const json_t *row)
{
	static char text[160];
	const json_t *ballot;
	size_t i;

	(void)cli;
	text[0] = '\0';
	json_array_foreach (json_object_get(row, "ballots"), i, ballot) {
		const char *choice = choice_text(ballot, ballot);
		size_t used = strlen(text);

		snprintf(text + used, sizeof(text) - used, "%s#%" PRIu64 " %s",
			 i ? ", " : "", json_get_number(ballot, "proposal"),
			 choice[0] ? choice : "–");
	}
	return text;
}

static void show_delegates(struct cli *cli, const json_t *list)
{
	bool heads = cli_counts_heads(cli);
	const struct column columns[] = {
		{"DELEGATE", "account", CELL_UNIT, NULL},
		{heads ? "VOTES" : "TOKENS", "stake",
		 heads ? CELL_NUMBER : CELL_UNIT, NULL},
		{"DELEGATORS", "principals", CELL_NUMBER, NULL},
		{"VOTED ON", "participation", CELL_NUMBER, voted_text},
		{"RECENT VOTES", "ballots", CELL_TEXT, lately_text},
		{"CAN CAST", "castable", heads ? CELL_NUMBER : CELL_UNIT, NULL},
	};

	SHOW_ROWS_OF(cli, "delegate.list:delegates", list, columns);
}

static int cmd_DELEGATES(struct cli *cli)
{
	return cli_list(cli, "delegate.list",
			json_pack("{sb}", "indirect", true), "delegates",
			show_delegates);
}

const struct cli_command COMMAND_DELEGATES = {
	.words = "delegates",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "List delegates and their recent votes",
	.details = "Delegates are ordered by the stake delegated directly to "
		   "them. CAN CAST includes votes that are passed on, and "
		   "applies the cap. Former members are omitted.",
	.options = CLI_LIST_OPTIONS,
	.list = {RPC_DELEGATE_LIST, "delegates[]"},
	.run = cmd_DELEGATES,
};
