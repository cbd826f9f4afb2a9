/* Checks for well-formed files whose numbers are probably not votes. */
#include "cli/elections/parser.h"

/* With fewer ballots, a pattern occurs by chance too often. */
#define PATTERN_BALLOTS	     3u
#define WEAK_PATTERN_BALLOTS 6u
/* A row or column is off the scale at this multiple of all other scores. */
#define OFF_SCALE 3u

struct score_column {
	uint64_t sum;
	uint32_t filled, highest, rises; /* rises: cells that set a new high */
};

/* Whether the last ballot is the sum of the others, and exceeds their scale. */
static bool ends_with_sums(const struct ballot_file *f,
			   const struct score_column *columns)
{
	const uint32_t first = f->ballots[f->ballot_count - 1].first;
	uint64_t last[BALLOT_FILE_OPTIONS_MAX] = {0};
	uint32_t highest = 0;

	for (uint32_t i = 0; i < f->mark_count; i++) {
		if (f->marks[i].value > f->marks[highest].value)
			highest = i;
		if (i >= first)
			last[f->marks[i].option] = f->marks[i].value;
	}
	for (uint32_t i = 0; i < f->option_count; i++) {
		if (columns[i].sum != 2 * last[i])
			return false;
	}
	return highest >= first;
}

static bool is_numbering(const struct ballot_file *f,
			 const struct score_column *columns, uint32_t option)
{
	const struct score_column *c = &columns[option];
	uint64_t others = 0;

	for (uint32_t i = 0; i < f->option_count; i++) {
		if (i != option && columns[i].highest > others)
			others = columns[i].highest;
	}
	if (!others || c->filled < f->ballot_count)
		return false;
	return c->highest > OFF_SCALE * others ||
	       (c->rises == c->filled && c->rises >= WEAK_PATTERN_BALLOTS);
}

/* Whether every ballot with n marks has each value from 1 to n. */
static bool has_only_rankings(const struct ballot_file *f)
{
	for (uint32_t i = 0; i < f->ballot_count; i++) {
		const struct file_ballot *b = &f->ballots[i];
		bool seen[BALLOT_FILE_OPTIONS_MAX + 1] = {false};

		for (uint32_t m = 0; m < b->count; m++) {
			const uint32_t value = f->marks[b->first + m].value;

			if (value > b->count || seen[value])
				return false;
			seen[value] = true;
		}
	}
	return true;
}

/* Whether every option with n marks has each value from 1 to n, and there are
 * more marks than options. */
static bool has_ranked_columns(const struct ballot_file *f)
{
	for (uint32_t option = 0; option < f->option_count; option++) {
		bool seen[BALLOT_FILE_OPTIONS_MAX + 1] = {false};
		uint32_t filled = 0;

		for (uint32_t i = 0; i < f->mark_count; i++) {
			const uint32_t value = f->marks[i].value;

			if (f->marks[i].option != option)
				continue;
			if (value > BALLOT_FILE_OPTIONS_MAX || seen[value])
				return false;
			seen[value] = true;
			filled++;
		}
		if (memchr(seen + 1, false, filled))
			return false;
	}
	return f->mark_count > f->option_count;
}

bool parser_check_orientation(struct parser *r)
{
	const struct ballot_file *f = r->file;

	/* A few scores form this pattern by chance. */
	if (f->kind == MARKS_SCORES ||
	    f->ballot_count > BALLOT_FILE_OPTIONS_MAX ||
	    !has_ranked_columns(f) || has_only_rankings(f))
		return true;
	r->line = f->options[0].line;
	return parser_fail(
		r,
		"the columns are rankings but the rows are not; transpose the "
		"table so that each row is a ballot, or use --candidate");
}

/* A first row of costs or maximum scores has no cell below any other score. */
static bool check_first_scores(struct parser *r)
{
	struct ballot_file *f = r->file;
	const uint32_t count = f->ballots[0].count;
	uint64_t lowest = UINT64_MAX, highest = 0, others = 0;

	for (uint32_t i = 0; i < f->mark_count; i++) {
		const uint32_t value = f->marks[i].value;
		uint64_t *top = i < count ? &highest : &others;

		if (value > *top)
			*top = value;
		if (i < count && value < lowest)
			lowest = value;
	}
	if (count < f->option_count || !others || lowest < others)
		return true;
	r->line = f->ballots[0].line;
	if (highest > OFF_SCALE * others && r->hints->layout != LAYOUT_SCORES)
		return parser_fail(r, "the row is far above all other scores, "
				      "like costs or units; delete it, or use "
				      "--layout scores if it is a ballot");
	ballot_file_note(f,
			 "Line %u counts as a ballot, although it may list "
			 "costs or maximum scores.",
			 r->line);
	return true;
}

static bool check_scores(struct parser *r)
{
	struct ballot_file *f = r->file;
	struct score_column columns[BALLOT_FILE_OPTIONS_MAX] = {{0}};
	const bool confirmed = r->hints->layout == LAYOUT_SCORES;

	for (uint32_t i = 0; i < f->mark_count; i++) {
		struct score_column *c = &columns[f->marks[i].option];

		c->sum += f->marks[i].value;
		c->filled++;
		if (f->marks[i].value > c->highest) {
			c->highest = f->marks[i].value;
			c->rises++;
		}
	}
	r->line = f->ballots[f->ballot_count - 1].line;
	if (ends_with_sums(f, columns)) {
		if (!confirmed)
			return parser_fail(
				r,
				"the row is the sum of the rows above; delete "
				"it, or use --layout scores if it is a ballot");
		ballot_file_note(f,
				 "Line %u counts as a ballot, although it is "
				 "the sum of the rows above.",
				 r->line);
	}
	r->line = f->options[0].line;
	for (uint32_t i = 0; i < f->option_count; i++) {
		if (!is_numbering(f, columns, i))
			continue;
		if (!confirmed)
			return parser_fail(r,
					   "the column \"%.60s\" looks like "
					   "voter numbers or weights; rename "
					   "it \"voter\" or \"weight\", or use "
					   "--layout scores if it is an option",
					   f->options[i].name);
		ballot_file_note(
			f,
			"The column \"%.60s\" counts as an option, although it "
			"looks like voter numbers or weights.",
			f->options[i].name);
	}
	return confirmed || !has_only_rankings(f) ||
	       parser_fail(r, "every row looks like a ranking; use --layout "
			      "ranks if 1 is best, or --layout scores if the "
			      "highest number is best");
}

/* Whether every weight is the number of a candidate that its ballot omits. */
static bool lacks_weights(const struct ballot_file *f)
{
	bool varies = false;

	for (uint32_t i = 0; i < f->ballot_count; i++) {
		const struct file_ballot *b = &f->ballots[i];

		if (b->weight > f->option_count)
			return false;
		for (uint32_t m = 0; m < b->count; m++) {
			if (f->marks[b->first + m].option == b->weight - 1)
				return false;
		}
		varies = varies || b->weight != 1;
	}
	return varies;
}

bool parser_check_plausible(struct parser *r)
{
	struct ballot_file *f = r->file;

	if (f->ballot_count < PATTERN_BALLOTS)
		return true;
	if (f->format == BALLOTS_BLT && lacks_weights(f))
		ballot_file_note(
			f, "Check the ballots: the first number of each line "
			   "is read as its weight, not as a candidate.");
	return f->format != BALLOTS_CSV || f->kind != MARKS_SCORES ||
	       (check_first_scores(r) && check_scores(r));
}
