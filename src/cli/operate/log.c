#include "cli/core/cli.h"

#include "cli/core/options.h"

#include <stdio.h>

static void show_level(struct cli *cli, const json_t *value)
{
	(void)cli;
	printf("log level set to %s until the node restarts or reloads its "
	       "configuration\n",
	       json_get_text(value, "level"));
}

static int cmd_LOG_LEVEL(struct cli *cli)
{
	return cli_show(cli, "log.level",
			cli_params_text("level", cli->words[0]), show_level);
}

const struct cli_command COMMAND_LOG_LEVEL = {
	.words = "log level",
	.group = CLI_GROUP_NODE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "LEVEL|SUBSYSTEM=LEVEL",
	.doc = "Change the log level of the running node",
	.details = "LEVEL is error, warn, info or debug. The change lasts "
		   "until the node restarts or reloads its configuration.",
	.is_local = true,
	.output = REQUEST_OUTPUT,
	.run = cmd_LOG_LEVEL,
};
