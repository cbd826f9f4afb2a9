/* Proofs that a validator signed what it must not. */
#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "cli/core/render.h"

static void show_evidence(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"KIND", "kind", CELL_TEXT, NULL},
		{"SIGNER", "signer", CELL_UNIT, NULL},
		{"EPOCH", "epoch", CELL_NUMBER, NULL},
		{"VIEW", "view", CELL_NUMBER, NULL},
		{"EXCLUDED FROM EPOCH", "out_epoch", CELL_NUMBER, NULL},
		{"ID", "id", CELL_TEXT, NULL},
	};

	SHOW_ROWS_OF(cli, "evidence.list:evidence", list, COLUMNS);
}

static int cmd_EVIDENCE(struct cli *cli)
{
	return cli_list(cli, "evidence.list", NULL, "evidence", show_evidence);
}

const struct cli_command COMMAND_EVIDENCE = {
	.words = "evidence",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "List evidence of validator misbehaviour",
	.details = "Evidence proves that a validator signed conflicting "
		   "messages or vouched for a forged transaction.",
	.options = CLI_LIST_OPTIONS,
	.list = {RPC_EVIDENCE_LIST, "evidence[]"},
	.run = cmd_EVIDENCE,
};
