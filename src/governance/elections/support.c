/* The support of single options. SPEC elections 1.3, 4.1 and 4.2. */
#include "governance/elections/support.h"

/* The fewest holders who can use the office's powers; 0 if there are none. */
static uint32_t acting_holders(const struct election_definition *d)
{
	return d->threshold_delayed ? d->threshold_delayed : d->threshold;
}

struct support_needs support_needs(const struct election_definition *d,
				   uint32_t option)
{
	const struct election_option *o = &d->options[option];
	const bool acts = o->actions.size > 0;
	const bool is_project = acts && count_method_is_budget(d->method);

	return (struct support_needs){
		/* A project's cost does not limit its awards. */
		.tally = is_project ? election_option_has(o, ACTION_REPUTATION)
				    : acts,
		.majority = acting_holders(d) == 1,
		.minimum = is_project || d->office != OFFICE_NONE ||
			   (d->min_support_bp > 0 &&
			    option + 1 != d->default_option),
		.allowance = is_project || acting_holders(d) > 1,
	};
}

bool support_is_unclear(const struct election_definition *d, uint32_t option)
{
	const struct election_option *o = &d->options[option];

	return !election_shows_approval(d) &&
	       (election_option_has(o, ACTION_TRANSFER) ||
		election_option_has(o, ACTION_REPUTATION));
}

void support_init(struct support *s, const struct proposal *p,
		  const struct election_definition *d, uint32_t min_support_bp)
{
	*s = (struct support){
		.proposal = *p,
		.default_option = d->default_option,
		.max_score = d->max_score,
		.min_support_bp = min_support_bp,
		.budget = d->office ? acting_holders(d) : d->budget,
	};
	for (uint32_t i = 0; i < d->option_count; i++) {
		s->needs[i] = support_needs(d, i);
		s->needs[i].majority |= p->conditions.needs_majority;
		s->costs[i] = d->office ? 1 : d->options[i].cost;
		option_set_put(&s->restricted, i,
			       election_option_needs_approval(&d->options[i]));
		option_set_put(&s->unclear, i, support_is_unclear(d, i));
	}
}

void support_list(const struct support *s, struct count_list *out,
		  const struct marks *marks)
{
	const bool is_ranked =
		count_method_is_ranked(s->proposal.election.method);
	uint64_t default_rank = UINT64_MAX;
	uint32_t best = is_ranked ? UINT32_MAX : 0;

	for (size_t i = 0; i < marks->count; i++) {
		const struct count_mark m = marks->list[i];

		if (m.option + 1 == s->default_option)
			default_rank = m.value;
		if (is_ranked ? m.value < best : m.value > best)
			best = m.value;
	}
	out->count = 0;
	for (size_t i = 0; i < marks->count; i++) {
		const struct count_mark m = marks->list[i];

		if (m.value < default_rank &&
		    2 * (uint64_t)m.value >= s->max_score &&
		    (m.value == best || !option_set_has(&s->unclear, m.option)))
			out->options[out->count++] = (uint8_t)m.option;
	}
}

void support_add(struct support *s, const struct marked_ballot *b)
{
	struct count_list supported;

	support_list(s, &supported, &b->marks);
	for (uint32_t i = 0; i < supported.count; i++)
		power_add(&s->of[supported.options[i]], &b->power);
	power_add(&s->marked, &b->power);
	for (size_t i = 0; i < b->marks.count; i++)
		if (!election_is_withdrawn(&s->proposal.election,
					   b->marks.list[i].option))
			return;
	power_add(&s->wasted, &b->power);
}

uint64_t support_weight(const struct support *s, uint32_t option)
{
	return marked_weight(&s->proposal, &s->of[option]);
}

static struct power voted_power(const struct support *s)
{
	const struct tally *tally = &s->proposal.tally;
	struct power voted = s->marked;

	power_add(&voted, &tally->choice[CHOICE_AGAINST - 1].power);
	power_add(&voted, &tally->carried[CHOICE_AGAINST - 1]);
	return voted;
}

uint64_t support_voted(const struct support *s)
{
	const struct power voted = voted_power(s);

	return marked_weight(&s->proposal, &voted);
}

/* Repeat the tally with `in_favour`, and with the rest of the marked ballots
 * moved to another choice. */
static enum tally_verdict retally(const struct support *s,
				  const struct power *in_favour,
				  enum choice rest)
{
	const struct proposal *p = &s->proposal;
	struct tally tally = p->tally;
	struct power others = s->marked;
	struct tally_result result;

	power_subtract(&others, in_favour);
	power_add(&tally.choice[rest - 1].power, &others);
	/* These sums already include the delegated power. */
	tally.choice[CHOICE_FOR - 1].power = *in_favour;
	tally.carried[CHOICE_FOR - 1] = (struct power){0};
	tally_evaluate(&result, &tally, &p->rules, &p->total.power);
	return result.verdict;
}

enum tally_verdict support_verdict(const struct support *s, uint32_t option)
{
	return retally(s, &s->of[option], CHOICE_AGAINST);
}

enum tally_verdict support_acceptance(const struct support *s)
{
	struct power effective = s->marked;

	power_subtract(&effective, &s->wasted);
	return retally(s, &effective, CHOICE_ABSTAIN);
}

/* The conditions on an option's share, with the weights of `p`. */
static enum shortfall share_shortfall(const struct support *s,
				      const struct proposal *p, uint32_t option)
{
	const struct support_needs needs = s->needs[option];
	const struct power cast = voted_power(s);
	const unsigned __int128 weight = marked_weight(p, &s->of[option]);
	const unsigned __int128 voted = marked_weight(p, &cast);

	if (needs.majority && 2 * weight <= voted)
		return SHORTFALL_MAJORITY;
	if (needs.minimum && weight * BP_ONE <= voted * s->min_support_bp)
		return SHORTFALL_MINIMUM;
	if (needs.allowance && s->proposal.election.office == OFFICE_NONE &&
	    voted * s->costs[option] > SUPPORT_LEVERAGE * weight * s->budget)
		return SHORTFALL_COST;
	return SHORTFALL_NONE;
}

enum shortfall support_shortfall(const struct support *s, uint32_t option)
{
	if (s->needs[option].tally &&
	    support_verdict(s, option) != TALLY_PASSES)
		return SHORTFALL_TALLY;

	const enum shortfall own = share_shortfall(s, &s->proposal, option);

	for (uint32_t i = 1; !own && i <= s->proposal.rules.further.count;
	     i++) {
		struct proposal weighed = s->proposal;

		weighed.rules = rules_of_set(&s->proposal.rules, i);
		if (share_shortfall(s, &weighed, option))
			return SHORTFALL_TALLY;
	}
	return own;
}

uint64_t support_lead(const struct support *s, const struct count_list *winners)
{
	const struct proposal *p = &s->proposal;
	const uint64_t voted = voted_power(s).tokens;
	uint64_t rival = (uint64_t)((unsigned __int128)voted *
				    s->min_support_bp / BP_ONE);
	uint64_t weakest = voted;
	struct option_set won = {0};

	if (p->election.method != COUNT_APPROVAL &&
	    p->election.method != COUNT_SINGLE)
		return 0;
	for (uint32_t i = 0; i < winners->count; i++)
		option_set_put(&won, winners->options[i], true);
	for (uint32_t i = 0; i < p->election.options; i++) {
		const uint64_t votes = s->of[i].tokens;
		uint64_t opposed = votes;

		if (option_set_has(&won, i)) {
			if (s->needs[i].tally)
				return 0;
			weakest = votes < weakest ? votes : weakest;
			opposed = s->needs[i].majority ? voted - votes : 0;
		} else if (winners->count < p->election.seats &&
			   !election_is_withdrawn(&p->election, i)) {
			return 0;
		}
		rival = opposed > rival ? opposed : rival;
	}
	return weakest > rival ? weakest - rival : 0;
}
