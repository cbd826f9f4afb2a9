#include "governance/authority/thresholds.h"

#include "governance/actions/descriptor.h"
#include "governance/authority/protection.h"
#include "governance/authority/resolutions.h"
#include "governance/elections/definition.h"
#include "governance/offices/offices.h"

#include <stdlib.h>

#define FLAG_ABSTAIN 1U
#define FLAG_STRICT  2U
#define FLAG_AGAINST 4U
#define FLAGS_ALL    7U

static unsigned required_by(const struct governance *g, const struct action *a,
			    enum proposal_type type)
{
	const unsigned types =
		action_traits(a, governance_protocol(g, g->advance.height))
			.thresholds;

	/* Such a call can command the gateway and the treasury themselves. */
	if (a->kind == ACTION_CALL && type == TYPE_CONSTITUTIONAL)
		return types | TYPE_BIT(TREASURY);
	/* A parameter has thresholds exactly if it is a voting rule. */
	if (a->kind == ACTION_PARAMETER && types && protection_applies(g))
		return types | TYPE_BIT(CONSTITUTIONAL);
	return types;
}

static unsigned required_types(const struct governance *g,
			       const struct action_list *actions,
			       enum proposal_type type)
{
	unsigned types =
		protection_applies(g) ? TYPE_BIT(STANDARD) : TYPES_NONE;
	struct action_list all;
	struct action *memory = election_flatten(&all, actions);

	for (uint32_t i = 0; i < all.count; i++)
		types |= required_by(g, &all.list[i], type);
	free(memory);
	return types;
}

/* Returns the types whose thresholds `rules` does not imply. `adding` may be
 * NULL; otherwise it receives them. */
static unsigned compare_types(const struct rules *rules, struct rules *adding,
			      const struct governance_params *params,
			      unsigned types)
{
	unsigned missing = TYPES_NONE;

	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
		struct rules required;

		if (!(types >> type & 1))
			continue;
		rules_from_params(&required, params, (enum proposal_type)type);
		if (rules_imply(rules, &required))
			continue;
		missing |= 1U << type;
		if (adding)
			rules_require(adding, &required);
	}
	return missing;
}

/* Like compare_types(), for the thresholds that executing `actions` would set.
 */
static unsigned compare_outcome(const struct rules *rules, struct rules *adding,
				struct governance_params params,
				const struct action_list *actions)
{
	unsigned changed = TYPES_NONE;

	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		const size_t index =
			a->kind == ACTION_PARAMETER
				? governance_param_find_bytes(a->parameter.key)
				: PARAM_COUNT;
		struct governance_param_info info;

		if (index == PARAM_COUNT ||
		    !governance_param_in_bounds(index, a->parameter.value))
			continue;
		governance_param_info(&info, index);
		if (info.type == 0)
			continue;
		params.value[index] = a->parameter.value;
		changed |= 1U << info.type;
	}
	return compare_types(rules, adding, &params, changed);
}

/* Options that change parameters cannot win together, so each is an outcome. */
static unsigned compare_outcomes(const struct rules *rules,
				 struct rules *adding,
				 const struct governance *g,
				 const struct action_list *actions)
{
	struct election_definition d;
	unsigned missing = TYPES_NONE;

	if (!election_of_actions(&d, actions))
		return compare_outcome(rules, adding, g->params, actions);
	for (uint32_t i = 0; i < d.option_count; i++) {
		struct action storage[ACTIONS_MAX];
		const struct action_list own =
			election_option_actions(&d.options[i], storage);

		missing |= compare_outcome(rules, adding, g->params, &own);
	}
	return missing;
}

static void require_for(const struct governance *g,
			const struct action_list *actions, struct proposal *p)
{
	struct rules *rules = &p->rules;

	if (!rule_applies(g, PROTOCOL_REQUIRED_THRESHOLDS) ||
	    p->type == TYPE_EMERGENCY || p->ratifies > 0)
		return;
	compare_types(rules, rules, &g->params,
		      required_types(g, actions, p->type));
	if (!protection_applies(g))
		return;
	compare_outcomes(rules, rules, g, actions);
	rules->exact_quorum = true;
	rules->delay_ms = resolution_delay_ms(g, p->type, actions);
}

void thresholds_require(const struct governance *g, const struct entry *e,
			struct proposal *p)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	contents_actions(e, &actions, storage);
	require_for(g, &actions, p);
}

unsigned thresholds_raised(const struct governance *g, enum proposal_type type,
			   const struct action_list *actions)
{
	struct proposal p = {.type = type};

	if (!rule_applies(g, PROTOCOL_REQUIRED_THRESHOLDS))
		return TYPES_NONE;
	rules_from_params(&p.rules, &g->params, type);
	require_for(g, actions, &p);
	return compare_outcomes(&p.rules, NULL, g, actions);
}

/* --- Record --- */

bool thresholds_may_have_record(const struct proposal *p)
{
	return p->type != TYPE_STANDARD && p->type != TYPE_EMERGENCY &&
	       (p->action_count > 0 || p->conditions.is_protected);
}

void thresholds_record_write(struct writer *w,
			     const struct further_thresholds *further)
{
	assert(further->count <= FURTHER_THRESHOLDS_MAX);
	write_u8(w, further->count);
	for (uint32_t i = 0; i < further->count; i++) {
		const struct thresholds *t = &further->set[i];

		write_u8(w, t->mechanism);
		write_u8(w, t->weight_tokens);
		write_u8(w, t->weight_reputation);
		write_u8(w, (uint8_t)((t->counts_abstain ? FLAG_ABSTAIN : 0) |
				      (t->approval_strict ? FLAG_STRICT : 0) |
				      (t->counts_against ? FLAG_AGAINST : 0)));
		write_u16(w, t->quorum_bp);
		write_u16(w, t->approval_bp);
		write_u16(w, t->floor_bp);
	}
}

static void read_set(struct reader *r, struct thresholds *t)
{
	t->mechanism = read_u8(r);
	t->weight_tokens = read_u8(r);
	t->weight_reputation = read_u8(r);

	const uint8_t flags = read_u8(r);

	t->counts_abstain = flags & FLAG_ABSTAIN;
	t->approval_strict = flags & FLAG_STRICT;
	t->counts_against = flags & FLAG_AGAINST;
	t->quorum_bp = read_u16(r);
	t->approval_bp = read_u16(r);
	t->floor_bp = read_u16(r);
	r->bad |= !mechanism_name(t->mechanism) || flags > FLAGS_ALL ||
		  t->weight_tokens > LIMIT_HYBRID_WEIGHT ||
		  t->weight_reputation > LIMIT_HYBRID_WEIGHT ||
		  t->quorum_bp > BP_ONE || t->approval_bp > BP_ONE ||
		  t->floor_bp > BP_ONE;
}

bool thresholds_record_read(struct further_thresholds *out, struct bytes value)
{
	struct further_thresholds further = {0};
	struct reader r;

	reader_init(&r, value.data, value.size);
	further.count = read_u8(&r);
	if (further.count > FURTHER_THRESHOLDS_MAX)
		return false;
	for (uint32_t i = 0; i < further.count; i++)
		read_set(&r, &further.set[i]);
	if (!reader_done(&r))
		return false;
	*out = further;
	return true;
}
