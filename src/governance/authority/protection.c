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

void protection_classify(const struct governance *g, const struct entry *e,
			 struct proposal *p)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;

	if (!protection_applies(g) || p->type == TYPE_EMERGENCY ||
	    p->ratifies > 0)
		return;
	contents_actions(e, &actions, storage);
	p->conditions.is_protected = true;
	p->conditions.is_on_authority = protection_concerns_authority(&actions);
}
