#include "cli/elections/ballot_file.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/numeral.h"
#include "base/text.h"
#include "cli/elections/parser.h"
#include "governance/prose.h"

#include <stdarg.h>
#include <strings.h>

#define DIGITS "0123456789"
/* A Debian sheet lists its options above the first ballot. */
#define DETECT_LINES 400u

void ballot_file_note(struct ballot_file *f, const char *format, ...)
{
	char sentence[2 * ERR_TEXT_BYTES];
	va_list args;

	va_start(args, format);
	vsnprintf(sentence, sizeof(sentence), format, args);
	va_end(args);
	prose_fold(sentence);
	json_push(f->notes, json_cstring(sentence));
}

bool ballot_file_set_places(struct ballot_file *f, uint64_t places)
{
	if (places > BALLOT_FILE_PLACES_MAX)
		return false;
	for (; f->money_places < places; f->money_places++) {
		if (__builtin_mul_overflow(f->budget, 10, &f->budget))
			return false;
		for (uint32_t i = 0; i < f->option_count; i++) {
			uint64_t *cost = &f->options[i].cost;

			if (__builtin_mul_overflow(*cost, 10, cost))
				return false;
		}
	}
	return true;
}

bool ballot_file_set_money(struct ballot_file *f, uint64_t *amount,
			   const char *word)
{
	struct numeral n, comma;
	const bool has_comma =
		strchr(word, ',') && numeral_read(&comma, word, ',');

	if (numeral_read(&n, word, '.') == has_comma)
		return false;
	if (has_comma)
		n = comma;
	for (; n.places > 0 && n.digits % 10 == 0; n.places--)
		n.digits /= 10;
	return ballot_file_set_places(f, n.places) &&
	       numeral_scale(amount, n, f->money_places);
}

static bool is_blt_header(const char *line)
{
	for (int i = 0; i < 2; i++) {
		if (!strspn(line, DIGITS))
			return false;
		line += strspn(line, DIGITS);
		line += strspn(line, " \t\xc2\xa0");
	}
	return strchr("\n#/[", line[strspn(line, ", ")]) != NULL;
}

static bool is_pabulib_header(const char *line)
{
	line += *line == '"';
	return strncasecmp(line, "META", 4) == 0 &&
	       strchr("\n", line[4 + strspn(line + 4, "\";, \t")]);
}

static enum ballot_format detect(const char *at, const char *origin)
{
	const char *extension = strrchr(origin, '.');
	bool first = true;

	for (unsigned i = 0; *at && i < DETECT_LINES; i++) {
		at += strspn(at, " \t\n");
		if (first && (is_blt_header(at) || strncmp(at, "/*", 2) == 0))
			return BALLOTS_BLT;
		if (first && is_pabulib_header(at))
			return BALLOTS_PABULIB;
		if (strncmp(at, "V:", 2) == 0)
			return BALLOTS_DEBIAN;
		first = first && *at == '#';
		at += strcspn(at, "\n");
	}
	if (extension && strcasecmp(extension, ".blt") == 0)
		return BALLOTS_BLT;
	if (extension && strcasecmp(extension, ".pb") == 0)
		return BALLOTS_PABULIB;
	return BALLOTS_CSV;
}

static bool check_foreign(struct parser *r, bool has_failed)
{
	const char *format =
		!r->hints->format && r->file->format == BALLOTS_CSV
			? parser_foreign_format(r->rest, has_failed)
			: NULL;

	if (format)
		err_set(r->text, ERR_MALFORMED, "%s:1: the file is %s",
			r->file->origin, format);
	return !format && !has_failed;
}

static bool check_lines(struct parser *r)
{
	if (*r->rest == '{' &&
	    r->rest[1 + strspn(r->rest + 1, " \t\n")] == '"') {
		r->line = 1;
		return parser_fail(r, "the file is JSON; recount a vote record "
				      "with tally --record");
	}
	for (const char *at = r->rest; *at; at += *at == '\n') {
		const size_t size = strcspn(at, "\n");

		if (++r->line > 2 * BALLOT_FILE_BALLOTS_MAX)
			return parser_fail(r, "the file has more than %u lines",
					   2 * BALLOT_FILE_BALLOTS_MAX);
		if (size > BALLOT_FILE_LINE_MAX)
			return parser_fail(r,
					   "the line is longer than %u bytes",
					   BALLOT_FILE_LINE_MAX);
		at += size;
	}
	r->line = 0;
	return true;
}

struct ballot_file *ballot_file_new(const char *origin)
{
	struct ballot_file *f = mem_alloc(sizeof(*f));

	f->origin = text_origin(origin);
	f->notes = json_array();
	f->marks = mem_grow(NULL, 0, sizeof(*f->marks));
	return f;
}

enum err ballot_file_parse(struct ballot_file **out, struct bytes raw,
			   const char *origin, const struct ballot_hints *hints,
			   struct err_text *text)
{
	static bool (*const READERS[])(struct parser *) = {
		[BALLOTS_BLT] = read_blt,
		[BALLOTS_PABULIB] = read_pabulib,
		[BALLOTS_CSV] = read_csv,
		[BALLOTS_DEBIAN] = read_debian,
	};
	struct parser r = {.hints = hints, .text = text};
	char *plain;
	const enum err e =
		text_decode(&plain, raw, origin, hints->encoding, text);
	bool ok;

	*out = NULL;
	if (e)
		return e;
	r.rest = plain;
	r.file = ballot_file_new(origin);
	r.file->format = hints->format ? hints->format : detect(plain, origin);
	ok = check_foreign(&r, false) && check_lines(&r) &&
	     READERS[r.file->format](&r);
	if (ok && r.file->format != BALLOTS_BLT &&
	    (r.file->ballot_count == 0 || r.file->option_count == 0))
		ok = parser_fail(&r, "the file has no ballots, or no options");
	ok = ok ? parser_check_plausible(&r) : check_foreign(&r, true);
	free(plain);
	if (!ok)
		ballot_file_free(&r.file);
	*out = r.file;
	return ok ? ERR_OK : ERR_MALFORMED;
}

void ballot_file_free(struct ballot_file **file)
{
	struct ballot_file *f = *file;

	if (!f)
		return;
	for (uint32_t i = 0; i < f->option_count; i++) {
		free(f->options[i].name);
		free(f->options[i].id);
	}
	free(f->title);
	free(f->rule);
	free(f->ballots);
	free(f->marks);
	json_decref(f->notes);
	free(f);
	*file = NULL;
}
