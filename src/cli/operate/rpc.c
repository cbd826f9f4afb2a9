/* The command `rpc`, which calls any method of the admin socket. */
#include "cli/core/cli.h"

#include "cli/operate/rpc_help.h"
#include "cli/operate/rpc_params.h"

#include <string.h>

/* Unlike errors, a result is JSON even without --output. */
static int print_result(struct cli *cli, json_t *result)
{
	if (cli->format == FORMAT_TABLE)
		cli->format = FORMAT_JSON;
	return cli_emit(cli, result, NULL);
}

static int cmd_RPC(struct cli *cli)
{
	const char *method = cli->words[0];
	struct admin_error error;
	json_t *params, *result;
	int code;

	if (cli->format == FORMAT_CSV || cli->format == FORMAT_TSV)
		return cli_fail_code(cli, ERR_USAGE,
				     "rpc prints JSON; -o must be json or "
				     "ndjson");
	code = rpc_params_take(&params, cli);
	if (code)
		return code;
	if (cli->dry_run) {
		result = cli_params_text("method", method);
		json_put(result, "params", params);
		return print_result(cli, result);
	}
	if (!cli_ask_raw(cli, method, params, &result, &error))
		return print_result(cli, result);
	return strcmp(method, "tx.submit") == 0 && error.code != ERR_RPC_PARAMS
		       ? cli_refused(cli, &error)
		       : rpc_help_fail(cli, &error);
}

const struct cli_command COMMAND_RPC = {
	.words = "rpc",
	.group = CLI_GROUP_NODE,
	.arguments_min = 1,
	.arguments_max = CLI_MANY,
	.arguments = "METHOD [VALUE…] [NAME=VALUE…]",
	.doc = "Call any method of the admin socket",
	.details =
		"Prints the result as JSON. "
		"\"rpc METHOD --help\" describes a method's parameters and "
		"result. Values without a name go to the parameters in "
		"that order, so \"rpc tally.get 1\" means \"rpc tally.get "
		"proposal=1\". A value that contains \"=\" needs its name. "
		"Write a boolean as true or false, and a list with commas. "
		"The parameters can also be one JSON object, or \"-\" to read "
		"it from standard input. With -o ndjson, an object takes one "
		"line. --dry-run prints the request without checking or "
		"sending it. Unlike commands such as \"validator resume\" and "
		"\"clock confirm\", rpc prints no warning and requests no "
		"confirmation. The connection ends after the result, so use "
		"\"watch\" for events and \"backup create\" for backups.",
	.is_local = true,
	.output = PLAIN_OUTPUT,
	.run = cmd_RPC,
};
