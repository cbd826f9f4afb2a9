/* The founder's entry of existing offices and their holders. A named office
 * has no powers, and any member can call an election for an appointed seat.
 * SPEC authority 2.3. */
#include "governance/offices/founding.h"

#include "base/span.h"
#include "governance/authority/roll.h"
#include "governance/offices/offices.h"

#define NOMINATION_MAX_MS (30 * MS_DAY)
/* Any three members can then put a candidate on the ballot. */
#define ENDORSERS_MAX 2U
/* A name keeps its slot permanently, so half of the slots are left to votes. */
#define NAMED_MAX ((OFFICES_MAX - OFFICES_BUILT_IN) / 2)

enum err founder_check_rules(const struct governance_params *params,
			     const struct office_rules *rules, uint32_t named,
			     struct err_text *text)
{
	const uint64_t voting_ms = governance_param_type(params, TYPE_STANDARD,
							 PARAM_TYPE_VOTING_MS);
	const uint64_t least_ms = voting_ms < DEFAULT_NOMINATION_MS
					  ? voting_ms
					  : DEFAULT_NOMINATION_MS;
	char least[SPAN_BYTES];
	char most[SPAN_BYTES];

	if (rules->nomination_ms < least_ms ||
	    rules->nomination_ms > NOMINATION_MAX_MS)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "without a vote, nominations for \"%s\" must "
			       "last between %s and %s",
			       rules->name, span_text(least, least_ms),
			       span_text(most, NOMINATION_MAX_MS));
	if (rules->endorsers > ENDORSERS_MAX)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "without a vote, the office \"%s\" can require "
			       "at most %u endorsers",
			       rules->name, ENDORSERS_MAX);
	if (named > NAMED_MAX)
		return err_set(
			text, ERR_ACTION_NOT_ALLOWED,
			"only a vote can define more than %u named offices",
			NAMED_MAX);
	return ERR_OK;
}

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
	uint32_t named = 1;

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
	for (uint32_t i = OFFICES_BUILT_IN; i < OFFICES_MAX; i++)
		named += g->offices[i].rules.name[0] != '\0';

	const enum err err = office_check_action(
		g, &(struct action_list){&action, 1}, rules, text);

	return err ? err : founder_check_rules(&g->params, rules, named, text);
}
