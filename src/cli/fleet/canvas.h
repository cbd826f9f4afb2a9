/* An in-memory buffer of terminal lines. Control characters in the text are
 * neutralised, and text that exceeds the width is truncated. */
#ifndef BCAI_CLI_FLEET_CANVAS_H
#define BCAI_CLI_FLEET_CANVAS_H

#include "cli/core/render.h"

#include <stdio.h>

struct canvas {
	FILE *out;
	char *text;
	size_t size;
	size_t width; /* in cells; SIZE_MAX: unlimited */
	size_t column, row;
	bool has_color;
};

void canvas_init(struct canvas *c, size_t width, bool has_color);
/* The lines, each ended by a newline; the caller frees them. */
char *canvas_finish(struct canvas *c);

void canvas_put(struct canvas *c, enum color color, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* Write the text, truncated or padded to `cells` cells. */
void canvas_cell(struct canvas *c, enum color color, size_t cells,
		 const char *text);
/* Write the text with word wrapping. Continuation lines start at the same
 * column. */
void canvas_wrap(struct canvas *c, enum color color, const char *text);
void canvas_move(struct canvas *c, size_t column);
void canvas_end_line(struct canvas *c);

#endif
