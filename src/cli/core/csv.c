#include "cli/core/csv.h"

#include "admin/schema/results.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/numeral.h"
#include "base/sheet.h"
#include "cli/core/names.h"
#include "cli/core/render.h"
#include "governance/prose.h"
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
/* September 2001. Every timestamp is later, and every duration is shorter. */
#define TIME_MS_MIN UINT64_C(1000000000000)

/* --- Field types, by a path such as "lots.1.amount" --- */

static const char *const TOKENS[] = {"stake",
				     "stake_mature",
				     "stake_locked",
				     "min_stake",
				     "locked",
				     "undated",
				     "deposit",
				     "deposits",
				     "treasury",
				     "floor.required",
				     "floor.reached",
				     "delegations_received.weight",
				     NULL};
static const char *const POINTS[] = {"reputation", "points",
				     "reputation_decay.left", NULL};
static const char *const PROSE[] = {"name",	   "title",  "reason",
				    "description", "ground", "text",
				    "words",	   "label",  NULL};
static const char *const ACCOUNTS[] = {"account", "proposer", "principal",
				       "target",  "author",   "owner",
				       "signer",  NULL};

static bool ends_with(const char *path, const char *end)
{
	size_t n = strlen(path), m = strlen(end);

	return n >= m && strcmp(path + n - m, end) == 0;
}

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

static bool is_among(const char *path, const char *const *members)
{
	while (*members && !is(path, *members))
		members++;
	return *members != NULL;
}

/* The decimal places of a field. An amount on an EVM chain stays in base units,
 * because its token's decimals are unknown here. */
static unsigned places_of(const char *path, const json_t *parent)
{
	/* The points of a ballot are not reputation. */
	if (strcmp(json_get_text(parent, "kind"), "election") == 0)
		return 0;
	if (is(path, "amount")) {
		if (json_object_get(parent, "token"))
			return 0;
		return strcmp(json_get_text(parent, "type"), "reputation") == 0
			       ? 3
			       : 6;
	}
	return is_among(path, TOKENS) ? 6 : is_among(path, POINTS) ? 3 : 0;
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

static json_t *number_cell(const struct cli *cli, const char *digits,
			   unsigned places)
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
	return json_sprintf("%s%s%s",
			    size - (point != NULL) > EXACT_DIGITS ? "'" : "",
			    cell, point && strlen(point + 1) == 3 ? "0" : "");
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

static json_t *cell_of(struct cli *cli, const char *path, const json_t *value,
		       const json_t *parent)
{
	char room[CELL_BYTES];
	const char *digits = digits_of(room, value);
	struct numeral weight;

	if (digits && !is_among(path, PROSE) && !ends_with(path, "_name"))
		return number_cell(cli, digits,
				   ends_with(path, "_ppm") ? 4
				   : ends_with(path, "_bp")
					   ? 2
					   : places_of(path, parent));
	if (cli->command == CLI_ELECTION_SHOW && is(path, "total") &&
	    json_is_string(value) &&
	    numeral_read(&weight, json_string_value(value), '.')) {
		u128_format(room, weight.digits);
		return number_cell(cli, room, weight.places);
	}
	if (json_is_number(value))
		return real_cell(cli, json_number_value(value));
	if (json_is_boolean(value))
		return json_string(json_is_true(value) ? "yes" : "no");
	if (json_is_array(value))
		return list_cell(cli, value);
	return text_cell(json_is_string(value) ? json_string_value(value) : "");
}

/* --- A value as {header: cell} --- */

/* Fields that end in _ms are timestamps, except for these durations. */
static const char *const SPANS[] = {"ageing_lag_ms",
				    "batch_age_ms",
				    "clock_ahead_ms",
				    "delay_ms",
				    "for_ms",
				    "full_in_ms",
				    "keep_ms",
				    "latency_ms",
				    "level_in_ms",
				    "notice_ms",
				    "overdue_ms",
				    "silence_ms",
				    NULL};

/* When a value is converted, remove the old unit from its header. */
static void put_cell(struct cli *cli, json_t *row, const char *path,
		     const json_t *value, const json_t *parent)
{
	const char *unit = strrchr(path, '_');
	int stem = unit ? (int)(unit - path) : 0;
	char header[PATH_BYTES + sizeof("_percent")];
	uint64_t ms = 0;

	if (ends_with(path, "_ms") && !is_among(path, SPANS) &&
	    (json_is_null(value) || json_get_u64(value, &ms)) &&
	    (ms == 0 || ms >= TIME_MS_MIN)) {
		snprintf(header, sizeof(header), "%.*s", stem, path);
		json_put(row, json_object_get(parent, header) ? path : header,
			 time_cell(ms));
	} else if (ends_with(path, "_ppm") || ends_with(path, "_bp")) {
		snprintf(header, sizeof(header), "%.*s_percent", stem, path);
		json_put(row, header, cell_of(cli, path, value, parent));
	} else {
		json_put(row, path, cell_of(cli, path, value, parent));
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

/* `subject` is the enclosing object that describes an election, or NULL. */
static void flatten(struct cli *cli, json_t *row, const char *path,
		    const json_t *value, const json_t *parent,
		    const json_t *subject)
{
	const char *dot = path[0] ? "." : "", *member;
	char below[PATH_BYTES];
	json_t *item;
	size_t i;

	if (json_is_string(value) &&
	    strncmp(path, CSV_LISTED_PREFIX, strlen(CSV_LISTED_PREFIX)) == 0) {
		json_put(row, path, text_cell(json_string_value(value)));
	} else if (is(path, "choice") && json_is_string(value)) {
		json_put(row, path, text_cell(choice_text(subject, parent)));
	} else if (is(path, "marks")) {
		json_put(row, path, text_cell(choice_marks(value)));
	} else if (json_is_object(value)) {
		json_object_foreach ((json_t *)(uintptr_t)value, member, item) {
			/* The released columns have no node names. */
			if (strcmp(member, "node_id_name") == 0 ||
			    strcmp(member, "missing_names") == 0)
				continue;
			snprintf(below, sizeof(below), "%.180s%s%.64s", path,
				 dot, member);
			flatten(cli, row, below, item, value,
				choice_in_election(value) ? value : subject);
		}
	} else if (json_is_object(json_array_get(value, 0))) {
		json_array_foreach (value, i, item) {
			snprintf(below, sizeof(below), "%.180s%s%zu", path, dot,
				 i + 1);
			flatten(cli, row, below, item, value, subject);
		}
	} else {
		put_cell(cli, row, path[0] ? path : "value", value, parent);
		if (is_among(path, ACCOUNTS))
			put_name(cli, row, path, value);
	}
}

static json_t *row_of(struct cli *cli, const json_t *value)
{
	json_t *row = json_object();

	flatten(cli, row, "", value, NULL, NULL);
	return row;
}

/* --- The header of an empty list --- */

static const struct rpc_field *fields_of(const char *type)
{
	const struct rpc_object *o = rpc_objects();

	while (o->name && strcmp(o->name, type) != 0)
		o++;
	return o->fields;
}

/* Build a row of nulls from the fields below `prefix` that every row has. */
static json_t *blank_row(const struct rpc_field *f, const char *prefix)
{
	json_t *row = json_object();

	for (; f->name; f++) {
		const struct rpc_field *inner = fields_of(f->type);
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
static json_t *columns_without_rows(struct cli *cli)
{
	const struct cli_command *c = cli_command(cli->command);
	json_t *blank, *columns;

	if (!c->list.rows)
		return json_object();
	blank = blank_row(rpc_result_fields(c->list.method), c->list.rows);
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
	if (json_object_get(columns, "stake") && cli->client &&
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

/* Each row is built twice, to avoid a second copy of a long list in memory. */
static void print_list(struct cli *cli, const json_t *list)
{
	json_t *columns = json_array_size(list) > 0 ? json_object()
						    : columns_without_rows(cli);
	json_t *item;
	size_t i;

	json_array_foreach (list, i, item)
		json_object_update_missing_new(columns, row_of(cli, item));
	drop_stake_of_heads(cli, columns);
	csv_move_elections_last(columns);
	print_row(cli, columns, NULL);
	json_array_foreach (list, i, item) {
		json_t *row = row_of(cli, item);

		print_row(cli, columns, row);
		json_decref(row);
	}
	json_decref(columns);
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

void csv_print(struct cli *cli, const json_t *value)
{
	const json_t *list = value;

	if (cli->command == CLI_REPLAY && !json_is_array(value))
		list = json_object_get(value, "proposals");
	else if (cli->command == CLI_HEALTH)
		list = json_object_get(value, "checks");
	if (json_is_array(list))
		print_list(cli, list);
	else
		print_fields(cli, value);
}

/* Later events are not known when the header is printed: the columns are those
 * that many have, and `details` is the whole event. */
void csv_print_event(struct cli *cli, const json_t *event)
{
	static const char *const HEADERS[] = {
		"time",	  "height", "position", "type",	   "proposal",
		"title",  "act",    "kind",	"account", "name",
		"choice", "state",  "amount",	"closes",  "details"};
	static bool begun;
	char *details = json_dumps(event, JSON_COMPACT);
	json_t *columns = json_object(), *row = row_of(cli, event);

	for (size_t i = 0; i < sizeof(HEADERS) / sizeof(HEADERS[0]); i++)
		json_put(columns, HEADERS[i], json_null());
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
