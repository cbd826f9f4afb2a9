/* Whether the node's alerts arrive. */
#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "cli/core/render.h"

/* The node gives up on a receiver before that. */
#define WAIT_MS 130000u

static void show_receivers(struct cli *cli, const json_t *result)
{
	show_findings(cli, json_object_get(result, "receivers"), 8);
}

static int fail_for_nobody(const struct cli *cli)
{
	struct admin_error error;

	admin_error_set(&error, ERR_CHECK_FAILED,
			"the node was started without alerts.command, "
			"alerts.webhook and alerts.ping");
	snprintf(error.hint, sizeof(error.hint),
		 "name one in its configuration and restart it");
	return cli_fail(cli, &error);
}

static int cmd_MONITOR_TEST(struct cli *cli)
{
	json_t *result;
	bool arrived;
	int code;

	if (cli->dry_run)
		return cli_show(cli, "monitor.test", NULL, show_receivers);
	if (!cli->timeout_given)
		cli->timeout_ms = WAIT_MS;
	code = cli_call(cli, "monitor.test", NULL, &result);
	if (code)
		return code;
	if (json_array_size(json_object_get(result, "receivers")) == 0) {
		json_decref(result);
		return fail_for_nobody(cli);
	}
	arrived = are_findings_good(json_object_get(result, "receivers"));
	code = cli_emit(cli, result, show_receivers);
	return arrived ? code : CLI_EXIT_CHECK_FAILED;
}

const struct cli_command COMMAND_MONITOR_TEST = {
	.words = "monitor test",
	.group = CLI_GROUP_NODE,
	.arguments = "",
	.doc = "let the node send a test alert; exit 6 when it does not arrive",
	.is_local = true,
	.run = cmd_MONITOR_TEST,
};
