/* Search for the header of a table whose columns are not known in advance, such
 * as ballots with a column for each candidate. Private to sheet.c. */
#ifndef BCAI_BASE_SHEET_SHAPE_H
#define BCAI_BASE_SHEET_SHAPE_H

#include <stdbool.h>

struct sheet_shape {
	char separator;
	unsigned line; /* the header is the first row on or after this line */
	/* The header could also be an entry of a single column that lists
	 * several names, below that column's header. */
	bool is_doubtful;
};

/* The first of `separators` applies to a single column. `line` is the header's
 * line if the user gave it, and otherwise 0. */
struct sheet_shape sheet_find_shape(const char *plain, const char *separators,
				    unsigned line);

#endif
