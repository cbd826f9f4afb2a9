/* The tally of a single option. SPEC elections 1.3. */
#include "governance/elections/support.h"

struct support {
	struct option_set restricted;
	uint32_t default_option; /* from 1; 0 for none */
	struct power all;	 /* of the ballots with marks */
	struct power of[COUNT_OPTIONS_MAX];
};

struct support *support_new(const struct election_definition *d)
{
	struct support s = {.default_option = d->default_option};
	bool is_needed = false;

	for (uint32_t i = 0; i < d->option_count; i++) {
		if (!election_option_needs_approval(&d->options[i]))
			continue;
		option_set_put(&s.restricted, i, true);
		is_needed = true;
	}
	return is_needed ? mem_copy(&s, sizeof(s)) : NULL;
}

void support_add(struct support *s, const struct marked_ballot *b)
{
	const struct count_mark *marks = b->marks.list;
	uint32_t default_rank = UINT32_MAX;

	for (size_t i = 0; i < b->marks.count; i++)
		if (marks[i].option + 1 == s->default_option)
			default_rank = marks[i].value;
	for (size_t i = 0; i < b->marks.count; i++)
		if (marks[i].value < default_rank)
			power_add(&s->of[marks[i].option], &b->power);
	power_add(&s->all, &b->power);
}

enum tally_verdict support_verdict(const struct support *s,
				   const struct proposal *p, uint32_t option)
{
	struct tally tally = p->tally;
	struct power others = s->all;
	struct tally_result result;

	if (!option_set_has(&s->restricted, option))
		return TALLY_PASSES;
	power_subtract(&others, &s->of[option]);
	power_add(&tally.choice[CHOICE_AGAINST - 1].power, &others);
	/* These sums already include the delegated power. */
	tally.choice[CHOICE_FOR - 1].power = s->of[option];
	tally.carried[CHOICE_FOR - 1] = (struct power){0};
	tally_evaluate(&result, &tally, &p->rules, &p->total.power);
	return result.verdict;
}
