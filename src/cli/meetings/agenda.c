/* The commands that write items: `meeting call` and `meeting add`. */
#include "cli/meetings/meetings.h"

#include "cli/core/date.h"
#include "cli/core/options.h"
#include "cli/offices/offices.h"
#include "cli/signing/privacy.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "cli/signing/verified_proposal.h"
#include "governance/meetings/meeting.h"

#include <string.h>

#define DEFAULT_WINDOW_MS (4 * MS_HOUR)

/* The memory that an item borrows. */
struct item_source {
	struct verified_proposal draft;
	struct action election;
	bool has_privacy;
};

struct agenda {
	struct payload_submit items[MEETING_AGENDA_MAX];
	struct item_source sources[MEETING_AGENDA_MAX];
	uint32_t count;
};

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
	return is_option(given, "elect")
		       ? office_plan_election(cli, item, &source->election,
					      &source->draft.arena,
					      given->value)
		       : CLI_EXIT_OK;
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

static int read_agenda(struct cli *cli, struct agenda *a)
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
	}
	for (uint32_t i = 0; !failed && i < a->count; i++)
		failed = privacy_complete(cli, &a->items[i],
					  a->sources[i].has_privacy);
	return failed;
}

static int send_items(struct cli *cli, struct payload_meeting step)
{
	struct agenda a = {.count = 0};
	int failed = read_agenda(cli, &a);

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
	for (uint32_t i = 0; i < a.count; i++)
		verified_proposal_fini(&a.sources[i].draft);
	return failed;
}

static enum err read_window(struct cli *cli, struct payload_meeting *step,
			    struct err_text *text)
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
	step->ends_ms =
		cli_value(cli, "until", step->starts_ms + DEFAULT_WINDOW_MS);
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
	if (read_window(cli, &step, &text))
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
	{"elect", "OFFICE", true,
	 "Add an election for the seats that are vacant or due"},
	OPTIONS_ITEM(true),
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
		   "approve at least meeting.notice_ms before the start. Needs "
		   "protocol version 11 and one vote per member.",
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
