#include "cli/elections/parser.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/numeral.h"
#include "base/text.h"
#include "governance/prose.h"

#include <stdarg.h>

bool parser_fail(struct parser *r, const char *format, ...)
{
	char cause[ERR_TEXT_BYTES];
	va_list args;

	va_start(args, format);
	vsnprintf(cause, sizeof(cause), format, args);
	va_end(args);
	prose_fold(cause);
	err_set(r->text, ERR_MALFORMED, "%s:%u: %s", r->file->origin,
		r->line ? r->line : 1, cause);
	return false;
}

void parser_note(struct parser *r, const char *format, ...)
{
	const enum note_verdict verdict = note_admit(&r->notes, format);
	char sentence[2 * ERR_TEXT_BYTES];
	va_list args;

	if (verdict == NOTE_OMIT)
		return;
	va_start(args, format);
	vsnprintf(sentence, sizeof(sentence), format, args);
	va_end(args);
	ballot_file_note(r->file, "%s%s", sentence,
			 verdict == NOTE_PRINT_LAST
				 ? " Further notes like this are omitted."
				 : "");
}

/* Names in quotes and in comments keep their no-break spaces. */
static char *with_plain_spaces(char *line)
{
	bool quoted = false, in_comment = false;
	char *to = line;

	for (const char *c = line; *c; c++) {
		const bool no_break = !quoted && !in_comment &&
				      c[0] == '\xc2' && c[1] == '\xa0';

		quoted = quoted != (*c == '"');
		in_comment = in_comment || (!quoted && *c == '#');
		*to++ = (char)(no_break ? ' ' : *c);
		c += no_break;
	}
	*to = '\0';
	return line;
}

char *parser_line(struct parser *r)
{
	while (r->rest && *r->rest) {
		char *line = text_trim(strsep(&r->rest, "\n"));

		r->line++;
		if (*line)
			return with_plain_spaces(line);
	}
	return NULL;
}

bool parser_name(struct parser *r, char **out, const char *name)
{
	if (strlen(name) > BALLOT_FILE_NAME_MAX)
		return parser_fail(r, "a name is longer than %u bytes",
				   BALLOT_FILE_NAME_MAX);
	free(*out);
	*out = mem_copy(name, strlen(name) + 1);
	prose_fold(*out);
	return true;
}

bool parser_option(struct parser *r, const char *name)
{
	struct ballot_file *f = r->file;

	if (f->option_count == BALLOT_FILE_OPTIONS_MAX)
		return parser_fail(r, "the file has more than %u options",
				   BALLOT_FILE_OPTIONS_MAX);
	f->options[f->option_count++].line = r->line;
	return !name ||
	       parser_name(r, &f->options[f->option_count - 1].name, name);
}

bool parser_number(struct parser *r, uint64_t *out, const char *word,
		   const char *subject)
{
	struct numeral point, comma;
	bool has_point, has_comma;

	if (parse_u64(word, out))
		return true;
	has_point = r->hints->decimal != ',' && numeral_read(&point, word, '.');
	has_comma = r->hints->decimal != '.' && numeral_read(&comma, word, ',');
	if (has_point && has_comma && strpbrk(word, ".,"))
		return parser_fail(r,
				   "%.40s: \"%.40s\" is ambiguous; use "
				   "--decimal point or --decimal comma",
				   subject, word);
	if ((has_point || has_comma) &&
	    numeral_scale(out, has_point ? point : comma, 0))
		return true;
	return parser_fail(
		r, "%.40s: \"%.40s\" is not a whole number from 0 to 2^64 - 1",
		subject, word);
}

bool parser_ballot(struct parser *r, uint64_t weight)
{
	struct ballot_file *f = r->file;
	const size_t size = f->ballot_count * sizeof(*f->ballots);

	if (f->ballot_count == BALLOT_FILE_BALLOTS_MAX)
		return parser_fail(r,
				   "the file has more than %u ballot lines; "
				   "combine equal ballots by weight",
				   BALLOT_FILE_BALLOTS_MAX);
	if (weight > BALLOT_FILE_WEIGHT_MAX - f->weight)
		return parser_fail(
			r, "the total weight exceeds 2^60; use a larger unit");
	f->ballots = mem_grow(f->ballots, size, size + sizeof(*f->ballots));
	f->ballots[f->ballot_count++] =
		(struct file_ballot){weight, r->line, f->mark_count, 0};
	f->weight += weight;
	return true;
}

bool parser_mark(struct parser *r, uint32_t option, uint64_t value)
{
	struct ballot_file *f = r->file;
	const size_t size = f->mark_count * sizeof(*f->marks);

	if (value == 0)
		return true;
	if (value > UINT32_MAX)
		return parser_fail(r, "the value %llu is too large",
				   (unsigned long long)value);
	if (f->mark_count == BALLOT_FILE_MARKS_MAX)
		return parser_fail(r,
				   "the file has more than %u marks; combine "
				   "equal ballots by weight",
				   BALLOT_FILE_MARKS_MAX);
	f->marks = mem_grow(f->marks, size, size + sizeof(*f->marks));
	f->marks[f->mark_count++] = (struct file_mark){option, (uint32_t)value};
	f->ballots[f->ballot_count - 1].count++;
	return true;
}

bool parser_voter(struct parser *r, json_t *seen, const char *voter)
{
	const unsigned line = (unsigned)json_get_number(seen, voter);

	if (line)
		return parser_fail(r,
				   "voter \"%.60s\" already has a ballot on "
				   "line %u; keep only one",
				   voter, line);
	if (*voter)
		json_put(seen, voter, json_integer(r->line));
	return true;
}
