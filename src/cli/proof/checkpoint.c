/* A checkpoint, and who signed it. */
#include "cli/core/cli.h"

#include "cli/core/epochs.h"
#include "cli/core/options.h"
#include "cli/core/render.h"

#include <stdio.h>

static void show_checkpoint(struct cli *cli, const json_t *c)
{
	(void)cli;
	printf("height        %s, %s\n",
	       show_thousands(json_get_text(c, "height")),
	       json_get_flag(c, "certified") ? "certified" : "open");
	printf("block         %s\n", json_get_text(c, "block_hash"));
	printf("state root    %s\n", json_get_text(c, "state_root"));
	printf("outcome root  %s\n", json_get_text(c, "outcome_root"));
	printf("digest        %s\n", json_get_text(c, "digest"));
	epochs_show_signed(c, 14);
}

static int cmd_CHECKPOINT(struct cli *cli)
{
	struct err_text text = {""};
	uint64_t height = 0;

	if (cli->word_count > 0 && cli_word_number(cli, 0, &height, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return cli_show(cli, "checkpoint.get",
			cli_params_number("height", height), show_checkpoint);
}

const struct cli_command COMMAND_CHECKPOINT = {
	.words = "checkpoint",
	.group = CLI_GROUP_PROOF,
	.arguments_max = 1,
	.arguments = "[HEIGHT]",
	.doc = "Show a checkpoint and the validators that signed it",
	.details = "Without HEIGHT, shows the latest checkpoint.",
	.output = OUTPUT_OF("checkpoint.get"),
	.run = cmd_CHECKPOINT,
};
