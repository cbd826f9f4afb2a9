/* The command `election show`: the definition, the turnout and the count. */
#include "cli/elections/fetch.h"
#include "cli/core/amounts.h"
#include "cli/elections/marking.h"
#include "cli/elections/result.h"
#include "cli/elections/summary.h"
#include "cli/elections/support_text.h"
#include "cli/governance/tally.h"
#include "cli/governance/representation.h"

#include <string.h>

/* The node reports the unit of quadratic and hybrid weights as "weight". */
static const char *weight_unit(const struct fetched_election *e)
{
	const char *mechanism = json_get_text(
		json_object_get(e->proposal.shown, "tally"), "mechanism");

	if (strcmp(mechanism, mechanism_name(MECHANISM_HYBRID)) == 0)
		return "percent of all voting power";
	if (strcmp(mechanism, mechanism_name(MECHANISM_QUADRATIC)) == 0)
		return "quadratic voting power";
	return json_get_text(e->state, "weight_unit");
}

/* The node assumes millionths, but a token has its own unit and scale. */
static void put_token_unit(json_t *result, const struct fetched_election *e)
{
	const json_t *tally = json_object_get(e->proposal.shown, "tally");
	const uint64_t scale = json_get_number(tally, "scale");
	const uint64_t places = amounts_places(UNIT_TOKENS);

	json_put(result, "weight_decimals",
		 json_count(scale < places ? (uint32_t)(places - scale) : 0));
	if (scale > places)
		json_put(result, "weight_unit",
			 json_format("units of %s",
				     amounts_show_power("1", tally)));
}

/* The result in the form that result.h takes; only the options before the
 * count. */
static json_t *named_result(const struct fetched_election *e)
{
	const json_t *counted = json_object_get(e->state, "result");
	json_t *result = json_is_object(counted) ? json_deep_copy(counted)
						 : json_object();
	json_t *options = json_array();

	for (uint32_t i = 0; i < e->definition.option_count; i++) {
		const struct bytes label = e->definition.options[i].label;
		json_t *option = json_object();

		json_object_update(
			option,
			json_array_get(json_object_get(result, "options"), i));
		json_put(option, "name", json_text(label.data, label.size));
		json_push(options, option);
	}
	json_put(result, "options", options);
	/* The count's winner does not win if the proposal was rejected. */
	json_object_del(result, "winners");
	json_object_set(result, "winners",
			json_object_get(e->state, "winners"));
	json_put(result, "weight_unit", json_cstring(weight_unit(e)));
	json_object_set(result, "weight_decimals",
			json_object_get(e->state, "weight_decimals"));
	if (amounts_symbol())
		put_token_unit(result, e);
	return result;
}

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

/* The count treats an option with too little support as withdrawn. */
static void show_rounds(struct cli *cli, const json_t *view)
{
	json_auto_t *result = json_deep_copy(json_object_get(view, "result"));
	const json_t *rows = json_object_get(json_object_get(view, "election"),
					     "unsupported");

	for (size_t i = 0; i < json_array_size(rows); i++) {
		json_t *option = json_array_get(
			json_object_get(result, "options"),
			json_get_number(json_array_get(rows, i), "option") - 1);

		if (option)
			json_put_flag(option, "unsupported", true);
	}
	result_show(cli, result);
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
		show_rounds(cli, view);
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
	result = named_result(e);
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

static int cmd_ELECTION_SHOW(struct cli *cli)
{
	return election_run(cli, show);
}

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
	.output = ELECTION_SHOW_OUTPUT,
	.run = cmd_ELECTION_SHOW,
};
