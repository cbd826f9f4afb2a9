#include "governance/authority/floors.h"

#include "governance/authority/protection.h"
#include "governance/param_value.h"

/* The lowest value that protection permits for a governance parameter. */
static uint64_t floor_of(const struct governance *g, size_t index)
{
	const struct param_change *c = &governance_settings(g)->change[index];
	uint64_t reached = governance_params(g)->value[index];
	struct governance_param_info info;

	governance_param_info(&info, index);
	if (c->pending && c->next > reached)
		reached = c->next;
	return reached < info.floor ? reached : info.floor;
}

static enum err check_change(const struct governance *g,
			     const struct action_parameter *p,
			     struct err_text *text)
{
	const size_t index = governance_param_find_bytes(p->key);
	struct governance_param_info info;

	/* Also while it is off: the cooldown would then delay enabling it. */
	if (index == PARAM_MEMBERS_PROTECTION && p->value == 0)
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "members.protection cannot be turned off");
	if (index == PARAM_COUNT || p->value >= floor_of(g, index))
		return ERR_OK;
	governance_param_info(&info, index);
	return err_set(
		text, ERR_PARAMETER_BOUNDS,
		"%s would be %s; with members.protection, no vote can lower it "
		"below %s",
		info.name,
		param_format(info.unit, p->value, TOKEN_UNIT_UNKNOWN).text,
		param_format(info.unit, floor_of(g, index), TOKEN_UNIT_UNKNOWN)
			.text);
}

enum err floors_enforce(struct settings *staged, const struct governance *g,
			const struct action_list *actions,
			struct err_text *text)
{
	if (!protection_applies(g) &&
	    staged->change[PARAM_MEMBERS_PROTECTION].changed_ms == 0)
		return ERR_OK;
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind == ACTION_PARAMETER &&
		    check_change(g, &a->parameter, text))
			return ERR_PARAMETER_BOUNDS;
	}
	/* Failing instead would let a pending change block the protection. */
	for (size_t i = 0; i < PARAM_COUNT; i++) {
		struct param_change *c = &staged->change[i];

		if (c->pending && c->next < floor_of(g, i))
			*c = (struct param_change){.changed_ms = c->changed_ms};
	}
	return ERR_OK;
}
