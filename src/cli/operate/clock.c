/* The `clock confirm` command. */
#include "cli/core/cli.h"

#include "cli/core/render.h"

#include <stdio.h>

static void show_confirmed(struct cli *cli, const json_t *result)
{
	(void)cli;
	(void)result;
	puts("confirmed the node's time");
}

/* The request names the displayed time, because the clock may jump again while
 * the question is open. */
static int cmd_CLOCK_CONFIRM(struct cli *cli)
{
	json_t *status;
	const int failed = cli_call(cli, "node.status", NULL, &status);

	if (failed)
		return failed;

	const uint64_t now_ms = json_get_number(status, "now_ms");

	cli_note(cli, "last block:   %s",
		 show_time(json_get_number(status, "block_time_ms")));
	cli_note(cli, "node's clock: %s", show_time(now_ms));
	json_decref(status);
	if (!cli_confirm(cli, "Is the node's clock right? If it is ahead, no "
			      "vote can end before that date."))
		return cli_fail_code(cli, ERR_USAGE,
				     "the time was not confirmed; correct the "
				     "clock, or confirm it on a terminal");
	return cli_show(cli, "clock.confirm",
			json_pack("{s:o}", "time_ms", json_u64(now_ms)),
			show_confirmed);
}

const struct cli_command COMMAND_CLOCK_CONFIRM = {
	.words = "clock confirm",
	.group = CLI_GROUP_NODE,
	.arguments = "",
	.doc = "Confirm the time of a validator that waits for its clock",
	.details = "Prints the node's time, and asks whether it is right. The "
		   "validator then resumes although its clock is not "
		   "synchronised. A later jump needs a new confirmation. See "
		   "the setting clock_jumps.",
	.no_dry_run = true,
	.is_local = true,
	.output = REQUEST_OUTPUT,
	.run = cmd_CLOCK_CONFIRM,
};
