/* The command `count`: an offline count of a ballot file. */
#include "admin/json/count_json.h"
#include "cli/elections/count_setup.h"
#include "cli/elections/count_report.h"

/* `count` is NULL for an election without candidates. */
static int emit(struct cli *cli, const struct ballot_file *f,
		const struct count_rules *rules, const struct count *count)
{
	const struct count_result empty = {.ballots = f->ballot_count,
					   .weight = f->weight};
	const struct count_result *counted =
		count ? count_result(count) : &empty;

	return count_report(cli, f, json_count_result(rules, counted));
}

static int cmd_COUNT(struct cli *cli)
{
	struct err_text text = {""};
	struct ballot_file *file;
	struct count_rules rules;
	struct count *count = NULL;
	enum err e = count_setup(cli, &file, &rules, cli->words[0], &text);
	int status;

	if (!e && file->option_count > 0)
		e = ballots_count(&count, file, &rules, &text);
	status = e ? cli_fail_code(cli, e, text.text)
		   : emit(cli, file, &rules, count);
	count_free(count);
	ballot_file_free(&file);
	return status;
}

static const struct cli_field COUNT_OUTPUT[] = {
	OUT("option", ID),    OUT("round", ID), OUT("name", TEXT),
	OUT("total", VARIES), OUT_END,
};

const struct cli_command COMMAND_COUNT = {
	.words = "count",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "Count an election from a ballot file",
	.details =
		"Reads a BLT, Pabulib or CSV file or a Debian tally sheet, "
		"and needs no node. CSV includes the exports of CIVS, Elekto, "
		"Snapshot, Google Forms and Microsoft Forms. Prints its "
		"assumptions, each round and "
		"the winners. A LIST is separated by commas.",
	.options = CLI_COUNT_OPTIONS,
	.output = COUNT_OUTPUT,
	.run = cmd_COUNT,
};
