/* Reader for Pabulib files: the tables META, PROJECTS and VOTES, with
 * semicolons between the cells. */
#include "cli/elections/parser.h"

#include "admin/json/json.h"
#include "base/cell.h"
#include "base/rows.h"
#include "base/text.h"
#include "base/arena.h"

#include <strings.h>

#define META_KEYS_MAX 1000u

enum section { START, META, PROJECTS, VOTES };
static const char *const SECTIONS[] = {"", "META", "PROJECTS", "VOTES"};

enum field { PROJECT, COST, NAME, VOTER, VOTE, POINTS, WEIGHT, FIELDS };
static const char *const HEADERS[FIELDS] = {
	"project_id", "cost", "name", "voter_id", "vote", "points", "weight"};

struct declared {
	uint64_t count;
	unsigned line; /* 0: not declared */
};

/* A list of project ids in META, which precedes the projects. */
struct listed {
	char *ids; /* Owned, or NULL. */
	unsigned line;
};

struct pabulib {
	struct parser *r;
	struct rows rows;
	enum section section;
	unsigned width;		 /* of the section's header; 0 before it */
	unsigned column[FIELDS]; /* from 1; 0: absent */
	json_t *keys, *voters;
	json_t *projects; /* id: number from 1 */
	struct declared num_projects, num_votes;
	struct listed tie_order, withdrawn;
	bool has_type;
};

static char *cell(const struct pabulib *p, enum field field)
{
	const unsigned column = p->column[field];

	return column && column <= p->rows.count ? p->rows.cells[column - 1]
						 : NULL;
}

static bool read_money(struct parser *r, uint64_t *amount, const char *word)
{
	return ballot_file_set_money(r->file, amount, word) ||
	       parser_fail(r,
			   "the amount \"%.40s\" is invalid, ambiguous or too "
			   "large; write it like 1234.5",
			   word);
}

static bool read_vote_type(struct pabulib *p, const char *type)
{
	struct ballot_file *f = p->r->file;

	p->has_type = true;
	if (!strcasecmp(type, "approval") || !strcasecmp(type, "choose-1"))
		f->kind = MARKS_APPROVALS;
	else if (!strcasecmp(type, "cumulative") ||
		 !strcasecmp(type, "scoring"))
		f->kind = MARKS_SCORES;
	else if (!strcasecmp(type, "ordinal"))
		f->kind = MARKS_RANKS;
	else
		return parser_fail(p->r,
				   "vote_type \"%.40s\" is not approval, "
				   "choose-1, cumulative, scoring or ordinal",
				   type);
	return true;
}

static bool read_declared(struct pabulib *p, struct declared *d)
{
	d->line = p->r->line;
	return parser_number(p->r, &d->count, p->rows.cells[1],
			     p->rows.cells[0]);
}

/* The keys that `election export` adds to the format. */
static bool read_extension(struct pabulib *p, const char *key,
			   const char *value)
{
	const bool is_order = !strcmp(key, "tie_order");
	uint64_t number;

	if (is_order || !strcmp(key, "withdrawn_projects"))
		*(is_order ? &p->tie_order : &p->withdrawn) = (struct listed){
			mem_copy(value, strlen(value) + 1), p->r->line};
	if (!strcmp(key, "money_decimals") &&
	    !(parse_u64(value, &number) &&
	      ballot_file_set_places(p->r->file, number)))
		return parser_fail(p->r,
				   "money_decimals is invalid or too large");
	if (!strcmp(key, "work_limit"))
		return parser_number(p->r, &p->r->file->work_limit, value, key);
	if (strcmp(key, "seats") != 0)
		return true;
	if (!parse_u64(value, &number) || number == 0 ||
	    number > BALLOT_FILE_OPTIONS_MAX)
		return parser_fail(p->r,
				   "the number of seats must be from 1 to %u",
				   BALLOT_FILE_OPTIONS_MAX);
	p->r->file->seats = (uint32_t)number;
	return true;
}

static bool read_listed(struct pabulib *p, struct listed list,
			uint32_t *options, uint32_t *count)
{
	bool seen[BALLOT_FILE_OPTIONS_MAX + 1] = {false};

	while (list.ids) {
		const char *id = text_trim(strsep(&list.ids, ","));
		const uint32_t number =
			(uint32_t)json_get_number(p->projects, id);

		p->r->line = list.line;
		if (!number || seen[number])
			return parser_fail(
				p->r,
				"project \"%.40s\" is unknown or repeated", id);
		seen[number] = true;
		options[(*count)++] = number - 1;
	}
	return true;
}

static bool apply_lists(struct pabulib *p)
{
	struct ballot_file *f = p->r->file;
	uint32_t withdrawn[BALLOT_FILE_OPTIONS_MAX], count = 0;

	if (!read_listed(p, p->withdrawn, withdrawn, &count) ||
	    !read_listed(p, p->tie_order, f->tie_order, &f->tie_count))
		return false;
	for (uint32_t i = 0; i < count; i++)
		f->options[withdrawn[i]].withdrawn = true;
	return f->tie_count == 0 || f->tie_count == f->option_count ||
	       parser_fail(p->r, "tie_order must list each project once");
}

static bool read_meta(struct pabulib *p)
{
	struct parser *r = p->r;
	struct ballot_file *f = r->file;
	const char *key = p->rows.cells[0], *value;

	if (p->rows.filled < 2 || !strcasecmp(key, "comment"))
		return true;
	value = p->rows.cells[1];
	if (json_object_get(p->keys, key))
		return parser_fail(r, "META has \"%.40s\" twice", key);
	if (json_object_size(p->keys) == META_KEYS_MAX)
		return parser_fail(r, "META has more than %u keys",
				   META_KEYS_MAX);
	json_put(p->keys, key, json_true());
	if (p->rows.filled > 2)
		parser_note(r,
			    "The text after the value of \"%.40s\" on line %u "
			    "is ignored.",
			    key, r->line);
	if (!strcasecmp(key, "budget")) {
		f->has_budget = true;
		return read_money(r, &f->budget, value);
	}
	if (!strcasecmp(key, "description"))
		return parser_name(r, &f->title, cell_unguard(value));
	if (!strcasecmp(key, "rule"))
		return parser_name(r, &f->rule, value);
	if (!strcasecmp(key, "vote_type"))
		return read_vote_type(p, value);
	if (!strcasecmp(key, "num_projects"))
		return read_declared(p, &p->num_projects);
	if (!strcasecmp(key, "num_votes"))
		return read_declared(p, &p->num_votes);
	if (!strcasecmp(key, "min_project_score_threshold"))
		return parser_number(r, &f->min_support, value, key);
	if (!strcasecmp(key, "default_score") && strcmp(value, "0") != 0)
		return parser_fail(r, "only a default_score of 0 is supported");
	return read_extension(p, key, value);
}

static bool require(struct pabulib *p, enum field field)
{
	return cell(p, field) ||
	       parser_fail(p->r, "the column \"%s\" is missing",
			   HEADERS[field]);
}

static bool read_header(struct pabulib *p)
{
	struct ballot_file *f = p->r->file;

	p->width = p->rows.count;
	for (unsigned field = 0; field < FIELDS; field++) {
		p->column[field] = 0;
		for (unsigned i = 0; i < p->width; i++) {
			if (strcasecmp(p->rows.cells[i], HEADERS[field]) != 0)
				continue;
			if (p->column[field])
				return parser_fail(
					p->r, "two columns are named \"%s\"",
					HEADERS[field]);
			p->column[field] = i + 1;
		}
	}
	if (p->section == PROJECTS)
		return require(p, PROJECT) && require(p, COST);
	if (!p->has_type) {
		f->kind = p->column[POINTS] ? MARKS_SCORES : MARKS_APPROVALS;
		ballot_file_note(
			f,
			"The file has no vote_type; its votes are read as %s.",
			p->column[POINTS] ? "points" : "approvals");
	}
	if (p->column[WEIGHT])
		ballot_file_note(
			f, "The column \"weight\" gives each ballot's weight.");
	if (p->column[POINTS] && f->kind != MARKS_SCORES)
		ballot_file_note(f, "The column \"points\" is ignored because "
				    "of the vote_type.");
	return require(p, VOTE) &&
	       (f->kind != MARKS_SCORES || require(p, POINTS));
}

static bool read_project(struct pabulib *p)
{
	struct ballot_file *f = p->r->file;
	struct file_option *option = f->options + f->option_count;
	const char *id = cell(p, PROJECT), *name = cell(p, NAME);

	if (!require(p, PROJECT) || !require(p, COST))
		return false;
	if (!*id || strchr(id, ',') || json_object_get(p->projects, id))
		return parser_fail(p->r,
				   "the project id \"%.40s\" is empty, "
				   "repeated or has a comma",
				   id);
	json_put(p->projects, id, json_integer(f->option_count + 1));
	return parser_option(p->r, name ? cell_unguard(name) : NULL) &&
	       parser_name(p->r, &option->id, id) &&
	       read_money(p->r, &option->cost, cell(p, COST));
}

static bool read_marks(struct pabulib *p, char *ids, char *points)
{
	const enum mark_kind kind = p->r->file->kind;

	for (uint64_t rank = 1; ids && *ids; rank++) {
		const char *id = text_trim(strsep(&ids, ","));
		const uint32_t number =
			(uint32_t)json_get_number(p->projects, id);
		uint64_t value = kind == MARKS_RANKS ? rank : 1;

		if (!number)
			return parser_fail(p->r,
					   "project \"%.40s\" is not listed "
					   "under PROJECTS",
					   id);
		if (kind == MARKS_SCORES && !points)
			return parser_fail(
				p->r,
				"the ballot has fewer points than projects");
		if (points &&
		    !parser_number(p->r, &value,
				   text_trim(strsep(&points, ",")), "points"))
			return false;
		if (!parser_mark(p->r, number - 1, value))
			return false;
	}
	return !points || !*points ||
	       parser_fail(p->r, "the ballot has more points than projects");
}

static bool read_vote(struct pabulib *p)
{
	struct parser *r = p->r;
	uint64_t weight = 1;

	if (p->column[WEIGHT] &&
	    !(require(p, WEIGHT) &&
	      parser_number(r, &weight, cell(p, WEIGHT), "weight")))
		return false;
	if (cell(p, VOTER) && !parser_voter(r, p->voters, cell(p, VOTER)))
		return false;
	return require(p, VOTE) && parser_ballot(r, weight) &&
	       read_marks(p, cell(p, VOTE),
			  r->file->kind == MARKS_SCORES ? cell(p, POINTS)
							: NULL);
}

static bool read_row(struct pabulib *p)
{
	const struct rows *row = &p->rows;

	p->r->line = row->line;
	if (p->section != VOTES && row->filled == 1 &&
	    !strcasecmp(row->cells[0], SECTIONS[p->section + 1])) {
		p->section++;
		p->width = 0;
		return true;
	}
	if (p->section == START)
		return row->cells[0][0] == '#' ||
		       parser_fail(p->r,
				   "a Pabulib file begins with the line META");
	if (p->section == META)
		return read_meta(p);
	if (!p->width)
		return read_header(p);
	if (row->filled > p->width)
		return parser_fail(
			p->r,
			"the row has %u cells but the header has %u; put "
			"quotes around a cell that contains a semicolon",
			row->filled, p->width);
	return p->section == PROJECTS ? read_project(p) : read_vote(p);
}

static bool check_declared(struct parser *r, struct declared d, uint32_t found)
{
	if (!d.line || d.count == found)
		return true;
	r->line = d.line;
	return parser_fail(r,
			   "this line declares %llu rows, but the file has %u; "
			   "if the file is complete, correct the line",
			   (unsigned long long)d.count, found);
}

/* The size of the cell at `start`. *is_text is set for a cell on one line that
 * continues after its closing quote, such as: "Green" playground */
static size_t cell_size(const char *start, bool *is_text)
{
	const char *at = start + strspn(start, " \t");

	*is_text = false;
	if (*at == '"') {
		do
			at += 1 + strcspn(at + 1, "\"");
		while (*at && *++at == '"');
		*is_text = !strchr(";\n", at[strspn(at, " \t")]) &&
			   !memchr(start, '\n', (size_t)(at - start));
	}
	return (size_t)(at - start) + strcspn(at, ";\n");
}

/* A copy of the text in which such cells are quoted properly. */
static char *with_text_quoted(const char *at)
{
	char *copy = NULL;
	size_t size;
	FILE *out = open_memstream(&copy, &size);

	if (!out)
		mem_exhausted();
	while (*at) {
		bool is_text;
		const char *end = at + cell_size(at, &is_text);

		if (is_text)
			fputc('"', out);
		for (; at < end; at++) {
			if (is_text && *at == '"')
				fputc('"', out);
			fputc(*at, out);
		}
		if (is_text)
			fputc('"', out);
		if (*at)
			fputc(*at++, out);
	}
	if (ferror(out) || fclose(out) != 0)
		mem_exhausted();
	return copy;
}

bool read_pabulib(struct parser *r)
{
	struct pabulib p = {.r = r,
			    .keys = json_object(),
			    .voters = json_object(),
			    .projects = json_object()};
	char *quoted = with_text_quoted(r->rest);
	bool ok = true;

	rows_init(&p.rows, quoted, ';');
	while (ok && rows_next(&p.rows))
		ok = read_row(&p);
	r->line = p.rows.line;
	if (p.rows.fault)
		ok = parser_fail(r, "%s", p.rows.fault);
	if (ok && p.section != VOTES)
		ok = parser_fail(r, "the section %s is missing",
				 SECTIONS[p.section + 1]);
	ok = ok && apply_lists(&p);
	free(p.tie_order.ids);
	free(p.withdrawn.ids);
	rows_fini(&p.rows);
	free(quoted);
	json_decref(p.keys);
	json_decref(p.voters);
	json_decref(p.projects);
	return ok && check_declared(r, p.num_projects, r->file->option_count) &&
	       check_declared(r, p.num_votes, r->file->ballot_count);
}
