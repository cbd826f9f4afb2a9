#include "governance/authority/resolutions.h"

#include "governance/authority/protection.h"
#include "governance/elections/definition.h"
#include "governance/internal.h"
#include "governance/proposals/dates.h"

#include <stdlib.h>

bool resolution_is_contained(uint32_t type, const struct action_list *actions)
{
	struct action_list all;
	struct action *memory = election_flatten(&all, actions);
	bool is_contained = !protection_concerns_authority(actions);

	for (uint32_t i = 0; i < all.count; i++)
		is_contained |= all.list[i].kind == ACTION_TEXT;
	free(memory);
	return is_contained && type != TYPE_EMERGENCY;
}

uint64_t resolution_modes(uint64_t standard_modes)
{
	return standard_modes | standard_modes << 1 | standard_modes << 2;
}

static bool is_restricted(const struct governance *g, uint32_t type,
			  const struct action_list *actions)
{
	return protection_applies(g) && resolution_is_contained(type, actions);
}

static size_t delay_index(uint32_t type)
{
	return PARAM_GLOBALS + (type - 1) * PARAM_TYPES + PARAM_TYPE_DELAY_MS;
}

uint64_t resolution_delay_ms(const struct governance *g, uint32_t type,
			     const struct action_list *actions)
{
	const uint64_t own_ms = g->params.value[delay_index(type)];
	const uint64_t standard_ms =
		g->params.value[delay_index(TYPE_STANDARD)];

	return own_ms < standard_ms && is_restricted(g, type, actions)
		       ? standard_ms
		       : own_ms;
}

enum err resolution_check_dates(const struct governance *g, uint32_t type,
				const struct action_list *actions,
				uint64_t now_ms, uint64_t starts_ms,
				uint64_t ends_ms, struct err_text *text)
{
	struct governance_params params = g->params;

	params.value[delay_index(type)] = resolution_delay_ms(g, type, actions);
	return dates_check(&params, (enum proposal_type)type, now_ms, starts_ms,
			   ends_ms, text);
}

enum err resolution_check_privacy(const struct governance *g, uint32_t type,
				  const struct action_list *actions,
				  uint32_t privacy, struct err_text *text)
{
	const uint64_t modes =
		resolution_modes(g->params.value[PARAM_STANDARD_PRIVACY]);

	if ((modes >> privacy & 1) || !is_restricted(g, type, actions))
		return ERR_OK;
	return err_set(text, ERR_PRIVACY,
		       "standard.privacy applies to resolutions of every type, "
		       "and does not permit %s votes",
		       privacy_name(privacy));
}
