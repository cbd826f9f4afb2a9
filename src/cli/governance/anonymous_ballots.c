/* The command `vote anonymous`. */
#include "cli/core/cli.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/elections/summary.h"
#include "cli/governance/record_source.h"

static void show_ballots(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"POSITION", "position", CELL_NUMBER, NULL},
		{"CHOICE", "choice", CELL_TEXT, summary_plaintext_cell},
	};

	show_rows_of(cli, "plaintext.list:ballots", list, COLUMNS, 2);
}

static int list_ballots(struct cli *cli)
{
	struct err_text text = {""};
	uint32_t number = 0;

	if (cli_word_ordinal(cli, 0, "proposals", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return cli_list(cli, "plaintext.list",
			cli_params_number("proposal", number), "ballots",
			show_ballots);
}

static int cmd_VOTE_ANONYMOUS(struct cli *cli)
{
	return record_source_run(cli, list_ballots);
}

const struct cli_command COMMAND_VOTE_ANONYMOUS = {
	.words = "vote anonymous",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "List the decrypted ballots of a secret vote",
	.details = "The ballots are in the order of the last shuffle, which is "
		   "unrelated to their voters. \"vote list\" lists the voters, "
		   "and \"election export\" writes a file for \"count\".",
	.options = RECORD_LIST_OPTIONS,
	.list = {RPC_PLAINTEXT_LIST, "ballots[]"},
	.run = cmd_VOTE_ANONYMOUS,
};
