/* A final block. */
#include "cli/signing/resolve_id.h"

#include "cli/core/epochs.h"
#include "cli/core/options.h"
#include "cli/core/render.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static void show_block(struct cli *cli, const json_t *b)
{
	const json_t *row;
	size_t i;

	(void)cli;
	printf("height    %s   %s\n",
	       show_thousands(json_get_text(b, "height")),
	       show_time(json_get_number(b, "time_ms")));
	printf("hash      %s\nparent    %s\n", json_get_text(b, "hash"),
	       json_get_text(b, "parent"));
	printf("proposer  %s  view %s  epoch %s\n", show_node(b, "proposer"),
	       json_get_text(b, "view"), json_get_text(b, "epoch"));
	printf("batches   %" PRIu64 ", transactions %zu\n",
	       json_get_number(b, "batches"),
	       json_array_size(json_object_get(b, "txs")));
	json_array_foreach (json_object_get(b, "txs"), i, row) {
		printf("  %s  %s\n", json_get_text(row, "tx"),
		       json_get_text(json_object_get(row, "result"), "name"));
	}
	if (json_get_number(b, "final_height") > json_get_number(b, "height"))
		printf("finalised through block %s, which is\n",
		       show_thousands(json_get_text(b, "final_height")));
	if (json_get_number(b, "final_height") > 0)
		epochs_show_signed(b, 10);
}

static int cmd_BLOCK(struct cli *cli)
{
	const char *word = cli->words[0];
	uint64_t height = 0;
	json_t *row;
	int failed;

	if (strcmp(word, "latest") != 0 &&
	    cli_word_number(cli, 0, &height, NULL)) {
		failed = id_find(cli, ID_BLOCK, word, &row);
		if (failed)
			return failed;
		return cli_emit(cli, row, show_block);
	}
	return cli_show(cli, "block.get", cli_params_number("height", height),
			show_block);
}

const struct cli_command COMMAND_BLOCK = {
	.words = "block",
	.group = CLI_GROUP_PROOF,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "HEIGHT|latest|HASH",
	.doc = "Show a finalised block",
	.details = "A hash may be abbreviated. Only the newest 1,000 blocks "
		   "are searched by hash; use the height for older blocks. "
		   "The first block has height 1; 0 means the latest.",
	.output = OUTPUT_OF("block.get"),
	.run = cmd_BLOCK,
};
