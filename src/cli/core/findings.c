/* Rows of checks, as `doctor` and `health` print them. */
#include "cli/core/render.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

__attribute__((format(printf, 4, 0))) static json_t *
push_finding(json_t *rows, const char *name, bool ok, const char *format,
	     va_list args)
{
	json_t *o = json_object();
	char text[512];

	vsnprintf(text, sizeof(text), format, args);
	json_put(o, "name", json_cstring(name));
	json_put(o, "ok", json_boolean(ok));
	json_put(o, "text", json_text(text, strlen(text)));
	json_push(rows, o);
	return o;
}

void add_finding(json_t *rows, const char *name, bool ok, const char *format,
		 ...)
{
	va_list args;

	va_start(args, format);
	push_finding(rows, name, ok, format, args);
	va_end(args);
}

void add_finding_warning(json_t *rows, const char *name, const char *format,
			 ...)
{
	va_list args;

	va_start(args, format);
	json_put(push_finding(rows, name, true, format, args), "warning",
		 json_true());
	va_end(args);
}

/* The names of checks are part of the JSON and CSV formats. Tables show a
 * clearer label for some of them. */
static const char *finding_label(const char *name)
{
	static const char *const LABELS[][2] = {
		{"folder", "directory"},
		{"end point", "endpoint"},
		{"terms", "policy"},
		{"members", "signers"},
		{"next members", "next signers"},
		{"keep", "pruning"},
		{"pool", "mempool"},
	};

	for (size_t i = 0; i < sizeof(LABELS) / sizeof(LABELS[0]); i++) {
		if (strcmp(name, LABELS[i][0]) == 0)
			return LABELS[i][1];
	}
	return name;
}

/* A row's `label` is printed as it is, in place of its name. */
void show_findings(const struct cli *cli, const json_t *rows, int width)
{
	const json_t *row;
	size_t i;

	json_array_foreach (rows, i, row) {
		bool ok = json_get_flag(row, "ok");
		bool warns = json_get_flag(row, "warning");

		color_begin(cli, warns ? COLOR_YELLOW
				 : ok  ? COLOR_GREEN
				       : COLOR_RED);
		fputs(warns ? "!" : show_mark(ok), stdout);
		color_end(cli);
		printf(" %-*s %s\n", width,
		       json_object_get(row, "label")
			       ? json_get_text(row, "label")
			       : finding_label(json_get_text(row, "name")),
		       json_get_text(row, "text"));
	}
}

bool are_findings_good(const json_t *rows)
{
	const json_t *row;
	size_t i;

	json_array_foreach (rows, i, row)
		if (!json_get_flag(row, "ok"))
			return false;
	return true;
}
