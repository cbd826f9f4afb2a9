/* Ballots: cast, and listed. */
#include "cli/signing/sign.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/ballot_id.h"
#include "cli/signing/resolve_id.h"

static int cmd_VOTE(struct cli *cli)
{
	struct ballot ballots[LIMIT_TX_BALLOTS] = {0};
	struct payload payload = {.kind = PAYLOAD_VOTE};
	struct bytes reason = cli_bytes(cli_option(cli, "reason"));
	struct err_text text = {""};
	uint32_t count = (uint32_t)cli->word_count / 2, protocol = 0;
	int failed = CLI_EXIT_OK;

	if (cli->word_count % 2 != 0 || count > LIMIT_TX_BALLOTS)
		return cli_fail_code(cli, ERR_USAGE,
				     "proposals and choices come in pairs, at "
				     "most 128 of them");
	for (uint32_t i = 0; i < count; i++) {
		const char *choice = cli->words[2 * i + 1];

		if (cli_word_ordinal(cli, (int)(2 * i), "proposals",
				     &ballots[i].proposal, &text))
			return cli_fail_code(cli, ERR_USAGE, text.text);
		ballots[i].choice = cli_named(choice, choice_name);
		ballots[i].reason = reason;
		if (ballots[i].choice == 0)
			return cli_fail_code(
				cli, ERR_USAGE,
				"a choice is for, against or abstain");
	}
	/* Without a key that error comes first, and no node is asked. */
	if (cli_option(cli, "as"))
		failed = ballots_bind(cli, &protocol, ballots, count);
	payload.vote = ballots_paper(ballots, count, protocol);
	return failed ? failed : cli_transact_show(cli, &payload);
}

static const struct cli_option VOTE_OPTIONS[] = {
	OPTION_AS,
	{"reason", "TEXT", false, "why, at most 1 KiB"},
	{"id", "ID", true,
	 "the id that the proposal must have, once for each ballot; absent: "
	 "that of the text shown"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_VOTE = {
	.words = "vote",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 2,
	.arguments_max = 256,
	.arguments = "NUMBER for|against|abstain [NUMBER CHOICE]…",
	.doc = "cast ballots; several go in one signed transaction",
	.options = VOTE_OPTIONS,
	.run = cmd_VOTE,
};

static void show_votes(struct cli *cli, const json_t *list)
{
	const struct column columns[] = {
		{"ACCOUNT", "account", CELL_ACCOUNT, NULL},
		{"CHOICE", "choice", CELL_TEXT, NULL},
		{cli_counts_heads(cli) ? "VOTES" : "WEIGHT", "weight",
		 CELL_NUMBER, NULL},
		{"HEIGHT", "height", CELL_NUMBER, NULL},
		{"CHANGES", "changes", CELL_NUMBER, NULL},
		{"REASON", "reason", CELL_TEXT, NULL},
	};

	SHOW_ROWS(cli, list, columns);
}

static int cmd_VOTE_LIST(struct cli *cli)
{
	struct err_text text = {""};
	uint32_t number;

	if (cli_word_ordinal(cli, 0, "proposals", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return cli_list(cli, "vote.list", cli_params_number("proposal", number),
			"votes", show_votes);
}

const struct cli_command COMMAND_VOTE_LIST = {
	.words = "vote list",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "every ballot of a proposal that counts",
	.options = CLI_LIST_OPTIONS,
	.list = {RPC_VOTE_LIST, "votes[]"},
	.run = cmd_VOTE_LIST,
};
