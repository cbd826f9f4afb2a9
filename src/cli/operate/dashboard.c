/* The `dashboard` command: serves the web dashboard for one or more nodes on
 * loopback until it receives a signal. */
#include "cli/core/cli.h"

#include "cli/core/interrupt.h"
#include "cli/core/options.h"
#include "cli/fleet/fleet.h"
#include "http/pages/console.h"

#include <signal.h>

static json_t *look(void *fleet)
{
	return fleet_look(fleet);
}

static enum err call(void *fleet, uint64_t node, enum rpc_method_id method,
		     json_t *params, json_t **result, struct admin_error *error)
{
	return fleet_call(fleet, node, method, params, result, error);
}

static void show_link(struct cli *cli, const json_t *o)
{
	puts(json_get_text(o, "url"));
	fflush(stdout);
	cli_note(cli, "anyone on this machine who has this link can use the "
		      "dashboard with your permissions; press Ctrl-C to stop");
}

static int serve(struct cli *cli, struct fleet *fleet, uint16_t port)
{
	const struct console_hooks hooks = {look, call, fleet};
	struct err_text text = {""};
	struct console *console;
	int failed;
	enum err e;

	interrupt_defer();
	e = console_new(&console, port, &hooks, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	failed = cli_emit(cli, cli_params_text("url", console_link(console)),
			  show_link);
	if (!failed)
		interrupt_await();
	/* A second signal ends the process without waiting for calls in
	 * progress. */
	interrupt_allow();
	console_free(&console);
	return failed;
}

static int cmd_DASHBOARD(struct cli *cli)
{
	struct err_text text = {""};
	struct fleet *fleet = NULL;
	const uint64_t port = cli_value(cli, "port", 0);
	enum err e;
	int code;

	signal(SIGPIPE, SIG_IGN);
	e = fleet_new(&fleet, cli, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	code = serve(cli, fleet, (uint16_t)port);
	return fleet_end(&fleet, code);
}

static const struct cli_option DASHBOARD_OPTIONS[] = {
	{"port", "N", false,
	 "Port to listen on at 127.0.0.1 (default: any free port)",
	 VALUE_NUMBER, 0, UINT16_MAX},
	OPTIONS_END};

const struct cli_command COMMAND_DASHBOARD = {
	.words = "dashboard",
	.group = CLI_GROUP_NODE,
	.arguments_max = 64,
	.arguments = "[NODE…]",
	.doc = "Monitor and operate nodes in a browser",
	.details = "Serves the dashboard on 127.0.0.1 and prints its link. "
		   "Each NODE is a data directory, a socket or a URL; nodes "
		   "given by URL are read-only. Runs until it is interrupted.",
	.options = DASHBOARD_OPTIONS,
	.no_dry_run = true,
	.output = PLAIN_OUTPUT,
	.run = cmd_DASHBOARD,
};
