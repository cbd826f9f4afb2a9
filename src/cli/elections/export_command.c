/* The command `election export`. It writes ballots only after they have been
 * recounted to the ledger's result, so an incomplete list is never exported. */
#include "admin/json/count_json.h"
#include "cli/core/render.h"
#include "cli/elections/ballot_clean.h"
#include "cli/elections/caveats.h"
#include "cli/elections/fetch.h"
#include "cli/elections/marking.h"
#include "cli/elections/parser.h"
#include "cli/elections/write_file.h"
#include "cli/governance/record_source.h"
#include "cli/signing/privacy.h"
#include "governance/elections/progress.h"

#include <stdlib.h>
#include <string.h>

struct export_job {
	struct cli *cli;
	const struct fetched_election *election;
	const json_t *result; /* of the ledger */
	struct count_rules rules;
	bool with_tie_order;   /* only if needed: few programs read it */
	struct parser builder; /* owns its file */
	struct err_text text;
};

static enum err choose_format(struct export_job *x)
{
	const char *name = cli_option(x->cli, "format");
	const enum count_method method = x->rules.method;
	const bool is_ranked = count_method_is_ranked(method);
	const bool is_blt = name ? strcmp(name, "blt") == 0 : is_ranked;
	struct ballot_file *f = x->builder.file;

	if (name && !is_blt && strcmp(name, "pabulib") != 0)
		return err_set(&x->text, ERR_USAGE,
			       "--format must be blt or pabulib");
	if (is_blt ? !is_ranked && method != COUNT_SINGLE
		   : method == COUNT_SCHULZE)
		return err_set(&x->text, ERR_USAGE,
			       "this format cannot express the ballots of the "
			       "method %s; omit --format",
			       count_method_name(method));
	f->format = is_blt ? BALLOTS_BLT : BALLOTS_PABULIB;
	f->kind = is_ranked ? MARKS_RANKS : MARKS_APPROVALS;
	if (x->rules.points || x->rules.max_score)
		f->kind = MARKS_SCORES;
	return ERR_OK;
}

/* Invalid values from the node make the recount fail. */
static bool read_options(struct export_job *x)
{
	const json_t *order = json_object_get(x->result, "tie_order");
	const json_t *options = json_object_get(x->result, "options");
	bool ok = parser_name(
		&x->builder, &x->builder.file->title,
		json_get_text(x->election->proposal.shown, "title"));

	for (uint32_t i = 0; ok && i < x->rules.options; i++) {
		const struct bytes label =
			x->election->definition.options[i].label;
		json_t *name = json_text(label.data, label.size);

		x->rules.tie_order[i] =
			(uint8_t)((uint64_t)json_integer_value(
					  json_array_get(order, i)) -
				  1);
		x->rules.withdrawn[i] =
			json_get_flag(json_array_get(options, i), "withdrawn");
		ok = parser_option(&x->builder, json_string_value(name));
		json_decref(name);
	}
	return ok;
}

static bool is_secret(const struct export_job *x)
{
	return privacy_of(x->election->proposal.shown) == PRIVACY_SECRET;
}

static bool add_ballot(struct export_job *x, const json_t *row)
{
	const uint64_t weight =
		is_secret(x) ? 1 : json_get_number(row, "counted");
	struct marks marks;
	bool ok;

	x->builder.line++;
	if (!marking_from_json(&marks, &x->election->definition,
			       json_object_get(row, "marks")))
		return parser_fail(&x->builder, "the marks are invalid");
	if (marks.count == 0 || weight == 0)
		return true;
	marking_sort(&marks, x->rules.method);
	ok = parser_ballot(&x->builder, weight);
	for (size_t i = 0; ok && i < marks.count; i++)
		ok = parser_mark(&x->builder, marks.list[i].option,
				 marks.list[i].value);
	return ok;
}

static int fetch_ballots(struct export_job *x)
{
	json_t *params =
		cli_params_number("proposal", x->election->proposal.number);
	const char *method = is_secret(x) ? "plaintext.list" : "vote.list";
	const char *list = is_secret(x) ? "ballots" : "votes";
	bool ok = read_options(x), more = true;
	int failed = CLI_EXIT_OK;

	json_put(params, "limit", json_count(CLI_PAGE_ROWS));
	while (ok && more && !failed) {
		json_t *page, *row;
		size_t i;

		failed = cli_next_page(x->cli, method, params, &page);
		json_array_foreach (json_object_get(page, list), i, row)
			ok = ok && add_ballot(x, row);
		more = i > 0 && json_object_get(params, "cursor") &&
		       x->builder.line <= COUNT_BALLOTS_MAX;
		json_decref(page);
	}
	json_decref(params);
	return ok ? failed
		  : cli_fail_code(x->cli, ERR_CHECK_FAILED, x->text.text);
}

/* Candidates who are elected together with equal votes follow the tie order,
 * although the round records no tie. */
static bool elects_equals(const struct count_list *elected,
			  const unsigned __int128 *votes)
{
	for (uint32_t i = 1; votes && i < elected->count; i++)
		if (votes[elected->options[i]] ==
		    votes[elected->options[i - 1]])
			return true;
	return false;
}

/* The order also sorts the rounds of options without votes, and affects the
 * work of a count. */
static bool uses_tie_order(const struct count_result *result)
{
	const unsigned __int128 *votes = NULL;
	uint32_t unsupported = 0;

	for (uint32_t i = 0; i < result->round_count; i++) {
		const struct count_round *round = &result->rounds[i];

		if (round->votes)
			votes = round->votes;
		if (round->tie == COUNT_TIE_ORDER ||
		    elects_equals(&round->elected, votes))
			return true;
		unsupported += round->reason == COUNT_REASON_NO_SUPPORT;
	}
	return result->bounded || (result->totals && unsupported > 1);
}

/* Whether the ballots give every figure of the ledger's result. */
static bool verify(struct export_job *x)
{
	struct count *count = NULL;
	bool is_equal = false;

	if (!ballots_count(&count, x->builder.file, &x->rules, &x->text)) {
		json_t *result =
			json_count_result(&x->rules, count_result(count));

		is_equal = json_equal(result, x->result);
		x->with_tie_order = uses_tie_order(count_result(count));
		json_decref(result);
	}
	count_free(count);
	return is_equal;
}

static void show_saved(struct cli *cli, const json_t *saved)
{
	(void)cli;
	printf("wrote %s; a recount matches the ledger's result\n",
	       show_some(json_get_number(saved, "ballots"), "ballot"));
	printf("recount with: bcai-gov count %s --method %s\n",
	       json_get_text(saved, "file"), json_get_text(saved, "method"));
}

static int save(struct export_job *x)
{
	const char *path = cli_option(x->cli, "file");
	const bool is_stdout = !path || strcmp(path, "-") == 0 ||
			       strcmp(path, "/dev/stdout") == 0;
	const struct ballot_file *f = x->builder.file;
	char *data = NULL;
	size_t size = 0;
	FILE *out = is_stdout ? stdout : open_memstream(&data, &size);
	json_t *saved;
	enum err e;

	if (!out)
		mem_exhausted();
	(f->format == BALLOTS_BLT ? write_blt : write_pabulib)(
		out, f, &x->rules, x->with_tie_order);
	if (is_stdout)
		return fflush(out) != 0 || ferror(out)
			       ? cli_fail_code(
					 x->cli, ERR_IO,
					 "cannot write to standard output")
			       : CLI_EXIT_OK;
	if (ferror(out) || fclose(out) != 0)
		mem_exhausted();
	e = cli_save(path, data, size, &x->text);
	free(data);
	if (e)
		return cli_fail_code(x->cli, e, x->text.text);
	saved = cli_params_text("file", path);
	json_put(saved, "method",
		 json_string(count_method_name(x->rules.method)));
	json_put(saved, "ballots", json_count(f->ballot_count));
	return cli_emit(x->cli, saved, show_saved);
}

static int export_ballots(struct export_job *x)
{
	const char *caveat = caveat_of_result(x->election->state);
	int failed;

	if (choose_format(x))
		return cli_fail_code(x->cli, ERR_USAGE, x->text.text);
	if (!json_is_object(x->result)) {
		err_set(&x->text, ERR_WRONG_STATE,
			"there is no count of this election; its state is "
			"%s",
			json_get_text(x->election->state, "state"));
		return cli_fail_with(
			x->cli, ERR_WRONG_STATE, x->text.text,
			"`bcai-gov vote list` lists the ballots in any state");
	}
	failed = fetch_ballots(x);
	if (failed)
		return failed;
	if (!verify(x))
		return cli_fail_with(
			x->cli, ERR_CHECK_FAILED,
			"the node's ballots are incomplete or do not give the "
			"ledger's result; nothing was written",
			"try again, or use another node");
	if (json_is_array(json_object_get(x->election->state, "unsupported")))
		cli_note(x->cli, "the file lists the options that lacked "
				 "support as withdrawn");
	if (caveat)
		cli_note(x->cli, "result on the ledger: %s", caveat);
	return save(x);
}

static int export_election(struct cli *cli, struct fetched_election *e)
{
	struct export_job x = {.cli = cli, .election = e};
	int failed = election_fetch_state(cli, e);

	if (failed)
		return failed;
	x.result = json_object_get(e->state, "result");
	election_count_rules(&x.rules, &e->definition);
	if (json_get_flag(x.result, "bounded"))
		x.rules.work_limit = ELECTION_WORK_LIMIT;
	x.builder = (struct parser){.file = ballot_file_new("vote.list"),
				    .text = &x.text};
	failed = export_ballots(&x);
	ballot_file_free(&x.builder.file);
	return failed;
}

static int fetch_and_export(struct cli *cli)
{
	return election_run(cli, export_election);
}

static int cmd_ELECTION_EXPORT(struct cli *cli)
{
	struct err_text text = {""};

	if (record_would_overwrite(cli, "file", "record", &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return record_source_run(cli, fetch_and_export);
}

static const struct cli_option OPTIONS[] = {
	{"format", "NAME", false,
	 "File format: blt or pabulib (default: blt for rankings, otherwise "
	 "pabulib)"},
	{"file", "FILE", false,
	 "Write the ballots to this file (default: standard output)"},
	OPTION_RECORD,
	OPTION_TRUST_VALIDATORS,
	OPTIONS_END,
};

static const struct cli_field ELECTION_EXPORT_OUTPUT[] = {
	OUT("file", NONE),
	OUT("ballots", COUNT),
	OUT_END,
};

const struct cli_command COMMAND_ELECTION_EXPORT = {
	.words = "election export",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Export the ballots of a counted election",
	.details = "The file has each ballot's marks and weight, including "
		   "delegated power, but no accounts. The ballots are "
		   "recounted first. If they do not give the ledger's result, "
		   "the command writes nothing and exits with 6.",
	.options = OPTIONS,
	.output = ELECTION_EXPORT_OUTPUT,
	.run = cmd_ELECTION_EXPORT,
};
