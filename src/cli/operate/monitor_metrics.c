/* The `monitor metrics` command: the node's metrics in Prometheus text
 * format. */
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
	/* Print it unchanged: it contains no user-supplied text, and its line
	 * breaks must be kept. */
	if (cli->format == FORMAT_TABLE)
		fputs(json_get_text(result, "text"), stdout);
	json_object_del(result, "text");
	return cli_emit(cli, result, show_nothing);
}

const struct cli_command COMMAND_MONITOR_METRICS = {
	.words = "monitor metrics",
	.group = CLI_GROUP_NODE,
	.arguments = "",
	.doc = "Print the node's metrics in Prometheus format",
	.is_local = true,
	.output = OUTPUT_OF("node.metrics"),
	.run = cmd_MONITOR_METRICS,
};
