/* The command `vote report`: the returning officer's report, from a vote record
 * alone. SPEC proofs 6.18 and 6.19. */
#include "cli/core/render.h"
#include "cli/elections/named_result.h"
#include "cli/elections/result.h"
#include "cli/elections/summary.h"
#include "cli/governance/record_source.h"
#include "cli/report/member_list.h"
#include "cli/report/report_page.h"
#include "cli/report/report_rows.h"
#include "cli/report/report_text.h"
#include "cli/report/ties.h"

#include <inttypes.h>
#include <string.h>

#define PLAIN_PATH                                                             \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./-"

/* --- The parts of the report --- */

static void put_members(struct cli *cli, json_t *report, json_t *members)
{
	for (size_t i = 0; i < json_array_size(members); i++) {
		json_t *member = json_array_get(members, i);

		json_object_del(member, "keys");
		if (json_object_get(member, "choice"))
			json_put(member, "vote",
				 json_cstring(
					 summary_ballot(cli, report, member)));
	}
	json_object_set(report, "members", members);
}

/* The ledger does not record whose voting power a delegate carries in a
 * weighted vote, or above its limit on the proxies in the minutes. */
static void put_unidentified(json_t *report)
{
	const json_t *members = json_object_get(report, "members");
	const uint64_t delegations = json_get_number(
		json_object_get(report, "signatures"), "delegations");
	uint64_t represented = 0;
	uint64_t keyless = 0;
	bool has_delegated = false;

	for (size_t i = 0; i < json_array_size(members); i++) {
		const json_t *member = json_array_get(members, i);

		represented += json_get_flag(member, "by_proxy");
		keyless += *json_get_text(member, "account") == '\0';
		has_delegated |= json_object_get(member, "delegated") != NULL;
	}

	const uint64_t unlisted =
		represented < delegations ? delegations - represented : 0;

	if (keyless + unlisted > 0)
		json_put(report, "unidentified",
			 json_string(show_some(keyless + unlisted,
					       "counted member")));
	else if (has_delegated && delegations == 0)
		json_put(report, "unidentified",
			 json_string(
				 "the owners of the delegated voting power"));
}

/* The path appears in a command for a shell only if it needs no quotes. */
static json_t *export_command(const struct cli *cli, const json_t *report)
{
	const char *path = cli_option(cli, "record");
	const bool is_plain =
		path[0] != '-' && path[strspn(path, PLAIN_PATH)] == '\0';

	return json_format(
		"bcai-gov election export %" PRIu64
		" --record %s --genesis-hash %s%s --file %s",
		json_get_number(report, "proposal"), is_plain ? path : "FILE",
		json_get_text(report, "genesis_hash"),
		verdict_trusts_validators(cli) ? " --trust-validators" : "",
		ties_file_name(json_object_get(report, "count")));
}

static int put_count(struct cli *cli, json_t *report)
{
	struct fetched_election e;

	if (!json_get_flag(report, "marks_recounted"))
		return CLI_EXIT_OK;

	int failed = election_open(cli, &e);

	if (!failed)
		failed = election_fetch_state(cli, &e);
	if (!failed)
		json_put(report, "count", named_rounds(&e));
	election_close(&e);

	json_t *ties = ties_of(json_object_get(report, "count"));

	json_put(report, "warnings",
		 result_warnings(json_object_get(report, "count")));
	json_object_del(report, "result");
	json_put(report, "ties", ties);
	for (size_t i = 0; i < json_array_size(ties); i++)
		if (json_object_get(json_array_get(ties, i), "command"))
			json_put(report, "export_command",
				 export_command(cli, report));
	return failed;
}

static void put_comparison(json_t *report, const struct member_list *list,
			   json_t *influence)
{
	const json_t *members = json_object_get(report, "members");
	size_t counts[LISTING_NO + 1] = {0};
	size_t doubted = 0;
	json_t *o = json_object();

	for (size_t i = 0; i < json_array_size(members); i++) {
		counts[listing_of(json_array_get(members, i))]++;
		doubted += json_get_flag(json_array_get(members, i), "doubted");
	}
	json_put(o, "file", json_cstring(sheet_origin(list->sheet)));
	json_put(o, "listed", json_count(sheet_rows(list->sheet)));
	json_put(o, "by_key", json_count(counts[LISTING_KEY]));
	json_put(o, "by_name", json_count(counts[LISTING_NAME]));
	json_put(o, "changed_keys", json_count(counts[LISTING_CHANGED_KEY]));
	json_put(o, "doubted", json_count(doubted));
	json_object_update(o, influence);
	if (json_object_get(report, "unidentified") &&
	    json_is_false(json_object_get(o, "could_change_outcome")))
		json_put(o, "could_change_outcome", json_null());
	json_put(report, "comparison", o);
}

/* --- The verdict --- */

/* The verdict's sentence on the list, if no member is doubted. */
static json_t *list_summary(const json_t *comparison)
{
	const uint64_t keyless = json_get_number(comparison, "by_name") +
				 json_get_number(comparison, "changed_keys");

	if (!comparison)
		return json_string("The members were not compared with a list "
				   "(--members).");
	if (keyless == 0)
		return json_string("The member list has the signing key of "
				   "every counted member.");
	return json_format("Every counted member is on the member list, but "
			   "for %s only the validators certify who signed.",
			   show_some(keyless, "member"));
}

/* Returns whether the command fails, and then sets *error. */
static bool put_verdict(const struct cli *cli, json_t *report,
			struct proof_gap *gap, struct admin_error *error)
{
	const json_t *comparison = json_object_get(report, "comparison");
	const uint64_t doubted = json_get_number(comparison, "doubted");
	struct err_text text = {""};

	if (comparison && json_object_get(report, "unidentified") &&
	    !*gap->why.text)
		gap_certified(gap,
			      "no record of this vote can complete the "
			      "comparison; --trust-validators accepts these "
			      "votes as certified",
			      "the record does not identify %s",
			      json_get_text(report, "unidentified"));
	json_put(report, "proven", json_boolean(!doubted && !*gap->why.text));
	if (doubted > 0) {
		err_set(&text, ERR_CHECK_FAILED,
			"the member list does not confirm %s",
			show_some(doubted, "counted member"));
		json_put(report, "verdict",
			 json_format("FAILED: %s.%s%s%s", text.text,
				     *gap->why.text ? " Moreover, " : "",
				     gap->why.text, *gap->why.text ? "." : ""));
		cli_error_set(error, ERR_CHECK_FAILED, text.text);
		snprintf(error->hint, sizeof(error->hint),
			 "ask the registrars who these members are; a member "
			 "may also use another name than in the list");
		return true;
	}

	json_auto_t *summary = list_summary(comparison);

	json_put(report, "verdict",
		 *gap->why.text
			 ? json_format("NOT PROVEN: %s.", gap->why.text)
			 : json_format("PROVEN, except for the facts that the "
				       "checks mark as only certified. %s",
				       json_string_value(summary)));
	return verdict_refuses(cli, gap, error);
}

/* --- The command --- */

static int publish(struct cli *cli, struct opened_record *r)
{
	const char *page = cli_option(cli, "html");
	json_t *report = r->tally;
	struct err_text text = {""};
	struct admin_error error;
	const bool fails = put_verdict(cli, report, &r->gap, &error);
	const bool is_table =
		cli->format == FORMAT_CSV || cli->format == FORMAT_TSV;
	json_auto_t *rows = NULL;
	enum err e = page ? report_page_save(cli, report,
					     json_get_flag(report, "proven"),
					     page, &text)
			  : ERR_OK;

	if (!e && is_table)
		e = report_rows(cli, &rows, report, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	if (page)
		json_put(report, "saved_page", json_cstring(page));

	json_t *output = json_incref(is_table ? rows : report);

	return fails ? verdict_emit_error(cli, output, report_show, &error)
		     : cli_emit(cli, output, report_show);
}

static int report_on_record(struct cli *cli, const struct member_list *list)
{
	struct opened_record r = {
		.report = {list ? member_list_compare : NULL, list}};
	int failed = record_open(cli, &r);

	if (!failed) {
		json_put(r.tally, "genesis_hash", json_hash(&r.genesis));
		put_members(cli, r.tally, r.report.members);
		put_unidentified(r.tally);
		failed = put_count(cli, r.tally);
	}
	if (!failed && list)
		put_comparison(r.tally, list, r.report.influence);
	if (!failed)
		failed = publish(cli, &r);
	record_close(&r);
	return failed;
}

static int cmd_VOTE_REPORT(struct cli *cli)
{
	const char *path = cli_option(cli, "members");
	struct err_text text = {""};
	struct member_list list;

	if (!cli_option(cli, "record"))
		return cli_fail_with(
			cli, ERR_USAGE, "give the vote's record with --record",
			"`bcai-gov tally NUMBER --save-record FILE` saves it");
	if (record_would_overwrite(cli, "html", "record", &text) ||
	    record_would_overwrite(cli, "html", "members", &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	if (!path)
		return report_on_record(cli, NULL);

	const enum err e = member_list_read(cli, &list, path, &text);
	const int code =
		e ? record_fail(cli, e, &text) : report_on_record(cli, &list);

	member_list_fini(&list);
	return code;
}

static const struct cli_option OPTIONS[] = {
	{"record", "FILE", false,
	 "Vote record from \"tally --save-record\" or from the web app "
	 "(required)"},
	{"members", "FILE.csv", false,
	 "Compare the counted members with your own list, by key if the list "
	 "has keys, and otherwise by name"},
	{"html", "FILE", false, "Also save the report as a page for printing"},
	OPTION_TRUST_VALIDATORS,
	OPTIONS_END,
};

static const struct cli_field OUTPUT[] = {
	OUT("section", TEXT),
	OUT("index", ID),
	OUT("account", ACCOUNT),
	OUT("name", TEXT),
	OUT("signing_key", TEXT),
	OUT("proxy", ACCOUNT),
	OUT("proxy_name", TEXT),
	OUT("weight", WEIGHT),
	OUT("delegated", WEIGHT),
	OUT("vote", TEXT),
	OUT("list_line", ID),
	OUT("list_name", TEXT),
	OUT("round", ID),
	OUT("total", FRACTION),
	OUT("outcome", TEXT),
	OUT("text", TEXT),
	OUT_CSV("scale", COUNT, CSV_OMITTED),
	/* Only JSON has these fields. */
	OUT("genesis_hash", ID),
	OUT("comparison.by_key", COUNT),
	OUT("comparison.by_name", COUNT),
	OUT("comparison.changed_keys", COUNT),
	OUT("comparison.doubted", COUNT),
	OUT("comparison.listed", COUNT),
	OUT_END,
};

const struct cli_command COMMAND_VOTE_REPORT = {
	.words = "vote report",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Print the report on an ended vote from its record",
	.details =
		"Works offline, and verifies the record as \"tally --record\" "
		"does. The report has the text, the result, the rounds and "
		"ties of an election, every counted member with key and proxy, "
		"and the rules. In a secret vote it links no choice to a "
		"member. CSV and TSV output is one table, whose column "
		"\"section\" names the kind of each row. "
		"Exits with 6 if the record fails or is not proven, or if the "
		"list of --members does not confirm a counted member.",
	.options = OPTIONS,
	.output = OUTPUT,
	.run = cmd_VOTE_REPORT,
};
