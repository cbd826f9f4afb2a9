/* The node's metrics, as Prometheus reads them. */
#include "cli/core/cli.h"

#include "admin/json/json.h"
#include "cli/core/options.h"

static void show_nothing(struct cli *cli, const json_t *value)
{
	(void)cli;
	(void)value;
}

static int cmd_MONITOR_METRICS(struct cli *cli)
{
	json_t *result;
	const int failed = cli_call(cli, "node.metrics", NULL, &result);

	if (failed)
		return failed;
	/* It has no voter's words, and its lines must stay lines. */
	if (cli->format == FORMAT_TABLE)
		fputs(json_get_text(result, "text"), stdout);
	json_object_del(result, "text");
	return cli_emit(cli, result, show_nothing);
}

const struct cli_command COMMAND_MONITOR_METRICS = {
	.words = "monitor metrics",
	.group = CLI_GROUP_NODE,
	.arguments = "",
	.doc = "the node's metrics, as Prometheus reads them",
	.is_local = true,
	.run = cmd_MONITOR_METRICS,
};
