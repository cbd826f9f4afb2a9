/* Reader for Debian's tally sheets. A ballot is a line "V: 21-3 voter", with
 * one character for each option. */
#include "cli/elections/parser.h"

#include "base/text.h"

#include <ctype.h>

static const char RANKS[] = "-123456789abcdefghijklmnopqrstuvwxyz";

/* The legend has lines such as " |/  Option 3---->: Further discussion". */
static bool read_legend(struct parser *r, char *line)
{
	char *name;
	unsigned long number;

	line += strspn(line, " \t|/");
	if (strncmp(line, "Option ", 7) != 0)
		return true;
	line += 7;
	number = strtoul(line, &name, isalpha((unsigned char)*line) ? 36 : 10);
	name += strspn(name, "-> ");
	if (*name != ':')
		return true;
	if (number != r->file->option_count + 1)
		return parser_fail(r, "expected option %u in the legend",
				   r->file->option_count + 1);
	return parser_option(r, text_trim(name + 1));
}

static bool read_ballot(struct parser *r, json_t *voters, char *line)
{
	struct ballot_file *f = r->file;
	const char *ranks = strsep(&line, " \t");
	const size_t count = strlen(ranks);

	if (count == 0)
		return parser_fail(r, "the ballot has no ranks");
	if (f->option_count && count != f->option_count)
		return parser_fail(r, "the ballot has %zu ranks for %u options",
				   count, f->option_count);
	while (f->option_count < count) {
		if (!parser_option(r, NULL))
			return false;
	}
	if (!parser_ballot(r, 1))
		return false;
	for (uint32_t i = 0; i < count; i++) {
		const char *rank =
			strchr(RANKS, tolower((unsigned char)ranks[i]));

		if (!rank || (rank - RANKS > 9 && count <= 9))
			return parser_fail(r,
					   "invalid rank for option %u; "
					   "expected a rank from 1, or \"-\"",
					   i + 1);
		if (!parser_mark(r, i, (uint64_t)(rank - RANKS)))
			return false;
	}
	return !line || parser_voter(r, voters, text_trim(line));
}

bool read_debian(struct parser *r)
{
	json_t *voters = json_object();
	unsigned footer = 0;
	bool ok = true;
	char *line;

	r->file->kind = MARKS_RANKS;
	while (ok && (line = parser_line(r))) {
		if (strncasecmp(line, "V:", 2) != 0) {
			if (r->file->ballot_count == 0)
				ok = read_legend(r, line);
			else if (!footer && *line != '#')
				footer = r->line;
		} else if (footer) {
			r->line = footer;
			ok = parser_fail(r, "a line between ballots does not "
					    "begin with \"V:\"");
		} else {
			ok = read_ballot(r, voters, text_trim(line + 2));
		}
	}
	if (footer)
		ballot_file_note(r->file,
				 "The text from line %u on has no ballots and "
				 "is ignored.",
				 footer);
	json_decref(voters);
	return ok;
}
