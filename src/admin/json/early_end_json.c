#include "admin/json/early_end_json.h"

#include "governance/proposals/early_end.h"
#include "governance/query/deciding_ballot.h"

/* A settled tally proves an early end only if the flag had its present value at
 * every ballot. A change takes effect within one governance epoch. */
static bool has_ended_by_flag(const struct proposal *p,
			      const struct governance_params *params,
			      const struct settings *settings)
{
	const uint64_t changed_ms =
		settings->change[PARAM_VOTE_EARLY_END].changed_ms;

	return proposal_was_opened(p) && tally_voters(&p->tally) > 0 &&
	       (changed_ms == 0 || changed_ms + params->value[PARAM_EPOCH_MS] <=
					   p->voting_start_ms) &&
	       early_end_is_due(params, p);
}

void json_put_early_end(json_t *o, const struct proposal *p,
			const struct governance_params *params,
			const struct settings *settings)
{
	if (early_end_has_occurred(p) ||
	    (params && has_ended_by_flag(p, params, settings)))
		json_put_flag(o, "ended_early", true);
	else if (params && (p->state == STATE_DRAFT || proposal_is_open(p)))
		json_put_flag(o, "may_end_early", early_end_applies(params, p));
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
