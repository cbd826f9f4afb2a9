/* Reader for BLT files. It works by lines, because a 0 inside a ballot can be
 * an empty rank. */
#include "cli/elections/parser.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/text.h"

#define BLANKS " \t"
/* A name and a party for each candidate; a title, a source and a comment. */
#define TRAILERS_MAX 3u
#define STRINGS_MAX  (2 * BALLOT_FILE_OPTIONS_MAX + TRAILERS_MAX)

struct blt {
	struct parser *r;
	bool in_comment;
	bool has_inner_zero;
	bool has_ignored; /* an [option] */
	const char *nicknames[BALLOT_FILE_OPTIONS_MAX];
	uint32_t nickname_count;
	/* From comments: the names, and after them the title. Owned. */
	char *stated[BALLOT_FILE_OPTIONS_MAX + 1];
};

static char *next_word(char **at)
{
	if (!*at)
		return NULL;
	*at += strspn(*at, BLANKS);
	return **at ? strsep(at, BLANKS) : NULL;
}

static void blank_comments(struct blt *b, char *line)
{
	bool quoted = false;

	for (char *c = line; *c; c++) {
		const char *mark = b->in_comment ? "*/" : "/*";

		if (!quoted && c[0] == mark[0] && c[1] == mark[1]) {
			b->in_comment = !b->in_comment;
			c[0] = c[1] = ' ';
		} else if (b->in_comment) {
			*c = ' ';
		} else if (*c == '"') {
			quoted = !quoted;
		} else if (!quoted && *c == '#' &&
			   (c == line ||
			    strchr(BLANKS "\"0123456789", c[-1]))) {
			*c = '\0';
			return;
		}
	}
}

/* Keep the text of "# ALTERNATIVE NAME 2: Bo" and "# TITLE: Board". */
static void keep_stated(struct blt *b, const char *line)
{
	static const char NAME[] = "# ALTERNATIVE NAME ", TITLE[] = "# TITLE:";
	const uint32_t count = b->r->file->option_count;
	unsigned long index = count;
	const char *colon = strchr(line, ':');
	char *end;

	if (strncmp(line, NAME, strlen(NAME)) == 0) {
		index = strtoul(line + strlen(NAME), &end, 10) - 1;
		if (end != colon || index >= count)
			return;
	} else if (count == 0 || strncmp(line, TITLE, strlen(TITLE)) != 0) {
		return;
	}
	free(b->stated[index]);
	b->stated[index] = mem_copy(colon + 1, strlen(colon + 1) + 1);
}

/* Without comments, and without the commas that a CSV export appends. */
static char *next_line(struct blt *b)
{
	char *line;

	while ((line = parser_line(b->r))) {
		size_t size;

		keep_stated(b, line);
		blank_comments(b, line);
		for (size = strlen(line);
		     size && strchr(BLANKS ",", line[size - 1]);)
			line[--size] = '\0';
		line = text_trim(line);
		if (*line)
			break;
	}
	return line;
}

static bool read_candidate(struct blt *b, uint32_t *out, const char *word)
{
	const uint32_t count = b->r->file->option_count;
	uint64_t number;

	if (parse_u64(word, &number) && number >= 1 && number <= count) {
		*out = (uint32_t)number - 1;
		return true;
	}
	for (*out = 0; *out < b->nickname_count; ++*out) {
		if (strcmp(b->nicknames[*out], word) == 0)
			return true;
	}
	return parser_fail(b->r, "\"%.40s\" is not a candidate from 1 to %u",
			   word, count);
}

static bool read_withdrawn(struct blt *b, char *line, const char *sign)
{
	for (const char *word; (word = next_word(&line));) {
		uint32_t option;

		if (strncmp(word, sign, strlen(sign)) != 0)
			return parser_fail(b->r,
					   "a line of withdrawn candidates has "
					   "only negative numbers, and a "
					   "weight is never negative");
		if (!read_candidate(b, &option, word + strlen(sign)))
			return false;
		b->r->file->options[option].withdrawn = true;
	}
	return true;
}

/* Droop excludes the first of the tied candidates in this list. */
static bool read_tie_order(struct blt *b, char *line)
{
	struct ballot_file *f = b->r->file;
	bool seen[BALLOT_FILE_OPTIONS_MAX] = {false};
	const char *word;

	f->tie_count = 0;
	while ((word = next_word(&line))) {
		uint32_t option;

		if (!read_candidate(b, &option, word))
			return false;
		if (seen[option])
			break;
		seen[option] = true;
		f->tie_order[f->option_count - ++f->tie_count] = option;
	}
	return (!word && f->tie_count == f->option_count) ||
	       parser_fail(b->r, "[tie] must list each candidate once");
}

static bool read_nicknames(struct blt *b, char *line)
{
	const uint32_t count = b->r->file->option_count;
	const char *word;

	b->nickname_count = 0;
	while ((word = next_word(&line)) && b->nickname_count < count) {
		for (uint32_t i = 0; i < b->nickname_count; i++) {
			if (strcmp(b->nicknames[i], word) == 0)
				return parser_fail(
					b->r, "[nick] repeats \"%.40s\"", word);
		}
		b->nicknames[b->nickname_count++] = word;
	}
	return (!word && b->nickname_count == count) ||
	       parser_fail(b->r, "[nick] must name each candidate once");
}

static bool read_settings(struct blt *b, char *line)
{
	bool ok = true;

	while (ok && *(line += strspn(line, BLANKS))) {
		const bool opened = *line++ == '[';
		char *setting = strsep(&line, "]");
		const char *name = next_word(&setting);

		if (!opened || !line || !name)
			return parser_fail(b->r, "expected an option such as "
						 "[withdrawn 2] on one line");
		if (strcmp(name, "withdrawn") == 0) {
			ok = read_withdrawn(b, setting, "");
		} else if (strcmp(name, "tie") == 0) {
			ok = read_tie_order(b, setting);
		} else if (strcmp(name, "nick") == 0) {
			ok = read_nicknames(b, setting);
		} else if (strcmp(name, "default") == 0 && setting) {
			ok = read_candidate(b, &b->r->file->default_option,
					    text_trim(setting));
			b->r->file->default_option++;
		} else if (strcmp(name, "work_limit") == 0 && setting) {
			ok = parser_number(b->r, &b->r->file->work_limit,
					   text_trim(setting), name);
		} else if (!b->has_ignored) {
			b->has_ignored = true;
			ballot_file_note(b->r->file,
					 "[%.40s] on line %u is ignored: only "
					 "[withdrawn], [tie], [default], "
					 "[work_limit] and [nick] apply.",
					 name, b->r->line);
		}
	}
	return ok;
}

static bool read_header(struct blt *b)
{
	char *line = next_line(b);
	const char *first = next_word(&line);
	const char *second = next_word(&line);
	uint64_t candidates, seats;

	if (!first || !second || !parse_u64(first, &candidates) ||
	    !parse_u64(second, &seats))
		return parser_fail(b->r,
				   "a BLT file begins with the numbers of "
				   "candidates and seats, such as \"5 2\"");
	if ((seats == 0 && candidates > 0) || seats > BALLOT_FILE_OPTIONS_MAX)
		return parser_fail(b->r,
				   "the number of seats must be from 1 to %u",
				   BALLOT_FILE_OPTIONS_MAX);
	b->r->file->seats = (uint32_t)seats;
	for (; candidates > 0; candidates--) {
		if (!parser_option(b->r, NULL))
			return false;
	}
	return !line || read_settings(b, line);
}

static bool read_ballot(struct blt *b, char *line)
{
	uint64_t weight, rank = 0;
	bool ended = false, inner_zero = false;
	char *word;

	/* OpenSTV writes a weight after an id and Droop does not, so the same
	 * line has two meanings. */
	if (*line == '(')
		return parser_fail(
			b->r,
			"ballot ids are ambiguous, because a weight may or may "
			"not follow; begin each line with its weight");
	if (!parser_number(b->r, &weight, next_word(&line), "weight") ||
	    !parser_ballot(b->r, weight))
		return false;
	while ((word = next_word(&line))) {
		rank++;
		inner_zero = inner_zero || (ended && strcmp(word, "0") != 0);
		ended = strcmp(word, "0") == 0;
		if (ended || strcmp(word, "-") == 0)
			continue;
		while (word) {
			uint32_t option;

			if (!read_candidate(b, &option, strsep(&word, "=")) ||
			    !parser_mark(b->r, option, rank))
				return false;
		}
	}
	if (inner_zero && !b->has_inner_zero) {
		b->has_inner_zero = true;
		ballot_file_note(b->r->file,
				 "Each line is one ballot, so a 0 inside line "
				 "%u is an empty rank.",
				 b->r->line);
	}
	return ended || parser_fail(b->r, "the ballot does not end with 0");
}

/* Take the quoted string at *at, in place. A doubled quote is a quote, and an
 * unquoted string extends to the end of the line. */
static char *next_string(char **at)
{
	char *start = *at, *to = start, *c = start + 1;

	if (*start != '"') {
		*at += strlen(start);
		return start;
	}
	for (; *c; c++) {
		const char *after;

		if (c[0] == '"' && c[1] == '"') {
			c++;
		} else if (*c == '"') {
			after = c + 1 + strspn(c + 1, BLANKS ",");
			if (!*after || *after == '"' || strcmp(after, "0") == 0)
				break;
		}
		*to++ = *c;
	}
	c += *c == '"';
	c += strspn(c, BLANKS ",");
	*at = c + (*c == '0');
	*to = '\0';
	return start;
}

/* A CSV export wraps a line that has quotes in another pair of quotes. */
static char *unwrapped(char *string)
{
	return text_trim(*string == '"' ? next_string(&string) : string);
}

static bool is_ballot(const char *line)
{
	return !line[strspn(line, BLANKS "0123456789=-")] &&
	       strpbrk(line, BLANKS) && line[strlen(line) - 1] == '0';
}

/* Notes may follow the title, but ballots would be lost there. */
static bool skip_notes(struct blt *b, const char *line)
{
	ballot_file_note(b->r->file,
			 "The text from line %u on follows the title and is "
			 "ignored.",
			 b->r->line);
	for (; line; line = next_line(b)) {
		if (is_ballot(line))
			return parser_fail(b->r, "a ballot follows the title");
	}
	return true;
}

/* Whether `written` is `name` with apostrophes for its quotes. */
static bool stands_for(const char *written, const char *name)
{
	for (; *name; name++, written++) {
		if (*written != (*name == '"' ? '\'' : *name))
			return false;
	}
	return !*written;
}

/* write_blt states a name with quotes in a comment. */
static bool set_name(struct blt *b, uint32_t index, const char *written)
{
	struct ballot_file *f = b->r->file;
	const char *stated =
		b->stated[index] ? text_trim(b->stated[index]) : "";

	return parser_name(b->r,
			   index < f->option_count ? &f->options[index].name
						   : &f->title,
			   stands_for(written, stated) ? stated : written);
}

/* Whether only comments name the candidates, as in some Scottish files. */
static bool has_only_stated(struct blt *b, const char *const *strings,
			    uint32_t count)
{
	const uint32_t options = b->r->file->option_count;

	for (uint32_t i = 0; i < options; i++) {
		if (!b->stated[i])
			return false;
	}
	return options > 0 && count <= options &&
	       (count < options || count == 1) &&
	       !(count && stands_for(strings[0], text_trim(b->stated[0])));
}

static bool use_stated(struct blt *b, const char *title)
{
	struct ballot_file *f = b->r->file;

	ballot_file_note(f, "The names are taken from the comments.");
	for (uint32_t i = 0; i < f->option_count; i++) {
		if (!parser_name(b->r, &f->options[i].name,
				 text_trim(b->stated[i])))
			return false;
	}
	return !title || parser_name(b->r, &f->title, title);
}

/* A line has one name, and perhaps a party. If there are too few lines for
 * that, every string is a name. */
static bool read_names(struct blt *b)
{
	struct ballot_file *f = b->r->file;
	const char *strings[STRINGS_MAX], *firsts[STRINGS_MAX],
		**names = firsts;
	uint32_t count = 0, lines = 0;
	bool are_quoted = true;

	for (char *line; (line = next_line(b)); lines++) {
		const uint32_t first = count;

		if (lines > f->option_count && are_quoted && *line != '"') {
			if (!skip_notes(b, line))
				return false;
			break;
		}
		are_quoted = are_quoted &&
			     (*line == '"' || lines >= f->option_count);
		if (is_ballot(line) && lines < f->option_count)
			return parser_fail(b->r, "a ballot follows the line "
						 "\"0\" that ends the ballots");
		do {
			if (count == STRINGS_MAX ||
			    lines == f->option_count + TRAILERS_MAX)
				return parser_fail(b->r,
						   "unexpected text after the "
						   "%u names and the title",
						   f->option_count);
			strings[count++] = unwrapped(next_string(&line));
		} while (*line);
		firsts[lines] = strings[first];
	}
	if (has_only_stated(b, strings, count))
		return use_stated(b, count ? strings[0] : NULL);
	if (count == 0) {
		ballot_file_note(f, "The file does not name the candidates.");
		return true;
	}
	if (lines < f->option_count ||
	    (count > lines && count == f->option_count + 1))
		names = strings;
	else
		count = lines;
	if (count < f->option_count || count > f->option_count + TRAILERS_MAX)
		return parser_fail(
			b->r,
			"expected %u names and a title, but found %u strings",
			f->option_count, count);
	for (uint32_t i = 0; i < f->option_count; i++) {
		if (!set_name(b, i, names[i]))
			return false;
	}
	if (count != f->option_count + 1)
		ballot_file_note(f,
				 "Check the names: the file has %u strings for "
				 "%u candidates and a title.",
				 count, f->option_count);
	return count == f->option_count ||
	       set_name(b, f->option_count, names[f->option_count]);
}

static bool read_lines(struct blt *b)
{
	struct parser *r = b->r;
	bool ok = read_header(b);

	r->file->kind = MARKS_RANKS;
	while (ok) {
		char *line = next_line(b);

		if (!line || *line == '"')
			return parser_fail(
				r, "the line \"0\" that ends the ballots is "
				   "missing; the file may be incomplete");
		if (strcmp(line, "0") == 0)
			return read_names(b);
		if (*line == '[')
			ok = read_settings(b, line);
		else if (*line == '-' && r->file->ballot_count == 0)
			ok = read_withdrawn(b, line, "-");
		else
			ok = read_ballot(b, line);
	}
	return false;
}

bool read_blt(struct parser *r)
{
	struct blt b = {.r = r};
	const bool ok = read_lines(&b);

	for (uint32_t i = 0; i <= BALLOT_FILE_OPTIONS_MAX; i++)
		free(b.stated[i]);
	return ok;
}
