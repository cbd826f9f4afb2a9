#include "base/rows.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/text.h"

#include <string.h>

#define OPTIONS	   (CSV_REPALL_NL | CSV_APPEND_NULL | CSV_STRICT_FINI)
#define STEP_BYTES 65536u /* least growth of libcsv's buffer for a cell */

static const char BAD_QUOTE[] = "a quoted cell has no closing quote at its "
				"end; write a quote inside a quoted cell twice";

void rows_init(struct rows *r, const char *plain, char separator)
{
	int failed;

	*r = (struct rows){.at = plain, .at_line = 1};
	r->cells = mem_resize(NULL, ROWS_CELLS_MAX * sizeof(*r->cells));
	failed = csv_init(&r->parser, OPTIONS);
	assert(!failed);
	csv_set_delim(&r->parser, (unsigned char)separator);
	csv_set_realloc_func(&r->parser, mem_resize);
}

static void drop_cells(struct rows *r)
{
	while (r->count > 0)
		free(r->cells[--r->count]);
	r->filled = 0;
}

void rows_fini(struct rows *r)
{
	drop_cells(r);
	free(r->cells);
	csv_free(&r->parser);
}

static void on_cell(void *data, size_t size, void *context)
{
	struct rows *r = context;
	const char *cell = size ? text_trim(data) : "";

	if (r->count == ROWS_CELLS_MAX) {
		r->fault = "the row has more than the limit of 16,384 cells";
		return;
	}
	r->cells[r->count++] = mem_copy(cell, strlen(cell) + 1);
	if (cell[0])
		r->filled = r->count;
}

static void on_row(int end, void *context)
{
	struct rows *r = context;

	(void)end;
	r->complete = true;
}

/* Feed the parser up to the next quote or line end. It is strict only inside a
 * quoted cell, where a stray quote would swallow the following rows. In Ann
 * "Nan" Lee, a quote is an ordinary character. */
static void feed(struct rows *r)
{
	size_t size;

	csv_set_opts(&r->parser, OPTIONS | (r->parser.quoted ? CSV_STRICT : 0));
	if (!*r->at) {
		if (csv_fini(&r->parser, on_cell, on_row, r) != 0)
			r->fault = BAD_QUOTE;
		r->complete = true;
		return;
	}
	size = *r->at == '\n' ? 1 : 1 + strcspn(r->at + 1, "\"\n");
	/* libcsv grows its buffer by a fixed step: make that step double it. */
	csv_set_blk_size(&r->parser,
			 STEP_BYTES + csv_get_buffer_size(&r->parser) + size);
	if (csv_parse(&r->parser, r->at, size, on_cell, on_row, r) != size)
		r->fault = BAD_QUOTE;
	r->at_line += *r->at == '\n';
	r->at += size;
}

bool rows_next(struct rows *r)
{
	while (*r->at && !r->fault) {
		drop_cells(r);
		r->line = r->at_line;
		for (r->complete = false; !r->complete && !r->fault;)
			feed(r);
		if (r->filled > 0)
			return !r->fault;
	}
	return false;
}
