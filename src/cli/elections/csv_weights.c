/* The weights of a table of ballots. The count needs whole numbers, so
 * fractional weights are converted to a smaller unit. */
#include "cli/elections/csv_table.h"

#include "base/arena.h"
#include "cli/core/render.h"
#include "cli/elections/decimal.h"

/* Voting tools compute fractional power in floating point, which has 15
 * reliable digits. */
#define FRACTIONAL_TOTAL_MAX UINT64_C(1000000000000000)

/* The number in units of 10^-places, rounded half up; UINT64_MAX if it is too
 * large. */
static uint64_t rounded(struct numeral n, unsigned places, bool *is_exact)
{
	uint64_t value;
	unsigned last = 0;

	*is_exact = true;
	for (; n.places > places; n.places--, n.digits /= 10) {
		last = (unsigned)(n.digits % 10);
		*is_exact = *is_exact && last == 0;
	}
	n.digits += last >= 5;
	return numeral_scale(&value, n, places) ? value : UINT64_MAX;
}

static bool read_weight(struct csv_table *t, struct numeral *out, size_t row)
{
	t->r->line = sheet_line(t->sheet, row);
	if (sheet_numeral(t->sheet, out, row, 0, t->r->text))
		return false;
	for (; out->places > 0 && out->digits % 10 == 0; out->places--)
		out->digits /= 10;
	return *sheet_cell(t->sheet, row, 0) ||
	       parser_fail(t->r,
			   "the weight in the column \"%.40s\" is empty; fill "
			   "it in, or use --weight-column none",
			   sheet_title(t->sheet, 0));
}

static bool choose_places(struct csv_table *t, unsigned *places)
{
	unsigned __int128 total = 0; /* an upper bound, in whole units */
	unsigned wanted = *places;

	for (size_t row = 0; row < sheet_rows(t->sheet); row++) {
		struct numeral n = {0, 0};
		bool is_exact;

		if (t->roles[ROLE_WEIGHT] && !read_weight(t, &n, row))
			return false;
		total += (unsigned __int128)rounded(n, 0, &is_exact) + 1;
		wanted = n.places > wanted ? n.places : wanted;
	}
	for (*places = 0; *places < wanted && total > 0 &&
			  total * 10 <= FRACTIONAL_TOTAL_MAX;
	     total *= 10)
		++*places;
	return true;
}

bool csv_read_weights(struct csv_table *t, unsigned places)
{
	struct ballot_file *f = t->r->file;
	const size_t rows = sheet_rows(t->sheet);
	uint64_t inexact = 0, lost = 0;

	if (!t->roles[ROLE_WEIGHT] && places == 0)
		return true;
	if (!choose_places(t, &places))
		return false;
	t->weights = mem_alloc((rows + 1) * sizeof(*t->weights));
	for (size_t row = 0; row < rows; row++) {
		struct numeral n = {1, 0};
		bool is_exact;

		if (t->roles[ROLE_WEIGHT] && !read_weight(t, &n, row))
			return false;
		t->weights[row] = rounded(n, places, &is_exact);
		inexact += !is_exact;
		lost += !is_exact && t->weights[row] == 0;
	}
	f->weight_places = places;
	if (places)
		ballot_file_note(f, "Weights are counted in units of %s.",
				 decimal_text(1, places));
	if (inexact)
		ballot_file_note(f,
				 "Weights with more than %u decimal places are "
				 "rounded: %s, of which %llu to 0.",
				 places, show_some(inexact, "ballot"),
				 (unsigned long long)lost);
	return true;
}
