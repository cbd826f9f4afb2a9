/* The commands `election vote` and `election consent`, which sign for a
 * definition that has been verified against the proposal's id. */
#include "base/hex.h"
#include "cli/core/network_rules.h"
#include "cli/elections/caveats.h"
#include "cli/elections/fetch.h"
#include "cli/elections/marking.h"
#include "cli/elections/support_text.h"
#include "cli/signing/choice_input.h"
#include "cli/signing/earlier_ballots.h"
#include "cli/signing/sealing.h"
#include "cli/signing/sign.h"

#include <string.h>

/* Print the election, and compare its id with --id. */
static int present(struct cli *cli, const struct fetched_election *e)
{
	const char *given = cli_option(cli, "id");
	struct assets assets = {0};
	struct hash id;
	int failed;

	if (given && !hex_decode(id.b, HASH_BYTES, given, strlen(given)))
		return cli_fail_code(cli, ERR_USAGE,
				     "--id takes the 64 hex digits that "
				     "election show prints");
	failed = verified_proposal_present(&e->proposal, cli, &assets,
					   given ? &id : NULL);
	assets_fini(&assets);
	return failed;
}

static void warn_of_withdrawn(struct cli *cli, const struct fetched_election *e,
			      const struct marks *marks)
{
	const json_t *number;
	size_t i;

	json_array_foreach (json_object_get(e->state, "withdrawn"), i, number) {
		for (size_t m = 0; m < marks->count; m++) {
			const uint32_t option = marks->list[m].option;
			const struct bytes label =
				e->definition.options[option].label;

			if (json_integer_value(number) == option + 1)
				cli_note(cli,
					 "warning: %.*s has not consented, and "
					 "cannot win without consent",
					 (int)label.size,
					 (const char *)label.data);
		}
	}
}

static void echo(const struct election_definition *d, uint32_t choice,
		 const struct marks *marks)
{
	fputs("your ballot: ", stderr);
	marking_print(stderr, d, marks);
	if (choice == CHOICE_FOR)
		fputs("\n  marking options also accepts the election; --none "
		      "opposes it\n",
		      stderr);
	else
		fputs(choice == CHOICE_AGAINST
			      ? "none of these, which opposes the election\n"
			      : "blank\n",
		      stderr);
}

static int cast(struct cli *cli, const struct fetched_election *e,
		struct ballot *ballot)
{
	const struct payload payload = {
		.kind = PAYLOAD_VOTE, .vote = {.ballots = ballot, .count = 1}};
	struct sealing sealing = {NULL};
	int failed = sealing_add(&sealing, cli, &e->proposal, ballot);

	if (!failed)
		failed = sealing_encrypt(&sealing, cli);
	if (!failed) {
		earlier_ballots_note(cli, &payload.vote);
		failed = sealing_send(&sealing, cli, &payload.vote);
	}
	sealing_fini(&sealing);
	return failed;
}

/* Whether the flag is given, or is the only line of standard input. */
static bool is_chosen(const struct cli *cli, const char *flag)
{
	return cli_flag(cli, flag + strlen("--")) ||
	       (cli->word_count == 2 && strcmp(cli->words[1], flag) == 0);
}

static int vote(struct cli *cli, struct fetched_election *e)
{
	struct ballot ballot = {
		.proposal = e->proposal.number,
		.choice = CHOICE_FOR,
		.reason = cli_bytes(cli_option(cli, "reason")),
		.has_id = true,
		.id = e->proposal.id,
	};
	struct err_text text = {""}, hint;
	struct marks marks = {0};
	uint8_t encoded[MARKS_BYTES_MAX];
	const int failed = present(cli, e);

	if (failed)
		return failed;
	if (is_chosen(cli, "--none")) {
		ballot.choice = CHOICE_AGAINST;
	} else if (is_chosen(cli, "--abstain")) {
		ballot.choice = CHOICE_ABSTAIN;
	} else if (marking_read(&marks, &e->definition, cli->words + 1,
				cli->word_count - 1, &text) ||
		   marks_encode(&ballot.marks, encoded, marks.list, marks.count,
				&text)) {
		err_set(&hint, ERR_USAGE,
			"write `bcai-gov election vote %u %s`, or give --none "
			"or --abstain",
			ballot.proposal, marking_usage(&e->definition));
		return cli_fail_with(cli, ERR_USAGE, text.text, hint.text);
	}
	if (ballot.choice == CHOICE_FOR && ballot.marks.size == 0) {
		cli_note(cli, "all values are 0, so the ballot is blank; "
			      "--none opposes the election");
		ballot.choice = CHOICE_ABSTAIN;
		marks.count = 0;
	}
	if (!cli_signs_offline(cli))
		e->state = rules_lookup(
			cli, "election.get",
			cli_params_number("proposal", ballot.proposal));
	support_present(cli, &e->definition, e->state);
	caveat_warn_of_labels(cli, &e->definition);
	if (cli->format == FORMAT_TABLE) {
		echo(&e->definition, ballot.choice, &marks);
		warn_of_withdrawn(cli, e, &marks);
	}
	return cast(cli, e, &ballot);
}

static int run_vote(struct cli *cli)
{
	if ((cli->word_count > 1) + cli_flag(cli, "none") +
		    cli_flag(cli, "abstain") >
	    1)
		return cli_fail_code(cli, ERR_USAGE,
				     "give options, --none or --abstain, but "
				     "only one of them");
	return election_run(cli, vote);
}

static int cmd_ELECTION_VOTE(struct cli *cli)
{
	return choice_input_run(cli, run_vote);
}

#define OPTION_ID                                                              \
	{                                                                      \
		"id", "ID", false,                                             \
			"Sign only if the proposal has this id (default: the " \
			"id of the election shown)"                            \
	}
#define OPTION_DEFINITION                                                      \
	{                                                                      \
		"definition", "FILE", false,                                   \
			"Read the election from the saved output of "          \
			"\"proposal show NUMBER -o json\", to sign offline; "  \
			"if it is hidden, save it with --voter"                \
	}

static const struct cli_option VOTE_OPTIONS[] = {
	OPTION_AS,
	{"none", NULL, false,
	 "Vote for none of the options, which opposes the election"},
	{"abstain", NULL, false, "Cast a blank ballot"},
	{"reason", "TEXT", false, "Public reason for the vote, at most 1 KiB"},
	OPTION_ONLY,
	OPTION_ID,
	OPTION_DEFINITION,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END,
};

const struct cli_command COMMAND_ELECTION_VOTE = {
	.words = "election vote",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1 + COUNT_OPTIONS_MAX,
	.arguments = "NUMBER [OPTION[=VALUE]…]",
	.doc = "Choose, rank or score the options of an election",
	.details =
		"An OPTION is a label or a number. List the options that you "
		"choose, or rank them with the best first. Under Schulze, A+B "
		"ranks two options equally. For scores and points, write "
		"OPTION=VALUE. With \"-\", standard input has one OPTION on "
		"each line, or --none or --abstain. Marking options also "
		"accepts the election. A "
		"later ballot replaces the earlier one. Ballots are public, "
		"unless "
		"the election is sealed or secret; see \"vote\".",
	.options = VOTE_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_ELECTION_VOTE,
};

static int consent(struct cli *cli, struct fetched_election *e)
{
	const struct payload payload = {
		.kind = PAYLOAD_CONSENT,
		.consent = {.proposal = e->proposal.number,
			    .id = e->proposal.id,
			    .accept = !cli_flag(cli, "withdraw")},
	};
	const int failed =
		e->definition.office
			? present(cli, e)
			: cli_fail_code(cli, ERR_USAGE,
					"this election fills no office, so it "
					"needs no consent");

	return failed ? failed : cli_transact_show(cli, &payload);
}

static int cmd_ELECTION_CONSENT(struct cli *cli)
{
	return election_run(cli, consent);
}

static const struct cli_option CONSENT_OPTIONS[] = {
	OPTION_AS,
	{"withdraw", NULL, false, "Decline, or withdraw an earlier consent"},
	OPTION_ID,
	OPTION_DEFINITION,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END,
};

const struct cli_command COMMAND_ELECTION_CONSENT = {
	.words = "election consent",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Accept or decline your candidacy for an office",
	.details = "A candidate who has not consented when voting ends is left "
		   "out of the count.",
	.options = CONSENT_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_ELECTION_CONSENT,
};
