#include "governance/authority/short_vote.h"

#include "governance/hidden/internal.h"

#define OPENING_DELAY_MAX_MS MS_HOUR

bool short_vote_needs_attendance(const struct proposal *p)
{
	return p->conditions.continuation_ms > 0 && !p->conditions.is_continued;
}

uint64_t short_vote_quorum(const struct proposal *p, uint64_t base)
{
	return p->conditions.is_on_authority ? (2 * base + 2) / 3
					     : base / 2 + 1;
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
void short_vote_note_ballot(struct entry *e, uint32_t voter, uint32_t signer)
{
	if (!short_vote_needs_attendance(&e->p) || signer != voter)
		return;

	const struct governance_ballot *held = ballots_find(&e->ballots, voter);

	if (!held || ballot_signer(e, held) != voter)
		e->p.conditions.own_ballots++;
}

bool short_vote_continue(struct governance *g, struct entry *e)
{
	struct proposal *p = &e->p;
	struct tally_result result;

	governance_evaluate(g, &result, p);
	if (!short_vote_needs_attendance(p) ||
	    p->conditions.own_ballots >=
		    short_vote_quorum(p, (uint64_t)result.base))
		return false;
	p->conditions.is_continued = true;
	vote_extend(g, e, p->conditions.continuation_ms);
	return true;
}
