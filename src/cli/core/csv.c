#include "cli/core/csv.h"

#include "admin/schema/results.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/numeral.h"
#include "base/sheet.h"
#include "cli/core/columns.h"
#include "cli/core/names.h"
#include "cli/core/render.h"
#include "cli/core/saved_responses.h"
#include "governance/prose.h"
#include "cli/core/amounts.h"
#include "cli/core/choices.h"
#include "base/u128.h"

#include <csv.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/* Without it Excel reads the file in a legacy code page. */
#define UTF8_MARK    "\xef\xbb\xbf"
#define PATH_BYTES   256
#define CELL_BYTES   128
#define EXACT_DIGITS 15u /* precision of a spreadsheet's numbers */

/* The row that is being built, as {header: cell}. */
struct row {
	struct cli *cli;
	const struct rpc_field *event; /* fields of the event's type, or NULL */
	json_t *cells;
};

/* A value within a result. */
struct part {
	char header[PATH_BYTES]; /* "lots.1.amount" */
	char path[PATH_BYTES];	 /* "lots.amount" */
	const json_t *value;
	const json_t *parent;
	const json_t *election; /* enclosing object of an election, or NULL */
	const json_t *scaled;	/* enclosing object that sets the scale */
};

static bool is(const char *path, const char *member)
{
	while (strcmp(path, member) != 0) {
		path = strchr(path, '.');
		if (!path)
			return false;
		path++;
	}
	return true;
}

/* Whether any part of the path is `member`. */
static bool is_within(const char *path, const char *member)
{
	const char *at = strstr(path, member);

	return at && (at == path || at[-1] == '.') &&
	       strchr(".", at[strlen(member)]);
}

/* --- Cells, without their quotes --- */

static json_t *text_cell(const char *text)
{
	char *clean = mem_copy(text, strlen(text) + 1);
	json_t *cell;

	if (!prose_is_text(cli_bytes(clean)))
		make_harmless(clean);
	cell = json_format("%s%s", sheet_needs_guard(clean) ? "'" : "", clean);
	free(clean);
	return cell;
}

static json_t *number_cell(const struct cli *cli, const char *sign,
			   const char *digits, unsigned places)
{
	const char *shown = show_decimal(digits, places);
	const char *point = strchr(shown, '.');
	char cell[CELL_BYTES];
	size_t size = 0;

	for (const char *c = shown; *c; c++) {
		if (*c != ',')
			cell[size++] =
				c == point && cli->decimal ? cli->decimal : *c;
	}
	cell[size] = '\0';
	/* Add a fourth decimal, so that 1.234 is not read as 1234. */
	return json_sprintf(
		"%s%s%s%s", size - (point != NULL) > EXACT_DIGITS ? "'" : "",
		sign, cell, point && strlen(point + 1) == 3 ? "0" : "");
}

static json_t *real_cell(const struct cli *cli, double value)
{
	char cell[CELL_BYTES], *point;

	snprintf(cell, sizeof(cell), "%.9g", value);
	point = strchr(cell, '.');
	if (point && cli->decimal)
		*point = cli->decimal;
	return json_string(cell);
}

static json_t *time_cell(uint64_t ms)
{
	time_t seconds = (time_t)(ms / 1000);
	char cell[CELL_BYTES] = "";
	struct tm local;

	if (ms && localtime_r(&seconds, &local))
		strftime(cell, sizeof(cell), "%Y-%m-%d %H:%M:%S", &local);
	return json_string(cell);
}

/* A list of words or keys in one cell, with names where they are known. */
static json_t *list_cell(struct cli *cli, const json_t *list)
{
	char *text = NULL;
	size_t size, i;
	FILE *f = open_memstream(&text, &size);
	json_t *item, *cell;

	assert(f);
	json_array_foreach (list, i, item) {
		const char *word = json_string_value(item);
		const char *name = word ? names_find(cli, word) : NULL;

		fputs(i ? ", " : "", f);
		if (word)
			fputs(name ? name : word, f);
		else if (!json_is_null(item))
			json_dumpf(item, f, JSON_COMPACT | JSON_ENCODE_ANY);
	}
	fclose(f);
	cell = text_cell(text);
	free(text);
	return cell;
}

/* The digits of a whole number, which JSON may hold as a string; or NULL. */
static const char *digits_of(char room[CELL_BYTES], const json_t *value)
{
	const char *text = json_string_value(value);

	if (json_is_integer(value)) {
		snprintf(room, CELL_BYTES, "%lld",
			 (long long)json_integer_value(value));
		text = room;
	}
	if (text && text[0] == '0' && text[1])
		return NULL; /* 007 is a label. */
	return text && show_decimal(text, 0)[0] ? text : NULL;
}

static json_t *cell_of(struct cli *cli, const json_t *value,
		       enum field_unit unit)
{
	const unsigned places = amounts_places(unit);
	const char *text = json_string_value(value);
	char room[CELL_BYTES];
	const char *digits = digits_of(room, value);
	struct numeral fraction;

	if (digits && unit != UNIT_TEXT)
		return number_cell(cli, "", digits, places);
	if (places && text && text[0] == '-' && show_decimal(text + 1, 0)[0])
		return number_cell(cli, "-", text + 1, places);
	if (unit == UNIT_FRACTION && text &&
	    numeral_read(&fraction, text, '.')) {
		u128_format(room, fraction.digits);
		return number_cell(cli, "", room, fraction.places);
	}
	if (json_is_number(value))
		return real_cell(cli, json_number_value(value));
	if (json_is_boolean(value))
		return json_string(json_is_true(value) ? "yes" : "no");
	if (json_is_array(value))
		return list_cell(cli, value);
	return text_cell(text ? text : "");
}

/* --- A value as {header: cell} --- */

/* The length of `header` without the unit that a conversion makes wrong. */
static int stem_of(const char *header, const char *suffix)
{
	const char *end = strrchr(header, '_');

	return end && strcmp(end, suffix) == 0 ? (int)(end - header)
					       : (int)strlen(header);
}

/* A holder is listed by its address, as in the token's own exports. */
static bool is_holder(struct cli *cli, const json_t *account)
{
	const char *key = json_string_value(account);

	return key && show_holder(key) != key && cli_power_token(cli);
}

static void put_cell(const struct row *row, const struct part *p,
		     enum field_unit unit)
{
	const char *name = p->header[0] ? p->header : "value";
	char header[PATH_BYTES + sizeof("_percent")];
	uint64_t ms = 0;

	if (unit == UNIT_TIME &&
	    (json_is_null(p->value) || json_get_u64(p->value, &ms))) {
		snprintf(header, sizeof(header), "%.*s", stem_of(name, "_ms"),
			 name);
		json_put(row->cells,
			 json_object_get(p->parent, header) ? name : header,
			 time_cell(ms));
	} else if (unit == UNIT_PPM || unit == UNIT_BP) {
		snprintf(header, sizeof(header), "%.*s_percent",
			 stem_of(name, unit == UNIT_BP ? "_bp" : "_ppm"), name);
		json_put(row->cells, header, cell_of(row->cli, p->value, unit));
	} else if (unit == UNIT_CHOICE && json_is_string(p->value)) {
		json_put(row->cells, name,
			 text_cell(choice_text(p->election, p->parent)));
	} else if (unit == UNIT_ACCOUNT && is_holder(row->cli, p->value)) {
		json_put(row->cells, name,
			 text_cell(show_holder(json_string_value(p->value))));
	} else if (amounts_is_power(unit) && json_is_string(p->value)) {
		json_t *amount = json_string(amounts_unscale(
			json_string_value(p->value), p->scaled));

		json_put(row->cells, name, cell_of(row->cli, amount, unit));
		json_decref(amount);
	} else if (unit == UNIT_MARKS) {
		json_put(row->cells, name, text_cell(choice_marks(p->value)));
	} else {
		json_put(row->cells, name, cell_of(row->cli, p->value, unit));
	}
}

/* Add the column `name` for `account`, or X_name for any other key X. If the
 * result already has that field, its value wins, even when it is empty. */
static void put_name(struct cli *cli, json_t *row, const char *path,
		     const json_t *key)
{
	const char *name = json_is_string(key)
				   ? names_find(cli, json_string_value(key))
				   : NULL;
	char header[PATH_BYTES + sizeof("_name")];

	if (is(path, "account"))
		snprintf(header, sizeof(header), "%.*sname",
			 (int)(strlen(path) - strlen("account")), path);
	else
		snprintf(header, sizeof(header), "%s_name", path);
	if (!json_object_get(row, header))
		json_put(row, header, text_cell(name ? name : ""));
}

static bool has_name_column(const struct rpc_field *f)
{
	const bool is_list = f->name[0] && f->name[strlen(f->name) - 1] == ']';

	return f->csv == CSV_WITH_NAME ||
	       (f->unit == UNIT_ACCOUNT && f->csv == CSV_BY_UNIT && !is_list);
}

/* A newer node may return numbers that this release cannot convert. */
static void warn_undeclared(const struct cli *cli, const struct part *p)
{
	static json_t *reported;
	char room[CELL_BYTES];

	if ((!json_is_number(p->value) && !digits_of(room, p->value)) ||
	    json_object_get(reported, p->path))
		return;
	if (!reported)
		reported = json_object();
	json_put(reported, p->path, json_true());
	cli_note(cli,
		 "the unit of %s is unknown, so its value is not converted",
		 p->path);
}

static const struct rpc_field *field_of(const struct row *row,
					const struct part *p)
{
	static const struct rpc_field LISTED = {"", "string", UNIT_TEXT};
	static const struct rpc_field UNDECLARED = {"", "string", UNIT_NONE};
	const struct rpc_field *f = rpc_field_find(row->event, p->path);

	if (!f)
		f = cli_output_field(cli_command(row->cli->command), p->path);
	if (f)
		return f;
	if (strncmp(p->path, CSV_LISTED_PREFIX, strlen(CSV_LISTED_PREFIX)) ==
		    0 ||
	    strstr(p->path, "." CSV_LISTED_PREFIX))
		return &LISTED;
	if (!row->event)
		warn_undeclared(row->cli, p);
	return &UNDECLARED;
}

static enum field_unit unit_of(struct cli *cli, const struct rpc_field *f,
			       const json_t *value)
{
	if (f->csv == CSV_UNCONVERTED ||
	    (json_is_number(value) && f->type && strstr(f->type, " or number")))
		return UNIT_COUNT;
	return unit_in_network(cli, f->unit);
}

static void join(char out[PATH_BYTES], const char *above, const char *step)
{
	snprintf(out, PATH_BYTES, "%.180s%s%.64s", above, above[0] ? "." : "",
		 step);
}

static void flatten(const struct row *row, const struct part *p);

static void flatten_parts(const struct row *row, const struct part *p)
{
	struct part below = *p;
	const char *member;
	char number[24];
	size_t i;

	below.parent = p->value;
	if (choice_in_election(p->value))
		below.election = p->value;
	/* A vote has its own reading, which may have no scale. */
	if (json_object_get(p->value, "scale") ||
	    json_object_get(p->value, "proposal"))
		below.scaled = p->value;
	json_object_foreach ((json_t *)(uintptr_t)p->value, member,
			     below.value) {
		join(below.header, p->header, member);
		join(below.path, p->path, member);
		flatten(row, &below);
	}
	json_array_foreach (p->value, i, below.value) {
		snprintf(number, sizeof(number), "%zu", i + 1);
		join(below.header, p->header, number);
		flatten(row, &below);
	}
}

static void flatten(const struct row *row, const struct part *p)
{
	const struct rpc_field *f = field_of(row, p);

	if (f->csv == CSV_OMITTED)
		return;
	if (f->unit != UNIT_MARKS &&
	    (json_is_object(p->value) ||
	     json_is_object(json_array_get(p->value, 0)))) {
		flatten_parts(row, p);
		return;
	}
	put_cell(row, p, unit_of(row->cli, f, p->value));
	if (has_name_column(f))
		put_name(row->cli, row->cells, p->header, p->value);
}

static json_t *row_with(struct cli *cli, const struct rpc_field *event,
			const json_t *value)
{
	const struct row row = {cli, event, json_object()};

	flatten(&row, &(struct part){.value = value});
	return row.cells;
}

static json_t *row_of(struct cli *cli, const json_t *value)
{
	return row_with(cli, NULL, value);
}

/* --- The header of a list without optional fields --- */

/* Build a row of nulls from the fields below `prefix` that every row has. */
static json_t *blank_row(const struct rpc_field *f, const char *prefix)
{
	json_t *row = json_object();

	for (; f->name; f++) {
		const struct rpc_field *inner =
			strchr(f->type, ' ') ? NULL
					     : rpc_object_fields(f->type);
		char member[PATH_BYTES];
		const char *rest;

		if (strncmp(f->name, prefix, strlen(prefix)) != 0)
			continue;
		rest = f->name + strlen(prefix);
		rest += *rest == '.';
		if (strstr(f->type, "absent") || strstr(f->type, "object") ||
		    strchr(rest, '{') || strstr(rest, "[]."))
			continue;
		snprintf(member, sizeof(member), "%.*s",
			 (int)strcspn(rest, "["), rest);
		if (member[0])
			json_put(row, member,
				 inner ? blank_row(inner, "") : json_null());
		else if (inner)
			json_object_update_new(row, blank_row(inner, ""));
	}
	return row;
}

/* Derive the columns from the result schema of the command's RPC method. */
static json_t *columns_of_schema(struct cli *cli)
{
	const struct cli_command *c = cli_command(cli->command);
	json_t *blank, *columns;

	if (!c->list.rows)
		return json_object();
	blank = blank_row(rpc_method(c->list.method)->result, c->list.rows);
	columns = row_of(cli, blank);
	json_decref(blank);
	return columns;
}

/* --- Printing --- */

/* Quote a cell that contains any common separator, because the importing
 * program chooses the separator. */
static void print_cell(const struct cli *cli, FILE *out, const char *cell,
		       bool last)
{
	struct numeral n;

	if (strpbrk(cell, ",;\t\"\n") &&
	    (cli->decimal != ',' || !numeral_read(&n, cell, ',')))
		csv_fwrite(out, cell, strlen(cell));
	else
		fputs(cell, out);
	fputs(last ? "\r\n" : cli->decimal == ',' ? ";" : ",", out);
}

/* The cells of `row` under these columns; without a row, the headers. */
static void print_row(const struct cli *cli, json_t *columns, const json_t *row)
{
	size_t left = json_object_size(columns);
	const char *header;
	json_t *unused;

	if (!row && left > 0)
		fputs(UTF8_MARK, stdout);
	json_object_foreach (columns, header, unused)
		print_cell(cli, stdout,
			   row ? json_get_text(row, header) : header,
			   --left == 0);
}

/* With one member, one vote, stake is only the ledger's representation of a
 * vote. It is not a token amount, so omit it. */
static void drop_stake_of_heads(struct cli *cli, json_t *columns)
{
	if (json_object_get(columns, "stake") &&
	    (cli->client || saved_responses_are_used()) &&
	    cli_counts_heads(cli)) {
		json_object_del(columns, "stake");
		json_object_del(columns, "reputation");
	}
}

void csv_move_elections_last(json_t *columns)
{
	json_t *before = json_copy(columns), *unused;
	const char *header;

	json_object_foreach (before, header, unused) {
		if (is_within(header, "election") ||
		    is_within(header, "candidacy") || is(header, "marks") ||
		    strcmp(header, "counted") == 0) {
			json_object_del(columns, header);
			json_put(columns, header, json_null());
		}
	}
	json_decref(before);
}

static json_t *columns_of(struct cli *cli, const json_t *list)
{
	json_t *columns = columns_fixed_in_csv(cli), *item;
	size_t i;

	if (json_object_size(columns) == 0)
		json_object_update_new(columns, columns_of_schema(cli));
	json_array_foreach (list, i, item)
		json_object_update_missing_new(columns, row_of(cli, item));
	drop_stake_of_heads(cli, columns);
	csv_move_elections_last(columns);
	return columns;
}

/* Each row is built twice, to avoid a second copy of a long list in memory. */
static int print_list(struct cli *cli, const json_t *list)
{
	json_t *columns = columns_of(cli, list), *item;
	size_t i;

	if (columns_arrange(cli, columns)) {
		json_decref(columns);
		return CLI_EXIT_USAGE;
	}
	columns_keep_released(cli, columns, list);
	print_row(cli, columns, NULL);
	json_array_foreach (list, i, item) {
		json_t *row = row_of(cli, item);

		print_row(cli, columns, row);
		json_decref(row);
	}
	json_decref(columns);
	return CLI_EXIT_OK;
}

static void print_fields(struct cli *cli, const json_t *value)
{
	json_t *row = row_of(cli, value), *cell;
	const char *header;

	print_cell(cli, stdout, UTF8_MARK "field", false);
	print_cell(cli, stdout, "value", true);
	json_object_foreach (row, header, cell) {
		print_cell(cli, stdout, header, false);
		print_cell(cli, stdout, json_string_value(cell), true);
	}
	json_decref(row);
}

int csv_print(struct cli *cli, const json_t *value)
{
	const json_t *list = value;

	if (cli->command == CLI_REPLAY && !json_is_array(value))
		list = json_object_get(value, "proposals");
	else if (cli->command == CLI_HEALTH)
		list = json_object_get(value, "checks");
	if (json_is_array(list))
		return print_list(cli, list);
	if (columns_refuse(cli))
		return CLI_EXIT_USAGE;
	print_fields(cli, value);
	return CLI_EXIT_OK;
}

/* Later events are not known when the header is printed: the columns are those
 * that many have, and `details` is the whole event. */
static int put_event_columns(const struct cli *cli, json_t *columns)
{
	static const char *const HEADERS[] = {
		"time",	  "height", "position", "type",	   "proposal",
		"title",  "act",    "kind",	"account", "name",
		"choice", "state",  "amount",	"closes",  "details"};

	for (size_t i = 0; i < sizeof(HEADERS) / sizeof(HEADERS[0]); i++)
		json_put(columns, HEADERS[i], json_null());
	return columns_arrange(cli, columns);
}

int csv_check_event_columns(const struct cli *cli)
{
	json_t *columns = json_object();
	const int failed = put_event_columns(cli, columns);

	json_decref(columns);
	return failed;
}

void csv_print_event(struct cli *cli, const json_t *event)
{
	static bool begun;
	char *details = json_dumps(event, JSON_COMPACT);
	json_t *columns = json_object(),
	       *row = row_with(
		       cli,
		       rpc_event_fields_named(json_get_text(event, "type")),
		       event);

	put_event_columns(cli, columns);
	json_put(row, "details", text_cell(details ? details : ""));
	if (!begun)
		print_row(cli, columns, NULL);
	begun = true;
	print_row(cli, columns, row);
	json_decref(columns);
	json_decref(row);
	free(details);
}

void csv_write_texts(const struct cli *cli, FILE *out, const json_t *rows)
{
	const json_t *row, *text;
	size_t i, k;

	fputs(UTF8_MARK, out);
	json_array_foreach (rows, i, row) {
		json_array_foreach (row, k, text) {
			json_t *cell = text_cell(
				json_is_string(text) ? json_string_value(text)
						     : "");

			print_cell(cli, out, json_string_value(cell),
				   k + 1 == json_array_size(row));
			json_decref(cell);
		}
	}
}
