/* Ballots: cast, and listed. */
#include "cli/signing/sign.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/record_source.h"
#include "cli/governance/tally.h"
#include "cli/signing/ballot_id.h"
#include "cli/signing/choice_input.h"
#include "cli/signing/earlier_ballots.h"
#include "cli/signing/resolve_id.h"
#include "cli/elections/summary.h"

#define FOR_ELECTIONS "; for an election, use `election vote`"

static int vote(struct cli *cli)
{
	struct ballot ballots[LIMIT_TX_BALLOTS] = {0};
	struct payload payload = {.kind = PAYLOAD_VOTE};
	struct bytes reason = cli_bytes(cli_option(cli, "reason"));
	struct sealing sealing = {NULL};
	struct err_text text = {""};
	uint32_t count = (uint32_t)cli->word_count / 2, protocol = 0;
	int failed = CLI_EXIT_OK;

	if (cli->word_count % 2 != 0 || count > LIMIT_TX_BALLOTS)
		return cli_fail_code(
			cli, ERR_USAGE,
			"give a proposal number and a choice for "
			"each ballot, at most 128 pairs" FOR_ELECTIONS);
	for (uint32_t i = 0; i < count; i++) {
		const char *choice = cli->words[2 * i + 1];

		if (cli_word_ordinal(cli, (int)(2 * i), "proposals",
				     &ballots[i].proposal, &text))
			return cli_fail_code(cli, ERR_USAGE, text.text);
		ballots[i].choice = cli_named(choice, choice_name);
		ballots[i].reason = reason;
		if (ballots[i].choice == 0)
			return cli_fail_code(cli, ERR_USAGE,
					     "the choice must be for, against "
					     "or abstain" FOR_ELECTIONS);
	}
	/* Without a key that error comes first, and no node is asked. */
	if (cli_option(cli, "as"))
		failed = ballots_bind(cli, &protocol, ballots, count, &sealing);
	if (!failed)
		failed = sealing_encrypt(&sealing, cli);
	payload.vote = ballots_paper(ballots, count, protocol);
	if (!failed)
		earlier_ballots_note(cli, &payload.vote);
	if (!failed)
		failed = sealing_send(&sealing, cli, &payload.vote);
	sealing_fini(&sealing);
	return failed;
}

static int cmd_VOTE(struct cli *cli)
{
	return choice_input_run(cli, vote);
}

static const struct cli_option VOTE_OPTIONS[] = {
	OPTION_AS,
	{"reason", "TEXT", false, "Public reason for the vote, at most 1 KiB"},
	OPTION_ONLY,
	{"id", "ID", true,
	 "Sign only if the proposal has this id; give it once for each ballot "
	 "(default: the id of the text shown)"},
	{"definition", "FILE", true,
	 "Read the proposal from the saved output of \"proposal show NUMBER "
	 "--voter KEY -o json\", to sign a hidden ballot offline; give it once "
	 "for each ballot"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_VOTE = {
	.words = "vote",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 2,
	.arguments_max = 256,
	.arguments = "NUMBER for|against|abstain [NUMBER CHOICE]…",
	.doc = "Vote on one or more proposals",
	.details =
		"NUMBER is the proposal number. A last argument \"-\" reads "
		"the remaining arguments from standard input, one on each "
		"line, which keeps a choice out of the shell's history. Up to "
		"128 ballots are "
		"signed and sent as one transaction. The text of each proposal "
		"is printed first, and the "
		"ballot is valid only for that text. A later ballot on the "
		"same proposal replaces the earlier one, up to 16 times. "
		"Ballots are public, unless the vote is sealed or secret: "
		"the choice is then "
		"encrypted on this device, and no reason "
		"can be given. In a secret vote, a proxy also casts the "
		"same ballot for each member that it represents. In a vote "
		"on the register, or a protected vote on authority, an account "
		"whose key was recently recovered votes with its former "
		"key; \"voter power\" names that key. Cast such a ballot "
		"separately from other ballots. For an election, use "
		"\"election vote\".",
	.options = VOTE_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_VOTE,
};

/* A name can pass to another member after the vote. */
static const char *key_cell(struct cli *cli, const json_t *row)
{
	(void)cli;
	const char *key = json_get_text(row, "account");
	const char *holder = show_holder(key);

	return holder == key ? show_short(key) : holder;
}

static bool has_proxies(const json_t *list)
{
	for (size_t i = 0; i < json_array_size(list); i++)
		if (*json_get_text(json_array_get(list, i), "proxy"))
			return true;
	return false;
}

static void show_votes(struct cli *cli, const json_t *list)
{
	const bool heads = cli_counts_heads(cli);
	struct column columns[10] = {
		{"ACCOUNT", "account", CELL_UNIT, NULL},
		{"KEY", "account", CELL_TEXT, key_cell},
		{"CHOICE", "choice", CELL_TEXT, summary_ballot_cell},
	};
	int count = 3 + tally_power_columns(cli, columns + 3, list);

	if (!heads)
		columns[count++] =
			(struct column){"TOKENS", "stake", CELL_UNIT, NULL};
	columns[count++] =
		(struct column){"HEIGHT", "height", CELL_NUMBER, NULL};
	columns[count++] =
		(struct column){"CHANGES", "changes", CELL_NUMBER, NULL};
	if (has_proxies(list))
		columns[count++] =
			(struct column){"PROXY", "proxy", CELL_UNIT, NULL};
	columns[count++] = (struct column){"REASON", "reason", CELL_TEXT, NULL};
	show_rows_of(cli, "vote.list:votes", list, columns, count);
}

static int list_votes(struct cli *cli)
{
	struct err_text text = {""};
	uint32_t number;

	if (cli_word_ordinal(cli, 0, "proposals", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return cli_list(cli, "vote.list", cli_params_number("proposal", number),
			"votes", show_votes);
}

static int cmd_VOTE_LIST(struct cli *cli)
{
	return record_source_run(cli, list_votes);
}

const struct cli_command COMMAND_VOTE_LIST = {
	.words = "vote list",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "List the ballots on a proposal",
	.details = "Only the latest ballot of each account is listed. SHARE is "
		   "the account's own voting power, without delegations, as a "
		   "share of the proposal's total. DELEGATED is the delegated "
		   "voting power that counts with the ballot, and appears only "
		   "if there is any; the two add up to the result. TOKENS is "
		   "its stake when "
		   "voting opened. JSON, CSV and TSV output has the exact "
		   "weights. In a secret vote the choices stay hidden; \"vote "
		   "anonymous\" lists them without their voters.",
	.options = RECORD_LIST_OPTIONS,
	.list = {RPC_VOTE_LIST, "votes[]"},
	.run = cmd_VOTE_LIST,
};
