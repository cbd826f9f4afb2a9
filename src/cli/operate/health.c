/* What the node watches about itself. */
#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "cli/core/render.h"

#include <stdio.h>

#define LABEL_WIDTH 12

static void show_checks(struct cli *cli, const json_t *value)
{
	const json_t *exposure = json_object_get(value, "exposure");
	const char *command = json_get_text(exposure, "command");
	json_auto_t *rows =
		json_pack("[{sssbss}]", "name", "exposure", "warning", true,
			  "text", json_get_text(exposure, "text"));
	const char *warning = json_get_text(value, "upgrade_warning");
	json_auto_t *upgrade = json_pack("[{sssbss}]", "label", "members",
					 "warning", true, "text", warning);

	show_findings(cli, json_object_get(value, "checks"), LABEL_WIDTH);
	if (warning[0])
		show_findings(cli, upgrade, LABEL_WIDTH);
	if (exposure)
		show_findings(cli, rows, LABEL_WIDTH);
	if (command[0])
		printf("  %*s %s\n", LABEL_WIDTH, "", command);
}

static int cmd_HEALTH(struct cli *cli)
{
	json_t *result;
	int failed = cli_call(cli, "node.health", NULL, &result);
	bool healthy;

	if (failed)
		return failed;
	healthy = json_get_flag(result, "healthy");
	failed = cli_emit(cli, result, show_checks);
	return healthy ? failed : CLI_EXIT_CHECK_FAILED;
}

const struct cli_command COMMAND_HEALTH = {
	.words = "health",
	.group = CLI_GROUP_NODE,
	.arguments = "",
	.doc = "Run the health checks of a running node",
	.details =
		"Checks disk space and inodes, storage, quorum, the validator "
		"set, sync, signing, finality, the mempool, upgrades, peers, "
		"the clock and any EVM chains. Exits with 6 if a check fails. "
		"A pending change of the network's control is a warning. "
		"If the network lacks the rules against a takeover by a "
		"minority, a warning gives the proposal that adds them.",
	.is_local = true,
	.output = OUTPUT_OF("node.health:checks"),
	.run = cmd_HEALTH,
};
