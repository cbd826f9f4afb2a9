#include "cli/core/fixed_columns.h"

#include "admin/proven/placeholder.h"
#include "admin/schema/fields.h"
#include "cli/core/layouts.h"
#include "governance/detectors/detect.h"

#include <stdio.h>
#include <string.h>

#define PATH_BYTES 256

/* Add the fields whose name starts with `prefix`, under the path `above`. */
static void put_fields(json_t *row, const struct rpc_field *f,
		       const char *prefix, const char *above)
{
	for (; f->name; f++) {
		const struct rpc_field *inner = rpc_object_fields(f->type);
		char path[PATH_BYTES];
		const char *rest;
		bool is_object;

		if (strncmp(f->name, prefix, strlen(prefix)) != 0)
			continue;
		rest = f->name + strlen(prefix);
		rest += *rest == '.';
		/* No command requests a list with tallies. */
		if (strchr(rest, '{') || strcmp(rest, "tally") == 0)
			continue;
		snprintf(path, sizeof(path), "%.120s%s%.*s", above,
			 above[0] && rest[0] ? "." : "",
			 (int)strcspn(rest, "["), rest);
		is_object = !strchr(rest, '[') &&
			    (inner || strstr(f->type, "object"));
		/* A null object and an empty list are one empty cell. */
		if (path[0] && (!is_object || strstr(f->type, "null")))
			json_put(row, path, json_null());
		if (is_object && inner)
			put_fields(row, inner, "", path);
	}
}

/* The schema leaves the names of most figures to the detectors. */
static void put_figures(json_t *row)
{
	for (uint32_t kind = 0; kind < DETECT_MAX; kind++) {
		for (size_t i = 0; i < ALERT_FIGURES; i++) {
			const char *name = detector_figure_name(kind, i);
			char path[PATH_BYTES];

			snprintf(path, sizeof(path), "figures.%s", name);
			if (name[0])
				json_put(row, path, json_null());
		}
	}
}

/* TSV prints a nested value as JSON in one cell. Consumes `paths`. */
static json_t *top_level(json_t *paths)
{
	json_t *row = json_object(), *unused;
	const char *path;

	json_object_foreach (paths, path, unused) {
		char name[PATH_BYTES];

		snprintf(name, sizeof(name), "%.*s", (int)strcspn(path, "."),
			 path);
		json_put(row, name, json_null());
	}
	json_decref(paths);
	return row;
}

json_t *fixed_columns_blank_row(const struct cli *cli)
{
	const struct cli_command *c = cli_command(cli->command);
	const struct list_layout *layout = list_layout_of(cli);
	json_t *row = json_object();

	if (layout && layout->rows)
		put_fields(row, rpc_method(layout->method)->result,
			   layout->rows, "");
	else if (c->list.rows)
		put_fields(row, rpc_method(c->list.method)->result,
			   c->list.rows, "");
	if (cli->command == CLI_ALERTS)
		put_figures(row);
	return cli->format == FORMAT_TSV ? top_level(row) : row;
}

static void put_matching(json_t *out, json_t *columns, const char *pattern)
{
	const char *header;
	json_t *unused;

	json_object_foreach (columns, header, unused) {
		if (strncmp(header, pattern, strcspn(pattern, "*")) == 0)
			json_put(out, header, json_null());
	}
}

static void put_layout(json_t *out, json_t *columns, const char *names)
{
	do {
		const size_t size = strcspn(names, " ");
		char name[PATH_BYTES];

		snprintf(name, sizeof(name), "%.*s", (int)size, names);
		if (strchr(name, '*'))
			put_matching(out, columns, name);
		else
			json_put(out, name, json_null());
		names += size;
	} while (*names++);
}

void fixed_columns_apply(const struct cli *cli, json_t *columns,
			 json_t *declared)
{
	const struct list_layout *l = list_layout_of(cli);
	json_t *found = json_copy(columns);

	json_object_clear(columns);
	if (l)
		put_layout(columns, found,
			   cli->format == FORMAT_TSV && l->tsv ? l->tsv
							       : l->csv);
	json_object_update_missing_new(columns, declared);
	json_object_update_missing_new(columns, found);
	if (json_object_del(columns, PLACEHOLDER_FLAG) == 0)
		json_put(columns, PLACEHOLDER_FLAG, json_null());
}
