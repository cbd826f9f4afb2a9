#include "admin/json/early_end_json.h"

#include "governance/proposals/early_end.h"
#include "governance/query/deciding_ballot.h"

void json_put_early_end(json_t *o, const struct proposal *p,
			const struct governance_params *params,
			const struct settings *settings)
{
	static const struct governance_params WITHOUT_FLAG = {0};
	const bool is_pending = p->state == STATE_DRAFT || proposal_is_open(p);

	/* A flag that was set after a vote is not the cause of its end. */
	if (!params ||
	    (!is_pending && settings->change[PARAM_VOTE_EARLY_END].changed_ms >=
				    p->voting_end_ms))
		params = &WITHOUT_FLAG;
	if (early_end_has_occurred(params, p))
		json_put_flag(o, "ended_early", true);
	else
		json_put_flag(o, "may_end_early",
			      is_pending && early_end_applies(params, p));
}

void json_put_deciding_choices(json_t *o, const struct governance *g,
			       const struct proposal *p, uint32_t account)
{
	json_auto_t *choices = json_object();

	for (uint32_t choice = 1; choice <= CHOICES; choice++) {
		const enum proposal_state state = governance_state_after_ballot(
			g, p, account, (enum choice)choice);

		if (state != STATE_VOTING)
			json_put(choices, choice_name(choice),
				 json_string(proposal_state_name(state)));
	}
	if (json_object_size(choices) > 0)
		json_put(o, "deciding_choices", json_incref(choices));
}
