/* Reader for ballots in a table with one row for each voter. The columns are
 * either options, or choices whose cells name options.
 *
 * It uses base/rows.h directly, because sheet_parse() finds a header by its
 * expected names, and the names of options are not known in advance. */
#include "cli/elections/parser.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/fold.h"
#include "base/rows.h"
#include "base/sheet.h"
#include "base/text.h"

#include <strings.h>

#define COLUMNS_MAX   512u
#define SAMPLE_ROWS   20u
#define SPELLINGS_MAX 4096u
#define DIGITS	      "0123456789"

#define WEIGHT_WORDS                                                           \
	"weight|weights|count|votes|shares|stake|power|votingpower|gewicht|"   \
	"poids|peso"
#define VOTER_WORDS                                                            \
	"voter|voterid|id|ballotid|respondent|respondentid|responseid|member|" \
	"memberid|account|user|userid|username|email|emailaddress|"            \
	"emailadresse|wahler|electeur|votante|memberno|membernr|membernumber|" \
	"membershipid|membershipno|membershipnumber|voterno|voternumber|"      \
	"ballotno|ballotnumber|mitglied|mitgliedsnr|mitgliedsnummer|membre|"   \
	"adherent|socio"
#define NAME_WORDS "name|votername|fullname|yourname|nom|nombre"
#define OTHER_WORDS                                                            \
	"timestamp|time|date|starttime|completiontime|lastmodifiedtime|"       \
	"submitted|submittedat|votetime|pollid|ballot|row|index|nr|number|"    \
	"age|precinct|comment|comments|note|notes|total|sum|zeitstempel|"      \
	"horodateur|marcatemporal"
#define CHOICE_WORDS                                                           \
	"choice|choices|rank|ranking|preference|pref|vote|place|wahl|rang|"    \
	"choix|preferencia"
#define YES_WORDS   "x|yes|y|true|checked|approve|ja|wahr|oui|vrai|si|✓|✔"
#define NO_WORDS    "no|n|false|unchecked|nein|falsch|non|faux"
#define EMPTY_WORDS "undervote|skipped|n/a|null"
#define TOTAL_WORDS                                                            \
	"total|totals|grandtotal|sum|summe|gesamt|somme|suma|subtotal|"        \
	"totalvotes"
#define FIGURE_WORDS                                                           \
	"average|cost|costs|kosten|cout|unit|units|einheit|"                   \
	"unidad|scale|maximum|maxpoints|maxscore|outof"
#define UNIT_WORDS                                                             \
	"unit|units|text|string|name|names|candidate|candidatename|option|"    \
	"response|number|integer|rank|score|points|pts|stars|%|punkte|"        \
	"puntos|texte|texto|nom|nombre"
#define OPTION_WORDS                                                           \
	"candidate|candidates|candidatename|nominee|option|options|project|"   \
	"projects|projectid|kandidat|projekt|candidat|projet|"                 \
	"candidato|opcion|proyecto"
#define FIRST_BALLOT_WORDS                                                     \
	"ballot1|voter1|member1|paper1|respondent1|judge1|stimmzettel1|"       \
	"wahler1|bulletin1|electeur1|papeleta1|votante1"
#define BLANK_WORDS                                                            \
	"abstain|abstained|abstention|blank|spoiled|spoilt|invalid|novote|"    \
	"nopreference|enthaltung|ungultig|voteblanc|nul|abstencion|enblanco|"  \
	"nulo"

enum role { UNNAMED, IGNORED, WEIGHT, VOTER, NAME, VOTES };

struct csv_column {
	char *header;
	enum role role;
	uint32_t number; /* the option from 0, or the choice from 1 */
	json_t *voters;
};

struct csv {
	struct parser *r;
	struct rows rows;
	struct csv_column columns[COLUMNS_MAX];
	unsigned width;
	unsigned required; /* cells in a row; the last choices may be absent */
	unsigned roles[VOTES + 1]; /* columns of each role */
	unsigned identified;	   /* rows after the first that name a voter */
	bool is_first_identified;
	bool choices;
	bool has_words, has_scores; /* marks such as x; numbers above 1 */
	json_t *folded;		    /* folded name: option from 1 */
	json_t *spellings; /* cell: its number, to fold each spelling once */
};

/* The number in "2nd", "Second choice", "Rank 2" or "2. Wahl", or 0. */
static uint32_t ordinal_of(const char *text)
{
	static const char *const WORDS[] = {
		"first", "second",  "third",  "fourth", "fifth",
		"sixth", "seventh", "eighth", "ninth",	"tenth"};
	const size_t before = strcspn(text, DIGITS);
	const size_t digits = strspn(text + before, DIGITS);
	const char *after = text + before + digits;
	char rest[64];
	bool suffix;

	for (uint32_t i = 0; i < sizeof(WORDS) / sizeof(WORDS[0]); i++) {
		const size_t size = strlen(WORDS[i]);

		if (strncasecmp(text, WORDS[i], size) == 0 &&
		    (!text[size] || sheet_is_word(text + size, CHOICE_WORDS)))
			return i + 1;
	}
	if (digits == 0 || digits > 3 || strlen(text) >= sizeof(rest))
		return 0;
	snprintf(rest, sizeof(rest), "%.2s", after);
	suffix = !strcasecmp(rest, "st") || !strcasecmp(rest, "nd") ||
		 !strcasecmp(rest, "rd") || !strcasecmp(rest, "th");
	snprintf(rest, sizeof(rest), "%.*s%s", (int)before, text,
		 after + (suffix ? 2 : 0));
	if (*rest ? !sheet_is_word(rest, CHOICE_WORDS) : !suffix)
		return 0;
	return (uint32_t)strtoul(text + before, NULL, 10);
}

/* --- The header --- */

/* The number of sample rows with several cells. *line is the first of them. */
static unsigned try_separator(const char *plain, char separator, unsigned *line)
{
	unsigned fitting = 0;
	struct rows rows;

	*line = 0;
	rows_init(&rows, plain, separator);
	for (unsigned i = 0; i < SAMPLE_ROWS && rows_next(&rows); i++) {
		if (i == 0 && rows.count == 1 &&
		    sheet_is_word(rows.cells[0], CHOICE_WORDS))
			break;
		if (!*line && rows.filled > 1 &&
		    strncmp(rows.cells[0], "# ", 2) != 0)
			*line = rows.line;
		fitting += *line && rows.count > 1;
	}
	rows_fini(&rows);
	return fitting;
}

static bool find_header(struct csv *c)
{
	const char *plain = c->r->rest;
	char separators[] = "\t;,|", best;
	unsigned most = 0, header = 0, skipped = 0;

	if (strncasecmp(plain, "sep=", 4) == 0 && plain[4] &&
	    strchr(separators, plain[4])) {
		separators[0] = plain[4];
		separators[1] = '\0';
		plain += strcspn(plain, "\n");
	}
	best = separators[0];
	for (const char *s = separators; *s; s++) {
		unsigned line;
		const unsigned fitting = try_separator(plain, *s, &line);

		if (fitting > most) {
			most = fitting;
			best = *s;
			header = line;
		}
	}
	rows_init(&c->rows, plain, best);
	for (; rows_next(&c->rows); skipped++) {
		c->r->line = c->rows.line;
		if (c->rows.line < header)
			continue;
		if (skipped)
			ballot_file_note(c->r->file,
					 "Line %u is the header; the text "
					 "above it is ignored.",
					 header);
		return true;
	}
	return parser_fail(c->r, "the file has no header row");
}

static enum role role_of(const char *header)
{
	if (!*header)
		return UNNAMED;
	if (sheet_is_word(header, WEIGHT_WORDS))
		return WEIGHT;
	if (sheet_is_word(header, VOTER_WORDS))
		return VOTER;
	if (sheet_is_word(header, NAME_WORDS))
		return NAME;
	return strcmp(header, "#") == 0 || sheet_is_word(header, OTHER_WORDS)
		       ? IGNORED
		       : VOTES;
}

static bool assign_role(struct csv *c, const char *header, enum role role)
{
	bool found = false;

	for (unsigned i = 0; i < c->width; i++) {
		if (strcasecmp(c->columns[i].header, header) == 0) {
			c->columns[i].role = role;
			found = true;
		}
	}
	return found;
}

static bool assign_roles(struct csv *c)
{
	const json_t *name;
	size_t n;

	if (c->rows.filled > COLUMNS_MAX)
		return parser_fail(c->r, "the table has more than %u columns",
				   COLUMNS_MAX);
	c->width = c->rows.filled;
	for (unsigned i = 0; i < c->width; i++) {
		if (!parser_name(c->r, &c->columns[i].header, c->rows.cells[i]))
			return false;
		c->columns[i].role = role_of(c->rows.cells[i]);
		c->columns[i].voters = json_object();
	}
	json_array_foreach (c->r->hints->candidates, n, name)
		assign_role(c, json_string_value(name), VOTES);
	json_array_foreach (c->r->hints->ignored, n, name) {
		if (!assign_role(c, json_string_value(name), IGNORED))
			return parser_fail(
				c->r,
				"the header has no column \"%.60s\" to ignore",
				json_string_value(name));
	}
	for (unsigned i = 0; i < c->width; i++) {
		const enum role role = c->columns[i].role;

		c->roles[role]++;
		if (role != VOTES && role != UNNAMED)
			ballot_file_note(
				c->r->file, "The column \"%.60s\" %s.",
				c->columns[i].header,
				role == WEIGHT	  ? "gives each ballot's weight"
				: role == IGNORED ? "is ignored"
						  : "identifies the voter");
	}
	if (c->roles[WEIGHT] > 1)
		return parser_fail(c->r, "several columns look like weights; "
					 "use --ignore-column");
	return c->roles[VOTES] ||
	       parser_fail(c->r, "no column has options or choices; name a "
				 "column of votes \"Choice\", because "
				 "\"Votes\" and \"Count\" are weights");
}

/* Form tools name the columns of a grid "Question [Row]". Keep the row. */
static bool strip_question(struct csv *c)
{
	const char *first = NULL;
	size_t size = 0;
	unsigned matching = 0;

	for (unsigned i = 0; i < c->width; i++) {
		const char *header = c->columns[i].header;
		const char *open = strrchr(header, '[');

		if (c->columns[i].role != VOTES || !open ||
		    header[strlen(header) - 1] != ']')
			continue;
		if (!first) {
			first = header;
			size = (size_t)(open - header) + 1;
		}
		matching += strncmp(header, first, size) == 0;
	}
	if (matching < 2)
		return true;
	if (matching != c->roles[VOTES])
		return parser_fail(c->r,
				   "the columns belong to several questions; "
				   "use --ignore-column to keep one question");
	for (unsigned i = 0; i < c->width; i++) {
		char *header = c->columns[i].header;

		if (c->columns[i].role == VOTES) {
			header[strlen(header) - 1] = '\0';
			memmove(header, header + size,
				strlen(header + size) + 1);
		}
	}
	return true;
}

/* Case, accents, spacing and a final full stop do not distinguish names. */
static char *name_key(const char *name)
{
	char *key = fold_text(name);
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
	if (!parser_option(c->r,
			   name + (*name == '\'' && sheet_needs_guard(name))))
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
	bool named = c->roles[VOTES] + c->roles[UNNAMED] < c->width;

	for (unsigned i = 0; i < c->width; i++) {
		const char *header = c->columns[i].header;

		named = named || header[strspn(header, DIGITS "xX-.")];
	}
	if (!named)
		return parser_fail(c->r, "the first row looks like a ballot; "
					 "add a header that names the options");
	if (!listed && sheet_is_word(c->columns[0].header, OPTION_WORDS))
		return parser_fail(c->r,
				   "the column \"%.30s\" suggests that rows "
				   "are options; transpose the table so that "
				   "each row is a ballot, or use --candidate",
				   c->columns[0].header);
	for (unsigned i = 0; i < c->width; i++) {
		struct csv_column *column = &c->columns[i];

		if (column->role != VOTES)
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
	bool seen[COLUMNS_MAX + 1] = {false};
	uint32_t position = 0;

	for (unsigned i = 0; i < c->width; i++) {
		struct csv_column *column = &c->columns[i];

		if (column->role != VOTES)
			continue;
		column->number =
			ordinals ? ordinal_of(column->header) : ++position;
		if (!column->number || column->number > ordinals + position ||
		    seen[column->number])
			return parser_fail(
				c->r,
				"the column \"%.60s\" does not fit the choices "
				"1 to %u; rename it or use --ignore-column",
				column->header, ordinals);
		seen[column->number] = true;
		if (c->width == 1 && !ordinals && !c->r->hints->layout &&
		    !sheet_is_word(column->header, CHOICE_WORDS))
			return parser_fail(c->r,
					   "unknown format; use --format, or "
					   "--layout choices if this line is "
					   "the header of a list of votes");
	}
	return true;
}

static bool read_header(struct csv *c)
{
	const struct ballot_hints *hints = c->r->hints;
	struct ballot_file *f = c->r->file;
	unsigned ordinals = 0;
	const json_t *name;
	size_t n;

	if (!assign_roles(c) || !strip_question(c))
		return false;
	json_array_foreach (hints->candidates, n, name) {
		if (!add_option(c, json_string_value(name)))
			return false;
	}
	for (unsigned i = 0; i < c->width; i++)
		ordinals += c->columns[i].role == VOTES &&
			    ordinal_of(c->columns[i].header);
	c->choices = hints->layout ? hints->layout == LAYOUT_CHOICES
				   : ordinals || c->roles[VOTES] == 1;
	c->required = c->width;
	if (c->choices) {
		while (c->required > 1 &&
		       c->columns[c->required - 1].role == VOTES &&
		       c->columns[c->required - 2].role == VOTES)
			c->required--;
		f->kind = hints->expected == MARKS_RANKS || c->roles[VOTES] > 1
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

static bool parse_value(struct csv *c, uint64_t *value, const char *cell,
			const char *header)
{
	const bool ranks = c->r->file->kind == MARKS_RANKS;

	*value = ranks ? ordinal_of(cell) : sheet_is_word(cell, YES_WORDS);
	c->has_words = c->has_words || (*value && !ranks);
	if (*value || sheet_is_word(cell, EMPTY_WORDS) ||
	    (!ranks && sheet_is_word(cell, NO_WORDS)))
		return true;
	if (!strspn(cell, DIGITS "-"))
		return parser_fail(c->r,
				   "\"%.30s\" in the column \"%.30s\" is not a "
				   "%s; if it is a vote, leave out the columns "
				   "of other questions and data with "
				   "--ignore-column, or see --layout",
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
	if (c->has_scores && c->has_words)
		return parser_fail(
			c->r, "the table mixes marks such as \"x\" with "
			      "numbers above 1; delete any totals row, and use "
			      "--ignore-column for columns without votes");
	return parser_mark(c->r, column->number, value);
}

/* *number is the option from 1, or 0 for an empty rank. */
static bool parse_name(struct csv *c, uint64_t *number, const char *name)
{
	struct ballot_file *f = c->r->file;

	*number = find_option(c, name);
	if (*number && strcasecmp(f->options[*number - 1].name, name) != 0)
		ballot_file_note(f, "\"%.60s\" on line %u counts as \"%.60s\".",
				 name, c->r->line,
				 f->options[*number - 1].name);
	if (*number || !*name || sheet_is_word(name, EMPTY_WORDS))
		return true;
	if (sheet_is_word(name, BLANK_WORDS)) {
		ballot_file_note(f,
				 "\"%.60s\", first on line %u, counts as an "
				 "empty cell, not as an option (--candidate).",
				 name, c->r->line);
		return true;
	}
	if (json_array_size(c->r->hints->candidates))
		return parser_fail(c->r, "no --candidate names \"%.60s\"",
				   name);
	if (!name[strspn(name, DIGITS ".")] ||
	    (c->roles[VOTES] > 1 &&
	     (sheet_is_word(name, YES_WORDS) || ordinal_of(name))))
		return parser_fail(c->r,
				   "%.20s may be a rank, a score or an option; "
				   "use --layout ranks or scores, or list the "
				   "options with --candidate",
				   name);
	if (c->roles[VOTES] == 1 ? strpbrk(name, ",>=|") : strpbrk(name, "=|"))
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
		rank += c->roles[VOTES] == 1 && c->r->file->kind == MARKS_RANKS;
	}
	return true;
}

static bool read_voter(struct csv *c, json_t *seen, const char *cell)
{
	char *voter = fold_text(cell);
	const bool ok = strcmp(voter, "anonymous") == 0 ||
			parser_voter(c->r, seen, voter);

	free(voter);
	return ok;
}

static bool is_unit(const char *cell)
{
	const char *close = strpbrk(cell, ")]>");

	return (strchr("([<", *cell) && close && !close[1]) ||
	       !cell[strspn(cell, "-:")] || sheet_is_word(cell, UNIT_WORDS);
}

/* The row below the header may describe the columns instead of voting. */
static bool check_first_row(struct csv *c, unsigned index, const char *cell)
{
	const struct csv_column *column = &c->columns[index];

	if (column->role == VOTES && is_unit(cell) && !find_option(c, cell))
		return parser_fail(
			c->r,
			"\"%.30s\" looks like a unit or a second "
			"header; delete the row if it is not a ballot, or %s",
			cell,
			c->choices ? "use --candidate" : "correct the cell");
	if (index == 0 && column->role != VOTES && ordinal_of(cell) == 1 &&
	    !strcasestr(cell, "vote") && strchr(cell, ' '))
		return parser_fail(
			c->r,
			"\"%.30s\" suggests that rows are ranks; transpose the "
			"table so that each row is a ballot",
			cell);
	return true;
}

static bool identifies_voter(const struct csv *c, enum role role)
{
	return role == VOTER || (role == NAME && !c->roles[VOTER]);
}

static bool read_cell(struct csv *c, unsigned index, char *cell)
{
	const struct csv_column *column = &c->columns[index];

	if (!*cell || strcmp(cell, "-") == 0)
		return true;
	if ((index == 0 || column->role != VOTES) && strchr("TtGgSs", *cell) &&
	    sheet_is_word(cell, TOTAL_WORDS) && !find_option(c, cell))
		return parser_fail(c->r,
				   "\"%s\" looks like a totals row; delete it",
				   cell);
	if (index == 0 && column->role != VOTES &&
	    (c->r->file->ballot_count == 1 ||
	     (!c->choices && strchr("AaCcKk", *cell))) &&
	    sheet_is_word(cell, FIGURE_WORDS))
		return parser_fail(
			c->r,
			"the row \"%s\" does not look like a ballot; delete it",
			cell);
	if (c->r->file->ballot_count == 1 && !check_first_row(c, index, cell))
		return false;
	if (column->role == UNNAMED)
		return parser_fail(c->r,
				   "column %u has no header; name it, or use "
				   "--ignore-column ''",
				   index + 1);
	if (identifies_voter(c, column->role))
		return read_voter(c, column->voters, cell);
	if (column->role != VOTES)
		return true;
	if (c->choices && strcasestr(cell, column->header) &&
	    (cell[strlen(cell) - 1] == ']' ||
	     !strcasecmp(cell, column->header)))
		return parser_fail(c->r, "the row repeats the header \"%.60s\"",
				   cell);
	return c->choices ? read_names(c, column->number, cell)
			  : read_value(c, column, cell);
}

static bool has_voter(const struct csv *c)
{
	for (unsigned i = 0; i < c->rows.filled; i++) {
		const char *cell = c->rows.cells[i];

		if (identifies_voter(c, c->columns[i].role) &&
		    cell[strspn(cell, "-")])
			return true;
	}
	return false;
}

static bool read_row(struct csv *c)
{
	const struct rows *row = &c->rows;
	uint64_t weight = 1;
	bool ok = true;

	c->r->line = row->line;
	if (row->filled > c->width || row->count < c->required)
		return parser_fail(c->r,
				   "the row has %u cells but the header has "
				   "%u; keep empty cells, and put quotes "
				   "around a cell that contains the separator",
				   row->count, c->width);
	for (unsigned i = 0; ok && i < c->width; i++) {
		if (c->columns[i].role == WEIGHT)
			ok = parser_number(c->r, &weight, row->cells[i],
					   c->columns[i].header);
	}
	if (c->r->file->ballot_count == 0)
		c->is_first_identified = has_voter(c);
	else
		c->identified += has_voter(c);
	ok = ok && parser_ballot(c->r, weight);
	for (unsigned i = 0; ok && i < row->filled; i++)
		ok = read_cell(c, i, row->cells[i]);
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

bool read_csv(struct parser *r)
{
	struct csv c = {
		.r = r, .folded = json_object(), .spellings = json_object()};
	bool ok = find_header(&c) && read_header(&c);

	while (ok && rows_next(&c.rows))
		ok = read_row(&c);
	r->line = c.rows.line;
	if (c.rows.fault)
		ok = parser_fail(r, "%s", c.rows.fault);
	if (r->file->kind == MARKS_SCORES && !c.has_scores)
		r->file->kind = MARKS_APPROVALS;
	if (ok && c.choices && !json_array_size(r->hints->candidates))
		order_ties_by_name(&c);
	ballot_file_note(r->file, "%s", layout_note(&c));
	ok = ok && conclude_rows(&c);
	for (unsigned i = 0; i < c.width; i++) {
		free(c.columns[i].header);
		json_decref(c.columns[i].voters);
	}
	rows_fini(&c.rows);
	json_decref(c.folded);
	json_decref(c.spellings);
	return ok;
}
