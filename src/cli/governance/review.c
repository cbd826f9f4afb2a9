#include "cli/governance/review.h"

#include "base/network_time.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/proposal.h"
#include "cli/signing/sign.h"
#include "governance/proposals/actions.h"

#include <inttypes.h>
#include <stdio.h>

bool review_shows_waiting(const json_t *o)
{
	return json_get_number(json_object_get(o, "review"), "waits_until_ms") >
	       0;
}

static void show_appeal(const json_t *review, const char *field,
			const char *kind)
{
	const uint64_t number = json_get_number(review, field);

	if (number > 0)
		printf("appeal    proposal #%" PRIu64 "%s%s\n", number, kind,
		       number == json_get_number(review, "cancelled_by")
			       ? " cancelled this result"
			       : "");
}

void review_show(const json_t *o)
{
	const json_t *review = json_object_get(o, "review");
	const uint64_t until_ms = json_get_number(review, "appeal_until_ms");
	const uint64_t canceller = json_get_number(review, "cancelled_by");
	const uint64_t appeal = json_get_number(review, "appeal");

	if (until_ms > 0 || json_get_number(review, "recent") > 0)
		printf("ballots   %s established, %s recent (from new members, "
		       "keys or links)\n",
		       show_count(json_get_number(review, "established")),
		       show_count(json_get_number(review, "recent")));
	if (review_shows_waiting(o))
		printf("passed    final on %s, unless an appeal succeeds\n",
		       show_time(json_get_number(review, "waits_until_ms")));
	if (review_shows_waiting(o) && appeal == 0 &&
	    until_ms > network_time_ms())
		printf("appeal    possible until %s: bcai-gov proposal appeal "
		       "%" PRIu64 "\n",
		       show_time(until_ms), json_get_number(o, "proposal"));
	show_appeal(review, "appeal", "");
	show_appeal(review,
		    canceller > 0 && canceller != appeal ? "cancelled_by"
							 : "general_appeal",
		    " (a general appeal)");
}

void review_show_needed(const json_t *tally)
{
	const uint64_t needed = json_get_number(
		json_object_get(tally, "approval"), "ballots_needed");
	const uint64_t cast = json_get_number(
		json_object_get(json_object_get(tally, "choices"), "for"),
		"voters");

	if (needed > 0)
		printf("appeal   own ballots for %s, needs %s to cancel the "
		       "result %s\n",
		       show_count(cast), show_count(needed),
		       show_mark(cast >= needed));
}

static int cmd_PROPOSAL_APPEAL(struct cli *cli)
{
	struct action appeal = {.kind = ACTION_APPEAL_RESULT};
	struct payload payload = {.kind = PAYLOAD_SUBMIT};
	struct err_text text = {""};
	char title[LIMIT_TITLE_BYTES];

	if (cli_word_ordinal(cli, 0, "proposals",
			     &appeal.appeal_result.proposal, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	(void)snprintf(title, sizeof(title),
		       "Cancel the result of proposal #%" PRIu32,
		       appeal.appeal_result.proposal);
	payload.submit.type = TYPE_STANDARD;
	payload.submit.title = cli_bytes(title);
	payload.submit.description = cli_bytes(cli_option(cli, "reason"));
	payload.submit.actions = (struct action_list){&appeal, 1};
	return proposal_send(cli, &payload);
}

static const struct cli_option APPEAL_OPTIONS[] = {
	OPTION_AS,
	{"reason", "TEXT", false,
	 "Reference to record permanently as the appeal's description, such as "
	 "\"my letter of 10 May\""},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_PROPOSAL_APPEAL = {
	.words = "proposal appeal",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Appeal against a waiting result",
	.details = "A resolution or an election of a named office waits for "
		   "three days if new members, keys or links have voted, or if "
		   "it was amended. A member who is not on probation can then "
		   "put it to a public vote of those members. The result is "
		   "cancelled if the appeal passes with more own ballots in "
		   "favour than half of the result's established ballots. A "
		   "result has at most one appeal, which cannot be cancelled.",
	.options = APPEAL_OPTIONS,
	.output = PROPOSED_OUTPUT,
	.run = cmd_PROPOSAL_APPEAL,
};
