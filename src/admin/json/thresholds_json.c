#include "admin/json/thresholds_json.h"

#include "governance/authority/forecast.h"
#include "governance/authority/thresholds.h"
#include "governance/proposals/early_end.h"
#include "governance/elections/definition.h"

static json_t *set_value(struct rules set)
{
	json_t *o = json_object();

	json_put(o, "mechanism", json_string(mechanism_name(set.mechanism)));
	json_put(o, "quorum_bp", json_count(set.quorum_bp));
	json_put(o, "counts_abstain", json_boolean(set.quorum_counts_abstain));
	json_put(o, "counts_against", json_boolean(set.quorum_counts_against));
	json_put(o, "floor_bp", json_count(set.floor_bp));
	json_put(o, "approval_bp", json_count(set.approval_bp));
	json_put(o, "strict", json_boolean(set.approval_strict));
	return o;
}

static bool is_below_standard(const struct governance_params *before,
			      const struct governance_params *after,
			      enum proposal_type type, enum param_type which)
{
	const uint64_t value = governance_param_type(after, type, which);

	return type != TYPE_EMERGENCY &&
	       value != governance_param_type(before, type, which) &&
	       value < governance_param_type(after, TYPE_STANDARD, which);
}

/* The types for which `actions` set a threshold below that of standard. */
static unsigned types_below_standard(const struct governance *g,
				     const struct action_list *actions)
{
	struct governance_params before;

	settings_pending_params(&before, governance_params(g),
				governance_settings(g));

	struct governance_params after = before;
	unsigned types = 0;

	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		const size_t index =
			a->kind == ACTION_PARAMETER
				? governance_param_find_bytes(a->parameter.key)
				: PARAM_COUNT;

		if (index < PARAM_COUNT)
			after.value[index] = a->parameter.value;
	}
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		if (is_below_standard(&before, &after, type,
				      PARAM_TYPE_QUORUM_BP) ||
		    is_below_standard(&before, &after, type,
				      PARAM_TYPE_APPROVAL_BP))
			types |= 1U << type;
	return after.value[PARAM_MEMBERS_PROTECTION] ? types : 0;
}

/* SPEC authority 2.1. Each option of an election is a separate outcome. */
static unsigned overridden_types(const struct governance *g,
				 const struct action_list *actions)
{
	struct election_definition d;
	unsigned types = 0;

	if (!election_of_actions(&d, actions))
		return types_below_standard(g, actions);
	for (uint32_t i = 0; i < d.option_count; i++) {
		struct action storage[ACTIONS_MAX];
		const struct action_list own =
			election_option_actions(&d.options[i], storage);

		types |= types_below_standard(g, &own);
	}
	return types;
}

static json_t *types_value(unsigned types)
{
	json_t *list = json_array();

	for (uint32_t each = 1; each <= PROPOSAL_TYPES; each++)
		if (types >> each & 1)
			json_push(list, json_string(proposal_type_name(each)));
	return list;
}

void thresholds_put_preview(json_t *o, const struct governance *g,
			    enum proposal_type type,
			    const struct action_list *actions)
{
	const struct vote_plan plan = {.type = type, .actions = *actions};
	const struct rules rules = forecast_rules(g, &plan);
	const unsigned raised = thresholds_raised(g, type, actions);
	json_t *sets = json_array();
	const unsigned overridden = overridden_types(g, actions);

	for (uint32_t i = 0; i <= rules.further.count; i++)
		json_push(sets, set_value(rules_of_set(&rules, i)));
	json_put(o, "thresholds", sets);
	json_put(o, "raised_types", types_value(raised));
	if (overridden)
		json_put(o, "overridden_types", types_value(overridden));
	json_put_flag(o, "may_end_early",
		      early_end_is_enabled(governance_params(g)) &&
			      !actions_are_election(actions));
}

static bool meets_quorum(const json_t *set)
{
	return json_get_flag(json_object_get(set, "quorum"), "met");
}

bool thresholds_meet_quorums(const json_t *tally)
{
	const json_t *set;
	size_t i;

	json_array_foreach (json_object_get(tally, "further"), i, set)
		if (!meets_quorum(set))
			return false;
	return meets_quorum(tally);
}
