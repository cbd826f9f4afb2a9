/* The commands that write items: `meeting call` and `meeting add`. */
#include "cli/meetings/meetings.h"

#include "cli/core/date.h"
#include "cli/core/options.h"
#include "cli/offices/offices.h"
#include "cli/signing/privacy.h"
#include "cli/signing/losses.h"
#include "cli/signing/repeats.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "cli/signing/verified_proposal.h"
#include "governance/meetings/outlook.h"

#include <string.h>
#include <strings.h>

#define DEFAULT_WINDOW_MS (4 * MS_HOUR)

static bool is_option(const struct cli_given *given, const char *name)
{
	return strcmp(given->name, name) == 0;
}

static int copy_draft(struct cli *cli, struct payload_submit *item,
		      struct item_source *source, uint32_t number)
{
	struct verified_proposal *draft = &source->draft;
	struct hash genesis;
	uint64_t now_ms = 0;

	draft->number = number;

	int failed = cli_network(cli, &genesis, &now_ms);

	if (!failed)
		failed = verified_proposal_fetch(draft, cli, &genesis);
	if (failed)
		return failed;
	*item = (struct payload_submit){
		.type = proposal_type_from_name(
			json_get_text(draft->shown, "type")),
		.title = cli_bytes(json_get_text(draft->shown, "title")),
		.description =
			cli_bytes(json_get_text(draft->shown, "description")),
		.actions = draft->actions,
		.privacy = privacy_of(draft->shown),
	};
	source->has_privacy = true;
	return CLI_EXIT_OK;
}

static int add_item(struct cli *cli, struct agenda *a,
		    const struct cli_given *given)
{
	if (a->count == MEETING_AGENDA_MAX)
		return cli_fail_code(cli, ERR_USAGE,
				     "an agenda has at most 32 items");

	struct payload_submit *item = &a->items[a->count];
	struct item_source *source = &a->sources[a->count++];

	verified_proposal_init(&source->draft, 0);
	if (is_option(given, "copy"))
		return copy_draft(cli, item, source, (uint32_t)given->number);
	item->type = TYPE_STANDARD;
	item->title = cli_bytes(given->value);
	if (is_option(given, "elect"))
		source->request.office = given->value;
	return CLI_EXIT_OK;
}

int agenda_copy_item(struct cli *cli, struct agenda *a, uint32_t number,
		     const struct option_set *dropped)
{
	const struct cli_given copy = {.name = "copy", .number = number};
	struct err_text text = {""};
	const int failed = add_item(cli, a, &copy);

	if (failed)
		return failed;

	struct payload_submit *item = &a->items[a->count - 1];
	struct item_source *source = &a->sources[a->count - 1];
	const enum err err =
		election_drop_candidates(&item->actions, &source->action,
					 &source->draft.arena, dropped, &text);

	return err ? cli_fail_code(cli, err, text.text) : CLI_EXIT_OK;
}

void agenda_fini(struct agenda *a)
{
	for (uint32_t i = 0; i < a->count; i++)
		verified_proposal_fini(&a->sources[i].draft);
}

static int choose_seats(struct cli *cli, struct agenda *a, const char *word)
{
	struct election_request *request =
		a->count > 0 ? &a->sources[a->count - 1].request : NULL;

	if (!request || !request->office)
		return cli_fail_code(cli, ERR_USAGE,
				     "--seats must follow --elect");
	if (strcasecmp(word, "all") != 0 && strcasecmp(word, "due") != 0)
		return cli_fail_code(cli, ERR_USAGE,
				     "--seats must be all or due");
	request->seats = strcasecmp(word, "all") == 0 ? SEATS_ALL : SEATS_DUE;
	return CLI_EXIT_OK;
}

static int complete_item(struct cli *cli, struct payload_submit *item,
			 struct item_source *source, uint64_t starts_ms)
{
	int failed = CLI_EXIT_OK;

	source->request.starts_ms = starts_ms;
	if (source->request.office)
		failed = office_plan_election(cli, item, &source->action,
					      &source->draft.arena,
					      &source->request);
	return failed ? failed
		      : privacy_complete(cli, item, source->has_privacy);
}

static int refine_item(struct cli *cli, struct agenda *a,
		       const struct cli_given *given)
{
	struct err_text text = {""};

	if (a->count == 0)
		return cli_fail_code(cli, ERR_USAGE,
				     "--description and --privacy must follow "
				     "the item that they apply to");

	struct payload_submit *item = &a->items[a->count - 1];

	if (is_option(given, "description"))
		item->description = cli_bytes(given->value);
	else if (privacy_parse(&item->privacy, given->value, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	else
		a->sources[a->count - 1].has_privacy = true;
	return CLI_EXIT_OK;
}

static int read_agenda(struct cli *cli, struct agenda *a, uint64_t starts_ms)
{
	int failed = CLI_EXIT_OK;

	for (int i = 0; !failed && i < cli->given_count; i++) {
		const struct cli_given *given = &cli->given[i];

		if (is_option(given, "motion") || is_option(given, "elect") ||
		    is_option(given, "copy"))
			failed = add_item(cli, a, given);
		else if (is_option(given, "description") ||
			 is_option(given, "privacy"))
			failed = refine_item(cli, a, given);
		else if (is_option(given, "seats"))
			failed = choose_seats(cli, a, given->value);
	}
	for (uint32_t i = 0; !failed && i < a->count; i++)
		failed = complete_item(cli, &a->items[i], &a->sources[i],
				       starts_ms);
	return failed;
}

static int send_items(struct cli *cli, struct payload_meeting step)
{
	struct agenda a = {.count = 0};
	int failed = read_agenda(cli, &a, step.starts_ms);

	if (!failed && step.step == MEETING_MOTION && a.count != 1)
		failed =
			cli_fail_code(cli, ERR_USAGE,
				      "give one item, with --motion or --copy");
	if (!failed && a.count == 0)
		failed = cli_fail_code(cli, ERR_USAGE,
				       "the agenda is empty; give --motion, "
				       "--elect or --copy");
	step.items = a.items;
	step.item_count = a.count;
	if (!failed)
		failed = meeting_send(cli, step);
	agenda_fini(&a);
	return failed;
}

enum err agenda_read_window(struct cli *cli, struct payload_meeting *step,
			    uint64_t default_ms, struct err_text *text)
{
	const char *from = cli_option(cli, "from");
	uint64_t day_end_ms = 0;

	step->starts_ms = cli_value(cli, "from", 0);
	if (date_parse(&day_end_ms, from, DATE_DAY_END, text))
		return ERR_USAGE;
	if (day_end_ms != step->starts_ms)
		return err_set(text, ERR_USAGE,
			       "--from needs a time of day, such as "
			       "\"2027-03-12 19:00\"");
	step->ends_ms = cli_value(cli, "until", step->starts_ms + default_ms);
	if (step->ends_ms <= step->starts_ms ||
	    step->ends_ms - step->starts_ms > MEETING_WINDOW_MAX_MS)
		return err_set(text, ERR_USAGE,
			       "--until must be within 12 hours after --from");
	return ERR_OK;
}

static int cmd_MEETING_CALL(struct cli *cli)
{
	struct payload_meeting step = {
		.step = MEETING_CALL,
		.title = cli_bytes(cli_option(cli, "title")),
		.place = cli_bytes(cli_option(cli, "place")),
	};
	const char *chair = cli_option(cli, "chair");
	const char *signer = cli_option(cli, "as");
	struct err_text text = {""};

	if (!signer || step.title.size == 0 || !cli_option(cli, "from"))
		return cli_fail_code(cli, ERR_USAGE,
				     "--as, --title and --from are required");
	if (agenda_read_window(cli, &step, DEFAULT_WINDOW_MS, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);

	const int failed = chair ? id_recipient(cli, chair, &step.chair)
				 : cli_public_key(cli, signer, &step.chair);

	return failed ? failed : send_items(cli, step);
}

#define OPTIONS_ITEM(many)                                                     \
	{"motion", "TITLE", many, "Add a motion without actions"},             \
		{"copy",       "NUMBER",                                       \
		 many,	       "Add a copy of a draft or another proposal",    \
		 VALUE_SERIAL, 1,                                              \
		 UINT32_MAX},                                                  \
		{"description", "TEXT", many,                                  \
		 "Description of the preceding item"},                         \
	{                                                                      \
		"privacy", "MODE", many,                                       \
			"Ballots of the preceding item: public, sealed or "    \
			"secret (default: as for a proposal)"                  \
	}

static const struct cli_option CALL_OPTIONS[] = {
	OPTION_AS,
	{"title", "TEXT", false, "Title of the meeting (required)"},
	{"place", "TEXT", false, "Place of the meeting"},
	{"from", "DATE", false,
	 "Start in local time, such as \"12 March 2027 19:00\" (required)",
	 VALUE_START_DATE, 1},
	{"until", "DATE", false,
	 "Latest end, at most 12 hours later (default: 4 hours later)",
	 VALUE_END_DATE, 1},
	{"chair", "MEMBER", false,
	 "Member who opens and closes the items (default: the signer)"},
	{"elect", "OFFICE", true, "Add the election of an office"},
	{"seats", "WHICH", true,
	 "Seats of the preceding election: all, for new terms, or due, for "
	 "those that are vacant or due when it opens (default: due, or all if "
	 "none is due at the start)"},
	OPTIONS_ITEM(true),
	OPTION_PAY_AGAIN,
	OPTION_ACCEPT_LOSS,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_MEETING_CALL = {
	.words = "meeting call",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "Call a meeting with its agenda, as a convener",
	.details = "The items keep the order of their options. For a payment, "
		   "a change of rules or a poll, save a draft and give --copy. "
		   "The conveners are the holders of the offices with "
		   "convenes=yes, or else the registrars. Enough of them must "
		   "approve at least meeting.notice_ms before the start. The "
		   "command first prints each item's expected quorum, and the "
		   "members who cannot vote on it; add --dry-run to see only "
		   "that. Needs "
		   "one vote per member.",
	.options = CALL_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEETING_CALL,
};

static int cmd_MEETING_ADD(struct cli *cli)
{
	return send_items(cli,
			  (struct payload_meeting){.step = MEETING_MOTION});
}

static const struct cli_option ADD_OPTIONS[] = {OPTION_AS, OPTIONS_ITEM(false),
						OPTION_VALID, OPTION_NONCE,
						OPTIONS_END};

const struct cli_command COMMAND_MEETING_ADD = {
	.words = "meeting add",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "MEETING",
	.doc = "Add a motion from the floor as the chair",
	.details = "It can neither execute actions nor fill an office. Its "
		   "result is advisory unless more than half of the members "
		   "cast their own ballots.",
	.options = ADD_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEETING_ADD,
};

static int read_amendment(struct cli *cli, struct payload_submit *item,
			  struct item_source *sources, uint32_t number)
{
	const char *title = cli_option(cli, "title");
	const char *description = cli_option(cli, "description");
	const char *wording = cli_option(cli, "text");
	const uint32_t copied = (uint32_t)cli_value(cli, "copy", 0);
	int failed = copy_draft(cli, item, &sources[0], number);

	if (failed)
		return failed;

	const struct payload_submit original = *item;

	/* The new item would have another text hash, and so not be hidden. */
	if (copied == 0 && json_get_flag(sources[0].draft.shown, "text_hidden"))
		return cli_fail_code(
			cli, ERR_USAGE,
			"the operator has hidden this item's text, so no part "
			"of it is copied; write a draft, and give --copy");
	if (copied > 0)
		failed = copy_draft(cli, item, &sources[1], copied);
	item->type = original.type;
	item->privacy = original.privacy;
	if (title)
		item->title = cli_bytes(title);
	if (description)
		item->description = cli_bytes(description);
	if (failed || !wording)
		return failed;
	if (item->actions.count != 1 ||
	    item->actions.list[0].kind != ACTION_TEXT)
		return cli_fail_code(
			cli, ERR_USAGE,
			"--text needs an item with exactly one "
			"text action; give --description or --copy");
	sources[1].action =
		(struct action){ACTION_TEXT, .text = {cli_bytes(wording)}};
	item->actions.list = &sources[1].action;
	return CLI_EXIT_OK;
}

static int cmd_MEETING_AMEND(struct cli *cli)
{
	struct payload_submit item;
	struct payload_meeting step = {
		.step = MEETING_AMEND, .items = &item, .item_count = 1};
	struct item_source sources[2]; /* the original and the copied draft */
	struct err_text text = {""};

	if (cli_word_ordinal(cli, 1, "proposals", &step.proposal, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	if (!cli_option(cli, "title") && !cli_option(cli, "description") &&
	    !cli_option(cli, "text") && !cli_option(cli, "copy"))
		return cli_fail_code(
			cli, ERR_USAGE,
			"give --title, --description, --text or --copy");
	verified_proposal_init(&sources[0].draft, 0);
	verified_proposal_init(&sources[1].draft, 0);

	int failed = read_amendment(cli, &item, sources, step.proposal);

	if (!failed)
		failed = meeting_send(cli, step);
	verified_proposal_fini(&sources[0].draft);
	verified_proposal_fini(&sources[1].draft);
	return failed;
}

static const struct cli_option AMEND_OPTIONS[] = {
	OPTION_AS,
	{"title", "TEXT", false, "New title (default: unchanged)"},
	{"description", "TEXT", false, "New description (default: unchanged)"},
	{"text", "TEXT", false,
	 "New wording of its text action (default: unchanged)"},
	{"copy", "NUMBER", false,
	 "Take the title, description and actions from a draft", VALUE_SERIAL,
	 1, UINT32_MAX},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_MEETING_AMEND = {
	.words = "meeting amend",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "MEETING PROPOSAL",
	.doc = "Replace the text of an unopened resolution as the chair",
	.details = "The new text is a new item with the same type and privacy, "
		   "and the minutes keep both texts. If it passes, it waits "
		   "three days for an appeal. Needs "
		   "member protection.",
	.options = AMEND_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEETING_AMEND,
};
