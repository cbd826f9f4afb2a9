/* Reader for ballots in a table with one row for each voter. The columns are
 * either options, or choices whose cells name options. */
#include "cli/elections/csv_table.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/cell.h"
#include "base/fold.h"
#include "base/text.h"
#include "cli/elections/csv_contests.h"

#include <ctype.h>
#include <strings.h>

#define TITLE_ROWS    5u
#define SPELLINGS_MAX 4096u
#define DIGITS	      "0123456789"

#define YES_WORDS   "x|yes|y|true|checked|approve|ja|wahr|oui|vrai|si|✓|✔"
#define NO_WORDS    "no|n|false|unchecked|nein|falsch|non|faux"
#define EMPTY_WORDS "undervote|skipped|n/a|null"
#define FIGURE_WORDS                                                           \
	"average|cost|costs|kosten|cout|unit|units|einheit|"                   \
	"unidad|scale|maximum|maxpoints|maxscore|outof"
#define OPTION_WORDS                                                           \
	"candidate|candidates|candidatename|nominee|option|options|project|"   \
	"projects|projectid|kandidat|projekt|candidat|projet|"                 \
	"candidato|opcion|proyecto"
#define FIRST_BALLOT_WORDS                                                     \
	"ballot1|voter1|member1|paper1|respondent1|judge1|stimmzettel1|"       \
	"wahler1|bulletin1|electeur1|papeleta1|votante1"
#define BLANK_WORDS                                                            \
	"blank|spoiled|spoilt|invalid|novote|"                                 \
	"nopreference|ungultig|voteblanc|nul|enblanco|"                        \
	"nulo|blankvote|blankballot|blankpaper|spoiledballot|spoiltballot|"    \
	"invalidvote|didnotvote|notvoting|noanswer|prefernottosay|"            \
	"prefernottoanswer|keineangabe|keinestimme|leererstimmzettel|"         \
	"ungultigestimme|bulletinblanc|bulletinnul|votenul|jevoteblanc|"       \
	"neseprononcepas|nspp|votoenblanco|votonulo|nocontesta|ns/nc"
/* Any of these words makes a sentence an abstention: "Je m'abstiens". */
#define ABSTAIN_WORDS                                                          \
	"abstain|abstains|abstained|abstaining|abstention|abstentions|"        \
	"enthaltung|enthaltungen|stimmenthaltung|enthalte|enthalten|"          \
	"abstiens|abstient|"                                                   \
	"abstenir|abstengo|abstiene|abstenerme|abstenerse|abstencion"
/* The other words of such a sentence. "Abstain from alcohol" is an option. */
#define ABSTAIN_FILLERS                                                        \
	"i|we|m|d|am|will|would|like|wish|want|choose|prefer|to|from|on|the|"  \
	"this|my|vote|voting|question|election|or|no|blank|opinion|"           \
	"preference|"                                                          \
	"ich|mich|der|meiner|stimme|mochte|je|s|de|voter|prefere|souhaite|"    \
	"blanc|yo|me|se|votar|prefiero|voto|en|blanco"

#define NO_OPINION_WORDS                                                       \
	"noopinion|keinemeinung|sansopinion|sansavis|sinopinion|dontknow|"     \
	"don'tknow|don\xe2\x80\x99tknow|idon'tknow|idon\xe2\x80\x99tknow|"     \
	"idontknow|donotknow|weissnicht|nesaispas|jenesaispas|nosabe|nolose|"  \
	"idonotknow|ihavenoopinion|ichweissnicht|ichweissesnicht"

struct csv {
	struct parser *r;
	struct csv_table t;
	unsigned identified; /* rows after the first that name a voter */
	bool is_first_identified;
	bool choices;
	bool is_terminated; /* the current cell ends in a semicolon */
	bool has_scores;    /* numbers above 1 */
	const char *worded; /* the first column with a mark such as x */
	json_t *folded;	    /* folded name: option from 1 */
	json_t *spellings;  /* cell: its number, to fold each spelling once */
};

static bool is_abstention(const char *cell)
{
	char *folded = fold_text(cell), *rest = folded;
	bool abstains = false, has_others = false;

	while (rest && !has_others) {
		const char *word = strsep(&rest, " .!/()[]*-'’–¡");

		if (cell_rank(ABSTAIN_WORDS, word))
			abstains = true;
		else
			has_others = *word && !cell_rank(ABSTAIN_FILLERS, word);
	}
	free(folded);
	return abstains && !has_others;
}

/* --- The header --- */

/* Case, accents, spacing and a final full stop do not distinguish names. */
static char *name_key(const char *name)
{
	char *key = fold_text(cell_unguard(name));
	const size_t size = strlen(key);

	if (size > 1 && key[size - 1] == '.')
		key[size - 1] = '\0';
	return key;
}

/* The option from 1, or 0. */
static uint32_t find_option(const struct csv *c, const char *name)
{
	char *key = name_key(name);
	const uint32_t number = (uint32_t)json_get_number(c->folded, key);

	free(key);
	return number;
}

static bool add_option(struct csv *c, const char *name)
{
	char *key;

	if (find_option(c, name))
		return parser_fail(c->r, "two options are named \"%.60s\"",
				   name);
	if (!parser_option(c->r, cell_unguard(name)))
		return false;
	key = name_key(name);
	json_put(c->folded, key, json_integer(c->r->file->option_count));
	free(key);
	return true;
}

static bool number_options(struct csv *c)
{
	const size_t listed = json_array_size(c->r->hints->candidates);
	bool seen[BALLOT_FILE_OPTIONS_MAX] = {false};
	bool named =
		c->t.roles[ROLE_VOTES] + c->t.roles[ROLE_UNNAMED] < c->t.width;

	for (unsigned i = 0; i < c->t.width; i++) {
		const char *header = c->t.columns[i].header;

		named = named || header[strspn(header, DIGITS "xX-.")];
	}
	if (!named)
		return parser_fail(c->r, "the first row looks like a ballot; "
					 "add a header that names the options");
	if (!listed && sheet_is_word(c->t.columns[0].header, OPTION_WORDS))
		return parser_fail(c->r,
				   "the column \"%.30s\" suggests that rows "
				   "are options; transpose the table so that "
				   "each row is a ballot, or use --candidate",
				   c->t.columns[0].header);
	for (unsigned i = 0; i < c->t.width; i++) {
		struct csv_column *column = &c->t.columns[i];

		if (column->role != ROLE_VOTES)
			continue;
		if (!listed &&
		    sheet_is_word(column->header, FIRST_BALLOT_WORDS))
			return parser_fail(
				c->r,
				"the column \"%.60s\" looks like a ballot; "
				"transpose the table so that each row is a "
				"ballot, or use --candidate",
				column->header);
		if (!listed && !add_option(c, column->header))
			return false;
		if (!listed && is_abstention(column->header))
			ballot_file_note(c->r->file,
					 "The column \"%.60s\" is an option, "
					 "and can win (--withdraw).",
					 column->header);
		column->number = find_option(c, column->header);
		if (!column->number || seen[column->number - 1])
			return parser_fail(c->r,
					   "the column \"%.60s\" is repeated, "
					   "or no --candidate names it",
					   column->header);
		seen[--column->number] = true;
	}
	return true;
}

static bool number_choices(struct csv *c, unsigned ordinals)
{
	bool seen[CSV_COLUMNS_MAX + 1] = {false};
	uint32_t position = 0;

	for (unsigned i = 0; i < c->t.width; i++) {
		struct csv_column *column = &c->t.columns[i];

		if (column->role != ROLE_VOTES)
			continue;
		column->number =
			ordinals ? csv_ordinal(column->header) : ++position;
		if (!column->number || column->number > ordinals + position ||
		    seen[column->number])
			return parser_fail(
				c->r,
				"the column \"%.60s\" does not fit the choices "
				"1 to %u; rename it, or use --column or "
				"--ignore-column",
				column->header, ordinals);
		seen[column->number] = true;
		if (c->t.width == 1 && !ordinals && !c->r->hints->layout &&
		    cell_header(column->header) != HEADER_CHOICE &&
		    !json_array_size(c->r->hints->columns))
			return parser_fail(
				c->r,
				"the file has one column and no known header; "
				"if it lists votes, put the line \"Vote\" "
				"above the first vote, or use --layout choices "
				"if this line is its header; for another kind "
				"of file, use --format");
		if (!ordinals)
			parser_note(c->r,
				    "\"%.60s\" on line %u is a header, not a "
				    "vote%s.",
				    column->header, c->r->line,
				    c->t.roles[ROLE_VOTES] > 1
					    ? "; its column is the next choice "
					      "(--column)"
					    : "");
	}
	if (!ordinals && c->t.roles[ROLE_VOTES] > 1 &&
	    sheet_head(c->t.sheet).is_doubtful)
		return parser_fail(c->r,
				   "the line may be a header, or a ballot in a "
				   "single column; use --header-line with the "
				   "header's line number");
	return true;
}

static bool read_header(struct csv *c)
{
	const struct ballot_hints *hints = c->r->hints;
	struct ballot_file *f = c->r->file;
	unsigned ordinals = 0;
	const json_t *name;
	size_t n;

	if (!csv_take_contest(&c->t))
		return false;
	json_array_foreach (hints->candidates, n, name) {
		if (!add_option(c, json_string_value(name)))
			return false;
	}
	for (unsigned i = 0; i < c->t.width; i++)
		ordinals += c->t.columns[i].role == ROLE_VOTES &&
			    csv_ordinal(c->t.columns[i].header);
	c->choices = hints->layout ? hints->layout == LAYOUT_CHOICES
				   : ordinals || c->t.roles[ROLE_VOTES] == 1;
	if (c->choices) {
		while (c->t.required > 1 &&
		       c->t.columns[c->t.required - 1].role == ROLE_VOTES &&
		       c->t.columns[c->t.required - 2].role == ROLE_VOTES)
			c->t.required--;
		f->kind = hints->expected == MARKS_RANKS ||
					  c->t.roles[ROLE_VOTES] > 1
				  ? MARKS_RANKS
				  : MARKS_APPROVALS;
		return number_choices(c, ordinals);
	}
	f->kind = (hints->layout ? hints->layout == LAYOUT_RANKS
				 : hints->expected == MARKS_RANKS)
			  ? MARKS_RANKS
			  : MARKS_SCORES;
	return number_options(c);
}

/* --- Ballots --- */

static bool remember(struct csv *c, const char *cell, uint64_t number)
{
	if (json_object_size(c->spellings) == SPELLINGS_MAX)
		return parser_fail(
			c->r, "the votes have more than %u different spellings",
			SPELLINGS_MAX);
	json_put(c->spellings, cell, json_u64(number));
	return true;
}

/* Whether the cell stands for no vote. Each spelling is noted once. */
static bool is_blank(struct csv *c, const char *cell)
{
	const bool no_opinion = sheet_is_word(cell, NO_OPINION_WORDS);

	if (!no_opinion && !sheet_is_word(cell, EMPTY_WORDS "|" BLANK_WORDS) &&
	    !is_abstention(cell))
		return false;
	if (no_opinion && !c->choices && c->r->file->kind == MARKS_RANKS)
		c->r->file->has_no_opinion = true;
	parser_note(c->r,
		    "\"%.60s\", first on line %u, counts as an empty cell%s.",
		    cell, c->r->line,
		    c->choices ? ", not as an option (--candidate)" : "");
	return true;
}

/* The text after the number in "1 (most preferred)" or "1ª opción", or NULL.
 * "1st" is a rank, but not a score. */
static const char *number_label(const char *cell, bool ranks)
{
	const size_t digits = strspn(cell, DIGITS);
	const char *label = cell + digits;

	if (digits == 0 || digits > 3 || !*label || strpbrk(label, DIGITS ",;"))
		return NULL;
	if (!ranks)
		return strchr(" (", *label) && !csv_ordinal(cell) ? label
								  : NULL;
	return strchr(" (.)\xc2", *label) || isalpha((unsigned char)*label)
		       ? label
		       : NULL;
}

static bool mentions(const char *label, const char *const *words)
{
	while (*words && !strcasestr(label, *words))
		words++;
	return *words;
}

/* A label shows the direction of the scale: "1 (worst)" is no first rank. */
static bool parse_labelled(struct csv *c, uint64_t *value, const char *cell,
			   const char *label)
{
	static const char *const GOOD[] = {
		"best", "most", "highest", "top", "favo", "excellent", NULL};
	static const char *const BAD[] = {"worst", "least", "lowest", "poor",
					  NULL};
	const bool ranks = c->r->file->kind == MARKS_RANKS;
	const bool is_bad = mentions(label, BAD);
	const bool is_good = !is_bad && mentions(label, GOOD);

	*value = strtoul(cell, NULL, 10);
	if (*value == 1 && (ranks ? is_bad : is_good) && !c->r->hints->layout)
		return parser_fail(c->r,
				   "\"%.40s\" suggests that the numbers are "
				   "%s; use --layout scores or --layout ranks",
				   cell, ranks ? "scores" : "ranks");
	parser_note(c->r, "\"%.60s\" on line %u counts as %u.", cell,
		    c->r->line, (unsigned)*value);
	return true;
}

static bool parse_value(struct csv *c, uint64_t *value, const char *cell,
			const char *header)
{
	const bool ranks = c->r->file->kind == MARKS_RANKS;
	const char *label = number_label(cell, ranks);

	*value = ranks ? csv_ordinal(cell) : sheet_is_word(cell, YES_WORDS);
	if (*value && !ranks && !c->worded)
		c->worded = header;
	if (*value || is_blank(c, cell) ||
	    (!ranks && sheet_is_word(cell, NO_WORDS)))
		return true;
	if (label)
		return parse_labelled(c, value, cell, label);
	if (!strspn(cell, DIGITS "-"))
		return parser_fail(c->r,
				   "\"%.30s\" in the column \"%.30s\" is not a "
				   "%s; select the columns of one question "
				   "with --column or --ignore-column, or see "
				   "--layout",
				   cell, header,
				   ranks ? "rank" : "score or mark");
	return parser_number(c->r, value, cell, header);
}

static bool read_value(struct csv *c, const struct csv_column *column,
		       const char *cell)
{
	const struct ballot_file *f = c->r->file;
	uint64_t value;

	if (!parse_u64(cell, &value) &&
	    !json_get_u64(json_object_get(c->spellings, cell), &value) &&
	    !(parse_value(c, &value, cell, column->header) &&
	      remember(c, cell, value)))
		return false;
	if (f->kind == MARKS_RANKS && !c->r->hints->layout &&
	    (value > f->option_count || (value == 0 && *cell == '0')))
		return parser_fail(c->r,
				   "%.20s in the column \"%.30s\" is not a "
				   "rank from 1 to %u; use --layout scores, or "
				   "--layout ranks (0 is then unranked); if "
				   "rows are options, transpose the table",
				   cell, column->header, f->option_count);
	c->has_scores = c->has_scores || value > 1;
	if (c->has_scores && c->worded)
		return parser_fail(
			c->r,
			"the table mixes marks such as \"x\", in the column "
			"\"%.30s\", with numbers above 1; delete any totals "
			"row, and use --ignore-column for columns without "
			"votes",
			c->worded);
	return parser_mark(c->r, column->number, value);
}

/* *number is the option from 1, or 0 for an empty rank. */
static bool parse_name(struct csv *c, uint64_t *number, const char *name)
{
	struct ballot_file *f = c->r->file;

	*number = find_option(c, name);
	if (*number &&
	    strcasecmp(f->options[*number - 1].name, cell_unguard(name)) != 0)
		parser_note(c->r, "\"%.60s\" on line %u counts as \"%.60s\".",
			    name, c->r->line, f->options[*number - 1].name);
	if (*number || !*name || is_blank(c, name))
		return true;
	if (json_array_size(c->r->hints->candidates))
		return parser_fail(c->r, "no --candidate names \"%.60s\"",
				   name);
	if (!name[strspn(name, DIGITS ".")] ||
	    (c->t.roles[ROLE_VOTES] > 1 &&
	     (sheet_is_word(name, YES_WORDS) || csv_ordinal(name))))
		return parser_fail(c->r,
				   "%.20s may be a rank, a score or an option; "
				   "use --layout ranks or scores, or list the "
				   "options with --candidate",
				   name);
	if (c->t.roles[ROLE_VOTES] == 1 && !c->is_terminated
		    ? strpbrk(name, ",>=|")
		    : strpbrk(name, "=|"))
		return parser_fail(
			c->r,
			"\"%.60s\" may be one name or several; separate names "
			"with semicolons, or list the options with --candidate",
			name);
	*number = f->option_count + 1;
	return add_option(c, name);
}

/* A list in the only column is a ranking. In one of several columns, its names
 * share that rank. */
static bool read_names(struct csv *c, uint32_t rank, char *cell)
{
	const char *separators = ";";

	/* Microsoft Forms ends each name with ';', so "Lee, Ann;" is one. */
	c->is_terminated = cell[strlen(cell) - 1] == ';';
	if (json_array_size(c->r->hints->candidates) && strpbrk(cell, ",;"))
		separators = find_option(c, cell) ? ""
			     : strchr(cell, ';')  ? ";"
						  : ",";
	while (cell) {
		const char *name = text_trim(strsep(&cell, separators));
		uint64_t number;

		if (strcasecmp(name, "overvote") == 0)
			number = BALLOT_FILE_OVERVOTE + UINT64_C(1);
		else if (!json_get_u64(json_object_get(c->spellings, name),
				       &number) &&
			 !(parse_name(c, &number, name) &&
			   remember(c, name, number)))
			return false;
		if (number && !parser_mark(c->r, (uint32_t)(number - 1), rank))
			return false;
		rank += c->t.roles[ROLE_VOTES] == 1 &&
			c->r->file->kind == MARKS_RANKS;
	}
	return true;
}

/* The row below the header may describe the columns instead of voting. */
static bool check_first_row(struct csv *c, unsigned index, const char *cell)
{
	const struct csv_column *column = &c->t.columns[index];

	if (column->role == ROLE_VOTES && cell_is_unit(cell) &&
	    !find_option(c, cell))
		return parser_fail(
			c->r,
			"\"%.30s\" looks like a unit or a second "
			"header; delete the row if it is not a ballot, or %s",
			cell,
			c->choices ? "use --candidate" : "correct the cell");
	if (index == 0 && column->role != ROLE_VOTES &&
	    csv_ordinal(cell) == 1 && !strcasestr(cell, "vote") &&
	    strchr(cell, ' '))
		return parser_fail(
			c->r,
			"\"%.30s\" suggests that rows are ranks; transpose the "
			"table so that each row is a ballot",
			cell);
	return true;
}

/* In a single column, the header looks like an answer if a title precedes it.
 */
static bool check_late_header(struct csv *c, const char *cell)
{
	const char *header = c->t.columns[0].header;
	const bool is_question =
		cell[strlen(cell) - 1] == '?' && !strchr(header, '?');

	if (c->t.width > 1 || c->r->file->ballot_count > TITLE_ROWS ||
	    c->r->hints->header_line || find_option(c, cell) ||
	    !(is_question || strncmp(cell, "# ", 2) == 0 ||
	      cell_header(cell) == HEADER_CHOICE))
		return true;
	return parser_fail(
		c->r,
		"\"%.60s\" may be a title, the header or a vote; use "
		"--header-line with the header's line number",
		cell);
}

static bool check_total(struct csv *c, const struct csv_column *column,
			const char *cell)
{
	const enum cell_total total = cell_total(cell);

	if (total < TOTAL_LIKELY || find_option(c, cell))
		return true;
	if (total == TOTAL_WORD || sheet_is_word(cell, "totalvotes"))
		return parser_fail(c->r,
				   "\"%s\" looks like a totals row; delete it",
				   cell);
	if (column == c->t.columns)
		parser_note(c->r,
			    "Line %u counts as a ballot, although \"%.40s\" "
			    "may mark a totals row.",
			    c->r->line, cell);
	return true;
}

static bool read_cell(struct csv *c, unsigned index, const char *cell)
{
	const struct csv_column *column = &c->t.columns[index];
	char *names;
	bool ok;

	if (!*cell || strcmp(cell, "-") == 0)
		return true;
	if ((index == 0 || column->role != ROLE_VOTES) &&
	    !check_total(c, column, cell))
		return false;
	if (index == 0 && column->role != ROLE_VOTES &&
	    (c->r->file->ballot_count == 1 ||
	     (!c->choices && strchr("AaCcKk", *cell))) &&
	    sheet_is_word(cell, FIGURE_WORDS))
		return parser_fail(
			c->r,
			"the row \"%s\" does not look like a ballot; delete it",
			cell);
	if (c->r->file->ballot_count == 1 && !check_first_row(c, index, cell))
		return false;
	if (column->role == ROLE_UNNAMED)
		return parser_fail(c->r,
				   "column %u has no header; name it, or use "
				   "--ignore-column ''",
				   index + 1);
	if (column->role != ROLE_VOTES)
		return true;
	if (c->choices && strcasestr(cell, column->header) &&
	    (cell[strlen(cell) - 1] == ']' ||
	     !strcasecmp(cell, column->header)))
		return parser_fail(c->r, "the row repeats the header \"%.60s\"",
				   cell);
	if (!c->choices)
		return read_value(c, column, cell);
	if (!check_late_header(c, cell))
		return false;
	names = mem_copy(cell, strlen(cell) + 1);
	ok = read_names(c, column->number, names);
	free(names);
	return ok;
}

static bool read_row(struct csv *c, size_t row)
{
	bool ok = csv_load_row(&c->t, row) &&
		  parser_ballot(c->r, c->t.weights ? c->t.weights[row] : 1);

	if (row == 0)
		c->is_first_identified = ok && csv_has_voter(&c->t);
	else
		c->identified += ok && csv_has_voter(&c->t);
	for (unsigned i = 0; ok && i < c->t.width; i++)
		ok = read_cell(c, i, c->t.cells[i]);
	return ok;
}

/* Undeclared options are numbered as they first appear. As a tie order, that
 * would let the first voter decide, so sort them by their folded names. */
static void order_ties_by_name(struct csv *c)
{
	struct ballot_file *f = c->r->file;
	const char *name, *other;
	const json_t *number, *unused;

	json_object_foreach (c->folded, name, number) {
		uint32_t position = 0;

		json_object_foreach (c->folded, other, unused)
			position += strcmp(other, name) < 0;
		f->tie_order[position] =
			(uint32_t)json_integer_value(number) - 1;
	}
	f->tie_count = f->option_count;
}

static const char *layout_note(const struct csv *c)
{
	if (c->choices)
		return json_array_size(c->r->hints->candidates)
			       ? "The cells name the options."
			       : "The cells name the options, which are "
				 "numbered as they first appear (--candidate).";
	if (c->r->file->kind == MARKS_RANKS)
		return "Columns are options and cells are ranks: 1 is best "
		       "(--layout).";
	return c->has_scores
		       ? "Columns are options and cells are scores: the "
			 "highest is best, and an empty cell is 0 (--layout)."
		       : "Columns are options and cells are marks.";
}

/* Some transposed tables and rows of units cannot be distinguished from
 * ballots, so the interpretation is reported. */
static bool conclude_rows(struct csv *c)
{
	struct ballot_file *f = c->r->file;

	if (f->ballot_count == 0)
		return true;
	c->r->line = f->ballots[0].line;
	if (!c->is_first_identified && c->identified > 1 &&
	    c->identified == f->ballot_count - 1)
		return parser_fail(
			c->r,
			"only this row has no voter, so it looks like units or "
			"a second header; delete it, or name its voter");
	ballot_file_note(f,
			 "Every row from line %u to line %u is a ballot, not "
			 "an option or a row of units.",
			 c->r->line, f->ballots[f->ballot_count - 1].line);
	if (c->choices || json_array_size(c->r->hints->candidates))
		return true;
	ballot_file_note(f,
			 "\"%.60s\" is an option; if it is a voter, transpose "
			 "the table.",
			 f->options[0].name);
	return parser_check_orientation(c->r);
}

static bool read_ballots(struct csv *c)
{
	struct ballot_file *f = c->r->file;
	bool ok = read_header(c) && csv_read_weights(&c->t, 0);

	for (size_t row = 0; ok && row < sheet_rows(c->t.sheet); row++)
		ok = read_row(c, row);
	if (!ok)
		return false;
	if (f->kind == MARKS_SCORES && !c->has_scores)
		f->kind = MARKS_APPROVALS;
	if (c->choices && !json_array_size(c->r->hints->candidates))
		order_ties_by_name(c);
	ballot_file_note(f, "%s", layout_note(c));
	return conclude_rows(c);
}

bool read_csv(struct parser *r)
{
	struct csv c = {
		.r = r, .folded = json_object(), .spellings = json_object()};
	const bool ok =
		csv_open(&c.t, r) &&
		(c.t.is_snapshot ? read_snapshot(&c.t) : read_ballots(&c));

	csv_close(&c.t);
	json_decref(c.folded);
	json_decref(c.spellings);
	return ok;
}
