/* Vocabulary of tables: the headers of names, weights and times, and the cells
 * that are totals, times or units. Every reader of tables uses it. */
#ifndef BCAI_BASE_CELL_H
#define BCAI_BASE_CELL_H

#include <stdbool.h>

#define CELL_WORD_BYTES 48u

enum cell_header {
	HEADER_UNKNOWN,
	HEADER_ID, /* of a voter or member */
	HEADER_NAME,
	HEADER_FIRST_NAME,
	HEADER_LAST_NAME,
	HEADER_WEIGHT,
	HEADER_WEIGHT_OR_CHOICE, /* a weight if its cells are numbers */
	HEADER_CHOICE,
	HEADER_REMARK, /* times, comments and other data about a row */
};

enum cell_total {
	TOTAL_NONE,
	TOTAL_IF_SUM, /* "Suma Rao" can be a name */
	TOTAL_LIKELY, /* "Total cost", "Budget" */
	TOTAL_WORD,   /* "Total" */
};

/* "Public Key" as "publickey"; "" for text that is too long to be a header. */
void cell_word(char out[CELL_WORD_BYTES], const char *cell);
/* The position of a result of cell_word in "a|b|c", from 1, or 0. Underscores
 * in `words` are ignored. */
unsigned cell_rank(const char *words, const char *word);
bool cell_is_word(const char *cell, const char *words);

enum cell_header cell_header(const char *cell);
enum cell_total cell_total(const char *cell);
/* Whether the cell is a numeric date or a time of day, such as "01.03.26
 * 10:00" or "2026/03/01 9:05:00 AM GMT+1". */
bool cell_is_time(const char *cell);
/* Whether the cell describes its column, as "(name)" or "points" do. */
bool cell_is_unit(const char *cell);

/* Whether a spreadsheet would evaluate or convert this text. */
bool cell_needs_guard(const char *cell);
/* The cell without the apostrophe that a writer puts before such text. */
const char *cell_unguard(const char *cell);

/* Join the cells of a name; any may be "". Without `has_both` columns for the
 * parts, `name` supplies the missing part: "Name" is the last name beside
 * "Vorname". The caller frees the result. */
char *cell_full_name(const char *name, const char *first, const char *last,
		     bool has_both);

#endif
