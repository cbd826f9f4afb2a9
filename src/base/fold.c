#include "base/fold.h"

#include "base/arena.h"

#include <string.h>
#include <utf8proc.h>

/* utf8proc sorts combining marks in quadratic time, so text that is longer than
 * any name is decomposed in pieces. */
#define PIECE_BYTES 1024U

/* In ascending order. No replacement is longer than its original in UTF-8. */
static const struct {
	int32_t first, last;
	const char *plain;
} REPLACEMENTS[] = {
	{0x00e6, 0x00e6, "ae"}, /* æ */
	{0x00f0, 0x00f0, "d"},	/* ð */
	{0x00f8, 0x00f8, "o"},	/* ø */
	{0x00fe, 0x00fe, "th"}, /* þ */
	{0x0111, 0x0111, "d"},	/* đ */
	{0x0127, 0x0127, "h"},	/* ħ */
	{0x0131, 0x0131, "i"},	/* ı */
	{0x0142, 0x0142, "l"},	/* ł */
	{0x0153, 0x0153, "oe"}, /* œ */
	{0x0300, 0x036f, ""},	/* combining accents */
	{0x05b0, 0x05bd, ""},	/* Hebrew points */
	{0x05c1, 0x05c2, ""},	/* shin and sin dots */
	{0x064b, 0x065f, ""},	/* Arabic vowel marks */
	{0x2019, 0x2019, "'"},	/* typographic apostrophe */
};

static const char *replacement(int32_t code)
{
	const size_t count = sizeof(REPLACEMENTS) / sizeof(REPLACEMENTS[0]);

	for (size_t i = 0; i < count && code >= REPLACEMENTS[i].first; i++) {
		if (code <= REPLACEMENTS[i].last)
			return REPLACEMENTS[i].plain;
	}
	return NULL;
}

void fold_accents(char *text)
{
	const char *end = text + strlen(text);
	char *out = text;

	while (*out && (unsigned char)*out < 0x80)
		out++;
	for (const char *at = out; at < end;) {
		int32_t code;
		const utf8proc_ssize_t read =
			utf8proc_iterate((const uint8_t *)at, end - at, &code);
		const size_t size = read > 0 ? (size_t)read : 1;
		const char *plain = replacement(code);
		const size_t written = plain ? strlen(plain) : size;

		memmove(out, plain ? plain : at, written);
		out += written;
		at += size;
	}
	*out = '\0';
}

static void squeeze_blanks(char *text)
{
	char *out = text;

	for (const char *at = text; *at;) {
		const size_t blanks = strspn(at, " \t\n");

		at += blanks;
		if (blanks == 0)
			*out++ = *at++;
		else if (out > text && *at)
			*out++ = ' ';
	}
	*out = '\0';
}

static char *decompose(const char *text, size_t size)
{
	utf8proc_uint8_t *mapped = NULL;

	if (utf8proc_map((const utf8proc_uint8_t *)text, (utf8proc_ssize_t)size,
			 &mapped,
			 UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT |
				 UTF8PROC_CASEFOLD | UTF8PROC_IGNORE) ==
	    UTF8PROC_ERROR_NOMEM)
		mem_exhausted();
	return mapped ? (char *)mapped
		      : memcpy(mem_alloc(size + 1), text, size);
}

char *fold_text(const char *text)
{
	char *folded = mem_grow(NULL, 0, 1);
	size_t used = 0;

	*folded = '\0';
	while (*text) {
		size_t size = strnlen(text, PIECE_BYTES);

		while (((unsigned char)text[size] & 0xc0) == 0x80)
			size++;

		char *piece = decompose(text, size);
		const size_t added = strlen(piece);

		folded = mem_grow(folded, used + 1, used + added + 1);
		memcpy(folded + used, piece, added + 1);
		free(piece);
		used += added;
		text += size;
	}
	fold_accents(folded);
	squeeze_blanks(folded);
	return folded;
}
