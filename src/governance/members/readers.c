#include "governance/members/readers.h"

#include "governance/internal.h"
#include "governance/offices/offices.h"
#include "governance/power/power.h"

/* A false report must not hide the votes in which the member still counts. */
static bool may_dispute_departure(const struct governance *g, uint32_t account,
				  uint64_t now_ms)
{
	const struct register_act *a =
		register_act_of(g, governance_profile(g, account)->removed_by);

	return a->is_departure && now_ms < governance_appeal_end_ms(g, a);
}

static bool is_member(const struct governance *g, uint32_t account,
		      uint64_t now_ms)
{
	switch (governance_member_state(g, account)) {
	case MEMBER_ACTIVE:
		return true;
	case MEMBER_INVITED:
		return now_ms < governance_link_expiry_ms(g, account);
	case MEMBER_EXCLUDED:
	case MEMBER_LEFT:
		return now_ms < member_departure_ms(g, account) ||
		       may_dispute_departure(g, account, now_ms);
	case MEMBER_OUTSIDE:
		return !governance_counts_heads(g) &&
		       governance_registrars(g)->count == 0;
	case MEMBER_WITHDRAWN:
	case MEMBER_EXPIRED:
		break;
	}
	return false;
}

static bool holds_office(const struct governance *g,
			 const struct public_key *key, uint32_t account)
{
	bool holds = false;

	for (uint32_t slot = 0; !holds && slot < OFFICES_MAX; slot++) {
		const struct office *o = governance_office(g, slot);
		const struct key_list keys = office_keys(o, &g->settings);

		holds = account != NO_ACCOUNT &&
			seat_find(g, o, account) != NO_SEAT;
		for (uint32_t i = 0; !holds && i < keys.count; i++)
			holds = public_key_equal(&keys.list[i], key);
	}
	return holds;
}

static bool operates(const struct governance *g, const struct public_key *key,
		     const struct public_key *node)
{
	const struct candidate *c = governance_candidate(g, node);

	return public_key_equal(node, key) ||
	       (c && public_key_equal(&c->owner, key));
}

/* Anybody can declare a candidate, so only a node with weight counts. */
static bool operates_validator(const struct governance *g,
			       const struct public_key *key)
{
	const struct validator_plan *plan = &g->settings.validators;
	const struct validator_set *set =
		governance_validators(g, governance_running_epoch(g));
	bool found = false;

	for (uint32_t i = 0; !found && i < plan->count; i++)
		found = operates(g, key, &plan->list[i].key);
	for (uint32_t i = 0; !found && set && i < set->count; i++)
		found = operates(g, key, &set->list[i].key);
	return found;
}

static bool is_current(const struct governance *g, const struct public_key *key,
		       uint32_t account)
{
	return public_key_equal(&governance_account(g, account)->key, key);
}

const struct register_act *
governance_act_against_key(const struct governance *g,
			   const struct public_key *key, uint32_t account)
{
	const struct register_act *a;

	if (account == NO_ACCOUNT)
		return NULL;
	if (is_current(g, key, account))
		return register_act_of(
			g, governance_profile(g, account)->removed_by);
	a = register_act_of(g,
			    governance_profile(g, account)->last_replacement);
	while (a && !(a->state == REGISTER_DONE &&
		      public_key_equal(&a->old_key, key)))
		a = register_act_of(g, a->previous_replacement);
	return a;
}

/* The holder of a replaced key may be a thief or a victim. An appeal is visible
 * to all members, and its author must be able to follow it and to vote. */
static bool is_under_appeal(const struct governance *g,
			    const struct public_key *key, uint32_t account)
{
	const struct register_act *a =
		governance_act_against_key(g, key, account);

	return a && a->state == REGISTER_DONE && a->member == account &&
	       governance_open_appeal(g, a) > 0;
}

bool governance_key_may_read(const struct governance *g,
			     const struct public_key *key, uint32_t account,
			     uint64_t now_ms)
{
	uint32_t owner = NO_ACCOUNT;

	if (now_ms < g->advance.time_ms)
		now_ms = g->advance.time_ms;
	if (account != NO_ACCOUNT && governance_holder(g, account))
		return !governance_account(g, account)->excluded &&
		       holder_check_key(governance_holder(g, account), key,
					now_ms, NULL) == ERR_OK;
	if (account != NO_ACCOUNT) {
		if (is_under_appeal(g, key, account))
			return true;
		if (!is_current(g, key, account))
			return false;
		if (is_member(g, account, now_ms))
			return true;
	}
	if (account == NO_ACCOUNT &&
	    governance_find_pending_key(g, &owner, key) &&
	    is_member(g, owner, now_ms))
		return true;
	return holds_office(g, key, account) || operates_validator(g, key);
}
