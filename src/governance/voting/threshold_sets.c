/* The combination of several sets of thresholds in the rules of one vote. SPEC
 * authority 1.1. */
#include "governance/voting/tally.h"

#include "base/assert.h"

static struct thresholds first_set(const struct rules *r)
{
	return (struct thresholds){
		.mechanism = (uint8_t)r->mechanism,
		.weight_tokens = r->weight_tokens,
		.weight_reputation = r->weight_reputation,
		.counts_abstain = r->quorum_counts_abstain,
		.counts_against = r->quorum_counts_against,
		.approval_strict = r->approval_strict,
		.quorum_bp = r->quorum_bp,
		.approval_bp = r->approval_bp,
		.floor_bp = r->floor_bp,
	};
}

static void set_quorum(struct rules *r, const struct thresholds *t)
{
	r->quorum_counts_abstain = t->counts_abstain;
	r->quorum_counts_against = t->counts_against;
	r->quorum_bp = t->quorum_bp;
	r->floor_bp = t->floor_bp;
}

static void set_approval(struct rules *r, const struct thresholds *t)
{
	r->approval_bp = t->approval_bp;
	r->approval_strict = t->approval_strict;
}

struct rules rules_of_set(const struct rules *rules, uint32_t index)
{
	struct rules one = *rules;

	assert(index <= rules->further.count);
	one.further.count = 0;
	if (index == 0)
		return one;

	const struct thresholds *t = &rules->further.set[index - 1];

	one.mechanism = (enum mechanism)t->mechanism;
	one.weight_tokens = t->weight_tokens;
	one.weight_reputation = t->weight_reputation;
	set_quorum(&one, t);
	if (t->approval_bp > 0)
		set_approval(&one, t);
	return one;
}

static bool weigh_alike(const struct thresholds *a, const struct thresholds *b)
{
	return a->mechanism == b->mechanism &&
	       (a->mechanism != MECHANISM_HYBRID ||
		a->weight_tokens * b->weight_reputation ==
			b->weight_tokens * a->weight_reputation);
}

static bool quorum_implies(const struct thresholds *a,
			   const struct thresholds *b)
{
	return weigh_alike(a, b) && a->quorum_bp >= b->quorum_bp &&
	       a->floor_bp >= b->floor_bp &&
	       a->counts_abstain <= b->counts_abstain &&
	       a->counts_against <= b->counts_against;
}

static bool approval_implies(const struct thresholds *a,
			     const struct thresholds *b)
{
	return weigh_alike(a, b) &&
	       (a->approval_bp != b->approval_bp
			? a->approval_bp > b->approval_bp
			: a->approval_strict >= b->approval_strict);
}

bool rules_imply(const struct rules *rules, const struct rules *required)
{
	const struct thresholds first = first_set(rules);
	const struct thresholds wanted = first_set(required);
	bool has_quorum = quorum_implies(&first, &wanted);
	bool has_approval = approval_implies(&first, &wanted);

	for (uint32_t i = 0; i < rules->further.count; i++) {
		has_quorum |= quorum_implies(&rules->further.set[i], &wanted);
		has_approval |=
			approval_implies(&rules->further.set[i], &wanted);
	}
	return has_quorum && has_approval;
}

static void drop_implied(struct further_thresholds *further,
			 const struct thresholds *by)
{
	struct further_thresholds kept = {0};

	for (uint32_t i = 0; i < further->count; i++)
		if (!quorum_implies(by, &further->set[i]) ||
		    !approval_implies(by, &further->set[i]))
			kept.set[kept.count++] = further->set[i];
	*further = kept;
}

void rules_require(struct rules *rules, const struct rules *required)
{
	const struct thresholds first = first_set(rules);
	struct thresholds added = first_set(required);

	if (approval_implies(&added, &first))
		set_approval(rules, &added);
	if (rules_imply(rules, required))
		return;
	drop_implied(&rules->further, &added);
	if (quorum_implies(&added, &first)) {
		set_quorum(rules, &added);
		return;
	}
	if (weigh_alike(&added, &first)) {
		added.approval_bp = 0;
		added.approval_strict = false;
	}
	assert(rules->further.count < FURTHER_THRESHOLDS_MAX);
	rules->further.set[rules->further.count++] = added;
}

static uint16_t halved(uint16_t bp, uint32_t times)
{
	for (; times > 0 && bp > 1; times--)
		bp /= 2;
	return bp;
}

void rules_halve_quorums(struct rules *rules, uint32_t times)
{
	rules->quorum_bp = halved(rules->quorum_bp, times);
	for (uint32_t i = 0; i < rules->further.count; i++)
		rules->further.set[i].quorum_bp =
			halved(rules->further.set[i].quorum_bp, times);
}
