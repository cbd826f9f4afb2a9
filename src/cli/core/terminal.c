/* Text on a terminal: colours, widths and removal of control characters. */
#include "cli/core/render.h"

#include "base/arena.h"
#include "governance/prose.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

const char *color_code(enum color color)
{
	static const char *const CODES[] = {"\033[0m", "\033[32m", "\033[31m",
					    "\033[33m", "\033[2m"};

	return CODES[color];
}

void color_begin(const struct cli *cli, enum color color)
{
	if (cli->color && color != COLOR_NONE)
		fputs(color_code(color), stdout);
}

void color_end(const struct cli *cli)
{
	if (cli->color)
		fputs(color_code(COLOR_NONE), stdout);
}

/* Hebrew or Arabic, which a terminal may reorder with the numbers beside it. */
static bool runs_leftwards(const utf8proc_property_t *letter)
{
	return letter->bidi_class == UTF8PROC_BIDI_CLASS_R ||
	       letter->bidi_class == UTF8PROC_BIDI_CLASS_AL;
}

/* The width of well-formed UTF-8 on a terminal, which gives a spacing mark of
 * Indic scripts a cell where utf8proc gives it none. */
size_t cells_of(const char *text, bool *leftwards)
{
	const utf8proc_uint8_t *at = (const utf8proc_uint8_t *)text;
	utf8proc_ssize_t step;
	utf8proc_int32_t code;
	size_t n = 0;

	for (; *at && (step = utf8proc_iterate(at, -1, &code)) > 0;
	     at += step) {
		const utf8proc_property_t *letter = utf8proc_get_property(code);

		n += letter->category == UTF8PROC_CATEGORY_MC
			     ? 1u
			     : letter->charwidth;
		if (leftwards && runs_leftwards(letter))
			*leftwards = true;
	}
	return n;
}

void put_folded(const char *text)
{
	char *copy = mem_copy(text, strlen(text) + 1);

	prose_fold(copy);
	fputs(copy, stdout);
	free(copy);
}

void make_harmless(char *text)
{
	char *to = text;

	while (*text) {
		size_t size = strcspn(text, "\n\t"), kept;
		char end = text[size];

		text[size] = '\0';
		prose_fold(text);
		kept = strlen(text);
		memmove(to, text, kept);
		to += kept;
		if (end)
			*to++ = end;
		text += size + (end != '\0');
	}
	*to = '\0';
}

void put_indented(const char *text, int columns)
{
	char *copy = mem_copy(text, strlen(text) + 1);

	make_harmless(copy);
	for (const char *at = copy; *at; at++) {
		putchar(*at);
		if (*at == '\n')
			printf("%*s", columns, "");
	}
	putchar('\n');
	free(copy);
}
