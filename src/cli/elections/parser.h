/* The state and the checks that the readers of ballot files share. */
#ifndef BCAI_CLI_ELECTIONS_PARSER_H
#define BCAI_CLI_ELECTIONS_PARSER_H

#include "base/note_limit.h"
#include "cli/elections/ballot_file.h"

struct parser {
	struct ballot_file *file;
	const struct ballot_hints *hints;
	char *rest; /* the unread text, which a reader may overwrite */
	unsigned line;
	struct err_text *text;
	struct note_limit notes;
};

/* Every function here that returns false has set r->text. */
bool read_blt(struct parser *r);
bool read_csv(struct parser *r);
bool read_debian(struct parser *r);
bool read_pabulib(struct parser *r);
/* After a reader: refuse or note numbers that are probably not votes. */
bool parser_check_plausible(struct parser *r);
/* For a table with a column for each option: refuse transposed rankings. */
bool parser_check_orientation(struct parser *r);
/* The name of a known format without a reader, with advice; or NULL. Signs that
 * a table could also have count only if its reader `has_failed`. */
const char *parser_foreign_format(const char *plain, bool has_failed);

/* Add a note of a kind that a file can cause many times. */
void parser_note(struct parser *r, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* Report an error in the current line. Returns false. */
bool parser_fail(struct parser *r, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* The next line that is not blank, trimmed; NULL at the end. */
char *parser_line(struct parser *r);
/* Replace *out with a copy of `name` on one line. */
bool parser_name(struct parser *r, char **out, const char *name);
/* Append an option. `name` may be NULL. */
bool parser_option(struct parser *r, const char *name);
/* Parse a whole number. `subject` names it in the error. */
bool parser_number(struct parser *r, uint64_t *out, const char *word,
		   const char *subject);
/* Append a ballot without marks. */
bool parser_ballot(struct parser *r, uint64_t weight);
/* Add a mark to the last ballot, unless `value` is 0. */
bool parser_mark(struct parser *r, uint32_t option, uint64_t value);
/* Add `voter` to the object `seen`, and refuse a repeat. */
bool parser_voter(struct parser *r, json_t *seen, const char *voter);

#endif
