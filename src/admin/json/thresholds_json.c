#include "admin/json/thresholds_json.h"

#include "governance/authority/thresholds.h"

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

void thresholds_put_preview(json_t *o, const struct governance *g,
			    enum proposal_type type,
			    const struct action_list *actions)
{
	unsigned raised;
	const struct rules rules =
		thresholds_forecast(g, type, actions, &raised);
	json_t *sets = json_array();
	json_t *types = json_array();

	for (uint32_t i = 0; i <= rules.further.count; i++)
		json_push(sets, set_value(rules_of_set(&rules, i)));
	for (uint32_t each = 1; each <= PROPOSAL_TYPES; each++)
		if (raised >> each & 1)
			json_push(types, json_string(proposal_type_name(each)));
	json_put(o, "thresholds", sets);
	json_put(o, "raised_types", types);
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
