/* The shortlisting period, in which voters choose the candidates that a hidden
 * ballot lists if too many have qualified. SPEC offices 3.1. */
#include "governance/offices/offices.h"

#include "governance/hidden/internal.h"

#include <string.h>

bool shortlist_is_open(const struct governance *g, const struct proposal *p)
{
	const struct office *o = office_of_proposal(g, p->number);

	return o && o->shortlist > 0 && p->state == STATE_SUBMITTED;
}

/* The proposer's dates do not affect the length of the period. */
uint64_t shortlist_period_ms(const struct governance *g,
			     const struct proposal *p)
{
	return governance_param_type(&g->params, p->type, PARAM_TYPE_VOTING_MS);
}

void shortlist_begin(struct governance *g, struct office *o, struct entry *e)
{
	const uint64_t period_ms = shortlist_period_ms(g, &e->p);

	o->shortlist = privacy_options_max(e);
	power_nominations_opened(g, e);
	postpone_voting(g, e, later(g->advance.time_ms, period_ms));
	outage_note_opening(g, e);
	office_report(g, o, OFFICE_SHORTLISTING, NO_ACCOUNT);
}

/* Tokens count, because a holder can split them among many accounts. */
static uint64_t weight_of(const struct governance *g, const struct office *o,
			  uint32_t account)
{
	const struct holder *holder = governance_holder(g, account);
	const uint32_t reading = entry_of(g, o->election)->p.snapshot_epoch;
	uint64_t power = 0;

	if (governance_token(g))
		return holder && holder_power_in(holder, reading, &power)
			       ? power
			       : 0;
	return governance_counts_heads(g)
		       ? 1
		       : g->accounts.list[account].power.tokens;
}

static const struct endorsement *lightest(const struct governance *g,
					  const struct office *o)
{
	const struct endorsement *found = o->endorsements;
	uint64_t least = UINT64_MAX;

	for (uint32_t i = 0; i < o->endorsement_count; i++) {
		const uint64_t weight =
			weight_of(g, o, o->endorsements[i].endorser);

		if (weight <= least) {
			least = weight;
			found = &o->endorsements[i];
		}
	}
	return found;
}

enum err shortlist_check(const struct governance *g, const struct office *o,
			 uint32_t sender, struct err_text *text)
{
	const struct proposal *p = &entry_of(g, o->election)->p;

	/* No appeal can restore a candidate whom new accounts crowd out. */
	if (governance_is_on_probation(g, p, sender) ||
	    (proposal_is_list_vote(p) && member_is_new(g, sender)))
		return err_set(text, ERR_NOT_ELIGIBLE,
			       "the member joined too recently to vote on the "
			       "shortlist of election %u",
			       o->election);
	if (member_key_was_disputed(g, sender, UINT64_MAX))
		return err_set(
			text, ERR_UNAUTHORISED,
			"the account cannot vote on a shortlist while the "
			"recovery of its key can be appealed");
	for (uint32_t i = 0; i < o->endorsement_count; i++)
		if (o->endorsements[i].endorser == sender)
			return err_set(text, ERR_WRONG_STATE,
				       "the account has already endorsed a "
				       "candidate for the shortlist");
	if (o->endorsement_count == SHORTLIST_ENDORSEMENTS_MAX &&
	    weight_of(g, o, sender) <=
		    weight_of(g, o, lightest(g, o)->endorser))
		return err_set(text, ERR_TOO_LARGE,
			       "election %u has %u endorsements with at least "
			       "this account's weight",
			       o->election, SHORTLIST_ENDORSEMENTS_MAX);
	return ERR_OK;
}

void shortlist_make_room(const struct governance *g, struct office *o)
{
	if (o->endorsement_count < SHORTLIST_ENDORSEMENTS_MAX)
		return;

	const size_t at = (size_t)(lightest(g, o) - o->endorsements);

	o->endorsement_count--;
	memmove(&o->endorsements[at], &o->endorsements[at + 1],
		(o->endorsement_count - at) * sizeof(*o->endorsements));
}

static uint64_t support_of(const struct governance *g, const struct office *o,
			   uint32_t candidate)
{
	uint64_t sum = 0;

	for (uint32_t i = 0; i < o->endorsement_count; i++)
		if (o->endorsements[i].candidate == candidate)
			sum += weight_of(g, o, o->endorsements[i].endorser);
	return sum;
}

struct option_set shortlist_select(const struct governance *g,
				   const struct office *o,
				   const struct election_definition *d)
{
	const struct election_summary *s =
		&entry_of(g, o->election)->p.election;
	uint64_t score[COUNT_OPTIONS_MAX] = {0};
	struct option_set kept = {0};

	/* A candidate who has declined ranks below one without endorsers. */
	for (uint32_t i = 0; i < d->option_count; i++) {
		const uint32_t account =
			accounts_index(&g->accounts, &d->options[i].account);

		if (!option_set_has(&s->declined, i))
			score[i] = 1 + support_of(g, o, account);
	}
	for (uint32_t i = 0; i < d->option_count; i++) {
		uint32_t ahead = 0;

		for (uint32_t k = 0; k < d->option_count; k++)
			ahead += score[k] > score[i] ||
				 (score[k] == score[i] && k < i);
		option_set_put(&kept, i, ahead < o->shortlist);
	}
	return kept;
}
