#include "cli/elections/csv_contests.h"

#include <ctype.h>
#include <strings.h>

#define RACE_SEPARATOR "!!" /* of BetterVoting */
#define NAME_SHOWN_MAX 60

/* These are common within names too, so only two groups of columns show that
 * they end a contest's name. A slash before a digit is part of a date. */
static bool is_weak_separator(const char *at)
{
	return *at == '_' || *at == '(' ||
	       (*at == '/' && !isdigit((unsigned char)at[1]));
}

/* The length of the separator that `at` begins with, or 0. A colon before a
 * digit is part of a time. */
static size_t separator_size(const char *at)
{
	static const char *const SEPARATORS[] = {RACE_SEPARATOR, " - ", " – ",
						 " — ",		 " | ", " > "};

	if (at[0] == ':')
		return isdigit((unsigned char)at[1]) ? 0 : 1;
	for (size_t i = 0; i < sizeof(SEPARATORS) / sizeof(SEPARATORS[0]); i++)
		if (strncmp(at, SEPARATORS[i], strlen(SEPARATORS[i])) == 0)
			return strlen(SEPARATORS[i]);
	return 0;
}

bool csv_is_of_contest(const char *header, const char *contest)
{
	const size_t size = strlen(contest);

	if (size == 0 || strncasecmp(header, contest, size) != 0)
		return false;

	const char *next = header + size + strspn(header + size, " ");

	return *next == '[' || is_weak_separator(next) ||
	       separator_size(header + size) > 0 || separator_size(next) > 0;
}

/* The bracket that encloses the option at the end of a header, or NULL. */
static const char *grid_bracket(const char *header)
{
	const char *open = strrchr(header, '[');

	return open && header[strlen(header) - 1] == ']' ? open : NULL;
}

/* The length of the separator at `at`, which may end a contest's name. */
static size_t boundary_size(const char *header, const char *at)
{
	const char *open = grid_bracket(header);

	if (open)
		return at == open ? 1 : 0;
	return at == header ? 0 : separator_size(at);
}

static unsigned count_beginning_with(const struct csv_table *t,
				     const char *text, size_t size)
{
	unsigned count = 0;

	for (unsigned i = 0; i < t->width; i++)
		count += t->columns[i].role == ROLE_VOTES &&
			 strncmp(t->columns[i].header, text, size) == 0;
	return count;
}

static bool are_all_candidates(const struct csv_table *t)
{
	for (unsigned i = 0; i < t->width; i++)
		if (t->columns[i].role == ROLE_VOTES &&
		    !csv_is_listed(t->r->hints->candidates,
				   t->columns[i].header))
			return false;
	return true;
}

static bool refuse(const struct csv_table *t, const char *header,
		   const char *end)
{
	while (end > header && end[-1] == ' ')
		end--;
	return parser_fail(
		t->r,
		"the columns belong to several questions; select one, as in "
		"--column \"%.*s\", or name every column with --candidate if "
		"they are one contest",
		(int)(end - header < NAME_SHOWN_MAX ? end - header
						    : NAME_SHOWN_MAX),
		header);
}

/* A single "Ann [Green]" or "Ann - Green" is only an option's name. */
static bool check_column(const struct csv_table *t, const char *header)
{
	for (const char *at = header; *at; at++) {
		const size_t size = boundary_size(header, at);

		if (size == 0)
			continue;

		const unsigned count = count_beginning_with(
			t, header, (size_t)(at - header) + size);

		if (count < t->roles[ROLE_VOTES] &&
		    (count > 1 || strncmp(at, RACE_SEPARATOR, size) == 0))
			return refuse(t, header, at);
	}
	return true;
}

/* The weak separator after which `header` shares its beginning with some of the
 * other columns, but not with all; or NULL. */
static const char *group_end(const struct csv_table *t, const char *header)
{
	for (const char *at = header; *at; at++) {
		if (at == header || !is_weak_separator(at))
			continue;

		const unsigned count = count_beginning_with(
			t, header, (size_t)(at - header) + 1);

		if (count < t->roles[ROLE_VOTES])
			return count > 1 ? at : NULL;
	}
	return NULL;
}

static bool check_groups(const struct csv_table *t)
{
	const char *first = NULL;
	const char *end = NULL;

	for (unsigned i = 0; i < t->width; i++) {
		const char *header = t->columns[i].header;
		const char *at = t->columns[i].role == ROLE_VOTES
					 ? group_end(t, header)
					 : NULL;

		if (at && !first) {
			first = header;
			end = at;
		}
		if (at &&
		    strncmp(header, first, (size_t)(end - first) + 1) != 0)
			return refuse(t, first, end);
	}
	return true;
}

/* The length of the contest's name with its separator, or 0. Other separators
 * than those of export tools can be part of a name, so they need --column. */
static size_t contest_size(const struct csv_table *t, const char *header)
{
	const json_t *selected = t->r->hints->columns;
	const char *open = grid_bracket(header);
	const char *race = strstr(header, RACE_SEPARATOR);

	if (open)
		return (size_t)(open - header) + 1;
	if (race)
		return (size_t)(race - header) + strlen(RACE_SEPARATOR);
	for (size_t i = 0; i < json_array_size(selected); i++) {
		const char *name =
			json_string_value(json_array_get(selected, i));

		if (!csv_is_of_contest(header, name))
			continue;

		const char *at = header + strlen(name);

		if (separator_size(at) == 0)
			at += strspn(at, " ");
		/* "Chair (Ann)" keeps its name, like any other "Ann (Green)".
		 */
		if (*at == '(')
			return 0;
		if (is_weak_separator(at))
			return (size_t)(at - header) + 1;
		return (size_t)(at - header) + separator_size(at);
	}
	return 0;
}

static void remove_contest(struct csv_table *t, const char *first)
{
	const size_t size = contest_size(t, first);
	const bool is_grid = grid_bracket(first) != NULL;

	if (size == 0 || t->roles[ROLE_VOTES] < 2 ||
	    count_beginning_with(t, first, size) < t->roles[ROLE_VOTES])
		return;
	for (unsigned i = 0; i < t->width; i++) {
		char *header = t->columns[i].header;

		if (t->columns[i].role != ROLE_VOTES)
			continue;
		if (is_grid && grid_bracket(header))
			header[strlen(header) - 1] = '\0';

		const char *option = header + size + strspn(header + size, " ");

		memmove(header, option, strlen(option) + 1);
	}
}

bool csv_take_contest(struct csv_table *t)
{
	const char *first = NULL;

	if (are_all_candidates(t))
		return true;
	for (unsigned i = 0; i < t->width; i++) {
		const char *header = t->columns[i].header;

		if (t->columns[i].role != ROLE_VOTES)
			continue;
		if (!check_column(t, header))
			return false;
		first = first ? first : header;
	}
	if (!check_groups(t))
		return false;
	if (first)
		remove_contest(t, first);
	return true;
}
