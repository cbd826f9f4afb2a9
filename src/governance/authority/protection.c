#include "governance/authority/protection.h"

#include "governance/elections/definition.h"
#include "governance/internal.h"

#include <stdlib.h>

/* The parameter is 0 before PROTOCOL_MEMBER_PROTECTION. */
bool protection_applies(const struct governance *g)
{
	return governance_param_global(&g->params, PARAM_MEMBERS_PROTECTION);
}

bool protection_concerns_authority(const struct action_list *actions)
{
	struct election_definition d;
	struct action_list all;
	struct action *memory = election_flatten(&all, actions);
	bool concerns =
		election_of_actions(&d, actions) && d.office != OFFICE_NONE;

	for (uint32_t i = 0; i < all.count; i++)
		concerns |= all.list[i].kind != ACTION_TEXT;
	free(memory);
	return concerns;
}

/* Whether a resolution or the election of a named office has only `text`
 * actions. Sets `has_text` if there is any. */
static bool suits_list(const struct action_list *actions, bool *has_text)
{
	struct election_definition d;
	struct action_list all;
	struct action *memory = election_flatten(&all, actions);
	uint32_t texts = 0;

	for (uint32_t i = 0; i < all.count; i++)
		texts += all.list[i].kind == ACTION_TEXT;
	free(memory);
	*has_text = texts > 0;
	return texts == all.count &&
	       (!election_of_actions(&d, actions) || d.office == OFFICE_NONE ||
		d.office == OFFICE_NAMED);
}

/* The kind is chosen once, so a proposal keeps the rules of its submission. */
void protection_classify_actions(const struct governance *g,
				 const struct action_list *actions,
				 struct proposal *p)
{
	struct vote_conditions *c = &p->conditions;
	bool has_text = false;

	if (!protection_applies(g) || p->type == TYPE_EMERGENCY ||
	    p->ratifies > 0)
		return;
	if (!c->is_protected && rule_applies(g, PROTOCOL_LIST_VOTES)) {
		if (suits_list(actions, &has_text))
			conditions_mark_list_vote(c);
		if (has_text)
			conditions_request_base_cutoff(c);
	}
	c->is_protected = true;
	c->is_on_authority = protection_concerns_authority(actions);
}

void protection_classify(const struct governance *g, const struct entry *e,
			 struct proposal *p)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	if (!protection_applies(g) || p->ratifies > 0)
		return;
	contents_actions(e, &actions, storage);
	protection_classify_actions(g, &actions, p);
}
