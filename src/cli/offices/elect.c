/* The command `office elect`: an election under the office's own rules. */
#include "cli/offices/offices.h"

#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/proposal.h"
#include "cli/signing/sign.h"
#include "governance/elections/definition.h"

#include <inttypes.h>
#include <stdlib.h>

static enum err count_due(uint32_t *out, const json_t *office, uint64_t now_ms,
			  struct err_text *text)
{
	const json_t *holders = json_object_get(office, "holders");
	uint64_t first_ms = UINT64_MAX;

	for (size_t i = 0; i < json_array_size(holders); i++) {
		const uint64_t due_ms =
			json_get_number(json_array_get(holders, i), "due_ms");

		*out += due_ms <= now_ms;
		if (due_ms < first_ms)
			first_ms = due_ms;
	}
	return *out > 0 ? ERR_OK
			: err_set(text, ERR_USAGE,
				  "no seat is vacant or due; the next election "
				  "can be called from %s",
				  show_time(first_ms));
}

/* Any number below the office's seats stands for those that will be due. SPEC
 * meetings 4. */
static enum err count_for_meeting(uint32_t *out, const json_t *office,
				  const struct election_request *request,
				  struct err_text *text)
{
	const uint32_t seats = (uint32_t)json_get_number(office, "seats");
	const bool is_any_due =
		count_due(out, office, request->starts_ms, NULL) == ERR_OK;

	if (request->seats == SEATS_USUAL && !is_any_due &&
	    json_get_number(office, "groups") > 1)
		return err_set(
			text, ERR_USAGE,
			"the terms of \"%s\" are staggered, and none is "
			"due at the meeting; give --seats all or --seats "
			"due",
			json_get_text(office, "office"));
	if (request->seats == SEATS_ALL || !is_any_due)
		*out = request->seats == SEATS_DUE ? 1 : seats;
	return ERR_OK;
}

/* `request` is NULL unless a meeting can elect the office at any time. */
static enum err define(struct election_definition *d, const json_t *office,
		       uint64_t now_ms, const struct election_request *request,
		       struct err_text *text)
{
	const char *name = json_get_text(office, "office");

	if (!count_method_parse(&d->method,
				json_get_text(office, "election_method")))
		d->method = COUNT_APPROVAL;
	d->office = office_kind_of(name);
	if (d->office == OFFICE_NAMED) {
		office_name_set(d->office_name, cli_bytes(name));
		return request ? count_for_meeting(&d->seats, office, request,
						   text)
			       : count_due(&d->seats, office, now_ms, text);
	}
	d->seats = (uint32_t)json_get_number(office, "seats");
	d->threshold = (uint32_t)json_get_number(office, "threshold");
	d->threshold_delayed =
		(uint32_t)json_get_number(office, "threshold_delayed");
	if (d->threshold == 0 || d->threshold > d->seats)
		return err_set(text, ERR_USAGE,
			       "this election must also set the office's size "
			       "and threshold; use `election create --office "
			       "%s --seats N --method NAME`",
			       name);
	return ERR_OK;
}

static bool is_office_of(const json_t *office,
			 const struct election_definition *d)
{
	const char *name = json_get_text(office, "office");

	return office_kind_of(name) == d->office &&
	       (d->office != OFFICE_NAMED ||
		office_names_match(name, d->office_name));
}

int office_apply_rules(struct cli *cli, struct election_definition *d,
		       uint64_t now_ms)
{
	json_t *all = NULL;
	const int failed = cli_call(cli, "office.list", NULL, &all);
	const json_t *offices = json_object_get(all, "offices");
	struct err_text text = {""};
	enum err err = ERR_OK;

	for (size_t i = 0; i < json_array_size(offices); i++) {
		const json_t *office = json_array_get(offices, i);

		if (!is_office_of(office, d) ||
		    !count_method_parse(
			    &d->method,
			    json_get_text(office, "election_method")) ||
		    d->office != OFFICE_NAMED)
			continue;
		d->seats = 0;
		err = count_due(&d->seats, office, now_ms, &text);
	}
	json_decref(all);
	return err ? cli_fail_code(cli, err, text.text) : failed;
}

static enum err pack(struct payload_submit *s, struct action *election,
		     struct arena *arena, const struct election_definition *d,
		     struct err_text *text)
{
	s->type =
		d->office == OFFICE_NAMED ? TYPE_STANDARD : TYPE_CONSTITUTIONAL;
	s->actions = (struct action_list){election, 1};
	return election_pack(election, arena, d, text);
}

static bool meetings_elect_any_time(struct cli *cli)
{
	return rules_protocol(cli) >= PROTOCOL_MEETING_ELECTIONS;
}

int office_plan_election(struct cli *cli, struct payload_submit *s,
			 struct action *election, struct arena *arena,
			 const struct election_request *request)
{
	struct election_definition d = {0};
	struct err_text text = {""};
	json_auto_t *office = NULL;
	uint64_t now_ms = 0;
	int failed = office_fetch(cli, &office, request->office);

	if (!failed)
		failed = cli_network_now(cli, &now_ms);
	if (failed)
		return failed;

	const bool is_any_time = meetings_elect_any_time(cli);

	if (!is_any_time && request->seats == SEATS_ALL)
		return cli_fail_with(
			cli, ERR_USAGE,
			"--seats all requires a newer protocol version",
			HINT_ACTIVATE_VERSION);

	enum err err =
		define(&d, office, now_ms, is_any_time ? request : NULL, &text);

	if (!err)
		err = pack(s, election, arena, &d, &text);
	return err ? cli_fail_code(cli, err, text.text) : CLI_EXIT_OK;
}

/* Whether the pending election keeps the seats of a meeting's notice. */
static bool is_announced(struct cli *cli, const json_t *office)
{
	const uint64_t number = json_get_number(office, "proposal");
	json_auto_t *pending =
		number == 0
			? NULL
			: rules_lookup(cli, "proposal.get",
				       cli_params_number("proposal", number));

	return json_get_number(pending, "meeting") > 0 &&
	       meetings_elect_any_time(cli);
}

static int call(struct cli *cli, const json_t *office, uint64_t now_ms)
{
	const struct election_request item = {.seats = SEATS_DUE,
					      .starts_ms = now_ms};
	struct payload payload = {.kind = PAYLOAD_SUBMIT};
	struct election_definition d = {0};
	struct err_text text = {""};
	char *description = NULL;
	struct action election;
	struct arena arena;
	enum err err = define(&d, office, now_ms,
			      is_announced(cli, office) ? &item : NULL, &text);

	if (json_get_number(office, "nominations_end_ms") > 0)
		cli_note(cli,
			 "election #%" PRIu64
			 " is pending; if this call is accepted, it replaces "
			 "that election, with the same candidates and the more "
			 "private mode; it can keep that election's dates, so "
			 "check them with `proposal show`",
			 json_get_number(office, "proposal"));
	arena_init(&arena, LIMIT_ELECTION_BYTES);
	if (!err)
		err = proposal_read_options(cli, &payload.submit, &description,
					    &text);
	if (!err)
		err = pack(&payload.submit, &election, &arena, &d, &text);

	const int failed = err ? cli_fail_code(cli, err, text.text)
			       : proposal_send(cli, &payload);

	free(description);
	arena_fini(&arena);
	return failed;
}

static int cmd_OFFICE_ELECT(struct cli *cli)
{
	json_t *office = NULL;
	uint64_t now_ms = 0;
	int failed = office_fetch(cli, &office, cli->words[0]);

	if (!failed)
		failed = cli_network_now(cli, &now_ms);
	if (!failed)
		failed = call(cli, office, now_ms);
	json_decref(office);
	return failed;
}

static const struct cli_option OPTIONS[] = {
	OPTION_AS, OPTIONS_PROPOSAL, OPTION_VALID, OPTION_NONCE, OPTIONS_END};

const struct cli_command COMMAND_OFFICE_ELECT = {
	.words = "office elect",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "OFFICE",
	.doc = "Call an election for the seats that are vacant or due",
	.details =
		"Members nominate themselves with \"office stand\" until "
		"voting opens. The council and the registrars are elected as a "
		"whole, and keep their thresholds. With member protection, a "
		"call that ends a day earlier or is more private replaces an "
		"election that has not opened. The dates stay if a named "
		"office's election ends within 30 days of its call or before "
		"its winners can take over, or if a more private call chooses "
		"no dates.",
	.options = OPTIONS,
	.output = PROPOSED_OUTPUT,
	.run = cmd_OFFICE_ELECT,
};
