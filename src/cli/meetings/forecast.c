/* The expected quorum, voters and fate of a meeting's items, as text. */
#include "cli/meetings/meetings.h"

#include "base/arena.h"
#include "base/hex.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/obstacle.h"
#include "governance/proposals/actions.h"
#include "governance/proposals/proposal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void print_refused(FILE *out, struct cli *cli, const json_t *f)
{
	const json_t *refused = json_object_get(f, "refused");
	const uint64_t count = json_get_number(f, "on_probation") +
			       json_get_number(f, "new_keys");

	if (count == 0)
		return;
	fprintf(out,
		"  %s cannot vote, because the membership or the key is too "
		"new:",
		show_some(count, "member"));
	for (size_t i = 0; i < json_array_size(refused); i++) {
		const json_t *row = json_array_get(refused, i);
		const char *name = json_get_text(row, "name");

		fprintf(out, "%s %s", i > 0 ? "," : "",
			*name ? name
			      : show_account(cli,
					     json_get_text(row, "account")));
	}
	fputs(count > json_array_size(refused) ? " and others\n" : "\n", out);
}

static void print_awaited(FILE *out, const json_t *item)
{
	if (json_is_object(item))
		fprintf(out,
			"  warning: #%" PRIu64
			" on the same subject is still open until %s; a second "
			"meeting without a quorum can be called only after it "
			"has missed its quorum\n",
			json_get_number(item, "proposal"),
			show_time(json_get_number(item, "ends_ms")));
}

/* Continues a line that names the item. */
static void print_forecast(FILE *out, struct cli *cli, const json_t *f)
{
	const bool is_roll_vote =
		strcmp(json_get_text(f, "vote_kind"), "roll") == 0;
	const uint64_t required = json_get_number(f, "quorum_required");
	const uint64_t waiting = json_get_number(f, "without_access");

	if (required > 0)
		fprintf(out, "quorum %s of ", show_count(required));
	else
		fputs("no quorum among ", out);
	fputs(show_some(json_get_number(f, "base"), "member"), out);
	if (is_roll_vote)
		fputs("; roll vote", out);
	if (json_get_flag(f, "all_seats"))
		fputs("; all seats, for new terms", out);
	if (json_get_number(f, "repeats") > 0)
		fprintf(out, "; repeats #%" PRIu64 ", without amendments",
			json_get_number(f, "repeats"));
	fputc('\n', out);
	if (waiting > 0)
		fprintf(out, "  %s without access %s\n",
			show_some(waiting, "member"),
			is_roll_vote ? "cannot vote"
				     : "must first accept a link");
	print_refused(out, cli, f);
	print_awaited(out, json_object_get(f, "awaits"));
	obstacle_print(out, "  warning: ", f);
	if (json_get_flag(f, "lacks_candidates"))
		fputs("  no candidate yet; it is cancelled unless somebody "
		      "stands\n",
		      out);
	if (json_get_flag(f, "provisional"))
		fputs("  a pending decision or register act can change this\n",
		      out);
}

static json_t *params_of(const struct payload_submit *item, uint64_t starts_ms)
{
	const size_t size = actions_size(&item->actions);
	uint8_t *layout = mem_alloc(size);
	char *digits = mem_alloc(2 * size + 1);
	char hash_digits[2 * HASH_BYTES + 1];
	struct hash text_hash;
	struct writer w;

	writer_init(&w, layout, size);
	actions_write(&w, &item->actions);
	hex_encode(digits, layout, size);
	proposal_text_hash(&text_hash, item->title, item->description);
	hex_encode(hash_digits, text_hash.b, HASH_BYTES);

	json_t *params =
		json_pack("{ssssssso}", "type", proposal_type_name(item->type),
			  "actions", digits, "text_hash", hash_digits,
			  "starts_ms", json_u64(starts_ms));

	free(digits);
	free(layout);
	return params;
}

void forecast_show_call(struct cli *cli, const struct payload_meeting *call)
{
	for (uint32_t i = 0; i < call->item_count; i++) {
		json_auto_t *f = rules_lookup(
			cli, "meeting.forecast",
			params_of(&call->items[i], call->starts_ms));

		if (!f)
			continue;
		fprintf(stderr, "forecast for item %" PRIu32 ": ", i + 1);
		print_forecast(stderr, cli, f);
	}
}

/* Takes ownership of `params`. */
static int check_item(struct cli *cli, json_t *params, size_t place)
{
	json_auto_t *f = rules_lookup(cli, "meeting.forecast", params);
	char subject[sizeof("item 18446744073709551615")];

	(void)snprintf(subject, sizeof(subject), "item %zu", place + 1);
	return obstacle_refuse(cli, f, subject);
}

/* The agenda of a postponement is fixed, and its old meeting may already be
 * cancelled, so its approval is never refused. */
static int check_approval(struct cli *cli, uint32_t number)
{
	json_auto_t *meeting = rules_lookup(
		cli, "meeting.get", cli_params_number("meeting", number));
	const json_t *agenda = json_object_get(meeting, "agenda");
	int failed = CLI_EXIT_OK;

	if (json_get_number(meeting, "postponed_from") > 0)
		return CLI_EXIT_OK;
	for (size_t i = 0; !failed && i < json_array_size(agenda); i++)
		failed = check_item(
			cli,
			cli_params_number(
				"proposal",
				json_get_number(json_array_get(agenda, i),
						"proposal")),
			i);
	return failed;
}

int forecast_check(struct cli *cli, const struct payload_meeting *step)
{
	int failed = CLI_EXIT_OK;

	if (step->step == MEETING_APPROVE)
		return check_approval(cli, step->meeting);
	for (uint32_t i = 0;
	     !failed && step->step == MEETING_CALL && i < step->item_count; i++)
		failed = check_item(
			cli, params_of(&step->items[i], step->starts_ms), i);
	return failed;
}

void forecast_show_agenda(struct cli *cli, const json_t *meeting)
{
	const json_t *agenda = json_object_get(meeting, "agenda");
	const char *heading = "\nforecast, without proof\n";

	for (size_t i = 0; i < json_array_size(agenda); i++) {
		const json_t *item = json_array_get(agenda, i);
		const uint64_t number = json_get_number(item, "proposal");

		if (!json_get_flag(item, "awaits_chair") &&
		    strcmp(json_get_text(item, "state"), "draft") != 0)
			continue;

		json_auto_t *f =
			rules_lookup(cli, "meeting.forecast",
				     cli_params_number("proposal", number));

		if (!f)
			continue;
		printf("%s#%" PRIu64 " ", heading, number);
		print_forecast(stdout, cli, f);
		heading = "";
	}
}

/* ---- The fate of the items ---- */

static bool has_fate(const json_t *item, const char *fate)
{
	return strcmp(json_get_text(item, "fate"), fate) == 0;
}

static void print_fate(const json_t *item)
{
	const uint64_t opens_ms = json_get_number(item, "opens_ms");
	const uint64_t ends_ms = json_get_number(item, "ends_ms");

	fprintf(stderr, "  #%" PRIu64 " \"%s\"",
		json_get_number(item, "proposal"),
		json_get_text(item, "title"));
	if (has_fate(item, "continues"))
		fprintf(stderr, " stays open until %s", show_time(ends_ms));
	else if (opens_ms > 0)
		fprintf(stderr, " opens %s and runs until %s",
			show_time(opens_ms), show_time(ends_ms));
	if (has_fate(item, "opens_with_candidate"))
		fputs(", but only if somebody stands first", stderr);
	if (has_fate(item, "opens_with_seat"))
		fputs(", but only if a seat is vacant or due by then", stderr);
	fputs(json_get_flag(item, "may_have_run_off")
		      ? "; a run-off can follow\n"
		      : "\n",
	      stderr);
}

void outlook_show(struct cli *cli, const json_t *outlook, const char *heading)
{
	const json_t *items = json_object_get(outlook, "items");

	for (size_t i = 0; i < json_array_size(items); i++) {
		if (has_fate(json_array_get(items, i), "cancelled"))
			continue;
		if (heading)
			cli_note(cli, "%s", heading);
		heading = NULL;
		print_fate(json_array_get(items, i));
	}
}

void outlook_show_limits(struct cli *cli, const json_t *outlook)
{
	const json_t *limits = json_object_get(outlook, "postponement");

	if (json_is_object(limits))
		cli_note(cli, "the new start can be from %s to %s",
			 show_time(json_get_number(limits, "earliest_ms")),
			 show_time(json_get_number(limits, "latest_ms")));
}

/* After a withdrawal, the chair still chooses the dates of the other items. */
static json_t *remaining_items(const json_t *outlook,
			       const struct payload_meeting *step)
{
	json_t *remaining = json_array();
	json_t *item = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(outlook, "items"), i, item) {
		if (has_fate(item, "cancelled") ||
		    json_get_number(item, "proposal") == step->proposal)
			continue;
		if (step->step == MEETING_WITHDRAW &&
		    !has_fate(item, "continues")) {
			json_put(item, "opens_ms", json_null());
			json_put(item, "ends_ms", json_null());
		}
		json_push(remaining, json_incref(item));
	}
	return remaining;
}

static void warn_of_lasting_request(struct cli *cli, uint32_t number)
{
	json_auto_t *meeting = rules_lookup(
		cli, "meeting.get", cli_params_number("meeting", number));
	const char *state = json_get_text(meeting, "state");

	if (strcmp(state, "planned") == 0 &&
	    json_get_number(meeting, "postponed_from") > 0)
		cli_note(
			cli,
			"without this notice, any election of meeting #%" PRIu64
			" keeps its old date; postpone that meeting again",
			json_get_number(meeting, "postponed_from"));
	if (json_get_number(meeting, "conveners_needed") < 2)
		return;
	if (strcmp(state, "planned") == 0)
		cli_note(cli,
			 "only its author cancels a plan alone; another "
			 "convener's request cannot be withdrawn, and still "
			 "counts after the notice");
	else if (strcmp(state, "announced") == 0)
		cli_note(cli, "your request cannot be withdrawn");
}

static void confirm_cancellation(struct cli *cli, const json_t *outlook,
				 uint32_t meeting)
{
	warn_of_lasting_request(cli, meeting);
	outlook_show(cli, outlook,
		     "warning: these elections can be neither cancelled nor "
		     "postponed:");
	if (!json_is_object(json_object_get(outlook, "postponement")))
		return;
	cli_note(cli,
		 "to keep the agenda for another date, run "
		 "`bcai-gov meeting postpone %u --from DATE` instead",
		 meeting);
	outlook_show_limits(cli, outlook);
}

static void confirm_end(struct cli *cli, const json_t *outlook)
{
	const json_t *missed = json_object_get(outlook, "missed_quorum");

	outlook_show(cli, outlook, "after the meeting, voting goes on:");
	if (json_array_size(json_object_get(outlook, "items")) > 0)
		cli_note(cli,
			 "to drop a resolution, first run `bcai-gov meeting "
			 "withdraw`; without a quorum, first open and close "
			 "each item, so that a second meeting can repeat it");
	for (size_t i = 0; i < json_array_size(missed); i++) {
		const json_t *item = json_array_get(missed, i);

		cli_note(cli,
			 "#%" PRIu64
			 " missed its quorum; a second meeting that "
			 "starts by %s needs none",
			 json_get_number(item, "proposal"),
			 show_time(json_get_number(item, "until_ms")));
	}
}

json_t *outlook_confirm(struct cli *cli, const struct payload_meeting *step)
{
	if (step->step != MEETING_CANCEL && step->step != MEETING_WITHDRAW &&
	    step->step != MEETING_END)
		return NULL;

	json_auto_t *outlook =
		rules_lookup(cli, "meeting.outlook",
			     cli_params_number("meeting", step->meeting));

	if (!outlook)
		return NULL;
	json_put(outlook, "items", remaining_items(outlook, step));
	if (step->step == MEETING_CANCEL)
		confirm_cancellation(cli, outlook, step->meeting);
	else if (step->step == MEETING_END)
		confirm_end(cli, outlook);
	else
		outlook_show(cli, outlook,
			     "these items remain, and open at the latest when "
			     "the meeting ends:");
	return json_incref(json_object_get(outlook, "items"));
}
