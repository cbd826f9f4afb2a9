#include "cli/elections/csv_table.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/cell.h"
#include "base/fold.h"
#include "cli/elections/csv_contests.h"

#include <strings.h>

#define DIGITS		"0123456789"
#define SNAPSHOT_HEADER "author_ipfs_hash"

uint32_t csv_ordinal(const char *text)
{
	static const char *const WORDS[] = {
		"first", "second",  "third",  "fourth", "fifth",
		"sixth", "seventh", "eighth", "ninth",	"tenth"};
	const size_t before = strcspn(text, DIGITS);
	const size_t digits = strspn(text + before, DIGITS);
	const char *after = text + before + digits;
	char rest[64];
	bool suffix;

	for (uint32_t i = 0; i < sizeof(WORDS) / sizeof(WORDS[0]); i++) {
		const size_t size = strlen(WORDS[i]);

		if (strncasecmp(text, WORDS[i], size) == 0 &&
		    (!text[size] || cell_header(text + size) == HEADER_CHOICE))
			return i + 1;
	}
	if (digits == 0 || digits > 3 || strlen(text) >= sizeof(rest))
		return 0;
	snprintf(rest, sizeof(rest), "%.2s", after);
	suffix = !strcasecmp(rest, "st") || !strcasecmp(rest, "nd") ||
		 !strcasecmp(rest, "rd") || !strcasecmp(rest, "th");
	snprintf(rest, sizeof(rest), "%.*s%s", (int)before, text,
		 after + (suffix ? 2 : 0));
	if (*rest ? cell_header(rest) != HEADER_CHOICE : !suffix)
		return 0;
	return (uint32_t)strtoul(text + before, NULL, 10);
}

/* --- Roles --- */

bool csv_is_listed(const json_t *list, const char *text)
{
	const json_t *entry;
	size_t i;

	json_array_foreach (list, i, entry) {
		if (strcasecmp(json_string_value(entry), text) == 0)
			return true;
	}
	return false;
}

static bool begins_with_number(const struct csv_table *t, unsigned column)
{
	const char *cell =
		sheet_rows(t->sheet) ? sheet_field(t->sheet, 0, column) : "";
	struct numeral n;

	return numeral_read(&n, cell, '.') || numeral_read(&n, cell, ',');
}

static enum csv_role role_of(const struct csv_table *t, unsigned column)
{
	const char *header = t->columns[column].header;

	if (t->is_snapshot && cell_is_word(header, "address|reason"))
		return cell_is_word(header, "address") ? ROLE_VOTER
						       : ROLE_IGNORED;
	switch (cell_header(header)) {
	case HEADER_ID:
		return ROLE_VOTER;
	case HEADER_NAME:
		return ROLE_NAME;
	case HEADER_FIRST_NAME:
	case HEADER_LAST_NAME:
		return ROLE_NAME_PART;
	case HEADER_WEIGHT:
		return ROLE_WEIGHT;
	case HEADER_WEIGHT_OR_CHOICE:
		return begins_with_number(t, column) ? ROLE_WEIGHT : ROLE_VOTES;
	case HEADER_REMARK:
		return ROLE_IGNORED;
	case HEADER_CHOICE:
	case HEADER_UNKNOWN:
		break;
	}
	return *header ? ROLE_VOTES : ROLE_UNNAMED;
}

/* A column with only times has no votes, whatever the language of its header.
 * The exception is a vote on dates, where every column of votes has times. */
static void find_times(struct csv_table *t)
{
	bool has_time[CSV_COLUMNS_MAX] = {false};
	bool has_other[CSV_COLUMNS_MAX] = {false}, has_votes = false;

	for (size_t row = 0; row < sheet_rows(t->sheet); row++) {
		unsigned count;
		const char *cell = sheet_fields(t->sheet, row, &count);

		for (unsigned i = 0; i < count && i < t->width; i++) {
			if (*cell && cell_is_time(cell) &&
			    !csv_is_listed(t->r->hints->candidates, cell))
				has_time[i] = true;
			else if (*cell)
				has_other[i] = true;
			cell = sheet_next_field(cell);
		}
	}
	for (unsigned i = 0; i < t->width; i++)
		has_votes = has_votes || (t->columns[i].role == ROLE_VOTES &&
					  has_other[i] && !has_time[i]);
	for (unsigned i = 0; has_votes && i < t->width; i++) {
		struct csv_column *column = &t->columns[i];

		if (column->role == ROLE_VOTES && has_time[i] &&
		    !has_other[i] && !csv_ordinal(column->header) &&
		    cell_header(column->header) != HEADER_CHOICE)
			column->role = ROLE_TIME;
	}
}

/* "Question" also names the columns "Question [Ann]" and "Question [Bo]". */
static bool assign(struct csv_table *t, const char *name, enum csv_role role,
		   bool with_grid)
{
	bool found = false;

	for (unsigned i = 0; i < t->width; i++) {
		const char *header = t->columns[i].header;

		if (strcasecmp(header, name) == 0 ||
		    (with_grid && csv_is_of_contest(header, name))) {
			t->columns[i].role = role;
			found = true;
		}
	}
	return found;
}

static bool assign_all(struct csv_table *t, const json_t *names,
		       enum csv_role role, const char *purpose)
{
	const json_t *name;
	size_t i;

	json_array_foreach (names, i, name) {
		if (!assign(t, json_string_value(name), role, false) &&
		    !assign(t, json_string_value(name), role, true))
			return parser_fail(
				t->r,
				"the header has no column \"%.60s\" to %s",
				json_string_value(name), purpose);
	}
	return true;
}

static void ignore_role(struct csv_table *t, enum csv_role role)
{
	for (unsigned i = 0; i < t->width; i++) {
		if (t->columns[i].role == role)
			t->columns[i].role = ROLE_IGNORED;
	}
}

static bool apply_options(struct csv_table *t)
{
	const struct ballot_hints *hints = t->r->hints;
	const char *weight = hints->weight_column;
	const json_t *name;
	size_t i;

	json_array_foreach (hints->candidates, i, name) {
		if (!t->is_snapshot)
			assign(t, json_string_value(name), ROLE_VOTES, false);
	}
	if (json_array_size(hints->columns)) {
		ignore_role(t, ROLE_VOTES);
		ignore_role(t, ROLE_UNNAMED);
	}
	if (weight)
		ignore_role(t, ROLE_WEIGHT);
	if (weight && strcmp(weight, "none") != 0 &&
	    !assign(t, weight, ROLE_WEIGHT, false))
		return parser_fail(t->r,
				   "the header has no column \"%.60s\" for "
				   "--weight-column",
				   weight);
	return assign_all(t, hints->columns, ROLE_VOTES, "count") &&
	       assign_all(t, hints->ignored, ROLE_IGNORED, "ignore");
}

static bool conclude_roles(struct csv_table *t)
{
	const char *weight = NULL;

	for (unsigned i = 0; i < t->width; i++) {
		const enum csv_role role = t->columns[i].role;
		const char *header = t->columns[i].header;

		t->roles[role]++;
		if (role == ROLE_WEIGHT && weight)
			return parser_fail(
				t->r,
				"several columns look like weights: "
				"\"%.40s\" and \"%.40s\"; choose one "
				"with --weight-column",
				weight, header);
		if (role == ROLE_WEIGHT) {
			weight = header;
			sheet_bind(t->sheet, 0, i, t->is_snapshot);
			ballot_file_note(t->r->file,
					 "The column \"%.60s\" gives each "
					 "ballot's weight.",
					 header);
		} else if (role != ROLE_VOTES && role != ROLE_UNNAMED) {
			parser_note(
				t->r, "The column \"%.60s\" %s.", header,
				role == ROLE_IGNORED ? "is ignored"
				: role == ROLE_TIME
					? "has times, and is ignored (--column)"
					: "identifies the voter");
		}
	}
	return t->roles[ROLE_VOTES] ||
	       parser_fail(t->r, "no column has options or choices; select "
				 "one with --column, or name it \"Choice\", "
				 "because \"Votes\" and \"Count\" are weights");
}

/* --- The table --- */

static bool has_header(const struct csv_table *t, const char *name)
{
	for (unsigned i = 0; i < t->width; i++) {
		if (strcasecmp(t->columns[i].header, name) == 0)
			return true;
	}
	return false;
}

static bool read_headers(struct csv_table *t)
{
	const struct sheet_head head = sheet_head(t->sheet);

	t->r->line = head.line;
	if (sheet_width(t->sheet) > CSV_COLUMNS_MAX)
		return parser_fail(t->r, "the table has more than %u columns",
				   CSV_COLUMNS_MAX);
	if (head.titles)
		ballot_file_note(t->r->file,
				 "Line %u is the header; the text above it is "
				 "ignored (--header-line).",
				 head.line);
	t->width = t->required = sheet_width(t->sheet);
	for (unsigned i = 0; i < t->width; i++) {
		t->columns[i].voters = json_object();
		if (!parser_name(t->r, &t->columns[i].header,
				 sheet_header(t->sheet, i)))
			return false;
	}
	/* Whoever ignores this column describes the table by options. */
	t->is_snapshot = has_header(t, SNAPSHOT_HEADER) &&
			 has_header(t, "voting_power") &&
			 !csv_is_listed(t->r->hints->ignored, SNAPSHOT_HEADER);
	for (unsigned i = 0; i < t->width; i++)
		t->columns[i].role = role_of(t, i);
	return true;
}

bool csv_open(struct csv_table *t, struct parser *r)
{
	static const struct sheet_column WEIGHT = {"weight", SHEET_NUMBERS};
	const struct sheet_format format = {
		.columns = &WEIGHT,
		.column_count = 1,
		.decimal = r->hints->decimal,
		.is_open = true,
		.header_line = r->hints->header_line,
	};
	const struct bytes plain = {(const uint8_t *)r->rest, strlen(r->rest)};

	t->r = r;
	if (sheet_parse(&t->sheet, plain, r->file->origin, &format, r->text) ||
	    !read_headers(t))
		return false;
	find_times(t);
	return apply_options(t) && conclude_roles(t);
}

void csv_close(struct csv_table *t)
{
	for (unsigned i = 0; i < t->width; i++) {
		free(t->columns[i].header);
		json_decref(t->columns[i].voters);
	}
	free(t->weights);
	sheet_free(&t->sheet);
}

/* --- Rows --- */

/* Namesakes are no error if another column identifies the voter. */
static bool identifies_voter(const struct csv_table *t, unsigned column)
{
	const enum csv_role role = t->columns[column].role;

	return t->cells[column][strspn(t->cells[column], "-")] &&
	       (role == ROLE_VOTER ||
		((role == ROLE_NAME || role == ROLE_NAME_PART) &&
		 !t->roles[ROLE_VOTER]));
}

bool csv_has_voter(const struct csv_table *t)
{
	for (unsigned i = 0; i < t->width; i++) {
		if (identifies_voter(t, i))
			return true;
	}
	return false;
}

static bool add_voter(struct csv_table *t, unsigned column, const char *cell)
{
	char *voter = fold_text(cell);
	const bool ok = cell_rank("anonymous|anonym|anonyme|anonimo", voter) ||
			parser_voter(t->r, t->columns[column].voters, voter);

	free(voter);
	return ok;
}

/* The parts of a name identify a voter only together. */
static bool check_voter(struct csv_table *t)
{
	char name[2 * BALLOT_FILE_NAME_MAX] = "";
	bool ok = true;

	for (unsigned i = 0; ok && i < t->width; i++) {
		const size_t used = strlen(name);

		if (!identifies_voter(t, i))
			continue;
		if (t->columns[i].role == ROLE_VOTER ||
		    !t->roles[ROLE_NAME_PART])
			ok = add_voter(t, i, t->cells[i]);
		else if (used + strlen(t->cells[i]) + 1 < sizeof(name))
			snprintf(name + used, sizeof(name) - used, " %s",
				 t->cells[i]);
	}
	return ok && (!*name || add_voter(t, 0, name + 1));
}

bool csv_load_row(struct csv_table *t, size_t row)
{
	const unsigned width = sheet_row_width(t->sheet, row);
	unsigned filled;
	const char *cell = sheet_fields(t->sheet, row, &filled);

	t->r->line = sheet_line(t->sheet, row);
	if (filled > t->width || width < t->required)
		return parser_fail(t->r,
				   "the row has %u cells but the header has "
				   "%u; keep empty cells, put quotes around a "
				   "cell that contains the separator, or use "
				   "--header-line",
				   width, t->width);
	for (unsigned i = 0; i < t->width; i++) {
		t->cells[i] = i < filled ? cell : "";
		if (i < filled)
			cell = sheet_next_field(cell);
	}
	return check_voter(t);
}
