#include "governance/proposals/early_end.h"

#include "governance/internal.h"

bool early_end_is_enabled(const struct governance_params *params)
{
	return params->value[PARAM_VOTE_EARLY_END] &&
	       !params->value[PARAM_MEMBERS_EQUAL] &&
	       !params->value[PARAM_POWER_TOKEN];
}

bool early_end_applies(const struct governance_params *params,
		       const struct proposal *p)
{
	return early_end_is_enabled(params) && p->ends_ms == 0 &&
	       !proposal_is_hidden(p) && !proposal_is_election(p);
}

bool early_end_is_due(const struct governance_params *params,
		      const struct proposal *p)
{
	return early_end_applies(params, p) &&
	       tally_is_settled(&p->tally, &p->rules, &p->total.power);
}

bool early_end_has_occurred(const struct proposal *p)
{
	return proposal_was_opened(p) && p->type != TYPE_EMERGENCY &&
	       p->voting_end_ms < later(p->voting_start_ms, p->rules.voting_ms);
}

bool early_end_closes(const struct governance *g,
		      const struct governance_params *params,
		      const struct proposal *p)
{
	return early_end_is_due(params, p) ||
	       (rule_applies(g, PROTOCOL_EARLY_END) &&
		early_end_has_occurred(p));
}
