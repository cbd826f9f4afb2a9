#include "governance/authority/short_vote.h"

#include "governance/hidden/internal.h"

#define OPENING_DELAY_MAX_MS MS_HOUR

bool short_vote_needs_attendance(const struct proposal *p)
{
	return p->conditions.continuation_ms > 0 && !p->conditions.is_continued;
}

static uint64_t votes_by_proxy(const struct proposal *p)
{
	const uint64_t own = p->conditions.own_ballots;
	uint64_t votes = tally_voters(&p->tally);

	for (size_t i = 0; i < RECORDED_CHOICES; i++)
		votes += p->tally.carried[i].tokens;
	return votes > own ? votes - own : 0;
}

/* Absent members have no time to overrule their proxies, so a third of the roll
 * must be unable to outvote the room even with all those votes. */
static uint64_t authority_quorum(const struct proposal *p, uint64_t base)
{
	const uint64_t quorum = (2 * base + 2) / 3 + votes_by_proxy(p);

	return quorum < base ? quorum : base;
}

uint64_t short_vote_quorum(const struct proposal *p, uint64_t base)
{
	return p->conditions.is_on_authority ? authority_quorum(p, base)
					     : base / 2 + 1;
}

/* In an election, the ballots in favour include those of the losers. */
bool short_vote_may_be_minority(const struct governance *g,
				const struct proposal *p)
{
	struct tally_result result;

	if (!short_vote_needs_attendance(p))
		return false;
	governance_evaluate(g, &result, p);

	const uint64_t base = (uint64_t)result.base;
	const uint64_t in_favour = (uint64_t)result.weight[CHOICE_FOR - 1];

	return p->conditions.own_ballots < authority_quorum(p, base) &&
	       (proposal_is_election(p) ||
		3 * in_favour < base + 3 * votes_by_proxy(p));
}

void short_vote_open(struct proposal *p, const struct proposal *planned)
{
	const uint64_t planned_ms = planned->rules.voting_ms;

	if (!period_is_short(planned_ms, p->conditions.continuation_ms) &&
	    planned_ms <= later(p->rules.voting_ms, OPENING_DELAY_MAX_MS))
		p->conditions.continuation_ms = 0;
}

/* The tally cannot supply this count, because the ballot that a proxy casts in
 * a secret vote is stored as the member's. */
void short_vote_note_ballot(const struct governance *g, struct entry *e,
			    uint32_t voter, uint32_t signer)
{
	const struct vote_conditions *c = &e->p.conditions;

	if ((c->continuation_ms == 0 && c->meeting == 0) || c->is_continued ||
	    signer != voter)
		return;

	const struct governance_ballot *held = ballots_find(&e->ballots, voter);
	const struct review *review = governance_review(g, e->p.number);

	if (review)
		e->p.conditions.own_ballots = review->established;
	else if (!held || ballot_signer(e, held) != voter)
		e->p.conditions.own_ballots++;
}

bool short_vote_is_attended(const struct governance *g,
			    const struct proposal *p)
{
	struct tally_result result;

	governance_evaluate(g, &result, p);
	return p->conditions.own_ballots >=
	       short_vote_quorum(p, (uint64_t)result.base);
}

bool short_vote_continue(struct governance *g, struct entry *e)
{
	struct proposal *p = &e->p;

	if (!short_vote_needs_attendance(p) || short_vote_is_attended(g, p))
		return false;
	entry_delist(g, e);
	p->conditions.is_continued = true;
	/* Clients show the chosen end as the start of the continuation. */
	if (p->conditions.meeting > 0)
		p->ends_ms = p->voting_end_ms;
	entry_enlist(g, e);
	vote_extend(g, e, p->conditions.continuation_ms);
	return true;
}
