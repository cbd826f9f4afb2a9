/* The command `election show`: the definition, the turnout and the count. */
#include "cli/elections/marking.h"
#include "cli/elections/named_result.h"
#include "cli/elections/result.h"
#include "cli/elections/summary.h"
#include "cli/elections/support_text.h"
#include "cli/governance/record_source.h"
#include "cli/governance/tally.h"
#include "cli/governance/representation.h"

#include <string.h>

static void show_tie_order(const json_t *order)
{
	const json_t *number;
	size_t i;

	json_array_foreach (order, i, number)
		printf("%s%" JSON_INTEGER_FORMAT,
		       i ? ", " : "ties      favour the options in the order ",
		       json_integer_value(number));
	if (i > 0)
		putchar('\n');
}

static void show_election(struct cli *cli, const json_t *view)
{
	const json_t *proposal = json_object_get(view, "proposal");
	const json_t *election = json_object_get(view, "election");
	const json_t *order = json_object_get(election, "tie_order");
	const json_t *counted = json_object_get(election, "result");

	tally_show_headline(cli, proposal);
	tally_show_contents(cli, proposal,
			    json_object_get(election, "consents"));
	summary_show_support_rules(cli, proposal, election);
	show_tie_order(order);
	putchar('\n');
	if (json_get_number(proposal, "snapshot_height") > 0)
		tally_show_votes(cli, json_object_get(proposal, "tally"),
				 false);
	if (json_is_object(counted)) {
		putchar('\n');
		result_show(cli, json_object_get(view, "result"));
	} else if (json_is_array(json_object_get(election, "winners"))) {
		puts("result   the node did not return the rounds; try again, "
		     "or see the winners with `tally`");
	}
	summary_show_support(proposal, election);
	summary_show_status(election);
	representation_show_minutes(cli, proposal);
	if (strcmp(json_get_text(election, "state"), "voting") == 0)
		printf("vote     bcai-gov election vote %s\n",
		       json_get_text(view, "usage"));
}

static int show(struct cli *cli, struct fetched_election *e)
{
	const int failed = election_fetch_state(cli, e);
	json_t *result, *view;

	if (failed)
		return failed;
	if (cli->format == FORMAT_JSON || cli->format == FORMAT_NDJSON)
		return cli_emit(cli, json_incref(e->state), show_election);
	result =
		cli->format == FORMAT_TABLE ? named_rounds(e) : named_result(e);
	if (cli->format == FORMAT_TABLE) {
		view = json_pack("{sOsOsOso}", "proposal", e->proposal.shown,
				 "election", e->state, "result", result,
				 "usage",
				 json_format("%u %s", e->proposal.number,
					     marking_usage(&e->definition)));
	} else {
		view = result_rows(result);
		for (size_t i = 0; i < json_array_size(view); i++)
			json_put(
				json_array_get(view, i), "state",
				json_cstring(json_get_text(e->state, "state")));
		support_add_columns(view, &e->definition, e->state);
	}
	json_decref(result);
	return cli_emit(cli, view, show_election);
}

static int fetch_and_show(struct cli *cli)
{
	return election_run(cli, show);
}

static int cmd_ELECTION_SHOW(struct cli *cli)
{
	return record_source_run(cli, fetch_and_show);
}

static const struct cli_option OPTIONS[] = {
	OPTION_RECORD, OPTION_TRUST_VALIDATORS, OPTIONS_END};

static const struct cli_field ELECTION_SHOW_OUTPUT[] = {
	OUT("option", ID),	OUT("round", ID), OUT("name", TEXT),
	OUT("total", FRACTION), OUT_END,
};

const struct cli_command COMMAND_ELECTION_SHOW = {
	.words = "election show",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Show an election's options and its count",
	.details =
		"Prints each round with its reason. There is no result while "
		"voting is open. CSV and TSV output has a row for each option.",
	.options = OPTIONS,
	.output = ELECTION_SHOW_OUTPUT,
	.run = cmd_ELECTION_SHOW,
};
