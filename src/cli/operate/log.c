#include "cli/core/cli.h"

#include <stdio.h>

static void show_level(struct cli *cli, const json_t *value)
{
	(void)cli;
	printf("the node logs %s until it starts again or reloads\n",
	       json_get_text(value, "level"));
}

int cmd_LOG_LEVEL(struct cli *cli)
{
	return cli_show(cli, "log.level",
			cli_params_text("level", cli->words[0]), show_level);
}
