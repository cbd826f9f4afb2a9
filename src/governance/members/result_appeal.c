#include "governance/members/result_appeal.h"

#include "governance/authority/roll.h"
#include "governance/internal.h"

enum err result_appeal_check(const struct governance *g, uint32_t account,
			     uint32_t number, struct err_text *text)
{
	const struct proposal *p = governance_proposal(g, number);
	const struct review *r = governance_review(g, number);

	if (!p)
		return err_set(text, ERR_UNKNOWN_PROPOSAL, "proposal %u",
			       number);
	if (r && r->appeal > 0)
		return err_set(text, ERR_NO_APPEAL,
			       "proposal %u is already an appeal against the "
			       "result of proposal %u",
			       r->appeal, number);
	if (!r || r->until_ms == 0)
		return err_set(text, ERR_NO_APPEAL,
			       "proposal %u is %s, and has no waiting result",
			       number, proposal_state_name(p->state));
	if (!review_takes_appeal(g, p))
		return err_set(text, ERR_NO_APPEAL,
			       "the appeal period for the result of proposal "
			       "%u has ended",
			       number);
	if (!roll_has(g, account))
		return err_set(text, ERR_NOT_ELIGIBLE,
			       "only a member who is not on probation can "
			       "appeal against a result");
	return ERR_OK;
}

void result_appeal_lodge(const struct governance *g, struct proposal *p)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	contents_actions(entry_of(g, p->number), &actions, storage);
	p->conditions.contests = actions.list->appeal_result.proposal;
	p->conditions.ballots_needed = review_ballots_needed(
		governance_review(g, p->conditions.contests));
}

bool result_appeal_fits(const struct governance *g, const struct proposal *p)
{
	const struct review *r = governance_review(g, p->conditions.contests);

	return r && r->appeal == p->number &&
	       p->conditions.ballots_needed == review_ballots_needed(r);
}
