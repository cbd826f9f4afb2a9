/* Fuzz target for the four readers of ballot files. Every error names the file,
 * and the counting module accepts every cleaned ballot. */
#include "base/assert.h"
#include "cli/elections/ballot_clean.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_ballots(const struct ballot_file *f, enum count_method method)
{
	struct count_mark marks[COUNT_OPTIONS_MAX];
	struct count_rules rules;
	uint64_t weight = 0;

	count_rules_init(&rules, method, f->option_count);
	rules.max_score = method == COUNT_SCORE ? UINT32_MAX : 0;
	for (uint32_t i = 0; i < f->ballot_count; i++) {
		const struct file_ballot *b = &f->ballots[i];
		const struct file_mark *from = f->marks + b->first;
		const struct count_ballot ballot = {b->weight, marks, b->count};

		assert(b->count <= f->option_count);
		for (uint32_t m = 0; m < b->count; m++)
			marks[m] = (struct count_mark){from[m].option,
						       from[m].value};
		assert(count_check_ballot(&rules, &ballot, NULL) == ERR_OK);
		weight += b->weight;
	}
	assert(weight == f->weight);
}

static void read_as(struct bytes raw, enum ballot_format format,
		    enum count_method method)
{
	const struct ballot_hints hints = {
		.format = format,
		.layout = raw.size % 2 ? LAYOUT_DETECT : raw.size / 2 % 4,
		.expected = method == COUNT_STV ? MARKS_RANKS : MARKS_SCORES,
	};
	const struct clean_rules rules = {method, raw.size % 3, raw.size % 5};
	struct ballot_file *f;
	struct err_text why;

	if (ballot_file_parse(&f, raw, "votes", &hints, &why) ||
	    ballots_clean(f, &rules, &why))
		assert(strncmp(why.text, "votes", 5) == 0);
	else if (f->option_count > 0)
		check_ballots(f, method);
	ballot_file_free(&f);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct bytes raw = {data, size};

	for (enum ballot_format f = BALLOTS_BLT; f <= BALLOTS_DEBIAN; f++)
		read_as(raw, f, COUNT_STV);
	read_as(raw, BALLOTS_DETECT, COUNT_SCHULZE);
	read_as(raw, BALLOTS_DETECT, COUNT_SINGLE);
	read_as(raw, BALLOTS_DETECT, COUNT_SCORE);
	return 0;
}
