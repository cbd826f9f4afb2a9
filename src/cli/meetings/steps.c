/* The commands that sign a step of an existing meeting. */
#include "cli/meetings/meetings.h"

#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "cli/signing/verified_proposal.h"

/* The result of a call names only its first item. */
static uint64_t called_number(struct cli *cli, const json_t *result)
{
	const uint64_t first = json_get_number(result, "proposal");
	json_auto_t *item =
		first == 0 ? NULL
			   : rules_lookup(cli, "proposal.get",
					  cli_params_number("proposal", first));

	return json_get_number(item, "meeting");
}

static bool can_present(struct cli *cli)
{
	return cli->format == FORMAT_TABLE && !cli_signs_offline(cli);
}

static void present(struct cli *cli, uint64_t number)
{
	if (number == 0 || !can_present(cli))
		return;

	json_t *meeting = rules_lookup(cli, "meeting.get",
				       cli_params_number("meeting", number));

	if (meeting)
		cli_emit(cli, meeting, meeting_show);
}

static void print_privacy(const json_t *proposal)
{
	const char *privacy = json_get_text(proposal, "privacy");

	fprintf(stderr, "  ballots: %s\n", *privacy ? privacy : "public");
}

/* A harmless title must not hide an item's actions from those who approve. */
int meeting_present_plan(struct cli *cli, uint32_t number)
{
	json_auto_t *meeting = NULL;
	struct assets assets = {0};
	struct hash genesis;
	uint64_t now_ms = 0;
	int failed = cli_network(cli, &genesis, &now_ms);

	if (!failed)
		failed = cli_call(cli, "meeting.get",
				  cli_params_number("meeting", number),
				  &meeting);
	if (!failed)
		failed = cli_emit(cli, json_incref(meeting), meeting_show);

	const json_t *agenda = json_object_get(meeting, "agenda");

	for (size_t i = 0; !failed && i < json_array_size(agenda); i++) {
		const json_t *row = json_array_get(agenda, i);
		struct verified_proposal item;

		verified_proposal_init(
			&item, (uint32_t)json_get_number(row, "proposal"));
		failed = verified_proposal_fetch(&item, cli, &genesis);
		if (!failed)
			failed = verified_proposal_present(&item, cli, &assets,
							   NULL);
		if (!failed)
			print_privacy(item.shown);
		verified_proposal_fini(&item);
	}
	assets_fini(&assets);
	return failed;
}

int meeting_send(struct cli *cli, struct payload_meeting step)
{
	struct err_text text = {""};
	json_t *result = NULL;

	if (step.step != MEETING_CALL &&
	    cli_word_ordinal(cli, 0, "meetings", &step.meeting, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);

	bool postpones = false;
	int failed = step.step == MEETING_CANCEL && !cli_signs_offline(cli)
			     ? postpone_check_cancellation(cli, step.meeting,
							   &postpones)
			     : CLI_EXIT_OK;

	if (failed || postpones)
		return failed ? failed : postpone_elections(cli, step.meeting);

	const struct payload payload = {.kind = PAYLOAD_MEETING,
					.meeting = step};
	json_auto_t *still_open =
		cli_signs_offline(cli) ? NULL : outlook_confirm(cli, &step);

	if (!cli_signs_offline(cli))
		failed = forecast_check(cli, &step);

	if (!failed && step.step == MEETING_CALL && can_present(cli))
		forecast_show_call(cli, &step);
	if (!failed && step.step == MEETING_APPROVE && can_present(cli))
		failed = meeting_present_plan(cli, step.meeting);
	if (!failed)
		failed = cli_transact(cli, &payload, &result);
	if (failed || !result)
		return failed;

	const uint64_t number =
		step.meeting ? step.meeting : called_number(cli, result);

	json_put(result, "meeting", number ? json_count(number) : json_null());
	if (still_open &&
	    (cli->format == FORMAT_JSON || cli->format == FORMAT_NDJSON))
		json_put(result, "still_open", json_incref(still_open));
	if (cli->finalized)
		present(cli, number);
	return cli_emit(cli, result, cli_show_sent);
}

static int send_step(struct cli *cli, enum meeting_step kind)
{
	struct payload_meeting step = {.step = kind};
	struct err_text text = {""};
	int failed = CLI_EXIT_OK;

	if (kind == MEETING_CHAIR)
		failed = id_recipient(cli, cli->words[1], &step.chair);
	else if (cli->word_count > 1 &&
		 cli_word_ordinal(cli, 1, "proposals", &step.proposal, &text))
		failed = cli_fail_code(cli, ERR_USAGE, text.text);
	return failed ? failed : meeting_send(cli, step);
}

static const struct cli_field STEP_OUTPUT[] = {
	OUT_FROM("still_open", "meeting.outlook:items"),
	OUT("postponed_to", ID),
	OUT_GROUP("", TX_OUTPUT),
	OUT_END,
};

/* Define the command of a step, which takes `count` arguments. */
#define STEP_COMMAND(step, count, ...)                                         \
	static int cmd_##step(struct cli *cli)                                 \
	{                                                                      \
		return send_step(cli, step);                                   \
	}                                                                      \
	const struct cli_command COMMAND_##step = {                            \
		.group = CLI_GROUP_GOVERNANCE,                                 \
		.arguments_min = (count),                                      \
		.arguments_max = (count),                                      \
		.options = CLI_SIGN_OPTIONS,                                   \
		.output = STEP_OUTPUT,                                         \
		.run = cmd_##step,                                             \
		__VA_ARGS__}

STEP_COMMAND(MEETING_APPROVE, 1, .words = "meeting approve",
	     .arguments = "MEETING",
	     .doc = "Approve a planned meeting as a convener",
	     .details = "The last approval that is needed gives notice to the "
			"members.");

STEP_COMMAND(
	MEETING_CANCEL, 1, .words = "meeting cancel", .arguments = "MEETING",
	.doc = "Cancel a meeting before it starts",
	.details = "The author can cancel a planned meeting. After the notice, "
		   "as many conveners must agree as for the call. An election "
		   "with candidates cannot be cancelled, so the command "
		   "postpones it to the last permitted day. If several "
		   "conveners must agree, it refuses instead; use \"meeting "
		   "postpone --only-elections\". If no permitted date remains, "
		   "the election opens on the old date.");

STEP_COMMAND(MEETING_CHAIR, 2, .words = "meeting chair",
	     .arguments = "MEETING MEMBER",
	     .doc = "Choose another chair as a convener",
	     .details = "As many conveners must choose the same member as must "
			"approve a call.");

STEP_COMMAND(MEETING_OPEN, 2, .words = "meeting open",
	     .arguments = "MEETING PROPOSAL",
	     .doc = "Open voting on an item as the chair",
	     .details = "This ends an election's nominations. Until then, "
			"members can run \"office stand\".");

STEP_COMMAND(
	MEETING_CLOSE, 2, .words = "meeting close",
	.arguments = "MEETING PROPOSAL",
	.doc = "Start an item's countdown as the chair",
	.details =
		"The countdown usually lasts 60 seconds, and each new voter "
		"restarts it. An outage does not count. If an election needs a "
		"run-off, the run-off joins the agenda automatically.");

STEP_COMMAND(MEETING_WITHDRAW, 2, .words = "meeting withdraw",
	     .arguments = "MEETING PROPOSAL",
	     .doc = "Withdraw a resolution as the chair, before it opens",
	     .details =
		     "The minutes keep its text. An election of an office, or "
		     "an item with actions other than text, cannot be "
		     "withdrawn.");

STEP_COMMAND(
	MEETING_DEMAND, 1, .words = "meeting demand", .arguments = "MEETING",
	.doc = "Demand a full ballot on a meeting's items",
	.details = "Once a tenth of the members, or 20, have done so, a poorly "
		   "attended item continues for its default period.");

STEP_COMMAND(MEETING_END, 1, .words = "meeting end", .arguments = "MEETING",
	     .doc = "End a meeting early as the chair",
	     .details =
		     "Items that the chair has not opened then open for their "
		     "default period; the command lists them. If the quorum "
		     "is missing, first open and close each item, so that a "
		     "second meeting can repeat it.");
