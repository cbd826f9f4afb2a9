#include "base/sheet_shape.h"

#include "base/arena.h"
#include "base/cell.h"
#include "base/rows.h"

#include <stdlib.h>
#include <string.h>

#define SAMPLE_ROWS  20u
#define SAMPLE_CELLS 64u

static bool is_comment(const struct rows *r)
{
	return strncmp(r->cells[0], "# ", 2) == 0;
}

/* The number of sample rows with several cells. *line is the first of them. */
static unsigned count_fitting(const char *plain, char separator, unsigned given,
			      unsigned *line)
{
	unsigned fitting = 0, sampled = 0;
	struct rows r;

	*line = 0;
	rows_init(&r, plain, separator);
	while (sampled < SAMPLE_ROWS && rows_next(&r)) {
		if (r.line < given)
			continue;
		if (sampled++ == 0 &&
		    (given ? r.filled == 1
			   : r.count == 1 &&
				     cell_header(r.cells[0]) == HEADER_CHOICE))
			break;
		if (!*line && r.filled > 1 && (given || !is_comment(&r)))
			*line = r.line;
		fitting += *line && r.count > 1;
	}
	rows_fini(&r);
	return fitting;
}

/* A spreadsheet pads a title with separators, and a header has known words. */
static bool is_doubtful(const char *plain, struct sheet_shape shape)
{
	bool has_title = false, is_table = false;
	struct rows r;

	rows_init(&r, plain, shape.separator);
	while (rows_next(&r) && r.line < shape.line) {
		has_title = has_title || !is_comment(&r);
		is_table = is_table || (r.count > 1 && !is_comment(&r));
	}
	for (unsigned i = 0; i < r.filled; i++)
		is_table = is_table || cell_header(r.cells[i]);
	rows_fini(&r);
	return has_title && !is_table && strchr(",;", shape.separator);
}

/* Whether text from the supposed titles or header occurs again. Answers repeat,
 * but titles and headers do not. */
static bool has_repeats(const char *plain, struct sheet_shape shape)
{
	char *seen[SAMPLE_CELLS];
	unsigned count = 0;
	bool repeats = false;
	struct rows r;

	rows_init(&r, plain, shape.separator);
	for (unsigned n = 0; n < 2 * SAMPLE_ROWS && rows_next(&r); n++) {
		const unsigned earlier = count;

		for (unsigned i = 0; n > 0 && i < r.filled; i++) {
			const char *cell = r.cells[i];

			if (is_comment(&r) || !cell[strspn(cell, "0123456789")])
				continue;
			for (unsigned k = 0; k < earlier; k++)
				repeats = repeats || strcmp(seen[k], cell) == 0;
			if (r.line <= shape.line && count < SAMPLE_CELLS)
				seen[count++] =
					mem_copy(cell, strlen(cell) + 1);
		}
	}
	rows_fini(&r);
	while (count > 0)
		free(seen[--count]);
	return repeats;
}

struct sheet_shape sheet_find_shape(const char *plain, const char *separators,
				    unsigned line)
{
	const struct sheet_shape one_column = {separators[0], line, false};
	struct sheet_shape best = one_column;
	unsigned most = 0;

	for (const char *s = separators; *s; s++) {
		unsigned first;
		const unsigned fitting = count_fitting(plain, *s, line, &first);

		if (fitting > most) {
			most = fitting;
			best = (struct sheet_shape){*s, first, false};
		}
	}
	best.is_doubtful = most && !line && is_doubtful(plain, best);
	return best.is_doubtful && has_repeats(plain, best) ? one_column : best;
}
