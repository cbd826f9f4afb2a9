#include "governance/authority/veto.h"

#include "governance/actions/descriptor.h"
#include "governance/elections/definition.h"
#include "governance/internal.h"

#include <stdlib.h>

/* The values of council.veto_successors. */
enum { VETO_BY_NETWORK, VETO_ALLOWED, VETO_BARRED };

static bool only_changes_overseers(const struct entry *e)
{
	struct action storage[ACTIONS_MAX];
	struct action_list actions;
	struct action_list all;

	contents_actions(e, &actions, storage);

	struct action *memory = election_flatten(&all, &actions);
	bool only = e->p.election.office == OFFICE_REGISTRARS ||
		    (e->p.election.office == OFFICE_NONE && all.count > 0);

	for (uint32_t i = 0; i < all.count; i++)
		only &= action_has_flag(&all.list[i], ACTION_AFFECTS_OVERSEERS);
	free(memory);
	return only;
}

bool veto_is_barred(const struct governance *g, const struct entry *e)
{
	const uint64_t rule = governance_param_global(
		&g->params, PARAM_COUNCIL_VETO_SUCCESSORS);

	if (!rule_applies(g, PROTOCOL_OFFICES) || rule == VETO_ALLOWED ||
	    (rule == VETO_BY_NETWORK && !governance_counts_heads(g)))
		return false;
	return e->p.election.office == OFFICE_COUNCIL ||
	       (e->p.conditions.is_protected && only_changes_overseers(e));
}
