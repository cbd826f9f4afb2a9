#include "cli/report/report_rows.h"

#include "cli/core/choices.h"
#include "cli/elections/result.h"
#include "cli/report/report_text.h"

#include <stdlib.h>
#include <string.h>

static const char *const COLUMNS[] = {
	"index",   "account",	 "name",      "signing_key", "by_proxy",
	"proxy",   "proxy_name", "weight",    "delegated",   "vote",
	"listed",  "list_line",	 "list_name", "round",	     "total",
	"outcome", "text",	 "scale"};

/* Returns the new row, which `rows` owns. */
static json_t *add_row(json_t *rows, const char *section, const json_t *fields)
{
	json_t *row = json_pack("{ss}", "section", section);

	for (size_t i = 0; i < sizeof(COLUMNS) / sizeof(COLUMNS[0]); i++) {
		json_t *value = json_object_get(fields, COLUMNS[i]);

		json_object_set(row, COLUMNS[i], value ? value : json_null());
	}
	json_push(rows, row);
	return row;
}

static void add_rows(json_t *rows, const char *section, const json_t *list)
{
	for (size_t i = 0; i < json_array_size(list); i++)
		add_row(rows, section, json_array_get(list, i));
}

static void add_choices(json_t *rows, const json_t *report)
{
	json_t *choices = json_object_get(report, "choices");
	const char *name = NULL;
	json_t *sum = NULL;

	json_object_foreach (choices, name, sum) {
		json_t *row = add_row(rows, "choice", sum);

		json_put(row, "name", json_string(name));
		if (json_object_get(report, "scale"))
			json_object_set(row, "scale",
					json_object_get(report, "scale"));
	}
}

static void add_figures(json_t *rows, const json_t *report)
{
	const json_t *count = json_object_get(report, "count");
	json_auto_t *rounds = result_round_rows(count);
	json_auto_t *options = result_rows(count);

	if (!choice_in_election(report))
		add_choices(rows, report);
	add_rows(rows, "round", rounds);
	add_rows(rows, "option", options);
	add_rows(rows, "member", json_object_get(report, "members"));
}

static enum err add_lines(struct cli *cli, json_t *rows, const json_t *report,
			  const struct report_section *s, struct err_text *text)
{
	char *shown = NULL;
	const enum err e = report_section_text(cli, &shown, report, s, text);

	for (char *rest = shown; rest;) {
		const char *line = strsep(&rest, "\n");

		if (*line)
			json_put(add_row(rows, s->name, NULL), "text",
				 json_cstring(line));
	}
	free(shown);
	return e;
}

enum err report_rows(struct cli *cli, json_t **rows, const json_t *report,
		     struct err_text *text)
{
	enum err e = ERR_OK;

	*rows = json_array();
	add_figures(*rows, report);
	for (const struct report_section *s = REPORT_SECTIONS; !e && s->title;
	     s++)
		if (s->show && report_has_section(report, s))
			e = add_lines(cli, *rows, report, s, text);
	return e;
}
