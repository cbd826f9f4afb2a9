#include "base/fold.h"

#include "base/arena.h"

#include <string.h>
#include <utf8proc.h>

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

char *fold_text(const char *text)
{
	utf8proc_uint8_t *mapped = NULL;
	char *folded;

	if (utf8proc_map((const utf8proc_uint8_t *)text, 0, &mapped,
			 UTF8PROC_NULLTERM | UTF8PROC_DECOMPOSE |
				 UTF8PROC_COMPAT | UTF8PROC_CASEFOLD |
				 UTF8PROC_IGNORE) == UTF8PROC_ERROR_NOMEM)
		mem_exhausted();
	folded = mapped ? (char *)mapped : mem_copy(text, strlen(text) + 1);
	fold_accents(folded);
	squeeze_blanks(folded);
	return folded;
}
