#include "cli/fleet/canvas.h"

#include "base/arena.h"
#include "base/assert.h"

#include <stdarg.h>
#include <string.h>

#define LINE_BYTES 2048u
/* Prevents right-to-left text from reordering the text next to it. */
#define LEFT_TO_RIGHT_MARK "\xe2\x80\x8e"

void canvas_init(struct canvas *c, size_t width, bool has_color)
{
	*c = (struct canvas){.width = width, .has_color = has_color};
	c->out = open_memstream(&c->text, &c->size);
	assert(c->out);
}

char *canvas_finish(struct canvas *c)
{
	fclose(c->out);
	return c->text;
}

/* Truncate the text to at most `room` cells, and return its width. */
static size_t cut(char *text, size_t room)
{
	size_t cells = 0;

	while (*text) {
		char letter[5] = {*text};
		size_t size = 1, more;

		for (; size < 4 && (text[size] & 0xc0) == 0x80; size++)
			letter[size] = text[size];
		more = cells_of(letter, NULL);
		if (cells + more > room)
			break;
		cells += more;
		text += size;
	}
	*text = '\0';
	return cells;
}

static void put_within(struct canvas *c, enum color color, size_t room,
		       const char *given)
{
	char *text = mem_copy(given, strlen(given) + 1);
	bool is_leftwards = false, is_cut;

	if (room > c->width - c->column)
		room = c->width - c->column;
	make_harmless(text);
	for (char *at = text; (at = strpbrk(at, "\n\t"));)
		*at = ' ';
	is_cut = cells_of(text, &is_leftwards) > room && room > 0;
	c->column += cut(text, room - is_cut) + is_cut;
	if (c->has_color && color != COLOR_NONE)
		fputs(color_code(color), c->out);
	fprintf(c->out, "%s%s%s", text, is_cut ? "…" : "",
		is_leftwards ? LEFT_TO_RIGHT_MARK : "");
	if (c->has_color && color != COLOR_NONE)
		fputs(color_code(COLOR_NONE), c->out);
	free(text);
}

void canvas_put(struct canvas *c, enum color color, const char *format, ...)
{
	char text[LINE_BYTES];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
	put_within(c, color, SIZE_MAX, text);
}

void canvas_cell(struct canvas *c, enum color color, size_t cells,
		 const char *text)
{
	const size_t end = c->column + cells;

	put_within(c, color, cells, text);
	canvas_move(c, end);
}

void canvas_wrap(struct canvas *c, enum color color, const char *text)
{
	char *words = mem_copy(text, strlen(text) + 1), *rest = words;
	const size_t margin = c->column;

	for (const char *word; (word = strsep(&rest, " "));) {
		if (c->column > margin &&
		    cells_of(word, NULL) >= c->width - c->column)
			canvas_end_line(c);
		canvas_move(c, c->column > margin ? c->column + 1 : margin);
		put_within(c, color, SIZE_MAX, word);
	}
	free(words);
}

void canvas_move(struct canvas *c, size_t column)
{
	for (; c->column < column && c->column < c->width; c->column++)
		fputc(' ', c->out);
}

void canvas_end_line(struct canvas *c)
{
	fputc('\n', c->out);
	c->column = 0;
	c->row++;
}
