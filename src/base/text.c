#include "base/text.h"

#include "base/arena.h"
#include "base/files.h"

#include <errno.h>
#include <iconv.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

#define MARK	     "\xef\xbb\xbf"
#define DOS_END	     0x1a
#define SAMPLE_BYTES 4096u
/* Bytes of UTF-8 that one byte of a file may become. */
#define GROWTH 4u

#define LITERAL(s) s, sizeof(s) - 1

static bool begins(struct bytes raw, const char *start, size_t size)
{
	return raw.size >= size && memcmp(raw.data, start, size) == 0;
}

static bool holds(struct bytes raw, const char *part, size_t size)
{
	return raw.size >= size && memmem(raw.data, raw.size, part, size);
}

/* --- What kind of file it is --- */

/* Recognise common non-text formats. Returns the format's name with advice on
 * converting it, or NULL. */
static const char *other_kind(struct bytes raw)
{
	static const struct {
		const char *start, *inside, *kind;
	} KINDS[] = {
		{"PK\3\4", "opendocument.spreadsheet",
		 "a spreadsheet (.ods): save it as CSV in UTF-8"},
		{"PK\3\4", "xl/work",
		 "an Excel workbook (.xlsx): save it as CSV in UTF-8"},
		{"PK\3\4", "opendocument.text",
		 "a document (.odt): save it as plain text"},
		{"PK\3\4", "word/document",
		 "a Word document (.docx): save it as plain text"},
		{"PK\3\4", "", "a ZIP archive: unpack it, or export it as CSV"},
		{"\xd0\xcf\x11\xe0", "",
		 "an Office file (.xls, .doc): save it as CSV or plain text"},
		{"%PDF-", "", "a PDF: save its source as plain text"},
		{"{\\rtf", "", "rich text (.rtf): save it as plain text"},
		{"\x1f\x8b\x08", "", "compressed with gzip: unpack it"},
	};

	for (size_t i = 0; i < sizeof(KINDS) / sizeof(KINDS[0]); i++) {
		if (begins(raw, KINDS[i].start, strlen(KINDS[i].start)) &&
		    holds(raw, KINDS[i].inside, strlen(KINDS[i].inside)))
			return KINDS[i].kind;
	}
	return NULL;
}

/* UTF-32 is tested first, because its byte order marks and characters also look
 * like UTF-16. */
static const struct wide_form {
	const char *name, *mark;
	size_t unit;
	bool big_endian;
	/* Single-byte text rarely yields code units below this value. In UTF-16
	 * the range covers Latin, Greek, Cyrillic, Hebrew and Arabic. */
	uint32_t telling_below;
} WIDE[] = {
	{"UTF-32LE", "\xff\xfe\0\0", 4, false, 0x20000},
	{"UTF-32BE", "\0\0\xfe\xff", 4, true, 0x20000},
	{"UTF-16LE", "\xff\xfe", 2, false, 0x900},
	{"UTF-16BE", "\xfe\xff", 2, true, 0x900},
};
#define WIDE_COUNT (sizeof(WIDE) / sizeof(WIDE[0]))

static bool looks_wide(struct bytes raw, const struct wide_form *form)
{
	size_t size = raw.size < SAMPLE_BYTES ? raw.size : SAMPLE_BYTES;
	size_t units = size / form->unit, telling = 0;

	for (size_t i = 0; i < units; i++) {
		const uint8_t *at = raw.data + i * form->unit;
		uint32_t code = 0;

		for (size_t k = 0; k < form->unit; k++)
			code = code << 8 |
			       at[form->big_endian ? k : form->unit - 1 - k];
		telling += code > 0 && code < form->telling_below;
	}
	return 2 * telling > units;
}

/* The Unicode encoding indicated by a byte order mark or the first characters,
 * or NULL. */
static const char *evident_encoding(struct bytes raw)
{
	if (begins(raw, LITERAL(MARK)))
		return "UTF-8";
	for (size_t i = 0; i < WIDE_COUNT; i++) {
		if (begins(raw, WIDE[i].mark, WIDE[i].unit))
			return WIDE[i].name;
	}
	for (size_t i = 0; i < WIDE_COUNT; i++) {
		if (looks_wide(raw, &WIDE[i]))
			return WIDE[i].name;
	}
	return NULL;
}

/* How many bytes from the start are UTF-8 without a NUL. */
static size_t good_size(struct bytes raw)
{
	size_t at = 0;

	while (at < raw.size && raw.data[at]) {
		utf8proc_ssize_t step = 1;
		utf8proc_int32_t code;

		if (raw.data[at] >= 0x80)
			step = utf8proc_iterate(
				raw.data + at,
				(utf8proc_ssize_t)(raw.size - at), &code);
		if (step < 0)
			break;
		at += (size_t)step;
	}
	return at;
}

bool text_is_plain(struct bytes raw)
{
	return !other_kind(raw) && !evident_encoding(raw) &&
	       good_size(raw) == raw.size && !holds(raw, LITERAL("\r")) &&
	       !holds(raw, LITERAL(MARK)) &&
	       (raw.size == 0 || raw.data[raw.size - 1] != DOS_END);
}

/* --- Decoding --- */

struct decoded {
	char *data; /* Owned; has room for a NUL behind `size`. */
	size_t size;
	bool whole; /* else it ends before what could not be converted */
};

static bool convert(struct decoded *d, struct bytes raw, const char *from)
{
	iconv_t converter = iconv_open("UTF-8", from);
	char *in = (char *)(uintptr_t)raw.data, *to;
	size_t left = raw.size;
	size_t room = strcmp(from, "UTF-8") == 0 ? left : GROWTH * left;

	if ((intptr_t)converter == -1 && errno == ENOMEM)
		mem_exhausted();
	if ((intptr_t)converter == -1)
		return false;
	to = d->data = mem_alloc(room + 1);
	/* The second call flushes a last character that was held back for a
	 * possible combining accent. */
	d->whole = iconv(converter, &in, &left, &to, &room) != SIZE_MAX &&
		   iconv(converter, NULL, NULL, &to, &room) != SIZE_MAX;
	d->size = (size_t)(to - d->data);
	iconv_close(converter);
	return true;
}

/* Remove byte order marks anywhere, because files may have been concatenated.
 * Windows turns a CR LF written by a program into CR CR LF. */
static void make_plain(char *string)
{
	const char *at = string;
	char *to = string;

	while (*at) {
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

static unsigned last_line(const char *string)
{
	unsigned line = 1;

	for (; *string; string++)
		line += *string == '\n';
	return line;
}

enum err text_decode(char **out, struct bytes raw, const char *origin,
		     const char *encoding, struct err_text *text)
{
	const char *kind = other_kind(raw), *from = evident_encoding(raw);
	struct decoded d;
	size_t good;
	bool nul;

	*out = NULL;
	origin = text_origin(origin);
	if (kind)
		return err_set(text, ERR_MALFORMED, "%s is %s", origin, kind);
	if (!from && encoding && encoding[0] && good_size(raw) < raw.size)
		from = encoding;
	if (!convert(&d, raw, from ? from : "UTF-8"))
		return err_set(text, ERR_USAGE,
			       "unknown encoding \"%.40s\"; `iconv -l` lists "
			       "the encodings",
			       from ? from : "UTF-8");
	good = good_size((struct bytes){(const uint8_t *)d.data, d.size});
	nul = good < d.size && d.data[good] == '\0';
	d.data[good] = '\0';
	make_plain(d.data);
	if (d.whole && good == d.size) {
		*out = d.data;
		return ERR_OK;
	}
	err_set(text, ERR_MALFORMED,
		"%s:%u: found %s that is not valid in %s text; save the file "
		"as UTF-8%s",
		origin, last_line(d.data), nul ? "a NUL byte" : "a byte",
		from ? from : "UTF-8",
		from || !encoding ? ""
		: nul ? ", or name its encoding, as in --encoding utf-16le"
		      : ", or name its encoding, as in --encoding "
			"windows-1252");
	explicit_bzero(d.data, d.size);
	free(d.data);
	return ERR_MALFORMED;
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

/* --- Pieces --- */

size_t text_blank_size(const char *at)
{
	static const char *const SPACES[] = {"\u00a0", "\u2009", "\u200b",
					     "\u202f", "\u3000"};

	if ((unsigned char)*at < 0x80)
		return *at == ' ' || *at == '\t' || *at == '\n' || *at == '\r';
	for (size_t i = 0; i < sizeof(SPACES) / sizeof(SPACES[0]); i++) {
		if (strncmp(at, SPACES[i], strlen(SPACES[i])) == 0)
			return strlen(SPACES[i]);
	}
	return 0;
}

char *text_trim(char *string)
{
	char *end;

	while (text_blank_size(string))
		string += text_blank_size(string);
	end = string;
	for (char *at = string; *at;) {
		size_t blank = text_blank_size(at);

		at += blank ? blank : 1;
		if (!blank)
			end = at;
	}
	*end = '\0';
	return string;
}
