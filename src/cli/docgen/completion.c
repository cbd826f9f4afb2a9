#include "cli/core/cli.h"
#include "cli/core/options.h"
#include "cli/docgen/reference.h"

static int cmd_COMPLETION(struct cli *cli)
{
	(void)cli;
	reference_completion(stdout);
	return CLI_EXIT_OK;
}

const struct cli_command COMMAND_COMPLETION = {
	.words = "completion bash",
	.group = CLI_GROUP_STREAM,
	.arguments = "",
	.doc = "Print the completion script for bash",
	.details = "To enable completion in the current shell, run: source "
		   "<(bcai-gov completion bash). Works offline.",
	.output = PLAIN_OUTPUT,
	.run = cmd_COMPLETION,
};
