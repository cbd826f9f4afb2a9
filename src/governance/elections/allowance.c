/* Charging of winners to their supporters' allowances. SPEC elections 4.3. */
#include "governance/elections/allowance.h"

#include <string.h>

/* All allowances add up to about this, so that products fit into 128 bits. */
#define TOTAL (UINT64_C(1) << 62)

struct allowances {
	const struct support *support;
	const struct count_list *winners;
	uint64_t scale;	   /* the allowance of one unit of weight */
	uint32_t examined; /* winners */
	struct option_set paid;

	/* The winner of this pass, and its supporters' sum before and after
	 * paying. The first pass has COUNT_NO_OPTION. */
	uint32_t charged;
	uint64_t before, after;

	uint64_t available[COUNT_OPTIONS_MAX]; /* to each option's supporters */
	uint64_t of_ballot[];
};

bool allowance_applies(const struct support *s, uint32_t option)
{
	return s->needs[option].allowance &&
	       SUPPORT_LEVERAGE * support_weight(s, option) < support_voted(s);
}

bool allowance_needs_check(const struct support *s,
			   const struct count_list *winners)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < winners->count; i++)
		count += allowance_applies(s, winners->options[i]);
	return count > 1 && (s->proposal.election.office == OFFICE_NONE ||
			     count >= s->budget);
}

struct allowances *allowances_new(const struct support *s,
				  const struct count_list *winners,
				  uint32_t ballots)
{
	struct allowances *a =
		mem_alloc(sizeof(*a) + ballots * sizeof(a->of_ballot[0]));

	a->support = s;
	a->winners = winners;
	a->scale = (TOTAL - 1) / support_voted(s) + 1;
	a->charged = COUNT_NO_OPTION;
	return a;
}

void allowances_visit(struct allowances *a, uint32_t position,
		      const struct marked_ballot *b)
{
	uint64_t *own = &a->of_ballot[position];
	struct count_list supported;

	support_list(a->support, &supported, &b->marks);
	if (a->charged == COUNT_NO_OPTION)
		*own = b->weight * a->scale;
	else if (memchr(supported.options, (int)a->charged, supported.count))
		*own = (uint64_t)((unsigned __int128)*own * a->after /
				  a->before);
	for (uint32_t i = 0; i < supported.count; i++)
		a->available[supported.options[i]] += *own;
}

static unsigned __int128 price_of(const struct allowances *a, uint32_t option)
{
	const struct support *s = a->support;
	const unsigned __int128 total =
		(unsigned __int128)support_voted(s) * a->scale;
	const uint64_t worth = SUPPORT_LEVERAGE * s->budget;

	return (total * s->costs[option] + worth - 1) / worth;
}

bool allowances_have_paid(const struct allowances *a, uint32_t option)
{
	return option_set_has(&a->paid, option);
}

bool allowances_can_pay(const struct allowances *a, uint32_t option)
{
	return price_of(a, option) <= a->available[option];
}

bool allowances_next_pass(struct allowances *a)
{
	while (a->examined < a->winners->count) {
		const uint32_t option = a->winners->options[a->examined++];

		if (!allowance_applies(a->support, option) ||
		    !allowances_can_pay(a, option))
			continue;
		option_set_put(&a->paid, option, true);
		a->charged = option;
		a->before = a->available[option];
		a->after = a->before - (uint64_t)price_of(a, option);
		memset(a->available, 0, sizeof(a->available));
		return true;
	}
	return false;
}
