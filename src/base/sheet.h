/* Tables as spreadsheets save them (doc/guide/files.md).
 *
 * The caller says which columns it wants. They are found by their headers, in
 * any order and case, between commas, semicolons, tabs or bars. Other columns,
 * empty rows and titles above the header are passed over. What could be read
 * in two ways is refused: ERR_MALFORMED, with "FILE:LINE: cause". */
#ifndef BCAI_BASE_SHEET_H
#define BCAI_BASE_SHEET_H

#include "base/bytes.h"
#include "base/error.h"

#define SHEET_COLUMNS_MAX 8u /* that a caller may want */

enum sheet_flag {
	SHEET_REQUIRED = 1, /* the header must have it */
	SHEET_FILLED = 2,   /* if it is there, none of its cells is empty */
	SHEET_NUMBERS = 4,  /* its cells tell which decimal mark the file has */
};

struct sheet_column {
	/* "stake|tokens": lower-case letters and digits, since case, accents,
	 * blanks and punctuation of a header do not count. The earliest that
	 * the file has is taken. */
	const char *headers;
	unsigned flags;
};

struct sheet_format {
	const struct sheet_column *columns; /* Borrowed; outlive the sheet. */
	unsigned column_count;
	bool header_optional; /* without one, the columns stand in order */
	const char *encoding; /* as for text_decode */
	char decimal;	      /* '.' or ','; 0: the numbers must tell */
	/* Is told what was passed over or assumed; may be NULL. */
	void (*note)(const char *sentence);
};

struct sheet;

/* *out is NULL after an error. `origin` names the file and outlives the sheet.
 * Also the errors of text_decode. */
enum err sheet_parse(struct sheet **out, struct bytes raw, const char *origin,
		     const struct sheet_format *format,
		     struct err_text *text) MUST_USE;
void sheet_free(struct sheet **sheet);

/* Rows count from 0, below the header; `column` indexes format->columns. */
size_t sheet_rows(const struct sheet *s);
bool sheet_has(const struct sheet *s, unsigned column);
unsigned sheet_line(const struct sheet *s, size_t row);
/* Without blanks around it; "" in a column that is not there. Borrowed. */
const char *sheet_cell(const struct sheet *s, size_t row, unsigned column);

/* All columns of the file, wanted or not, by their place in it. */
unsigned sheet_width(const struct sheet *s);
const char *sheet_header(const struct sheet *s, unsigned index);
const char *sheet_field(const struct sheet *s, size_t row, unsigned index);

/* A cell of a column with SHEET_NUMBERS, times 10^places; 0 when empty. */
enum err sheet_number(const struct sheet *s, uint64_t *out, size_t row,
		      unsigned column, unsigned places,
		      struct err_text *text) MUST_USE;
/* The most decimals that a number of the column is written with. */
unsigned sheet_places(const struct sheet *s, unsigned column);

/* Refuse a duplicate, naming both lines. `identity` is what makes two cells of
 * the column the same: a key's bytes, a folded name. */
enum err sheet_once(struct sheet *s, size_t row, unsigned column,
		    struct bytes identity, struct err_text *text) MUST_USE;

/* Leave out the rows whose cell is one of `words`, written like headers, with a
 * note for each. Later rows move up. */
void sheet_leave_out(struct sheet *s, unsigned column, const char *words);

/* ERR_MALFORMED, with the file and the row's line before the sentence. */
enum err sheet_fail(const struct sheet *s, size_t row, struct err_text *text,
		    const char *format, ...)
	__attribute__((format(printf, 4, 5)));

/* Whether a spreadsheet would run this text as a formula, or turn it into a
 * number, date or truth value. A writer puts an apostrophe before such a text,
 * and sheet_cell is without it again. */
bool sheet_needs_guard(const char *cell);

#endif
