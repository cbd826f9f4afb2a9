/* CSV row reader based on libcsv. It returns one row of cells at a time, with
 * its line number. sheet.h interprets the cells. */
#ifndef BCAI_BASE_ROWS_H
#define BCAI_BASE_ROWS_H

#include <csv.h>
#include <stdbool.h>

#define ROWS_CELLS_MAX 16384u /* the widest sheet that Excel has */

struct rows {
	/* The row that rows_next gave. */
	char **cells; /* without blanks around them */
	unsigned count;
	unsigned filled;   /* up to the last cell that is not empty */
	unsigned line;	   /* on which it begins */
	const char *fault; /* why the rows ended early, or NULL */

	struct csv_parser parser;
	const char *at;
	unsigned at_line;
	bool complete;
};

/* `plain` is borrowed. */
void rows_init(struct rows *r, const char *plain, char separator);
void rows_fini(struct rows *r);
/* Read the next non-empty row. Returns false at the end of the text or on an
 * error. */
bool rows_next(struct rows *r);

#endif
