#include "base/text.h"

#include "base/arena.h"
#include "base/files.h"

#include <errno.h>
#include <iconv.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#define MARK	"\xef\xbb\xbf"
#define DOS_END 0x1a
/* Bytes of UTF-8 that one byte of a file may become. */
#define GROWTH 4u

#define LITERAL(s) s, sizeof(s) - 1

static bool begins(struct bytes raw, const char *start, size_t size)
{
	return raw.size >= size && memcmp(raw.data, start, size) == 0;
}

/* The encoding that a byte order mark names, or NULL. */
static const char *marked_encoding(struct bytes raw)
{
	if (begins(raw, LITERAL("\xff\xfe\0\0")) ||
	    begins(raw, LITERAL("\0\0\xfe\xff")))
		return "UTF-32";
	if (begins(raw, LITERAL("\xff\xfe")) ||
	    begins(raw, LITERAL("\xfe\xff")))
		return "UTF-16";
	return begins(raw, LITERAL(MARK)) ? "UTF-8" : NULL;
}

/* How many bytes from the start are UTF-8 without a byte below `lowest`. */
static size_t good_size(const void *text, size_t size, uint8_t lowest)
{
	const uint8_t *data = text;
	size_t at = 0;

	while (at < size && data[at] >= lowest) {
		utf8proc_ssize_t step = 1;
		utf8proc_int32_t code;

		if (data[at] >= 0x80)
			step = utf8proc_iterate(data + at,
						(utf8proc_ssize_t)(size - at),
						&code);
		if (step < 0)
			break;
		at += (size_t)step;
	}
	return at;
}

bool text_is_plain(struct bytes raw)
{
	return raw.size == 0 ||
	       (good_size(raw.data, raw.size, '\t') == raw.size &&
		!memchr(raw.data, '\r', raw.size) &&
		!memmem(raw.data, raw.size, LITERAL(MARK)) &&
		raw.data[raw.size - 1] != DOS_END);
}

/* Remove byte order marks anywhere, because files may have been concatenated.
 * Windows turns a CR LF written by a program into CR CR LF. */
static void make_plain(char *string)
{
	const char *at = string;
	char *to = string;

	while (*at) {
		/* These bytes begin the cases below. */
		const size_t run = strcspn(at, "\xef\r\x1a");

		if (run > 0) {
			memmove(to, at, run);
			to += run;
			at += run;
			continue;
		}
		if (*at == MARK[0] && strncmp(at, LITERAL(MARK)) == 0) {
			at += strlen(MARK);
		} else if (*at == '\r') {
			if (at[1] != '\n' && (at[1] != '\r' || at[2] != '\n'))
				*to++ = '\n';
			at++;
		} else if (*at == DOS_END && !at[1]) {
			at++;
		} else {
			*to++ = *at++;
		}
	}
	memset(to, 0, (size_t)(at - to));
}

enum err text_convert(char **out, struct bytes raw, const char *encoding,
		      uint8_t lowest, struct text_fault *fault)
{
	iconv_t converter = iconv_open("UTF-8", encoding);
	char *in = (char *)(uintptr_t)raw.data, *plain, *to;
	size_t left = raw.size, size, good;
	size_t room = strcmp(encoding, "UTF-8") == 0 ? left : GROWTH * left;
	bool is_complete;

	*out = NULL;
	if ((intptr_t)converter == -1 && errno == ENOMEM)
		mem_exhausted();
	if ((intptr_t)converter == -1)
		return ERR_USAGE;
	to = plain = mem_alloc(room + 1);
	/* The second call flushes a last character that was held back for a
	 * possible combining accent. */
	is_complete = iconv(converter, &in, &left, &to, &room) != SIZE_MAX &&
		      iconv(converter, NULL, NULL, &to, &room) != SIZE_MAX;
	iconv_close(converter);
	size = (size_t)(to - plain);
	good = good_size(plain, size, lowest);
	*fault = (struct text_fault){1, good < size &&
						(uint8_t)plain[good] < lowest};
	plain[good] = '\0';
	make_plain(plain);
	if (is_complete && good == size) {
		*out = plain;
		return ERR_OK;
	}
	for (const char *at = plain; *at; at++)
		fault->line += *at == '\n';
	explicit_bzero(plain, size);
	free(plain);
	return ERR_MALFORMED;
}

/* Whether one byte is no character, as in UTF-16 and UTF-32 by any name. */
static bool is_wide(const char *encoding)
{
	struct text_fault fault;
	char *plain;
	const enum err e =
		text_convert(&plain, (struct bytes){(const uint8_t *)"\n", 1},
			     encoding, 1, &fault);

	free(plain);
	return e == ERR_MALFORMED;
}

/* In UTF-16, a zero is usually the high byte of an ASCII character. */
static const char *suggested_encoding(struct bytes raw, bool has_control)
{
	const uint8_t *zero = memchr(raw.data, 0, raw.size);

	if (zero)
		return (zero - raw.data) % 2 ? "utf-16le" : "utf-16be";
	return has_control ? "utf-16le or utf-16be" : "windows-1252";
}

enum err text_decode(char **out, struct bytes raw, const char *origin,
		     const char *encoding, struct err_text *text)
{
	const char *from = marked_encoding(raw);
	/* UTF-16 without a mark can be valid UTF-8, but most has control
	 * bytes. */
	const uint8_t lowest = from ? 1 : '\t';
	struct text_fault fault;
	enum err e;

	*out = NULL;
	origin = text_origin(origin);
	/* The only common document format that is also valid text. */
	if (begins(raw, LITERAL("{\\rtf")))
		return err_set(text, ERR_MALFORMED,
			       "%s is rich text (.rtf): save it as plain text",
			       origin);
	if (!from && encoding && encoding[0] &&
	    (is_wide(encoding) ||
	     good_size(raw.data, raw.size, lowest) < raw.size))
		from = encoding;
	e = text_convert(out, raw, from ? from : "UTF-8", lowest, &fault);
	if (e == ERR_USAGE)
		return err_set(text, e,
			       "unknown encoding \"%.40s\"; `iconv -l` lists "
			       "the encodings",
			       from ? from : "UTF-8");
	if (e == ERR_OK)
		return e;
	return err_set(
		text, e,
		"%s:%u: found a %sbyte that is not valid in %s text; save the "
		"file as UTF-8 (a workbook as CSV)%s%s",
		origin, fault.line, fault.is_control ? "control " : "",
		from ? from : "UTF-8",
		from || !encoding ? ""
				  : ", or name its encoding, as in --encoding ",
		from || !encoding ? ""
				  : suggested_encoding(raw, fault.is_control));
}

enum err text_read(char **out, const char *path, size_t max,
		   struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err e = file_read(&data, &size, path, max, text);

	*out = NULL;
	if (e)
		return e;
	e = text_decode(out, (struct bytes){data, size}, path, NULL, text);
	free(data);
	return e;
}

enum err text_read_once(char **out, const char *path, size_t max,
			const char *encoding, struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err e = file_read_once(&data, &size, path, max, text);

	*out = NULL;
	if (e)
		return e;
	e = text_decode(out, (struct bytes){data, size}, path, encoding, text);
	free(data);
	return e;
}
