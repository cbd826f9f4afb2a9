/* Plain text split into rows of cells by libcsv, one row at a time and each
 * with its line. What the cells mean is for sheet.h. */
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
/* The next row that is not empty; false at the end and at a fault. */
bool rows_next(struct rows *r);

#endif
