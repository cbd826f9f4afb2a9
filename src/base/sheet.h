/* Reader for tables exported from spreadsheets (doc/reference/files.md).
 *
 * The caller lists the columns that it needs. They are matched by header, in
 * any order and case. The separator may be a comma, semicolon, tab or vertical
 * bar. Other columns, empty rows and titles above the header are skipped.
 * Ambiguous input is rejected with ERR_MALFORMED and "FILE:LINE: cause".
 * Skipped rows and columns, and rows that may be totals, are reported as notes.
 *
 * An open sheet has columns that are not known in advance. Its header is found
 * by its shape, and the caller checks the rows and reports what it skips. */
#ifndef BCAI_BASE_SHEET_H
#define BCAI_BASE_SHEET_H

#include "base/bytes.h"
#include "base/error.h"
#include "base/numeral.h"

#include <string.h>

#define SHEET_COLUMNS_MAX 16u /* that a caller may want */

enum sheet_flag {
	SHEET_REQUIRED = 1, /* the header must have it */
	SHEET_FILLED = 2,   /* if it is there, none of its cells is empty */
	SHEET_NUMBERS = 4,  /* used to detect the file's decimal mark */
	SHEET_LOOSE = 8, /* may be repeated, or missing at the end of a row */
	SHEET_UNIT = 16, /* the header may end in a unit: "Cost (EUR)" */
	/* Without a header, take the first column that has at least a quarter
	 * as many email addresses as the fullest column, unless the format's
	 * first column is the fullest. */
	SHEET_MAIL = 32,
};

struct sheet_column {
	/* Accepted headers, such as "stake|tokens". Use only lower-case letters
	 * and digits, because matching ignores case, accents, blanks and
	 * punctuation. The first alternative that the file contains is used.
	 * Underscores are allowed, and matter only in error messages. */
	const char *headers;
	unsigned flags;
	const char *advice; /* follows the error if it is missing, or NULL */
};

struct sheet_format {
	const struct sheet_column *columns; /* Borrowed; outlive the sheet. */
	unsigned column_count;
	bool header_optional; /* without one, the columns stand in order */
	const char *encoding; /* as for text_decode */
	char decimal;	      /* '.' or ','; 0: the numbers must tell */
	/* Callback for notes on skipped input and assumptions; may be NULL. */
	void (*note)(const char *sentence);
	const char *advice;  /* follows errors about missing columns, or NULL */
	bool expects_unused; /* other columns get no note */
	/* No column is matched before sheet_bind, and fields keep the
	 * apostrophe of sheet_needs_guard. */
	bool is_open;
	unsigned header_line; /* of an open sheet; 0: search for it */
};

struct sheet;

/* *out is NULL after an error. `origin` names the file and must outlive the
 * sheet. Can also return the errors of text_decode. */
enum err sheet_parse(struct sheet **out, struct bytes raw, const char *origin,
		     const struct sheet_format *format,
		     struct err_text *text) MUST_USE;
void sheet_free(struct sheet **sheet);

/* Rows count from 0, below the header; `column` indexes format->columns. */
size_t sheet_rows(const struct sheet *s);
bool sheet_has(const struct sheet *s, unsigned column);
/* The column's header as the file spells it, or "" if the file lacks it. */
const char *sheet_title(const struct sheet *s, unsigned column);
/* Whether the content of several columns suited a column with SHEET_MAIL. */
bool sheet_is_mail_ambiguous(const struct sheet *s);
const char *sheet_origin(const struct sheet *s);
unsigned sheet_line(const struct sheet *s, size_t row);
/* The cell without surrounding blanks, or "" if the file lacks the column.
 * Borrowed. */
const char *sheet_cell(const struct sheet *s, size_t row, unsigned column);

/* Access to all columns of the file by position, including those that the
 * caller did not list. */
unsigned sheet_width(const struct sheet *s);
bool sheet_is_used(const struct sheet *s, unsigned index);
const char *sheet_header(const struct sheet *s, unsigned index);
const char *sheet_field(const struct sheet *s, size_t row, unsigned index);
/* The row up to its last filled cell, as *count consecutive strings. */
const char *sheet_fields(const struct sheet *s, size_t row, unsigned *count);
static inline const char *sheet_next_field(const char *field)
{
	return field + strlen(field) + 1;
}
/* The number of the row's cells, including empty cells at its end. */
unsigned sheet_row_width(const struct sheet *s, size_t row);

struct sheet_head {
	unsigned line;
	unsigned titles;  /* skipped rows above it */
	bool is_doubtful; /* as in sheet_shape.h */
};

struct sheet_head sheet_head(const struct sheet *s);
/* Assign the field `index` of an open sheet to a column with SHEET_NUMBERS.
 * With `has_points`, 1.000 in a comma-separated file is 1 unless other numbers
 * show a decimal comma. */
void sheet_bind(struct sheet *s, unsigned column, unsigned index,
		bool has_points);

/* A cell of a column with SHEET_NUMBERS; 0 when empty. */
enum err sheet_numeral(const struct sheet *s, struct numeral *out, size_t row,
		       unsigned column, struct err_text *text) MUST_USE;
/* A cell of a column with SHEET_NUMBERS, times 10^places; 0 when empty. */
enum err sheet_number(const struct sheet *s, uint64_t *out, size_t row,
		      unsigned column, unsigned places,
		      struct err_text *text) MUST_USE;
/* The file's decimal mark, or 0 if nothing determines it. */
char sheet_decimal(const struct sheet *s);
/* The largest number of decimal places in any cell of the column. */
unsigned sheet_places(const struct sheet *s, unsigned column);

/* Reject a duplicate, naming both lines. `identity` is the value by which cells
 * are compared, such as a key's bytes or a folded name. */
enum err sheet_once(struct sheet *s, size_t row, unsigned column,
		    struct bytes identity, struct err_text *text) MUST_USE;

/* Add a value to one of SHEET_COLUMNS_MAX sets. Returns the line that added it
 * before, or 0. sheet_once uses the set with the number of its column. */
unsigned sheet_seen(struct sheet *s, size_t row, unsigned set,
		    struct bytes identity);

/* Whether the cell matches one of `words` (same syntax as `headers`). */
bool sheet_is_word(const char *cell, const char *words);

/* Remove the rows whose cell matches one of `words` (same syntax as `headers`),
 * with a note for each. Later rows are renumbered. */
void sheet_leave_out(struct sheet *s, unsigned column, const char *words);

/* Return ERR_MALFORMED with a message that begins with the file name and the
 * row's line number. */
enum err sheet_fail(const struct sheet *s, size_t row, struct err_text *text,
		    const char *format, ...)
	__attribute__((format(printf, 4, 5)));

/* Pass a message of the same form to the format's `note`, within the limit
 * of note_limit.h. */
void sheet_note(const struct sheet *s, size_t row, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* The same for the header's line. */
void sheet_note_header(const struct sheet *s, const char *sentence);

/* Whether a spreadsheet would run this text as a formula, or convert it to a
 * number, date or boolean. Writers prefix such text with an apostrophe, which
 * sheet_cell removes. */
bool sheet_needs_guard(const char *cell);

#endif
