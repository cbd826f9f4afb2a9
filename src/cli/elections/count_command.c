/* The command `count`: an offline count of a ballot file. */
#include "admin/json/count_json.h"
#include "cli/elections/count_setup.h"
#include "cli/elections/result.h"

static void describe(json_t *result, const struct ballot_file *f)
{
	for (uint32_t i = 0; i < f->option_count; i++) {
		json_t *option =
			json_array_get(json_object_get(result, "options"), i);

		if (f->options[i].id)
			json_put(option, "id", json_cstring(f->options[i].id));
		if (f->options[i].name)
			json_put(option, "name",
				 json_cstring(f->options[i].name));
	}
	json_put(result, "title",
		 f->title ? json_cstring(f->title) : json_null());
	json_put(result, "assumptions", json_incref(f->notes));
	json_put(result, "warnings", result_warnings(result));
}

static json_t *project_ids(const struct ballot_file *f,
			   const struct count_list *list)
{
	json_t *ids = json_array();

	for (uint32_t i = 0; i < list->count; i++)
		json_push(ids, json_cstring(f->options[list->options[i]].id));
	return ids;
}

static void note_all(const struct cli *cli, const json_t *sentences)
{
	for (size_t i = 0; i < json_array_size(sentences); i++)
		cli_note(cli, "%s",
			 json_string_value(json_array_get(sentences, i)));
}

/* `count` is NULL for an election without candidates. */
static int emit(struct cli *cli, const struct ballot_file *f,
		const struct count_rules *rules, const struct count *count)
{
	const struct count_result empty = {.ballots = f->ballot_count,
					   .weight = f->weight};
	const struct count_result *counted =
		count ? count_result(count) : &empty;
	json_t *result = json_count_result(rules, counted);

	describe(result, f);
	if (cli->format == FORMAT_CSV || cli->format == FORMAT_TSV) {
		json_t *rows = result_rows(result);

		note_all(cli, f->notes);
		note_all(cli, json_object_get(result, "warnings"));
		json_decref(result);
		result = rows;
	} else if (cli->format != FORMAT_TABLE &&
		   f->format == BALLOTS_PABULIB) {
		json_put(result, "winners", project_ids(f, &counted->winners));
	}
	return cli_emit(cli, result, result_show);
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

const struct cli_command COMMAND_COUNT = {
	.words = "count",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "Count an election from a ballot file",
	.details = "Reads a BLT, Pabulib or CSV file or a Debian tally sheet, "
		   "and needs no node. Prints its assumptions, each round and "
		   "the winners. A LIST is separated by commas.",
	.options = CLI_COUNT_OPTIONS,
	.run = cmd_COUNT,
};
