/* Tables with aligned columns. */
#include "cli/core/render.h"

#include "cli/core/amounts.h"
#include "base/arena.h"
#include "base/assert.h"
#include "governance/prose.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LEFT_TO_RIGHT_MARK "\xe2\x80\x8e"

struct table {
	int columns;
	bool *right;
	size_t *width;
	char **cells;
	size_t count, capacity;
};

struct table *table_new(int columns)
{
	struct table *t = mem_alloc(sizeof(*t));

	t->columns = columns;
	t->right = mem_alloc((size_t)columns * sizeof(*t->right));
	t->width = mem_alloc((size_t)columns * sizeof(*t->width));
	return t;
}

void table_right(struct table *t, int column)
{
	t->right[column] = true;
}

void table_cell(struct table *t, const char *text)
{
	size_t column = t->count % (size_t)t->columns, width;
	char *cell = mem_copy(text, strlen(text) + 1);

	if (t->count == t->capacity) {
		t->capacity = t->capacity ? t->capacity * 2 : 64;
		t->cells =
			mem_resize(t->cells, t->capacity * sizeof(*t->cells));
	}
	prose_fold(cell);
	t->cells[t->count++] = cell;
	width = cells_of(cell, NULL);
	if (width > t->width[column])
		t->width[column] = width;
}

void table_head(struct table *t, const char *const *names)
{
	for (int i = 0; i < t->columns; i++)
		table_cell(t, names[i]);
}

/* Nothing but empty cells to its right: no blanks are printed there. */
static bool is_last(const struct table *t, size_t i)
{
	size_t end = (i / (size_t)t->columns + 1) * (size_t)t->columns;

	for (size_t k = i + 1; k < end && k < t->count; k++) {
		if (t->cells[k][0])
			return false;
	}
	return true;
}

static void print_cell(const struct table *t, size_t i, FILE *out)
{
	size_t column = i % (size_t)t->columns;
	bool leftwards = false;
	size_t pad = t->width[column] - cells_of(t->cells[i], &leftwards);
	bool last = is_last(t, i), blank = last && !t->cells[i][0];

	for (size_t k = 0; !blank && t->right[column] && k < pad; k++)
		fputc(' ', out);
	fputs(t->cells[i], out);
	if (leftwards && !last)
		fputs(LEFT_TO_RIGHT_MARK, out);
	for (size_t k = 0; !last && !t->right[column] && k < pad; k++)
		fputc(' ', out);
	if (!last)
		fputs("  ", out);
	if (column + 1 == (size_t)t->columns)
		fputc('\n', out);
}

void table_print(struct table **table, FILE *out)
{
	struct table *t = *table;

	for (size_t i = 0; i < t->count; i++) {
		print_cell(t, i, out);
		free(t->cells[i]);
	}
	free(t->cells);
	free(t->width);
	free(t->right);
	free(t);
	*table = NULL;
}

/* --- Lists --- */

static const char *digits_of(const json_t *value)
{
	static char out[24];

	snprintf(out, sizeof(out), "%lld",
		 (long long)json_integer_value(value));
	return out;
}

static const char *unit_text(struct cli *cli, const json_t *row,
			     const char *member, enum field_unit unit)
{
	const json_t *value = json_object_get(row, member);

	if (unit == UNIT_NODE)
		return show_node(row, member);
	if (amounts_is_power(unit) && json_is_string(value))
		return show_in_unit(
			cli, amounts_unscale(json_string_value(value), row),
			unit);
	return show_in_unit(cli,
			    json_is_integer(value) ? digits_of(value)
						   : json_get_text(row, member),
			    unit);
}

static const char *cell_text(struct cli *cli, const json_t *row,
			     const struct column *c, enum field_unit unit)
{
	const json_t *value =
		c->member ? json_object_get(row, c->member) : NULL;
	const char *text = json_string_value(value);

	if (json_is_null(value))
		return "–";
	if (c->show)
		return c->show(cli, row);
	if (!value)
		return "";
	switch (c->cell) {
	case CELL_NUMBER:
		return text ? show_thousands(text)
			    : show_count(json_get_number(row, c->member));
	case CELL_DIGITS:
		return text ? text : digits_of(value);
	case CELL_UNIT:
		return unit_text(cli, row, c->member, unit);
	case CELL_FLAG:
		return json_is_true(value) ? "yes" : "no";
	case CELL_TEXT:
		break;
	}
	return text ? text : "";
}

static enum field_unit column_unit(const struct cli *cli, const char *source,
				   const struct column *c)
{
	const struct rpc_field *field;

	if (c->cell != CELL_UNIT)
		return UNIT_NONE;
	assert(source);
	field = cli_source_field(cli_command(cli->command), source, c->member);
	assert(field);
	return field->unit;
}

void show_rows(struct cli *cli, const json_t *list,
	       const struct column *columns, int count)
{
	show_rows_of(cli, NULL, list, columns, count);
}

void show_rows_of(struct cli *cli, const char *source, const json_t *list,
		  const struct column *columns, int count)
{
	enum field_unit *units = mem_alloc((size_t)count * sizeof(*units));
	struct table *t = table_new(count);
	const json_t *row;
	size_t i;

	for (int k = 0; k < count; k++) {
		table_cell(t, columns[k].head);
		units[k] = column_unit(cli, source, &columns[k]);
		if (columns[k].cell == CELL_NUMBER ||
		    columns[k].cell == CELL_DIGITS ||
		    field_unit_is_quantity(units[k]))
			table_right(t, k);
	}
	json_array_foreach (list, i, row) {
		for (int k = 0; k < count; k++)
			table_cell(t,
				   cell_text(cli, row, &columns[k], units[k]));
	}
	free(units);
	table_print(&t, stdout);
	if (json_array_size(list) == 0)
		puts("none");
}
