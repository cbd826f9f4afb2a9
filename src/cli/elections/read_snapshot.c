/* Reader for Snapshot's vote report, which names neither the options nor the
 * voting system. "choice" has an option's number. "choice.1", "choice.2"… have
 * a list of option numbers, or in a weighted vote each option's share. */
#include "cli/elections/csv_table.h"

#include "admin/json/json.h"

#define SHARE_PLACES 6u /* least precision of divided voting power */

struct report {
	struct csv_table *t;
	unsigned count; /* of columns with choices */
	unsigned columns[CSV_COLUMNS_MAX];
	uint64_t values[CSV_COLUMNS_MAX]; /* of the current row; 0 if empty */
	bool has_shares;
	bool all_lists, all_complete;
	bool all_lack_one; /* every list omits exactly one option */
};

static bool find_choices(struct report *s)
{
	struct csv_table *t = s->t;
	bool seen[CSV_COLUMNS_MAX + 1] = {false};

	for (unsigned i = 0; i < t->width; i++) {
		const char *header = t->columns[i].header;
		const uint32_t place = csv_ordinal(header);

		if (t->columns[i].role != ROLE_VOTES)
			continue;
		if (t->roles[ROLE_VOTES] > 1 &&
		    (!place || place > t->roles[ROLE_VOTES] || seen[place]))
			return parser_fail(t->r,
					   "the column \"%.40s\" is not one of "
					   "Snapshot's \"choice.1\" to "
					   "\"choice.%u\"; see --ignore-column",
					   header, t->roles[ROLE_VOTES]);
		if (t->roles[ROLE_VOTES] > 1)
			seen[place] = true;
		s->columns[t->roles[ROLE_VOTES] > 1 ? place - 1 : 0] = i;
	}
	s->count = t->roles[ROLE_VOTES];
	return true;
}

static bool add_options(struct report *s)
{
	struct parser *r = s->t->r;
	const size_t named = json_array_size(r->hints->candidates);

	if (named && s->count > 1 && named != s->count)
		return parser_fail(r,
				   "the vote has %u options; give --candidate "
				   "for each, in the proposal's order",
				   s->count);
	for (size_t i = 0; i < (named ? named : s->count); i++) {
		if (!parser_option(r, json_string_value(json_array_get(
					      r->hints->candidates, i))))
			return false;
	}
	return true;
}

static bool read_values(struct report *s)
{
	for (unsigned i = 0; i < s->count; i++) {
		const char *cell = s->t->cells[s->columns[i]];

		s->values[i] = 0;
		if (*cell &&
		    !parser_number(s->t->r, &s->values[i], cell, "choice"))
			return false;
		if (s->values[i] > UINT32_MAX)
			return parser_fail(
				s->t->r, "the choice %.40s is too large", cell);
	}
	return true;
}

/* Whether the row has different option numbers without gaps. */
static bool is_list(const struct report *s)
{
	bool seen[CSV_COLUMNS_MAX + 1] = {false};

	for (unsigned i = 0; s->count > 1 && i < s->count; i++) {
		const uint64_t value = s->values[i];

		if (value == 0 ? *s->t->cells[s->columns[i]] != '\0'
			       : value > s->count || seen[value] ||
					 (i > 0 && !s->values[i - 1]))
			return false;
		seen[value] = true;
	}
	return true;
}

static bool add_list(struct report *s, uint64_t weight)
{
	struct parser *r = s->t->r;
	bool ok = parser_ballot(r, weight);

	if (!is_list(s))
		return parser_fail(r, "the choices are not a list of option "
				      "numbers; count a weighted vote with "
				      "--method points");
	s->all_complete =
		s->all_complete && (!s->values[0] || s->values[s->count - 1]);
	s->all_lack_one = s->all_lack_one && s->count > 2 &&
			  (!s->values[0] || (s->values[s->count - 2] &&
					     !s->values[s->count - 1]));
	if (json_array_size(r->hints->candidates) &&
	    s->values[0] > r->file->option_count)
		return parser_fail(r, "no --candidate names option %u",
				   (unsigned)s->values[0]);
	while (ok && s->values[0] > r->file->option_count)
		ok = parser_option(r, NULL);
	for (unsigned i = 0; ok && i < s->count && s->values[i]; i++)
		ok = parser_mark(r, (uint32_t)s->values[i] - 1, i + 1);
	return ok;
}

/* Each share becomes a ballot. Rounding the running sum loses no weight. */
static bool add_shares(struct report *s, uint64_t weight)
{
	unsigned __int128 all = 0, sum = 0;
	uint64_t given = 0;

	s->all_lists = s->all_lists && is_list(s);
	for (unsigned i = 0; i < s->count; i++)
		all += s->values[i];
	if (all == 0)
		return parser_ballot(s->t->r, weight);
	for (unsigned i = 0; i < s->count; i++) {
		uint64_t part;

		if (s->values[i] == 0)
			continue;
		sum += s->values[i];
		part = (uint64_t)(weight * sum / all) - given;
		given += part;
		if (!parser_ballot(s->t->r, part) ||
		    !parser_mark(s->t->r, i, 1))
			return false;
	}
	return true;
}

static bool conclude(struct report *s)
{
	struct parser *r = s->t->r;
	const bool wants_ranks = r->hints->expected == MARKS_RANKS;

	r->line = sheet_head(s->t->sheet).line;
	if (r->file->mark_count == 0)
		return parser_fail(r, "no row has a choice; Snapshot hides the "
				      "choices of a shielded vote until it "
				      "has closed");
	if (!r->hints->layout && wants_ranks && s->all_lack_one)
		return parser_fail(r, "every ballot omits one option; early "
				      "Snapshot reports lost the first choice, "
				      "so download the report again");
	if (!r->hints->layout && s->has_shares && s->all_lists)
		return parser_fail(r, "every row looks like a list of option "
				      "numbers; use --layout scores if they "
				      "are shares, or else --layout choices");
	if (!r->hints->layout && wants_ranks && !s->all_complete)
		return parser_fail(r,
				   "some ballots omit options, as in an "
				   "approval vote; use --method approval, or "
				   "--layout choices if they are rankings");
	r->file->kind =
		wants_ranks && !s->has_shares ? MARKS_RANKS : MARKS_APPROVALS;
	if (!wants_ranks && !s->has_shares && s->count > 1 && s->all_complete)
		r->file->kind = MARKS_RANKS;
	ballot_file_note(
		r->file, "This is a Snapshot report%s.",
		s->has_shares
			? " of a weighted vote: each voter's power is divided "
			  "by the shares, with one ballot for each share. "
			  "Snapshot's quadratic formula is not applied"
			: ", whose cells are option numbers. Every option can "
			  "win, even one for abstaining (--withdraw)");
	if (!json_array_size(r->hints->candidates))
		ballot_file_note(r->file, "The options have no names, and the "
					  "proposal's order (--candidate).");
	return true;
}

bool read_snapshot(struct csv_table *t)
{
	const struct ballot_hints *hints = t->r->hints;
	struct report s = {.t = t,
			   .all_lists = true,
			   .all_complete = true,
			   .all_lack_one = true};
	bool ok = find_choices(&s) && add_options(&s);

	if (ok && hints->layout == LAYOUT_RANKS)
		return parser_fail(t->r, "a Snapshot report has no ranks in "
					 "its cells; omit --layout");
	s.has_shares =
		s.count > 1 && (hints->layout ? hints->layout == LAYOUT_SCORES
					      : hints->sums_points);
	ok = ok && csv_read_weights(t, s.has_shares ? SHARE_PLACES : 0);
	for (size_t row = 0; ok && row < sheet_rows(t->sheet); row++)
		ok = csv_load_row(t, row) && read_values(&s) &&
		     (s.has_shares ? add_shares : add_list)(
			     &s, t->weights ? t->weights[row] : 1);
	return ok && (t->r->file->ballot_count == 0 || conclude(&s));
}
