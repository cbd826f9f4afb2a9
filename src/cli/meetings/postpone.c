/* The command `meeting postpone`, and the postponement that `meeting cancel`
 * makes of a surviving election. Both take whichever steps are left for their
 * signer, so they can be repeated after an interruption. SPEC meetings 7.2. */
#include "cli/meetings/meetings.h"

#include "base/assert.h"
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/losses.h"
#include "cli/signing/recipients.h"
#include "cli/signing/repeats.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "governance/elections/definition.h"
#include "governance/meetings/outlook.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct postponing {
	struct cli *cli;
	uint32_t number;
	bool is_cancellation; /* the command has no options for the new call */
	bool only_elections;
	struct public_key signer;
	json_t *meeting, *outlook;
	json_t *next; /* the new meeting, or NULL */
	json_t *sent; /* the result of the latest transaction, or NULL */
	struct payload_meeting call;
	struct agenda agenda;
};

static const char *option_of(const struct postponing *x, const char *name)
{
	return x->is_cancellation ? NULL : cli_option(x->cli, name);
}

static size_t item_count(const json_t *meeting)
{
	return json_array_size(json_object_get(meeting, "items"));
}

static bool is_in_state(const json_t *meeting, const char *state)
{
	return strcmp(json_get_text(meeting, "state"), state) == 0;
}

static bool has_position(const json_t *meeting, const json_t *account,
			 const char *step)
{
	const json_t *positions = json_object_get(meeting, "positions");

	for (size_t i = 0; i < json_array_size(positions); i++) {
		const json_t *row = json_array_get(positions, i);

		if (json_equal(json_object_get(row, "account"), account))
			return json_get_flag(row, step);
	}
	return false;
}

/* A convener repeats a step if that completes it, as it can after a colleague
 * has resigned. */
static bool needs_step(const struct postponing *x, const json_t *meeting,
		       const char *step)
{
	const json_t *conveners = json_object_get(meeting, "conveners");
	json_auto_t *key = json_key(&x->signer);
	uint64_t agreeing = 0;

	for (size_t i = 0; i < json_array_size(conveners); i++)
		agreeing += has_position(
			meeting,
			json_object_get(json_array_get(conveners, i),
					"account"),
			step);
	return !has_position(meeting, key, step) ||
	       agreeing >= json_get_number(meeting, "conveners_needed");
}

static int fetch(struct cli *cli, json_t **meeting, uint64_t number)
{
	json_decref(*meeting);
	*meeting = NULL;
	return cli_call(cli, "meeting.get",
			cli_params_number("meeting", number), meeting);
}

static int refresh(struct postponing *x)
{
	const int failed = fetch(x->cli, &x->meeting, x->number);
	const uint64_t next = json_get_number(x->meeting, "postponed_to");

	return failed || next == 0 ? failed : fetch(x->cli, &x->next, next);
}

/* The signer confirms once, with the first transaction. */
static int send_step(struct postponing *x, const struct payload *payload)
{
	json_t *result = NULL;
	const int failed = cli_transact(x->cli, payload, &result);

	if (failed || !result)
		return failed;
	json_decref(x->sent);
	x->sent = result;
	x->cli->yes = true;
	return refresh(x);
}

/* ---- The new call ---- */

static bool moves_candidates(const json_t *outlook, uint64_t proposal)
{
	const json_t *items = json_object_get(outlook, "items");

	for (size_t i = 0; i < json_array_size(items); i++)
		if (json_get_number(json_array_get(items, i), "proposal") ==
		    proposal)
			return json_get_flag(json_array_get(items, i),
					     "moves_candidates");
	return false;
}

static struct option_set find_consents(struct cli *cli, uint32_t election,
				       const char *consent)
{
	json_auto_t *found = rules_lookup(
		cli, "election.get", cli_params_number("proposal", election));
	const json_t *rows = json_object_get(found, "consents");
	struct option_set set = {0};

	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		const uint64_t option = json_get_number(row, "option") - 1;

		if (option < COUNT_OPTIONS_MAX &&
		    strcmp(json_get_text(row, "consent"), consent) == 0)
			option_set_put(&set, (uint32_t)option, true);
	}
	return set;
}

static int copy_agenda(struct postponing *x)
{
	const json_t *rows = json_object_get(x->meeting, "agenda");
	int failed = CLI_EXIT_OK;

	agenda_fini(&x->agenda);
	memset(&x->agenda, 0, sizeof(x->agenda));
	for (size_t i = 0; !failed && i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		const uint32_t number =
			(uint32_t)json_get_number(row, "proposal");
		struct option_set declined = {0};

		if (x->only_elections && !moves_candidates(x->outlook, number))
			continue;
		if (json_object_get(row, "election"))
			declined = find_consents(x->cli, number, "declined");
		failed = agenda_copy_item(x->cli, &x->agenda, number,
					  moves_candidates(x->outlook, number)
						  ? NULL
						  : &declined);
	}
	return failed;
}

static bool is_outside_limits(const struct postponing *x)
{
	const json_t *limits = json_object_get(x->outlook, "postponement");

	return json_is_object(limits) &&
	       (x->call.starts_ms < json_get_number(limits, "earliest_ms") ||
		x->call.starts_ms > json_get_number(limits, "latest_ms"));
}

static int read_outlook(struct postponing *x, bool checks_date)
{
	json_t *params = cli_params_number("meeting", x->number);
	const bool is_outside = checks_date && is_outside_limits(x);
	struct admin_error error;

	json_put_flag(params, "only_elections", x->only_elections);
	if (checks_date) {
		json_put(params, "starts_ms", json_u64(x->call.starts_ms));
		json_put(params, "account", json_key(&x->signer));
	}
	json_decref(x->outlook);
	x->outlook = NULL;

	const enum err err =
		cli_ask(x->cli, "meeting.outlook", params, &x->outlook, &error);

	/* The usual hint addresses a member who calls a second election. */
	if (err == ERR_ELECTION_PENDING && is_outside)
		(void)snprintf(error.hint, sizeof(error.hint),
			       "give one of the permitted dates with --from");
	return err ? cli_fail(x->cli, &error) : CLI_EXIT_OK;
}

/* The result borrows from `meeting`. */
static struct payload_meeting call_of(const struct postponing *x,
				      const json_t *meeting)
{
	const char *place = option_of(x, "place");
	struct payload_meeting call = x->call;

	call.step = MEETING_CALL;
	call.title = cli_bytes(json_get_text(meeting, "title"));
	call.place = cli_bytes(place ? place : json_get_text(meeting, "place"));
	call.items = x->agenda.items;
	call.item_count = x->agenda.count;
	return call;
}

static bool drops_items(const struct postponing *x)
{
	return (x->next ? item_count(x->next) : x->agenda.count) <
	       item_count(x->meeting);
}

/* Another proposal may have paid an item since the first notice. */
static int check_payments(const struct postponing *x)
{
	const struct payload payload = {PAYLOAD_MEETING,
					.meeting = call_of(x, x->meeting)};

	return repeats_check_replacing(x->cli, &payload,
				       json_object_get(x->meeting, "items"));
}

/* Whatever would refuse the call must do so before the cancellation. The node
 * has checked the date and the agenda, but not the new place. */
static int check_call(const struct postponing *x)
{
	const struct payload payload = {PAYLOAD_MEETING,
					.meeting = call_of(x, x->meeting)};
	struct err_text text = {""};
	const enum err err = meeting_check_form(&payload.meeting, &text);

	if (err)
		return cli_fail_code(x->cli, err, text.text);
	if (x->is_cancellation && !drops_items(x) &&
	    is_in_state(x->meeting, "announced") &&
	    x->call.starts_ms <= json_get_number(x->meeting, "starts_ms"))
		return cli_fail_with(
			x->cli, ERR_WRONG_STATE,
			"an election with candidates cannot be cancelled, and "
			"this meeting is already on the last permitted day",
			"hold the meeting, or choose an earlier date with "
			"`bcai-gov meeting postpone`");

	const int failed =
		recipients_check(x->cli, &payload, &(struct action_list){0});

	return failed ? failed : check_payments(x);
}

static int choose_window(struct postponing *x)
{
	const uint64_t length_ms = json_get_number(x->meeting, "ends_ms") -
				   json_get_number(x->meeting, "starts_ms");
	struct err_text text = {""};

	if (x->is_cancellation) {
		x->call.starts_ms = json_get_number(
			json_object_get(x->outlook, "postponement"),
			"last_day_ms");
		x->call.ends_ms = x->call.starts_ms + length_ms;
		return CLI_EXIT_OK;
	}
	if (!cli_option(x->cli, "from"))
		return cli_fail_code(x->cli, ERR_USAGE,
				     "give the new start with --from");
	return agenda_read_window(x->cli, &x->call, length_ms, &text)
		       ? cli_fail_code(x->cli, ERR_USAGE, text.text)
		       : CLI_EXIT_OK;
}

static int plan_call(struct postponing *x)
{
	int failed = choose_window(x);

	if (!failed)
		failed = read_outlook(x, true);
	if (!failed)
		failed =
			id_recipient(x->cli, json_get_text(x->meeting, "chair"),
				     &x->call.chair);
	if (!failed)
		failed = copy_agenda(x);
	return failed ? failed : check_call(x);
}

/* The candidates can have changed since the first check. */
static int send_call(struct postponing *x)
{
	int failed = read_outlook(x, false);

	if (!failed)
		failed = copy_agenda(x);
	if (!failed)
		failed = check_payments(x);
	if (failed)
		return failed;

	json_auto_t *old = json_incref(x->meeting);
	const struct payload payload = {PAYLOAD_MEETING,
					.meeting = call_of(x, old)};

	return send_step(x, &payload);
}

static bool has_other_time(const struct postponing *x, const char *option,
			   const char *field)
{
	return option_of(x, option) &&
	       cli_value(x->cli, option, 0) != json_get_number(x->next, field);
}

static size_t count_moved(const json_t *outlook)
{
	const json_t *items = json_object_get(outlook, "items");
	size_t count = 0;

	for (size_t i = 0; i < json_array_size(items); i++)
		count += json_get_flag(json_array_get(items, i),
				       "moves_candidates");
	return count;
}

/* A convener must not approve another plan than the options describe. */
static int check_same_plan(const struct postponing *x)
{
	const char *place = option_of(x, "place");
	const bool keeps_motions =
		!drops_items(x) &&
		item_count(x->next) > count_moved(x->outlook);
	struct err_text text;

	if (!has_other_time(x, "from", "starts_ms") &&
	    !has_other_time(x, "until", "ends_ms") &&
	    (!place || strcmp(place, json_get_text(x->next, "place")) == 0) &&
	    !(x->only_elections && keeps_motions))
		return CLI_EXIT_OK;
	err_set(&text, ERR_WRONG_STATE,
		"meeting %" PRIu64
		" already replaces meeting %u, and differs from this plan; it "
		"starts %s",
		json_get_number(x->next, "meeting"), x->number,
		show_time(json_get_number(x->next, "starts_ms")));
	return cli_fail_with(x->cli, ERR_WRONG_STATE, text.text,
			     "to approve it, run `bcai-gov meeting postpone` "
			     "with only --as; otherwise cancel or postpone the "
			     "newer meeting");
}

/* ---- Candidacies ---- */

static bool has_consented(struct cli *cli, uint32_t election, uint32_t option)
{
	const struct option_set accepted =
		find_consents(cli, election, "accepted");

	return option_set_has(&accepted, option);
}

/* `d` has no options unless the proposal elects an office. It borrows from
 * `item`, which the caller releases with verified_proposal_fini. */
static void read_candidates(struct cli *cli, struct election_definition *d,
			    struct verified_proposal *item, uint32_t number)
{
	verified_proposal_init(item, number);
	if (!verified_proposal_lookup(item, cli) ||
	    !election_of_actions(d, &item->actions) || d->office == OFFICE_NONE)
		d->option_count = 0;
}

/* The ledger cancels an election in which only the proposer has accepted. The
 * new election lists the same candidates, who must accept again. */
static int stand_again(struct postponing *x, uint32_t old, uint32_t election)
{
	struct payload payload = {
		PAYLOAD_OFFICE, .office = {OFFICE_STAND, .proposal = election}};
	struct election_definition d = {0};
	struct verified_proposal item;
	int failed = CLI_EXIT_OK;

	read_candidates(x->cli, &d, &item, old);
	for (uint32_t i = 0; !failed && i < d.option_count; i++) {
		if (!public_key_equal(&d.options[i].account, &x->signer) ||
		    !has_consented(x->cli, old, i) ||
		    has_consented(x->cli, election, i))
			continue;
		(void)snprintf(payload.office.name, sizeof(payload.office.name),
			       "%s", election_office_title(&d));
		payload.office.statement = d.options[i].description;
		failed = send_step(x, &payload);
	}
	verified_proposal_fini(&item);
	return failed;
}

/* Only a candidate can sign the new acceptance. */
static void warn_of_lost_consents(const struct postponing *x)
{
	const json_t *rows = json_object_get(x->meeting, "agenda");
	const bool renews_own =
		json_get_number(x->meeting, "conveners_needed") == 1;

	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		const uint32_t old = (uint32_t)json_get_number(row, "proposal");
		struct election_definition d = {0};
		struct verified_proposal item;

		if (!json_object_get(row, "election") ||
		    moves_candidates(x->outlook, old))
			continue;
		read_candidates(x->cli, &d, &item, old);
		for (uint32_t j = 0; j < d.option_count; j++)
			if (has_consented(x->cli, old, j) &&
			    !(renews_own &&
			      public_key_equal(&d.options[j].account,
					       &x->signer)))
				cli_note(
					x->cli,
					"warning: %.*s must accept the "
					"candidacy again after the new notice, "
					"by running `bcai-gov meeting postpone "
					"%u`",
					(int)d.options[j].label.size,
					(const char *)d.options[j].label.data,
					x->number);
		verified_proposal_fini(&item);
	}
}

/* The new call lists none of them, so its approval would not show them. */
static void show_moved_candidates(const struct postponing *x)
{
	const json_t *items = json_object_get(x->outlook, "items");

	for (size_t i = 0; i < json_array_size(items); i++) {
		const json_t *row = json_array_get(items, i);
		const uint32_t old = (uint32_t)json_get_number(row, "proposal");
		struct election_definition d = {0};
		struct verified_proposal item;

		if (!json_get_flag(row, "moves_candidates"))
			continue;

		const struct option_set declined =
			find_consents(x->cli, old, "declined");

		read_candidates(x->cli, &d, &item, old);
		for (uint32_t j = 0; j < d.option_count; j++)
			if (!option_set_has(&declined, j))
				cli_note(x->cli,
					 "%.*s remains a candidate for \"%s\"",
					 (int)d.options[j].label.size,
					 (const char *)d.options[j].label.data,
					 json_get_text(row, "title"));
		verified_proposal_fini(&item);
	}
}

static int keep_own_candidacies(struct postponing *x)
{
	json_auto_t *before =
		json_incref(json_object_get(x->meeting, "agenda"));
	json_auto_t *after = json_incref(json_object_get(x->next, "agenda"));
	int failed = CLI_EXIT_OK;

	/* A shorter agenda has only elections that took over their candidates.
	 */
	if (json_array_size(after) != json_array_size(before))
		return CLI_EXIT_OK;
	for (size_t i = 0; !failed && i < json_array_size(before); i++) {
		const json_t *old = json_array_get(before, i);

		if (json_object_get(old, "election"))
			failed = stand_again(
				x, (uint32_t)json_get_number(old, "proposal"),
				(uint32_t)json_get_number(
					json_array_get(after, i), "proposal"));
	}
	return failed;
}

/* ---- The steps ---- */

static void present(const struct postponing *x)
{
	const uint64_t starts_ms =
		x->next ? json_get_number(x->next, "starts_ms")
			: x->call.starts_ms;

	if (x->is_cancellation)
		cli_note(x->cli, "an election with candidates cannot be "
				 "cancelled, so it is postponed");
	fprintf(stderr, "this cancels meeting #%u, and announces %s for %s\n",
		x->number,
		drops_items(x) ? "only its elections with candidates"
			       : "its agenda and candidates",
		show_time(starts_ms));
	show_moved_candidates(x);
	if (is_in_state(x->meeting, "announced") &&
	    json_get_number(x->meeting, "conveners_needed") > 1)
		cli_note(x->cli, "your request cannot be withdrawn, and also "
				 "counts if the other conveners only cancel");
	if (!is_in_state(x->next, "announced") && !drops_items(x))
		warn_of_lost_consents(x);
	if (!x->next)
		forecast_show_call(x->cli,
				   &(struct payload_meeting){
					   .starts_ms = starts_ms,
					   .items = x->agenda.items,
					   .item_count = x->agenda.count});
}

static int take_steps(struct postponing *x)
{
	struct payload step = {PAYLOAD_MEETING,
			       .meeting = {MEETING_CANCEL, x->number}};
	const bool needs_cancellation =
		json_get_flag(json_object_get(x->outlook, "postponement"),
			      "needs_cancellation");
	int failed = CLI_EXIT_OK;

	if (is_in_state(x->meeting, "announced") &&
	    needs_step(x, x->meeting, "cancels"))
		failed = send_step(x, &step);
	if (failed || x->cli->dry_run ||
	    (needs_cancellation && is_in_state(x->meeting, "announced")))
		return failed;
	step.meeting = (struct payload_meeting){
		MEETING_APPROVE, (uint32_t)json_get_number(x->next, "meeting")};
	if (!x->next)
		failed = send_call(x);
	else if (is_in_state(x->next, "planned") &&
		 needs_step(x, x->next, "approves"))
		failed = send_step(x, &step);
	return failed || !is_in_state(x->next, "announced")
		       ? failed
		       : keep_own_candidacies(x);
}

/* Append the option, quoted for a shell, if it was given. */
static void print_option(FILE *out, const struct postponing *x,
			 const char *name)
{
	const char *value = option_of(x, name);

	if (!value)
		return;
	fprintf(out, " --%s '", name);
	for (; *value; value++)
		if (*value == '\'')
			fputs("'\\''", out);
		else
			fputc(*value, out);
	fputc('\'', out);
}

/* The ledger cannot store the plan before the cancellation, so the other
 * conveners need all of its options. */
static void advise_others(const struct postponing *x)
{
	char *options = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&options, &size);

	assert(out);
	print_option(out, x, "from");
	print_option(out, x, "until");
	print_option(out, x, "place");
	if (option_of(x, "only-elections"))
		fputs(" --only-elections", out);
	(void)fclose(out);
	cli_note(x->cli,
		 "meeting #%u keeps its date until %s have run `bcai-gov "
		 "meeting postpone %u%s`; the new notice then needs as many "
		 "approvals",
		 x->number,
		 show_some(json_get_number(x->meeting, "conveners_needed"),
			   "convener"),
		 x->number, options);
	free(options);
}

static void advise(const struct postponing *x)
{
	if (!x->next)
		advise_others(x);
	else if (is_in_state(x->next, "planned"))
		cli_note(x->cli,
			 "the new date needs approval: the other conveners run "
			 "`bcai-gov meeting postpone %u`",
			 x->number);
	else if (x->is_cancellation)
		cli_note(x->cli,
			 "for an earlier date, run `bcai-gov meeting postpone "
			 "%" PRIu64 " --from DATE`",
			 json_get_number(x->next, "meeting"));
	if (json_get_flag(x->meeting, "elections_remain"))
		outlook_show(x->cli, x->outlook,
			     "without that approval, these elections keep the "
			     "old date:");
}

/* The fields with which every `meeting cancel` responds. */
static void put_cancellation(const struct postponing *x)
{
	json_t *remaining = json_array();
	json_t *item = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(x->outlook, "items"), i, item)
		if (json_get_flag(item, "moves_candidates") &&
		    !is_in_state(x->next, "announced"))
			json_push(remaining, json_incref(item));
	if (x->cli->format == FORMAT_JSON || x->cli->format == FORMAT_NDJSON)
		json_put(x->sent, "still_open", remaining);
	else
		json_decref(remaining);
	json_put(x->sent, "meeting", json_count(x->number));
	if (x->next)
		json_put(x->sent, "postponed_to",
			 json_count(json_get_number(x->next, "meeting")));
}

static int report(struct postponing *x)
{
	struct cli *cli = x->cli;

	if (!x->sent)
		return cli_fail_code(cli, ERR_WRONG_STATE,
				     "the account has already taken its steps "
				     "to postpone this meeting");
	if (x->is_cancellation)
		put_cancellation(x);
	else
		json_put(x->sent, "meeting",
			 x->next ? json_count(
					   json_get_number(x->next, "meeting"))
				 : json_null());
	if (cli->format == FORMAT_TABLE)
		cli_emit(cli, json_incref(x->next ? x->next : x->meeting),
			 meeting_show);
	advise(x);
	return cli_emit(cli, json_incref(x->sent), cli_show_sent);
}

/* Conveners who each run `meeting cancel` once would leave the new notice
 * unapproved, and the election would open on the old date. */
static int refuse_shared_cancellation(const struct postponing *x)
{
	struct err_text text;
	char hint[ERR_TEXT_BYTES];

	err_set(&text, ERR_WRONG_STATE,
		"an election with candidates cannot be cancelled; the "
		"conveners must postpone it, at the latest to %s",
		show_time(json_get_number(
			json_object_get(x->outlook, "postponement"),
			"latest_ms")));
	(void)snprintf(hint, sizeof(hint),
		       "to cancel the other items, run `bcai-gov meeting "
		       "postpone %u --only-elections --from DATE`",
		       x->number);
	return cli_fail_with(x->cli, ERR_WRONG_STATE, text.text, hint);
}

/* The last convener's options become the plan, because the ledger stores a
 * request without its date and place. */
static void show_other_requests(const struct postponing *x)
{
	const json_t *positions = json_object_get(x->meeting, "positions");
	json_auto_t *own = json_key(&x->signer);

	for (size_t i = 0; i < json_array_size(positions); i++) {
		const json_t *row = json_array_get(positions, i);

		if (json_get_flag(row, "cancels") &&
		    !json_equal(json_object_get(row, "account"), own))
			cli_note(x->cli,
				 "%s has requested a postponement or "
				 "cancellation; get their date and place, "
				 "because the last convener's options apply",
				 show_account(x->cli,
					      json_get_text(row, "account")));
	}
}

static int postpone(struct postponing *x)
{
	struct cli *cli = x->cli;
	int failed = cli_public_key(cli, cli_option(cli, "as"), &x->signer);

	if (!failed)
		failed = refresh(x);
	if (!failed)
		failed = read_outlook(x, false);
	if (!failed && x->is_cancellation && !x->next &&
	    json_get_number(x->meeting, "conveners_needed") > 1)
		return refuse_shared_cancellation(x);
	if (!failed && !x->next && is_in_state(x->meeting, "announced"))
		show_other_requests(x);
	if (!failed && !x->next)
		outlook_show_limits(cli, x->outlook);
	if (!failed)
		failed = x->next ? check_same_plan(x) : plan_call(x);
	if (!failed && x->next && cli->format == FORMAT_TABLE)
		failed = meeting_present_plan(
			cli, (uint32_t)json_get_number(x->next, "meeting"));
	if (!failed && cli->format == FORMAT_TABLE)
		present(x);
	if (failed)
		return failed;
	failed = take_steps(x);
	if (failed && is_in_state(x->meeting, "cancelled") &&
	    !is_in_state(x->next, "announced"))
		cli_note(cli,
			 "warning: meeting #%u is cancelled, but has no new "
			 "notice yet; run this command again",
			 x->number);
	return failed || cli->dry_run ? failed : report(x);
}

static int run(struct cli *cli, uint32_t number, bool is_cancellation)
{
	if (!cli_option(cli, "as"))
		return cli_fail_code(cli, ERR_USAGE, "--as is required");

	struct postponing *x = mem_alloc(sizeof(*x));

	/* Each step depends on the result of the previous step. */
	cli->finalized = true;
	x->cli = cli;
	x->number = number;
	x->is_cancellation = is_cancellation;
	x->only_elections = is_cancellation || cli_flag(cli, "only-elections");

	const int failed = postpone(x);

	agenda_fini(&x->agenda);
	json_decref(x->meeting);
	json_decref(x->outlook);
	json_decref(x->next);
	json_decref(x->sent);
	free(x);
	return failed;
}

int postpone_check_cancellation(struct cli *cli, uint32_t number,
				bool *postpones)
{
	json_t *params = cli_params_number("meeting", number);
	json_auto_t *outlook = NULL;

	json_put_flag(params, "only_elections", true);

	const int failed = cli_call(cli, "meeting.outlook", params, &outlook);

	*postpones = !failed &&
		     json_is_object(json_object_get(outlook, "postponement"));
	return failed;
}

int postpone_elections(struct cli *cli, uint32_t number)
{
	if (cli_option(cli, "nonce"))
		return cli_fail_with(cli, ERR_USAGE,
				     "this cancellation postpones an election, "
				     "which takes several transactions",
				     "omit --nonce");
	return run(cli, number, true);
}

static int cmd_MEETING_POSTPONE(struct cli *cli)
{
	struct err_text text = {""};
	uint32_t number = 0;

	if (cli_word_ordinal(cli, 0, "meetings", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return run(cli, number, false);
}

static const struct cli_option OPTIONS[] = {
	OPTION_AS,
	{"from", "DATE", false,
	 "New start in local time (default: the start that another convener "
	 "has planned)",
	 VALUE_START_DATE, 1},
	{"until", "DATE", false,
	 "Latest end, at most 12 hours later (default: the same duration)",
	 VALUE_END_DATE, 1},
	{"place", "TEXT", false, "New place (default: unchanged)"},
	{"only-elections", NULL, false,
	 "Postpone only the elections with candidates, and cancel the other "
	 "items"},
	OPTION_PAY_AGAIN,
	OPTION_ACCEPT_LOSS,
	OPTIONS_END};

const struct cli_command COMMAND_MEETING_POSTPONE = {
	.words = "meeting postpone",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "MEETING",
	.doc = "Move a meeting to another date as a convener",
	.details = "It cancels the meeting, and calls a new meeting with the "
		   "same agenda and candidates. It first prints the permitted "
		   "dates, and signs nothing for any other date. If several "
		   "conveners must agree, each runs this command. It also "
		   "works for a cancelled meeting, until its start.",
	.options = OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_MEETING_POSTPONE,
};
