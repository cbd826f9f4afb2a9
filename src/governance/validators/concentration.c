#include "governance/validators/concentration.h"

#include "governance/governance.h"
#include "governance/validators/change_preview.h"

#include <inttypes.h>
#include <stdio.h>

enum concentration_level concentration_level(const struct concentration *c)
{
	if (c->total == 0)
		return CONCENTRATION_NONE;

	const uint64_t quorum = validator_quorum_of(c->total);

	if (c->weight >= quorum)
		return CONCENTRATION_TWO_THIRDS;
	return c->total - c->weight < quorum ? CONCENTRATION_ONE_THIRD
					     : CONCENTRATION_NONE;
}

/* The validator's level in a set, which need not contain it. */
static enum concentration_level level_in(const struct validator_set *set,
					 const struct public_key *key)
{
	struct concentration c = {0};

	for (uint32_t i = 0; i < set->count; i++) {
		c.total += set->list[i].weight;
		if (public_key_equal(&set->list[i].key, key))
			c.weight = set->list[i].weight;
	}
	return concentration_level(&c);
}

/* At the same level, a validator that newly reaches it comes first, and then a
 * lasting share. */
static void keep_worse(struct concentration *worst,
		       const struct concentration *c,
		       const struct validator_set *running)
{
	const enum concentration_level level = concentration_level(c);
	const enum concentration_level known = concentration_level(worst);

	if (level == CONCENTRATION_NONE || level < known)
		return;

	const bool rises = level > level_in(running, &c->key);
	const bool known_rises = known > level_in(running, &worst->key);

	if (c->is_interim && !rises)
		return;
	if (level > known || (rises && !known_rises) ||
	    (rises == known_rises && worst->is_interim && !c->is_interim))
		*worst = *c;
}

static bool has_validators_action(const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (actions->list[i].kind == ACTION_VALIDATORS)
			return true;
	return false;
}

/* A new validator counts only once it has joined. A proposer could otherwise
 * dilute its share with keys that no node runs. */
void concentration_add_outcome(struct concentration *worst,
			       const struct governance *g,
			       const struct action_list *actions,
			       uint32_t option)
{
	const struct validator_set *running =
		governance_validators(g, governance_running_epoch(g));
	struct validator_plan plan;
	struct change_preview upgrade;
	bool sits[LIMIT_VALIDATORS];
	uint64_t total = 0;
	uint64_t sitting = 0;

	if (!has_validators_action(actions) &&
	    !governance_upgrade_preview(g, actions, &upgrade))
		return;
	change_preview_plan(&plan, g, actions);
	for (uint32_t i = 0; i < plan.count; i++) {
		sits[i] = validator_set_find(running, &plan.list[i].key) <
			  running->count;
		total += plan.list[i].weight;
		sitting += sits[i] ? plan.list[i].weight : 0;
	}
	for (uint32_t i = 0; i < plan.count; i++) {
		struct concentration c = {.key = plan.list[i].key,
					  .weight = plan.list[i].weight,
					  .total = total,
					  .option = option};

		keep_worse(worst, &c, running);
		c.total = sitting + (sits[i] ? 0 : c.weight);
		c.is_interim = true;
		keep_worse(worst, &c, running);
	}
}

const char *concentration_text(char out[CONCENTRATION_TEXT_BYTES],
			       const struct concentration *c, const char *who)
{
	char option[sizeof("with option 4294967295, ")] = "";

	if (c->option > 0)
		snprintf(option, sizeof(option), "with option %" PRIu32 ", ",
			 c->option);
	snprintf(out, CONCENTRATION_TEXT_BYTES,
		 "%svalidator %.64s would have weight %" PRIu64 " of %" PRIu64
		 "%s: %s",
		 option, who, c->weight, c->total,
		 c->is_interim ? " until new validators join" : "",
		 concentration_level(c) == CONCENTRATION_TWO_THIRDS
			 ? "more than two thirds, enough to finalise blocks "
			   "and sign payments alone"
			 : "at least one third, enough to halt the network "
			   "alone");
	return out;
}
