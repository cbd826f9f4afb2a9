#include "base/sheet.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/cell.h"
#include "base/cell_mail.h"
#include "base/fold.h"
#include "base/note_limit.h"
#include "base/numeral.h"
#include "base/rows.h"
#include "base/sheet_checks.h"
#include "base/sheet_shape.h"
#include "base/text.h"

#include <search.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* On a tie the first separator wins. A single-column list is therefore split at
 * tabs, and "Lee, Ann" stays one cell. */
#define SEPARATORS     "\t,;|"
#define TITLE_ROWS_MAX 20u
/* In an open sheet semicolons precede commas, which names often contain. */
#define OPEN_SEPARATORS "\t;,|"
/* A header with a unit ranks below every header without one. */
#define UNIT_RANK 1000u

/* In a balanced tree, because a file chooses the keys and this directory has no
 * keyed hash. */
struct seen {
	size_t size;
	unsigned line;
	uint8_t identity[];
};

/* A row, tried as the header. */
struct header {
	unsigned filled; /* cells up to the last that is not empty */
	char separator;
	unsigned line; /* 0: the file has no header */
	unsigned width;
	unsigned found;
	struct {
		unsigned rank; /* among the column's headers, from 1; 0: absent
				*/
		unsigned cell;
		bool twice;
		char name[CELL_WORD_BYTES];
	} columns[SHEET_COLUMNS_MAX];
};

struct row {
	unsigned line;
	uint16_t count, width; /* without and with empty cells at the end */
	char *cells;	       /* Owned; consecutive NUL-terminated strings. */
};

_Static_assert(ROWS_CELLS_MAX <= UINT16_MAX, "a row's counts fit");

struct sheet {
	const char *origin;
	struct sheet_format format;
	struct header header;
	struct row head;
	unsigned titles;
	bool is_doubtful, is_mail_ambiguous;
	struct note_limit *notes; /* Owned. */
	struct row *rows;
	size_t count, room;
	unsigned first_width;	       /* cells of the first row */
	unsigned decimal_line;	       /* that settled format.decimal, or 0 */
	void *seen[SHEET_COLUMNS_MAX]; /* Owned; tsearch() trees. */
};

/* --- Messages --- */

__attribute__((format(printf, 4, 0))) static void
say(const struct sheet *s, unsigned line, struct err_text *text,
    const char *format, va_list args)
{
	char cause[ERR_TEXT_BYTES];

	vsnprintf(cause, sizeof(cause), format, args);
	err_set(text, ERR_MALFORMED, "%s:%u: %s", s->origin, line, cause);
}

__attribute__((format(printf, 4, 5))) static enum err
fail(const struct sheet *s, unsigned line, struct err_text *text,
     const char *format, ...)
{
	va_list args;

	va_start(args, format);
	say(s, line, text, format, args);
	va_end(args);
	return ERR_MALFORMED;
}

enum err sheet_fail(const struct sheet *s, size_t row, struct err_text *text,
		    const char *format, ...)
{
	va_list args;

	va_start(args, format);
	say(s, sheet_line(s, row), text, format, args);
	va_end(args);
	return ERR_MALFORMED;
}

__attribute__((format(printf, 3, 0))) static void
pass_note(const struct sheet *s, unsigned line, const char *format,
	  va_list args)
{
	const enum note_verdict verdict = note_admit(s->notes, format);
	struct err_text sentence;

	if (!s->format.note || verdict == NOTE_OMIT)
		return;
	say(s, line, &sentence, format, args);
	s->format.note(sentence.text);
	if (verdict == NOTE_PRINT_LAST) {
		fail(s, line, &sentence, NOTES_OMITTED);
		s->format.note(sentence.text);
	}
}

__attribute__((format(printf, 3, 4))) static void
note(const struct sheet *s, unsigned line, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	pass_note(s, line, format, args);
	va_end(args);
}

void sheet_note_header(const struct sheet *s, const char *sentence)
{
	note(s, s->header.line, "%s", sentence);
}

void sheet_note(const struct sheet *s, size_t row, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	pass_note(s, sheet_line(s, row), format, args);
	va_end(args);
}

bool sheet_needs_guard(const char *cell)
{
	return cell_needs_guard(cell);
}

bool sheet_is_word(const char *cell, const char *words)
{
	return cell_is_word(cell, words);
}

/* --- The header --- */

/* "Cost (EUR)" and "Cost in €" as "cost". */
static unsigned rank_without_unit(const char *headers, const char *cell)
{
	const char *in = strstr(cell, " in ");
	const size_t size = in ? (size_t)(in - cell) : strlen(cell);
	const size_t before = strcspn(cell, "([$\xe2\xc2");
	char bare[CELL_WORD_BYTES], word[CELL_WORD_BYTES];
	unsigned rank;

	if (strlen(cell) >= sizeof(bare))
		return 0;
	snprintf(bare, sizeof(bare), "%.*s",
		 (int)(before < size ? before : size), cell);
	cell_word(word, bare);
	rank = cell_rank(headers, word);
	return rank ? UNIT_RANK + rank : 0;
}

static void match_cell(struct header *h, const struct sheet_format *f,
		       const char *cell, unsigned index)
{
	char word[CELL_WORD_BYTES];

	cell_word(word, cell);
	for (unsigned c = 0; c < f->column_count; c++) {
		unsigned rank = cell_rank(f->columns[c].headers, word);
		unsigned had = h->columns[c].rank;

		if (rank == 0 && f->columns[c].flags & SHEET_UNIT)
			rank = rank_without_unit(f->columns[c].headers, cell);
		if (rank == 0 || (had && had < rank))
			continue;
		h->found += had == 0;
		h->columns[c].twice = had == rank;
		h->columns[c].rank = rank;
		h->columns[c].cell = index;
		snprintf(h->columns[c].name, CELL_WORD_BYTES, "%s", cell);
	}
}

static void take_by_place(struct sheet *s, char separator)
{
	struct header *h = &s->header;

	h->separator = separator;
	h->width = s->format.column_count;
	for (unsigned c = 0; c < h->width; c++) {
		const char *words = s->format.columns[c].headers;

		h->columns[c].rank = 1;
		h->columns[c].cell = c;
		snprintf(h->columns[c].name, CELL_WORD_BYTES, "%.*s",
			 (int)strcspn(words, "|"), words);
	}
}

/* Whether `row` is data below `above`, although it contains header words. An
 * example is "Ann,email,member" below "name,contact,role". */
static bool is_data_below(const struct header *row, const struct header *above)
{
	const unsigned rank = above->columns[0].rank;

	if (!rank || !above->line || row->separator != above->separator ||
	    row->filled > above->filled ||
	    (row->columns[0].rank && row->columns[0].rank <= rank))
		return false;
	for (unsigned c = 0; c < SHEET_COLUMNS_MAX; c++) {
		if (row->columns[c].rank &&
		    row->columns[c].cell == above->columns[0].cell)
			return false;
	}
	return true;
}

/* The header is the earliest row that names most of the wanted columns. */
static void try_separator(struct sheet *s, const char *plain, char separator)
{
	const struct header *best = &s->header;
	struct rows r;

	rows_init(&r, plain, separator);
	for (unsigned n = 0; n <= TITLE_ROWS_MAX && rows_next(&r); n++) {
		struct header h = {.separator = separator,
				   .line = r.line,
				   .filled = r.filled,
				   .width = r.count};

		for (unsigned i = 0; i < r.filled; i++)
			match_cell(&h, &s->format, r.cells[i], i);
		if (is_data_below(&h, best))
			continue;
		if (h.found > best->found ||
		    (h.found == best->found && h.line < best->line))
			s->header = h;
		else if (s->format.header_optional && !best->separator &&
			 r.filled == s->format.column_count)
			take_by_place(s, separator);
	}
	rows_fini(&r);
}

/* Excel's first line "sep=;" names the separator; 0 when there is none. */
static char declared_separator(const char *plain)
{
	plain += *plain == '"';
	if (strncasecmp(plain, "sep=", 4) != 0 ||
	    (unsigned char)plain[4] >= 0x80 || strchr("\"\n", plain[4]))
		return '\0';
	return plain[4];
}

static enum err check_header(const struct sheet *s, struct err_text *text)
{
	const struct header *h = &s->header;
	const char *advice = s->format.advice ? s->format.advice : "";

	for (unsigned c = 0; c < s->format.column_count; c++) {
		const struct sheet_column *wanted = &s->format.columns[c];
		int size = (int)strcspn(wanted->headers, "|");

		if (!h->separator)
			return fail(s, 1, text,
				    "no header row with a column such as "
				    "\"%.*s\": the first row must name the "
				    "columns, separated "
				    "by commas, semicolons or tabs%s",
				    size, wanted->headers, advice);
		if (h->columns[c].twice && !(wanted->flags & SHEET_LOOSE))
			return fail(s, h->line, text,
				    "two columns are named \"%s\"",
				    h->columns[c].name);
		if (wanted->flags & SHEET_REQUIRED && !sheet_has(s, c))
			return fail(s, h->line, text,
				    "the header has no column \"%.*s\"%s", size,
				    wanted->headers,
				    wanted->advice ? wanted->advice : advice);
		if (h->columns[c].rank > UNIT_RANK)
			note(s, h->line,
			     "reading \"%s\" as %.*s, without converting its "
			     "unit",
			     h->columns[c].name, size, wanted->headers);
	}
	return ERR_OK;
}

bool sheet_is_used(const struct sheet *s, unsigned index)
{
	for (unsigned c = 0; c < s->format.column_count; c++) {
		if (sheet_has(s, c) && s->header.columns[c].cell == index)
			return true;
	}
	return false;
}

/* Report unused columns, because one may be a wanted column under another
 * name. */
static void note_unused(const struct sheet *s)
{
	char list[ERR_TEXT_BYTES] = "";
	const char *cell = s->head.cells;

	for (unsigned i = 0; i < s->head.count; i++) {
		size_t used = strlen(list);

		if (*cell && !sheet_is_used(s, i))
			snprintf(list + used, sizeof(list) - used, "%s%s",
				 used ? ", " : "", cell);
		cell = sheet_next_field(cell);
	}
	if (list[0] && !s->format.expects_unused &&
	    s->header.found < s->format.column_count)
		note(s, s->header.line, "ignoring unused columns: %s", list);
}

static void note_unnamed(const struct sheet *s)
{
	bool *is_named = mem_alloc(s->header.width + 1);
	const char *cell = s->head.cells;

	for (unsigned i = 0; i < s->head.count; i++) {
		is_named[i] = *cell;
		cell = sheet_next_field(cell);
	}
	for (size_t row = 0; s->header.line && row < s->count; row++) {
		cell = s->rows[row].cells;
		for (unsigned i = 0; i < s->rows[row].count; i++) {
			if (*cell && !is_named[i] && !sheet_is_used(s, i))
				note(s, s->rows[row].line,
				     "ignoring column %u, which has no header",
				     i + 1);
			is_named[i] = is_named[i] || *cell;
			cell = sheet_next_field(cell);
		}
	}
	free(is_named);
}

/* --- Rows --- */

static const char *cell_in(const struct sheet *s, const struct rows *r,
			   unsigned column)
{
	unsigned cell = s->header.columns[column].cell;

	return sheet_has(s, column) && cell < r->count
		       ? cell_unguard(r->cells[cell])
		       : "";
}

static bool looks_like_header(const struct sheet *s, const struct rows *r)
{
	char cell[CELL_WORD_BYTES], header[CELL_WORD_BYTES];

	for (unsigned c = 0; c < s->format.column_count; c++) {
		cell_word(cell, cell_in(s, r, c));
		cell_word(header, s->header.columns[c].name);
		if (strcmp(cell, header) != 0)
			return false;
	}
	return true;
}

/* An extra separator shifts the cells after it. Cells beyond the header are
 * therefore accepted only if they are empty and every row has them. */
static enum err check_row(const struct sheet *s, const struct rows *r,
			  struct err_text *text)
{
	const struct header *h = &s->header;
	bool early = s->first_width > h->width && s->first_width > r->count;

	if (early || r->filled > h->width ||
	    (r->count > h->width && r->count != s->first_width))
		return fail(
			s, early ? sheet_line(s, 0) : r->line, text,
			"the row has %u cells but the header has %u columns; "
			"put quotes around a cell that contains the separator",
			early ? s->first_width : r->count, h->width);
	for (unsigned c = 0; c < s->format.column_count; c++) {
		if (!sheet_has(s, c) ||
		    s->format.columns[c].flags & SHEET_LOOSE)
			continue;
		if (h->columns[c].cell >= r->count)
			return fail(s, r->line, text,
				    "the row ends before the column \"%s\"",
				    h->columns[c].name);
		if (s->format.columns[c].flags & SHEET_FILLED &&
		    !cell_in(s, r, c)[0])
			return fail(s, r->line, text, "%s is empty",
				    h->columns[c].name);
	}
	return ERR_OK;
}

static struct row copy_row(const struct sheet *s, const struct rows *r)
{
	struct row row = {r->line, (uint16_t)r->filled, (uint16_t)r->count,
			  NULL};
	size_t size = 0;
	char *at;

	for (unsigned i = 0; i < row.count; i++)
		size += strlen(r->cells[i]) + 1;
	at = row.cells = mem_alloc(size);
	for (unsigned i = 0; i < row.count; i++) {
		const char *cell = r->cells[i];

		at = stpcpy(at, s->format.is_open ? cell : cell_unguard(cell)) +
		     1;
	}
	return row;
}

static const char *field_of(const struct row *row, unsigned index)
{
	const char *cell = row->cells;

	if (index >= row->count)
		return "";
	for (; index > 0; index--)
		cell += strlen(cell) + 1;
	return cell;
}

static void keep_row(struct sheet *s, const struct rows *r)
{
	if (s->count == s->room) {
		s->room = s->room ? 2 * s->room : 64;
		s->rows = mem_resize(s->rows, s->room * sizeof(*s->rows));
	}
	s->rows[s->count++] = copy_row(s, r);
}

static bool is_same_text(const char *a, const char *b)
{
	char *left = fold_text(a), *right = fold_text(b);
	const bool same = strcmp(left, right) == 0;

	free(left);
	free(right);
	return same;
}

/* Two concatenated lists contain the entire header twice. If the row has other
 * cells too, the supposed header may be a person whose role is "Member". */
static enum err check_second_header(const struct sheet *s, const struct rows *r,
				    struct err_text *text)
{
	const char *header = s->head.cells;
	bool same = r->filled == s->head.count;

	for (unsigned i = 0; same && i < r->filled; i++) {
		same = is_same_text(cell_unguard(r->cells[i]), header);
		header += strlen(header) + 1;
	}
	if (same || !s->header.line)
		return ERR_OK;
	return fail(s, r->line, text,
		    "this row and line %u both look like a header; keep only "
		    "one header row",
		    s->header.line);
}

static enum err take_row(struct sheet *s, const struct rows *r,
			 struct err_text *text)
{
	enum err e;

	if (r->line < s->header.line)
		note(s, r->line,
		     "skipped this row because it is above the header");
	if (r->line == s->header.line)
		s->head = copy_row(s, r);
	if (r->line <= s->header.line)
		return ERR_OK;
	if (looks_like_header(s, r))
		return check_second_header(s, r, text);
	if (s->count == 0)
		s->first_width = r->count;
	e = check_row(s, r, text);
	if (!e)
		keep_row(s, r);
	return e;
}

static enum err take_open_row(struct sheet *s, const struct rows *r,
			      struct err_text *text)
{
	(void)text;
	if (s->head.cells) {
		keep_row(s, r);
	} else if (r->line < s->header.line) {
		s->titles++;
	} else {
		s->head = copy_row(s, r);
		s->header.line = r->line;
		s->header.width = r->filled;
	}
	return ERR_OK;
}

/* The search for the header ends at such a row, which would hide the cause. */
static enum err check_width(const struct sheet *s, const char *plain,
			    const char *separators, struct err_text *text)
{
	enum err e = ERR_OK;

	for (const char *c = separators; !e && *c; c++) {
		struct rows r;

		rows_init(&r, plain, *c);
		for (unsigned n = 0; n <= TITLE_ROWS_MAX && rows_next(&r);)
			n++;
		if (r.fault && r.count == ROWS_CELLS_MAX)
			e = fail(s, r.line, text, "%s", r.fault);
		rows_fini(&r);
	}
	return e;
}

static enum err find_header(struct sheet *s, const char *plain,
			    const char *declared, struct err_text *text)
{
	if (s->format.is_open) {
		const struct sheet_shape shape = sheet_find_shape(
			plain, *declared ? declared : OPEN_SEPARATORS,
			s->format.header_line);

		s->header.separator = shape.separator;
		s->header.line = shape.line;
		s->is_doubtful = shape.is_doubtful;
		return check_width(
			s, plain, *declared ? declared : OPEN_SEPARATORS, text);
	}
	for (const char *c = *declared ? declared : SEPARATORS; *c; c++)
		try_separator(s, plain, *c);
	if (!s->header.separator && (plain[0] == '[' || plain[0] == '{'))
		return fail(s, 1, text,
			    "the file is JSON, not a table; use -o csv to "
			    "write a table");
	if (!s->header.separator &&
	    check_width(s, plain, *declared ? declared : SEPARATORS, text))
		return ERR_MALFORMED;
	return check_header(s, text);
}

/* The number of addresses in each column. The caller frees the result. */
static size_t *count_mail(const struct sheet *s)
{
	size_t *counts = mem_alloc(s->header.width * sizeof(*counts));

	for (size_t row = 0; row < s->count; row++) {
		const char *cell = s->rows[row].cells;

		assert(s->rows[row].count <= s->header.width);
		for (unsigned i = 0; i < s->rows[row].count; i++) {
			counts[i] += cell_is_mail(cell);
			cell = sheet_next_field(cell);
		}
	}
	return counts;
}

static void find_mail_column(struct sheet *s, unsigned column)
{
	struct header *h = &s->header;
	size_t *counts = count_mail(s), most = 0;
	unsigned first = h->width, candidates = 0;
	const unsigned names = sheet_has(s, 0) ? h->columns[0].cell : h->width;

	for (unsigned i = 0; i < h->width; i++)
		if (counts[i] > most)
			most = counts[i];
	for (unsigned i = h->width; i-- > 0;) {
		candidates += counts[i] > 0;
		if (4 * counts[i] >= most && i != names)
			first = i;
	}
	if (names < h->width && counts[names] == most)
		candidates = 0;
	free(counts);
	if (candidates == 0)
		return;
	h->found++;
	h->columns[column].rank = 1;
	h->columns[column].cell = first;
	s->is_mail_ambiguous = candidates > 1;
	snprintf(h->columns[column].name, CELL_WORD_BYTES, "%s",
		 sheet_header(s, first));
	note(s, h->line, "reading column %u, \"%s\", as email%s", first + 1,
	     sheet_header(s, first),
	     candidates > 1 ? "; other columns have addresses too, so name "
			      "the right column \"email\""
			    : "");
}

static enum err read_rows(struct sheet *s, const char *plain,
			  struct err_text *text)
{
	const char declared[] = {declared_separator(plain), '\0'};
	struct rows r;
	enum err e;

	if (declared[0])
		plain += strcspn(plain, "\n");
	e = find_header(s, plain, declared, text);
	if (e)
		return e;
	rows_init(&r, plain, s->header.separator);
	while (!e && rows_next(&r))
		e = (s->format.is_open ? take_open_row : take_row)(s, &r, text);
	if (r.fault)
		e = fail(s, r.line, text, "%s", r.fault);
	rows_fini(&r);
	for (unsigned c = 0; c < s->format.column_count; c++) {
		if (s->format.columns[c].flags & SHEET_MAIL && !sheet_has(s, c))
			find_mail_column(s, c);
	}
	if (!s->format.is_open)
		note_unused(s);
	if (!e && s->format.is_open && !s->head.cells)
		return fail(s, s->header.line ? s->header.line : 1, text,
			    "the file has no header row");
	return e;
}

/* --- Numbers --- */

static bool guesses_point(const struct sheet *s)
{
	return s->header.separator == ',' && !s->format.is_open;
}

/* The first unambiguous number determines the file's decimal mark. If there is
 * none, a comma-separated file is assumed to use decimal points. */
static void settle_decimal(struct sheet *s)
{
	const char *open = NULL;
	unsigned open_line = 0;

	for (size_t i = 0; i < s->count * s->format.column_count; i++) {
		size_t row = i / s->format.column_count;
		unsigned column = (unsigned)(i % s->format.column_count);
		const char *cell = cell_unguard(sheet_cell(s, row, column));
		struct numeral n;
		bool point;

		if (!(s->format.columns[column].flags & SHEET_NUMBERS))
			continue;
		point = numeral_read(&n, cell, '.');
		if (point != numeral_read(&n, cell, ',')) {
			s->format.decimal = point ? '.' : ',';
			s->decimal_line = sheet_line(s, row);
			return;
		}
		if (!open && point && strchr(cell, '.')) {
			open = cell;
			open_line = sheet_line(s, row);
		}
	}
	if (open && guesses_point(s))
		note(s, open_line,
		     "reading the point in %s as a decimal point; if it "
		     "separates thousands, use --decimal comma",
		     open);
}

char sheet_decimal(const struct sheet *s)
{
	return s->format.decimal;
}

static bool read_numeral(const struct sheet *s, struct numeral *out,
			 const char *cell)
{
	if (s->format.is_open)
		cell = cell_unguard(cell);
	if (s->format.decimal)
		return numeral_read(out, cell, s->format.decimal);
	return !strpbrk(cell, guesses_point(s) ? "," : ".,") &&
	       numeral_read(out, cell, '.');
}

static enum err refuse_numeral(const struct sheet *s, size_t row,
			       unsigned column, struct err_text *text)
{
	const char *name = s->header.columns[column].name;
	const char *cell = sheet_cell(s, row, column);
	const char *mark = s->format.decimal == ',' ? "comma" : "point";
	struct numeral n;

	if (!numeral_read(&n, cell, '.') && !numeral_read(&n, cell, ','))
		return sheet_fail(
			s, row, text,
			"%s \"%.40s\" is not a valid number; write it like "
			"1234.5, with all digits and no sign or unit",
			name, cell);
	if (!s->format.decimal)
		return sheet_fail(
			s, row, text,
			"%s %s is ambiguous: the separator may mark decimals "
			"or thousands; use --decimal point or --decimal comma",
			name, cell);
	if (!s->decimal_line)
		return sheet_fail(s, row, text,
				  "%s %s does not match --decimal %s", name,
				  cell, mark);
	return sheet_fail(s, row, text,
			  "%s %s is inconsistent with line %u, where the "
			  "decimal mark is a %s",
			  name, cell, s->decimal_line, mark);
}

void sheet_bind(struct sheet *s, unsigned column, unsigned index,
		bool has_points)
{
	assert(s->format.is_open && column < s->format.column_count);
	s->header.columns[column].rank = 1;
	s->header.columns[column].cell = index;
	snprintf(s->header.columns[column].name, CELL_WORD_BYTES, "%s",
		 sheet_header(s, index));
	if (!s->format.decimal)
		settle_decimal(s);
	if (!s->format.decimal && has_points && s->header.separator == ',')
		s->format.decimal = '.';
}

enum err sheet_numeral(const struct sheet *s, struct numeral *out, size_t row,
		       unsigned column, struct err_text *text)
{
	const char *cell = sheet_cell(s, row, column);

	assert(s->format.columns[column].flags & SHEET_NUMBERS);
	*out = (struct numeral){0, 0};
	return !cell[0] || read_numeral(s, out, cell)
		       ? ERR_OK
		       : refuse_numeral(s, row, column, text);
}

enum err sheet_number(const struct sheet *s, uint64_t *out, size_t row,
		      unsigned column, unsigned places, struct err_text *text)
{
	const char *cell = sheet_cell(s, row, column);
	struct numeral n;

	if (sheet_numeral(s, &n, row, column, text))
		return ERR_MALFORMED;
	if (numeral_scale(out, n, places))
		return ERR_OK;
	if (n.places > places)
		return sheet_fail(s, row, text,
				  "%s %s has more than %u decimal places",
				  s->header.columns[column].name, cell, places);
	return sheet_fail(s, row, text, "%s %s is too large",
			  s->header.columns[column].name, cell);
}

unsigned sheet_places(const struct sheet *s, unsigned column)
{
	unsigned most = 0;

	for (size_t row = 0; row < s->count; row++) {
		struct numeral n;

		if (read_numeral(s, &n, sheet_cell(s, row, column)) &&
		    n.places > most)
			most = n.places;
	}
	return most;
}

/* --- The sheet --- */

enum err sheet_parse(struct sheet **out, struct bytes raw, const char *origin,
		     const struct sheet_format *format, struct err_text *text)
{
	struct sheet *s;
	char *plain;
	enum err e = text_decode(&plain, raw, origin, format->encoding, text);

	assert(format->column_count > 0 &&
	       format->column_count <= SHEET_COLUMNS_MAX);
	*out = NULL;
	if (e)
		return e;
	s = mem_alloc(sizeof(*s));
	s->origin = text_origin(origin);
	s->format = *format;
	s->notes = mem_alloc(sizeof(*s->notes));
	e = plain[strspn(plain, " \t\n")]
		    ? read_rows(s, plain, text)
		    : err_set(text, ERR_MALFORMED, "%s is empty", s->origin);
	free(plain);
	if (!e && !format->is_open) {
		note_unnamed(s);
		if (!format->decimal)
			settle_decimal(s);
		e = sheet_check_rows(s, format, text);
	}
	if (e)
		sheet_free(&s);
	*out = s;
	return e;
}

static int compare_seen(const void *left, const void *right)
{
	const struct seen *a = left, *b = right;

	if (a->size != b->size)
		return a->size < b->size ? -1 : 1;
	return memcmp(a->identity, b->identity, a->size);
}

static void forget(void *tree)
{
	while (tree) {
		struct seen *root = *(struct seen **)tree;

		tdelete(root, &tree, compare_seen);
		free(root);
	}
}

void sheet_free(struct sheet **sheet)
{
	struct sheet *s = *sheet;

	if (!s)
		return;
	for (unsigned c = 0; c < SHEET_COLUMNS_MAX; c++)
		forget(s->seen[c]);
	for (size_t row = 0; row < s->count; row++)
		free(s->rows[row].cells);
	free(s->head.cells);
	free(s->rows);
	free(s->notes);
	free(s);
	*sheet = NULL;
}

size_t sheet_rows(const struct sheet *s)
{
	return s->count;
}

bool sheet_has(const struct sheet *s, unsigned column)
{
	return s->header.columns[column].rank > 0;
}

const char *sheet_title(const struct sheet *s, unsigned column)
{
	return s->header.columns[column].name;
}

bool sheet_is_mail_ambiguous(const struct sheet *s)
{
	return s->is_mail_ambiguous;
}

const char *sheet_origin(const struct sheet *s)
{
	return s->origin;
}

unsigned sheet_line(const struct sheet *s, size_t row)
{
	assert(row < s->count);
	return s->rows[row].line;
}

const char *sheet_cell(const struct sheet *s, size_t row, unsigned column)
{
	assert(column < s->format.column_count);
	return sheet_has(s, column)
		       ? sheet_field(s, row, s->header.columns[column].cell)
		       : "";
}

unsigned sheet_width(const struct sheet *s)
{
	return s->header.width;
}

const char *sheet_header(const struct sheet *s, unsigned index)
{
	return field_of(&s->head, index);
}

const char *sheet_field(const struct sheet *s, size_t row, unsigned index)
{
	assert(row < s->count);
	return field_of(&s->rows[row], index);
}

const char *sheet_fields(const struct sheet *s, size_t row, unsigned *count)
{
	assert(row < s->count);
	*count = s->rows[row].count;
	return s->rows[row].cells;
}

unsigned sheet_row_width(const struct sheet *s, size_t row)
{
	assert(row < s->count);
	return s->rows[row].width;
}

struct sheet_head sheet_head(const struct sheet *s)
{
	return (struct sheet_head){s->header.line, s->titles, s->is_doubtful};
}

void sheet_leave_out(struct sheet *s, unsigned column, const char *words)
{
	size_t kept = 0;

	if (!sheet_has(s, column))
		return;
	for (size_t row = 0; row < s->count; row++) {
		const char *cell = sheet_cell(s, row, column);

		if (!sheet_is_word(cell, words)) {
			s->rows[kept++] = s->rows[row];
			continue;
		}
		note(s, sheet_line(s, row),
		     "skipped this row because %s is \"%s\"",
		     s->header.columns[column].name, cell);
		free(s->rows[row].cells);
	}
	if (s->count - kept >= NOTES_PER_KIND)
		note(s, s->header.line, "skipped %zu rows in all because of %s",
		     s->count - kept, s->header.columns[column].name);
	s->count = kept;
}

unsigned sheet_seen(struct sheet *s, size_t row, unsigned set,
		    struct bytes identity)
{
	struct seen *fresh = mem_alloc(sizeof(*fresh) + identity.size);
	struct seen *const *node;
	const struct seen *seen;

	fresh->size = identity.size;
	fresh->line = sheet_line(s, row);
	memcpy(fresh->identity, identity.data, identity.size);
	node = tsearch(fresh, &s->seen[set], compare_seen);
	seen = node ? *node : NULL;
	if (seen == fresh)
		return 0;
	free(fresh);
	if (!seen)
		mem_exhausted();
	return seen->line;
}

enum err sheet_once(struct sheet *s, size_t row, unsigned column,
		    struct bytes identity, struct err_text *text)
{
	const char *headers = s->format.columns[column].headers;
	const unsigned line = sheet_seen(s, row, column, identity);

	if (!line)
		return ERR_OK;
	if (!sheet_cell(s, row, column)[0])
		return sheet_fail(s, row, text,
				  "duplicate %.*s, first seen on line %u",
				  (int)strcspn(headers, "|"), headers, line);
	return sheet_fail(s, row, text,
			  "duplicate %s \"%.70s\", first seen on line %u",
			  s->header.columns[column].name,
			  sheet_cell(s, row, column), line);
}
