/* The commands `meeting list`, `meeting show` and `meeting minutes`. */
#include "cli/meetings/meetings.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/elections/fetch.h"
#include "cli/governance/review.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* ---- Lists ---- */

static void show_meetings(struct cli *cli, const json_t *rows)
{
	static const struct column COLUMNS[] = {
		{"#", "meeting", CELL_NUMBER, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"STARTS", "starts_ms", CELL_UNIT, NULL},
		{"TITLE", "title", CELL_TEXT, NULL},
	};

	SHOW_ROWS_OF(cli, "meeting", rows, COLUMNS);
}

static int cmd_MEETING_LIST(struct cli *cli)
{
	return cli_list(cli, "meeting.list", json_object(), "meetings",
			show_meetings);
}

const struct cli_command COMMAND_MEETING_LIST = {
	.words = "meeting list",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "List meetings, newest first",
	.options = CLI_LIST_OPTIONS,
	.list = {RPC_MEETING_LIST, "meetings[]"},
	.run = cmd_MEETING_LIST,
};

/* ---- One meeting ---- */

static void show_amendment(const json_t *proposal)
{
	if (json_get_number(proposal, "amends") > 0)
		printf("amends    #%" PRIu64 ", which has the earlier text\n",
		       json_get_number(proposal, "amends"));
	if (json_get_number(proposal, "amended_in") > 0)
		printf("amended   in #%" PRIu64 "\n",
		       json_get_number(proposal, "amended_in"));
}

void meeting_show_item(const json_t *proposal)
{
	if (json_get_number(proposal, "meeting") == 0)
		return;
	printf("meeting   #%" PRIu64 "%s%s%s\n",
	       json_get_number(proposal, "meeting"),
	       json_get_flag(proposal, "from_floor") ? ", from the floor" : "",
	       json_get_flag(proposal, "closing")
		       ? "; each new voter restarts the countdown"
		       : "",
	       json_get_flag(proposal, "advisory")
		       ? "; the result is advisory, because too few members "
			 "attended"
		       : "");
	if (json_get_flag(proposal, "from_floor") &&
	    json_get_flag(proposal, "closing") &&
	    json_get_number(proposal, "continuation_ms") == 0)
		puts("          advisory unless more than half of the members "
		     "vote themselves");
	show_amendment(proposal);
}

static const char *state_cell(struct cli *cli, const json_t *item)
{
	static char text[64];
	const char *state = json_get_text(item, "state");

	(void)cli;
	if (json_get_flag(item, "awaits_chair"))
		state = "waits for the chair";
	if (review_shows_waiting(item))
		state = "queued, waits for appeals";
	if (json_get_flag(item, "closing"))
		state = "closing";
	if (json_get_flag(item, "withdrawn"))
		state = json_get_number(item, "amended_in") > 0 ? "amended"
								: "withdrawn";
	(void)snprintf(text, sizeof(text), "%s%s%s", state,
		       json_get_flag(item, "advisory") ? ", advisory" : "",
		       json_get_flag(item, "from_floor") ? " (from the floor)"
							 : "");
	return text;
}

static void show_approval(struct cli *cli, const json_t *position)
{
	if (json_get_flag(position, "approves"))
		printf("approved  by %s\n",
		       show_account(cli, json_get_text(position, "account")));
}

static void show_requests(struct cli *cli, const json_t *position)
{
	const char *name =
		show_account(cli, json_get_text(position, "account"));
	const char *chair = json_get_text(position, "chair");

	if (json_get_flag(position, "cancels"))
		printf("request   to postpone or cancel, by %s\n", name);
	if (*chair)
		printf("new chair %s, chosen by %s\n", show_account(cli, chair),
		       name);
}

static void show_repetitions(const json_t *terms)
{
	for (size_t i = 0; i < json_array_size(terms); i++) {
		const json_t *row = json_array_get(terms, i);

		if (json_get_number(row, "repeats") > 0)
			printf("repeated  #%" PRIu64
			       " missed its quorum, so #%" PRIu64
			       " needs none and cannot be amended\n",
			       json_get_number(row, "repeats"),
			       json_get_number(row, "proposal"));
	}
}

static void show_notice(struct cli *cli, const json_t *m)
{
	const json_t *positions = json_object_get(m, "positions");
	const size_t demands = json_array_size(json_object_get(m, "demands"));

	for (size_t i = 0; i < json_array_size(positions); i++)
		show_approval(cli, json_array_get(positions, i));
	for (size_t i = 0; i < json_array_size(positions); i++)
		show_requests(cli, json_array_get(positions, i));
	if (json_get_number(m, "announced_ms") > 0)
		printf("notice    %s\n",
		       show_time(json_get_number(m, "announced_ms")));
	if (strcmp(json_get_text(m, "state"), "planned") == 0)
		printf("notice    needs the approval of %s by %s\n",
		       show_some(json_get_number(m, "conveners_needed"),
				 "convener"),
		       show_time(json_get_number(
			       m, json_object_get(m, "replace_by_ms")
					  ? "replace_by_ms"
					  : "approve_by_ms")));
	if (json_get_number(m, "postponed_from") > 0)
		printf("replaces  meeting #%" PRIu64 "\n",
		       json_get_number(m, "postponed_from"));
	if (json_get_number(m, "postponed_to") > 0)
		printf("new date  in meeting #%" PRIu64 "%s\n",
		       json_get_number(m, "postponed_to"),
		       json_get_flag(m, "postponed") ? ""
						     : ", not yet approved");
	if (json_get_flag(m, "elections_remain"))
		printf("elections keep the old date until a new notice is "
		       "approved; conveners run `meeting postpone %" PRIu64
		       "`\n",
		       json_get_number(m, "meeting"));
	show_repetitions(json_object_get(m, "terms"));
	if (json_get_flag(m, "full_ballot"))
		puts("demands   full ballot: poorly attended items continue "
		     "for their default period");
	else if (demands > 0)
		printf("demands   %zu of %" PRIu64 " for a full ballot\n",
		       demands, json_get_number(m, "demands_needed"));
}

void meeting_show(struct cli *cli, const json_t *meeting)
{
	static const struct column COLUMNS[] = {
		{"PROPOSAL", "proposal", CELL_NUMBER, NULL},
		{"STATE", "state", CELL_TEXT, state_cell},
		{"TURNOUT", "turnout_ppm", CELL_UNIT, NULL},
		{"TITLE", "title", CELL_TEXT, NULL},
	};

	printf("meeting #%" PRIu64 " \"%s\"   %s\n",
	       json_get_number(meeting, "meeting"),
	       json_get_text(meeting, "title"),
	       json_get_text(meeting, "state"));
	printf("time      %s to %s\n",
	       show_time(json_get_number(meeting, "starts_ms")),
	       show_time(json_get_number(meeting, "ends_ms")));
	if (json_get_number(meeting, "ended_ms") > 0)
		printf("%-9s %s\n", json_get_text(meeting, "state"),
		       show_time(json_get_number(meeting, "ended_ms")));
	if (*json_get_text(meeting, "place"))
		printf("place     %s\n", json_get_text(meeting, "place"));
	printf("chair     %s\n",
	       show_account(cli, json_get_text(meeting, "chair")));
	show_notice(cli, meeting);
	voters_explain_proxies(cli, meeting);
	putchar('\n');
	SHOW_ROWS_OF(cli, "proposal", json_object_get(meeting, "agenda"),
		     COLUMNS);
	forecast_show_agenda(cli, meeting);
}

static int cmd_MEETING_SHOW(struct cli *cli)
{
	return cli_show_numbered(cli, "meeting.get", "meeting", meeting_show);
}

const struct cli_command COMMAND_MEETING_SHOW = {
	.words = "meeting show",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "MEETING",
	.doc = "Show a meeting and the state of its items",
	.output = OUTPUT_OF("meeting.get"),
	.run = cmd_MEETING_SHOW,
};

/* ---- Minutes ---- */

/* Run `election show` or `proposal show`, with all their checks. */
static int print_item(struct cli *cli, const json_t *item)
{
	const char *argument = cli->words[0];
	char number[24];

	(void)snprintf(number, sizeof(number), "%" PRIu64,
		       json_get_number(item, "proposal"));
	cli->words[0] = number;
	cli->command = json_object_get(item, "election") ? CLI_ELECTION_SHOW
							 : CLI_PROPOSAL_SHOW;
	putchar('\n');

	const int failed = cli_command(cli->command)->run(cli);

	cli->command = CLI_MEETING_MINUTES;
	cli->words[0] = argument;
	return failed;
}

static int complete_item(struct cli *cli, json_t *item)
{
	const uint32_t number = (uint32_t)json_get_number(item, "proposal");
	struct fetched_election e = {.proposal.number = number};
	json_auto_t *proposal = NULL;
	int failed = cli_call(cli, "proposal.get",
			      cli_params_number("proposal", number), &proposal);

	json_object_clear(item);
	json_object_update(item, proposal);
	if (!failed && json_object_get(item, "election"))
		failed = election_fetch_state(cli, &e);
	if (e.state)
		json_put(item, "count", e.state);
	return failed;
}

static int cmd_MEETING_MINUTES(struct cli *cli)
{
	const bool is_text = cli->format == FORMAT_TABLE;
	struct err_text text = {""};
	json_auto_t *meeting = NULL;
	uint32_t number = 0;

	if (cli_word_ordinal(cli, 0, "meetings", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);

	int failed = cli_call(cli, "meeting.get",
			      cli_params_number("meeting", number), &meeting);
	const json_t *agenda = json_object_get(meeting, "agenda");

	if (!failed && is_text)
		failed = voters_add_later_name(cli, meeting, "chair");
	if (!failed && is_text)
		failed = cli_emit(cli, json_incref(meeting), meeting_show);
	for (size_t i = 0; !failed && i < json_array_size(agenda); i++)
		failed =
			is_text ? print_item(cli, json_array_get(agenda, i))
				: complete_item(cli, json_array_get(agenda, i));
	if (!failed && is_text)
		failed = voters_print(cli, agenda);
	return failed || is_text
		       ? failed
		       : cli_emit(cli, json_incref(meeting), meeting_show);
}

static const struct cli_field MINUTES_OUTPUT[] = {
	OUT_FROM("agenda.count", "election.get"),
	OUT_FROM("agenda", "proposal.get"),
	OUT_FROM("", "meeting.get"),
	OUT_END,
};

const struct cli_command COMMAND_MEETING_MINUTES = {
	.words = "meeting minutes",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "MEETING",
	.doc = "Print a meeting with the text and result of each item",
	.details =
		"Elections have each candidate's votes. The text ends with "
		"the members who voted, and their proxies. To keep the proof "
		"of an item's result, run \"tally --save-record\".",
	.output = MINUTES_OUTPUT,
	.run = cmd_MEETING_MINUTES,
};
