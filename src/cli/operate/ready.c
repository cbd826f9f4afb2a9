/* Whether the node can serve. */
#include "cli/core/cli.h"

#include "cli/core/options.h"

#include <stdio.h>

static void show_ready(struct cli *cli, const json_t *value)
{
	const char *text = json_get_text(value, "text");

	(void)cli;
	printf("%s%s%s\n",
	       json_get_flag(value, "ready") ? "ready" : "not ready",
	       text[0] ? ": " : "", text);
}

static int cmd_READY(struct cli *cli)
{
	json_t *result;
	int failed = cli_call(cli, "node.ready", NULL, &result);
	bool ready;

	if (failed)
		return failed;
	ready = json_get_flag(result, "ready");
	failed = cli_emit(cli, result, show_ready);
	return ready ? failed : CLI_EXIT_CHECK_FAILED;
}

const struct cli_command COMMAND_READY = {
	.words = "ready",
	.group = CLI_GROUP_NODE,
	.arguments = "",
	.doc = "Check whether the node can serve requests",
	.details = "A node is ready when it is in sync, a quorum of validators "
		   "takes part in consensus, and blocks are finalised. Exits "
		   "with 6 if it is not ready.",
	.output = OUTPUT_OF("node.ready"),
	.run = cmd_READY,
};
