/* The `monitor test` command: a test of the node's alert delivery. */
#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "cli/core/render.h"

/* Longer than the node's own timeout for a receiver. */
#define WAIT_MS 130000u

static void show_receivers(struct cli *cli, const json_t *result)
{
	show_findings(cli, json_object_get(result, "receivers"), 8);
}

static int fail_for_nobody(const struct cli *cli)
{
	struct admin_error error;

	admin_error_set(
		&error, ERR_CHECK_FAILED,
		"no alert receiver is configured: the node was started without "
		"alerts.command, alerts.webhook or alerts.ping");
	snprintf(error.hint, sizeof(error.hint),
		 "set one of them in the node's configuration and restart the "
		 "node");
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
	.doc = "Send a test alert to the configured receivers",
	.details = "The receivers are alerts.command, alerts.webhook and "
		   "alerts.ping in the node's configuration. Exits with 6 if a "
		   "delivery fails or no receiver is configured.",
	.is_local = true,
	.output = OUTPUT_OF("monitor.test"),
	.run = cmd_MONITOR_TEST,
};
