/* The founder's entry of existing offices and their holders. A named office
 * has no powers, and any member can call an election for an appointed seat.
 * SPEC authority 2.3. */
#include "governance/offices/offices.h"

#include "governance/authority/roll.h"

bool founder_may_appoint(const struct governance *g, const struct office *o,
			 uint32_t sender)
{
	return sender == roll_founder(g) && office_is_new(o);
}

enum err founder_check_define(const struct governance *g, uint32_t sender,
			      const struct office_rules *rules,
			      struct err_text *text)
{
	const struct action action = {.kind = ACTION_OFFICE, .office = *rules};

	if (sender != roll_founder(g))
		return err_set(text, ERR_UNAUTHORISED,
			       "only the founder can define an office, and "
			       "only during the founding period; submit a "
			       "proposal with the action `office`");
	for (uint32_t i = 0; i < OFFICES_MAX; i++)
		if (office_names_match(g->offices[i].rules.name, rules->name))
			return err_set(
				text, ERR_ACTION_NOT_ALLOWED,
				"only a vote can change the office \"%s\"; "
				"submit a proposal with the action `office`",
				g->offices[i].rules.name);
	return office_check_action(g, &(struct action_list){&action, 1}, rules,
				   text);
}
