#include "cli/elections/count_report.h"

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
	if (f->weight_places)
		json_put(result, "weight_decimals",
			 json_count(f->weight_places));
	json_put(result, "assumptions", json_incref(f->notes));
	json_put(result, "warnings", result_warnings(result));
}

static json_t *project_ids(const struct ballot_file *f, const json_t *numbers)
{
	json_t *ids = json_array();

	for (size_t i = 0; i < json_array_size(numbers); i++) {
		const json_int_t n =
			json_integer_value(json_array_get(numbers, i));

		json_push(ids, json_cstring(f->options[n - 1].id));
	}
	return ids;
}

static void note_all(const struct cli *cli, const json_t *sentences)
{
	for (size_t i = 0; i < json_array_size(sentences); i++)
		cli_note(cli, "%s",
			 json_string_value(json_array_get(sentences, i)));
}

int count_report(struct cli *cli, const struct ballot_file *f, json_t *result)
{
	describe(result, f);
	if (cli->format == FORMAT_CSV || cli->format == FORMAT_TSV) {
		json_t *rows = result_rows(result);

		note_all(cli, f->notes);
		note_all(cli, json_object_get(result, "warnings"));
		json_decref(result);
		result = rows;
	} else if (cli->format != FORMAT_TABLE &&
		   f->format == BALLOTS_PABULIB) {
		json_put(result, "winners",
			 project_ids(f, json_object_get(result, "winners")));
	}
	return cli_emit(cli, result, result_show);
}
