/* Delegated power, mechanisms and thresholds. SPEC governance 6 and 10. */
#include "tests/nodesim/recount/poll.h"

#include <sys/param.h>

static struct power plus(struct power a, struct power b)
{
	return (struct power){a.tokens + b.tokens, a.quadratic + b.quadratic,
			      a.reputation + b.reputation};
}

static struct power fraction(struct power p, wide part, uint64_t whole)
{
	return (struct power){(uint64_t)(p.tokens * part / whole),
			      (uint64_t)(p.quadratic * part / whole),
			      (uint64_t)(p.reputation * part / whole)};
}

/* --- Delegation --- */

/* Returns false if the portion reaches no voter. */
static bool cast_portion(struct poll *poll, uint32_t to, struct power portion)
{
	for (unsigned hop = 0;
	     to != NO_ACCOUNT && hop < poll->proposal.rules.depth; hop++) {
		struct poll_account *a = &poll->accounts[to];

		if (a->choice) {
			a->delegated = plus(a->delegated, portion);
			return true;
		}
		to = a->delegate;
	}
	return false;
}

/* Returns whether the remaining portion is cast. */
static bool cast_portions(struct poll *poll, const struct poll_account *a)
{
	struct power rest = a->own;

	if (poll->proposal.privacy == PRIVACY_SECRET)
		return false;
	for (uint32_t i = 0; i < a->limited_count && rest.tokens > 0; i++) {
		const struct power portion =
			fraction(a->own, MIN(a->limited[i].amount, rest.tokens),
				 a->own.tokens);

		cast_portion(poll, a->limited[i].delegate, portion);
		rest.tokens -= portion.tokens;
		rest.quadratic -= portion.quadratic;
		rest.reputation -= portion.reputation;
	}
	return cast_portion(poll, a->delegate, rest);
}

static struct power capped(const struct proposal *p, struct power delegated)
{
	const struct power cap =
		fraction(p->total.power, p->rules.carry_cap_bp, BP_ONE);

	return (struct power){MIN(delegated.tokens, cap.tokens),
			      MIN(delegated.quadratic, cap.quadratic),
			      MIN(delegated.reputation, cap.reputation)};
}

/* --- Mechanisms --- */

/* SPEC authority 1.1. */
static struct thresholds threshold_set(const struct rules *r, unsigned index)
{
	struct thresholds set = {(uint8_t)r->mechanism,
				 r->weight_tokens,
				 r->weight_reputation,
				 r->quorum_counts_abstain,
				 r->quorum_counts_against,
				 false,
				 r->quorum_bp,
				 r->floor_bp,
				 0};

	if (index > 0)
		set = r->further.set[index - 1];
	if (set.approval_bp == 0) {
		set.approval_bp = r->approval_bp;
		set.approval_strict = r->approval_strict;
	}
	return set;
}

static wide weigh(const struct proposal *p, const struct thresholds *set,
		  struct power power)
{
	const struct power total = p->total.power;

	if (set->mechanism == MECHANISM_QUADRATIC)
		return power.quadratic;
	if (set->mechanism == MECHANISM_REPUTATION)
		return power.reputation;
	if (set->mechanism != MECHANISM_HYBRID || total.reputation == 0)
		return power.tokens;
	if (total.tokens == 0)
		return power.reputation;
	return (wide)power.tokens * total.reputation * set->weight_tokens +
	       (wide)power.reputation * total.tokens * set->weight_reputation;
}

/* SPEC elections 2.4: a hybrid weight is a share with 18 decimals. */
static uint64_t election_weight(const struct proposal *p, struct power power)
{
	const struct thresholds set = threshold_set(&p->rules, 0);
	const wide base = weigh(p, &set, p->total.power);
	wide rest = weigh(p, &set, power);
	uint64_t share = 0;

	if (set.mechanism != MECHANISM_HYBRID || base == 0)
		return (uint64_t)rest;
	for (unsigned digit = 0; digit <= 18; digit++) {
		share = 10 * share + (uint64_t)(rest / base);
		rest = rest % base * 10;
	}
	return share;
}

static void add_ballot(struct poll *poll, struct poll_account *a)
{
	const struct proposal *p = &poll->proposal;
	const struct power delegated = capped(p, a->delegated);
	struct power_sum *sum = &poll->tally.choice[a->choice - 1];
	struct power *carried = &poll->tally.carried[a->choice - 1];
	struct power own = a->own;

	if (p->privacy == PRIVACY_SECRET && a->choice != CHOICE_HIDDEN)
		own.reputation = 0;
	sum->voters++;
	sum->power = plus(sum->power, own);
	*carried = plus(*carried, delegated);
	if (a->choice == CHOICE_FOR)
		a->weight = election_weight(p, plus(own, delegated));
}

void poll_add_up(struct poll *poll)
{
	poll->tally = (struct tally){0};
	poll->outside_base = 0;
	EACH_ACCOUNT (a, poll) {
		a->delegated = (struct power){0};
		a->weight = 0;
	}
	EACH_ACCOUNT (a, poll) {
		if (!a->choice && !cast_portions(poll, a))
			poll->outside_base += a->is_outside_base;
	}
	EACH_ACCOUNT (a, poll) {
		if (a->choice)
			add_ballot(poll, a);
	}
}

/* --- Thresholds --- */

static struct power power_of(const struct poll *poll, enum choice choice)
{
	return plus(poll->tally.choice[choice - 1].power,
		    poll->tally.carried[choice - 1]);
}

/* A share in units of 1/30,000, in which two thirds are exact. */
static wide share(uint16_t bp, bool has_exact_thirds)
{
	return has_exact_thirds && bp == BP_TWO_THIRDS ? 2 * BP_ONE : 3U * bp;
}

static bool is_approved(const struct thresholds *set, wide yes, wide no)
{
	const wide needed =
		(yes + no) *
		share(set->approval_bp, set->mechanism == MECHANISM_HEADS);

	return yes > no &&
	       (no == 0 || yes * 3 * BP_ONE >= needed + set->approval_strict);
}

/* Ballots may stay hidden only if the vote would fail even with all of them in
 * favour. SPEC hidden-votes 4.4. */
static enum proposal_reason verdict_by(const struct poll *poll,
				       const struct thresholds *set)
{
	const struct proposal *p = &poll->proposal;
	const struct power yes =
		plus(power_of(poll, CHOICE_FOR), power_of(poll, CHOICE_HIDDEN));
	const struct power no = power_of(poll, CHOICE_AGAINST);
	const struct power decided = set->counts_against ? plus(yes, no) : yes;
	const struct power present =
		plus(decided, power_of(poll, CHOICE_ABSTAIN));
	const wide base = weigh(p, set, p->total.power) - poll->outside_base;

	if (base == 0)
		return REASON_NO_POWER;
	if (weigh(p, set, set->counts_abstain ? present : decided) * 3 *
		    BP_ONE <
	    base * share(set->quorum_bp, p->rules.exact_quorum))
		return REASON_BELOW_QUORUM;
	if ((wide)present.tokens * BP_ONE <
	    (wide)p->total.power.tokens * set->floor_bp)
		return REASON_BELOW_FLOOR;
	/* SPEC authority 2.11. */
	if (poll->tally.choice[CHOICE_FOR - 1].voters <
	    p->conditions.ballots_needed)
		return REASON_NOT_APPROVED;
	return is_approved(set, weigh(p, set, yes), weigh(p, set, no))
		       ? REASON_NONE
		       : REASON_NOT_APPROVED;
}

enum proposal_reason poll_verdict(const struct poll *poll)
{
	const struct rules *rules = &poll->proposal.rules;
	enum proposal_reason first = REASON_NONE;

	for (unsigned i = 0; i <= rules->further.count; i++) {
		const struct thresholds set = threshold_set(rules, i);
		const enum proposal_reason reason = verdict_by(poll, &set);

		if (reason && (!first || reason < first))
			first = reason;
	}
	return first;
}
