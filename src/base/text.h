/* Decoder that normalises text files to plain text: well-formed UTF-8 with LF
 * line endings and no byte order mark or NUL.
 *
 * A file is UTF-8, or the UTF-16 or UTF-32 that its byte order mark names. Any
 * other encoding is never guessed: the caller names it, or the file is
 * rejected. */
#ifndef BCAI_BASE_TEXT_H
#define BCAI_BASE_TEXT_H

#include "base/bytes.h"
#include "base/error.h"

#include <string.h>

/* Value for `encoding` when the user gave none but the command has an
 * --encoding option. Error messages then suggest that option. */
#define TEXT_ENCODING_UNNAMED ""

/* *out is the caller's and ends in a NUL; it is NULL after an error. `origin`
 * names the file in messages. `encoding` is iconv's name of the encoding of
 * a file without a mark, or NULL. Valid UTF-8 overrides any name but UTF-16 and
 * UTF-32. No other copy of the text stays on the heap, so it may be a secret.
 *
 * ERR_MALFORMED  names the line and the remedy
 * ERR_USAGE      iconv does not know `encoding` */
enum err text_decode(char **out, struct bytes raw, const char *origin,
		     const char *encoding, struct err_text *text) MUST_USE;

struct text_fault {
	unsigned line;
	bool is_control; /* The byte is valid, but below `lowest`. */
};

/* The conversion of text_decode, from exactly that encoding. Characters below
 * `lowest`, which is at least 1, are invalid. ERR_MALFORMED sets `fault`. */
enum err text_convert(char **out, struct bytes raw, const char *encoding,
		      uint8_t lowest, struct text_fault *fault) MUST_USE;

/* Whether text_decode would change nothing, so a large file needs no copy. */
bool text_is_plain(struct bytes raw);

/* file_read, then text_decode without a code page; the errors of both. */
enum err text_read(char **out, const char *path, size_t max,
		   struct err_text *text) MUST_USE;
/* Like text_read, but uses file_read_once, which accepts pipes and "-". */
enum err text_read_once(char **out, const char *path, size_t max,
			const char *encoding, struct err_text *text) MUST_USE;

/* The size in bytes of the blank character at `at`, or 0 if there is none.
 * No-break and zero-width spaces count as blanks, because pasted text often
 * contains them. */
size_t text_blank_size(const char *at);
/* Cut the blanks off both ends, in place. */
char *text_trim(char *string);

/* Shorten a long path to its end, so that a message has space for the cause.
 * Inline, so that users of base/files.h need not link utf8proc. */
#define TEXT_ORIGIN_BYTES 80u
static inline const char *text_origin(const char *path)
{
	if (strcmp(path, "-") == 0)
		return "stdin";
	while (strlen(path) > TEXT_ORIGIN_BYTES && strchr(path, '/'))
		path = strchr(path, '/') + 1;
	return path;
}

#endif
