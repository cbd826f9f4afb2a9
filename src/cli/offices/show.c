/* The commands `office list` and `office show`, and look-ups of offices. */
#include "cli/offices/offices.h"

#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/members/departures.h"
#include "cli/signing/sign.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

int office_fetch(struct cli *cli, json_t **out, const char *name)
{
	json_t *all = NULL;
	const int failed = cli_call(cli, "office.list", NULL, &all);
	json_t *office = NULL;
	size_t i = 0;

	*out = NULL;
	json_array_foreach (json_object_get(all, "offices"), i, office)
		if (!*out &&
		    office_names_match(json_get_text(office, "office"), name))
			*out = json_incref(office);
	json_decref(all);
	return failed || *out ? failed
			      : cli_fail_code(cli, ERR_UNKNOWN_OFFICE, name);
}

static bool lists(const json_t *rows, const struct public_key *key)
{
	struct public_key listed;

	for (size_t i = 0; i < json_array_size(rows); i++)
		if (json_get_key(
			    json_object_get(json_array_get(rows, i), "account"),
			    &listed) &&
		    public_key_equal(&listed, key))
			return true;
	return false;
}

uint64_t office_count_holders(const json_t *office)
{
	const json_t *seats = json_object_get(office, "holders");
	uint64_t count = 0;

	for (size_t i = 0; i < json_array_size(seats); i++)
		count += *json_get_text(json_array_get(seats, i), "account") !=
			 0;
	return count;
}

static void show_choice_result(const json_t *office,
			       const struct public_key *chosen)
{
	if (lists(json_object_get(office, "holders"), chosen))
		puts("the member now has the seat");
	else
		printf("your choice is recorded; the appointment needs the "
		       "same choice from %s, and `office show` lists the "
		       "choices\n",
		       show_some(office_count_holders(office) / 2 + 1,
				 "holder"));
}

void office_show_appointment(struct cli *cli, const struct public_key *chosen)
{
	json_t *all = rules_lookup(cli, "office.list", NULL);
	const json_t *office = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(all, "offices"), i, office)
		if (office_names_match(json_get_text(office, "office"),
				       cli->words[0]))
			show_choice_result(office, chosen);
	json_decref(all);
}

static void warn_of_office(struct cli *cli, const json_t *office,
			   const struct public_key *key)
{
	const char *name = json_get_text(office, "office");
	const uint64_t number = json_get_number(office, "proposal");
	json_t *proposal =
		number ? rules_lookup(cli, "proposal.get",
				      cli_params_number("proposal", number))
		       : NULL;
	const json_t *election =
		json_array_get(json_object_get(proposal, "actions"), 0);

	if (lists(json_object_get(office, "holders"), key))
		cli_note(cli,
			 "warning: leaving ends your seat in the office %s; an "
			 "appeal does not restore it",
			 name);
	if (lists(json_object_get(election, "options"), key))
		cli_note(cli,
			 "warning: leaving ends your candidacy for the office "
			 "%s in election #%" PRIu64,
			 name, number);
	json_decref(proposal);
}

void offices_warn_of_leaving(struct cli *cli)
{
	const char *signer = cli_option(cli, "as");
	struct err_text text = {""};
	struct public_key key;

	if (!signer || cli_signs_offline(cli) ||
	    cli_find_key(&key, cli->keys, signer, &text) ||
	    rules_protocol(cli) < PROTOCOL_OFFICES)
		return;

	json_t *all = rules_lookup(cli, "office.list", NULL);
	const json_t *offices = json_object_get(all, "offices");

	for (size_t i = 0; i < json_array_size(offices); i++)
		warn_of_office(cli, json_array_get(offices, i), &key);
	json_decref(all);
}

static const char *state_of(const json_t *seat, uint64_t now_ms)
{
	const uint64_t ends_ms = json_get_number(seat, "ends_ms");

	if (!*json_get_text(seat, "account"))
		return "vacant";
	if (ends_ms > 0 && ends_ms <= now_ms)
		return "overdue";
	return json_get_flag(seat, "appointed") ? "appointed" : "held";
}

static void add_seats(json_t *rows, const json_t *office, uint64_t now_ms)
{
	json_t *seat = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(office, "holders"), i, seat) {
		json_t *row = json_object();

		json_put(row, "office",
			 json_cstring(json_get_text(office, "office")));
		json_object_update(row, seat);
		json_put(row, "state", json_string(state_of(seat, now_ms)));
		json_object_set(row, "proposal",
				json_object_get(office, "proposal"));
		json_push(rows, row);
	}
}

static void show_seats(struct cli *cli, const json_t *rows)
{
	static const struct column COLUMNS[] = {
		{"OFFICE", "office", CELL_TEXT, NULL},
		{"HOLDER", "account", CELL_UNIT, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"TERM ENDS", "ends_ms", CELL_UNIT, NULL},
		{"ELECTION", "proposal", CELL_NUMBER, NULL},
	};
	json_auto_t *marked = departures_mark(cli, rows);

	SHOW_ROWS_OF(cli, "office.list:offices.holders", marked, COLUMNS);
}

static int cmd_OFFICE_LIST(struct cli *cli)
{
	json_t *all = NULL;
	uint64_t now_ms = 0;
	int failed = cli_network_now(cli, &now_ms);

	if (!failed)
		failed = cli_call(cli, "office.list", NULL, &all);
	if (failed)
		return failed;

	const json_t *offices = json_object_get(all, "offices");
	json_t *rows = json_array();

	for (size_t i = 0; i < json_array_size(offices); i++)
		add_seats(rows, json_array_get(offices, i), now_ms);
	json_decref(all);
	return cli_emit(cli, rows, show_seats);
}

static const struct cli_field LIST_OUTPUT[] = {
	OUT("office", TEXT),
	OUT("proposal", ID),
	OUT_FROM("", "office.list:offices.holders"),
	OUT_END,
};

const struct cli_command COMMAND_OFFICE_LIST = {
	.words = "office list",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "List the seats of all offices",
	.details = "A seat is held, appointed, vacant or overdue. An overdue "
		   "holder stays until an election takes effect.",
	.output = LIST_OUTPUT,
	.run = cmd_OFFICE_LIST,
};

static void show_rules(const json_t *o)
{
	const uint64_t term_ms = json_get_number(o, "term_ms");

	printf("term       %s, %s\n",
	       term_ms ? show_duration(term_ms) : "until the next election",
	       show_some(json_get_number(o, "groups"), "group"));
	printf("elections  %s, after %s of nominations, with %s for each "
	       "candidate\n",
	       json_get_text(o, "election_method"),
	       show_duration(json_get_number(o, "nomination_ms")),
	       show_some(json_get_number(o, "endorsers"), "endorser"));
	if (json_get_flag(o, "limits_marks"))
		puts("ballots    at most one mark for each seat");
	if (json_get_flag(o, "plurality"))
		puts("majority   not needed for a single seat");
	if (json_get_flag(o, "convenes"))
		puts("meetings   called by its holders");
	printf("vacancies  filled by %s\n", json_get_flag(o, "appoints")
						    ? "appointment or election"
						    : "election");
}

static bool awaits_chair(struct cli *cli, const json_t *office)
{
	json_auto_t *election = rules_lookup(
		cli, "proposal.get",
		cli_params_number("proposal",
				  json_get_number(office, "proposal")));

	return json_get_flag(election, "awaits_chair");
}

static void show_office(struct cli *cli, const json_t *o)
{
	const char *name = json_get_text(o, "office");
	const uint64_t until_ms = json_get_number(o, "nominations_end_ms");
	const uint64_t places = json_get_number(o, "shortlist_places");
	json_t *rows = json_array();
	const json_t *row = NULL;
	uint64_t now_ms = 0;
	size_t i = 0;

	printf("%s, %s. %s\n", name,
	       show_some(json_get_number(o, "seats"), "seat"),
	       office_powers(office_kind_of(name)));
	if (json_get_number(o, "threshold") > 0)
		printf("threshold  %s\n",
		       show_count(json_get_number(o, "threshold")));
	if (*json_get_text(o, "election_method"))
		show_rules(o);
	if (office_count_holders(o) < json_get_number(o, "threshold"))
		printf("warning    the holders cannot reach the threshold "
		       "until the next election\n");
	if (until_ms > 0) {
		printf("nominations are open until %s\n",
		       awaits_chair(cli, o)
			       ? "the meeting's chair opens the election"
			       : show_time(until_ms));
		office_show_candidates(cli, o);
	} else if (places > 0) {
		printf("the ballot can list only the %s with the most "
		       "endorsements\n"
		       "each voter can endorse one candidate until %s\n",
		       show_some(places, "candidate"),
		       show_time(json_get_number(o, "shortlist_end_ms")));
		office_show_candidates(cli, o);
	}
	json_array_foreach (json_object_get(o, "holders"), i, row)
		if (*json_get_text(row, "appointee"))
			printf("%s would appoint %s\n",
			       show_account(cli, json_get_text(row, "account")),
			       show_account(cli,
					    json_get_text(row, "appointee")));
	if (!cli_network_now(cli, &now_ms))
		add_seats(rows, o, now_ms);
	putchar('\n');
	show_seats(cli, rows);
	json_decref(rows);
}

static int cmd_OFFICE_SHOW(struct cli *cli)
{
	json_t *office = NULL;
	const int failed = office_fetch(cli, &office, cli->words[0]);

	return failed ? failed : cli_emit(cli, office, show_office);
}

const struct cli_command COMMAND_OFFICE_SHOW = {
	.words = "office show",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "OFFICE",
	.doc = "Show the powers, rules and holders of an office",
	.output = OUTPUT_OF("office.list:offices"),
	.run = cmd_OFFICE_SHOW,
};
