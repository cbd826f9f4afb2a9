#include "cli/elections/rank_points.h"

#include "admin/json/json.h"

#include <string.h>
#include <strings.h>

struct scale {
	uint32_t points[BALLOT_FILE_OPTIONS_MAX];
	uint32_t count;
};

static void set_borda(struct scale *scale, const struct ballot_file *f)
{
	for (uint32_t i = 0; i < f->mark_count; i++) {
		if (f->marks[i].value > scale->count)
			scale->count = f->marks[i].value;
	}
	if (scale->count > f->option_count)
		scale->count = f->option_count;
	for (uint32_t i = 0; i < scale->count; i++)
		scale->points[i] = scale->count - i;
}

static bool read_scale(struct scale *scale, const json_t *list)
{
	const json_t *word;
	size_t i;

	json_array_foreach (list, i, word) {
		uint64_t points;

		if (i == BALLOT_FILE_OPTIONS_MAX ||
		    !parse_u64(json_string_value(word), &points) ||
		    points > (i ? scale->points[i - 1] : UINT32_MAX))
			return false;
		scale->points[scale->count++] = (uint32_t)points;
	}
	return scale->points[0] > 0;
}

/* A repeated option gets the points of its best rank. */
static void convert(struct ballot_file *f, struct file_ballot *b,
		    const struct scale *scale)
{
	struct file_mark *marks = f->marks + b->first;
	uint32_t best[BALLOT_FILE_OPTIONS_MAX] = {0};

	for (uint32_t i = 0; i < b->count; i++) {
		const struct file_mark m = marks[i];

		if (m.option != BALLOT_FILE_OVERVOTE &&
		    m.value <= scale->count &&
		    scale->points[m.value - 1] > best[m.option])
			best[m.option] = scale->points[m.value - 1];
	}
	b->count = 0;
	for (uint32_t option = 0; option < f->option_count; option++) {
		if (best[option])
			marks[b->count++] =
				(struct file_mark){option, best[option]};
	}
}

enum err rank_points_apply(struct ballot_file *f, const json_t *list,
			   struct err_text *text)
{
	struct scale scale = {{0}, 0};

	if (json_array_size(list) == 1 &&
	    !strcasecmp(json_string_value(json_array_get(list, 0)), "borda"))
		set_borda(&scale, f);
	else if (!read_scale(&scale, list))
		return err_set(text, ERR_USAGE,
			       "--rank-points needs borda, or whole numbers "
			       "that do not rise, such as 3,2,1");
	for (uint32_t i = 0; i < f->ballot_count; i++)
		convert(f, &f->ballots[i], &scale);
	f->kind = MARKS_SCORES;
	ballot_file_note(f,
			 "Ranks 1 to %u get from %u down to %u points, and "
			 "later ranks none. A repeated option counts at its "
			 "best rank (--rank-points).",
			 scale.count, scale.points[0],
			 scale.points[scale.count ? scale.count - 1 : 0]);
	return ERR_OK;
}
