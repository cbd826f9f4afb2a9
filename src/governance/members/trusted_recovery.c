/* Key recoveries by a member's own guardians, which keep open votes and seats.
 * SPEC members 6.8. */
#include "governance/internal.h"

#include <stdlib.h>

static const struct register_act *last_replacement(const struct governance *g,
						   uint32_t account)
{
	return register_act_of(
		g, governance_profile(g, account)->last_replacement);
}

/* Registrars could otherwise replace the guardians' keys first, and then
 * approve as the guardians. */
static bool approved_with_own_key(const struct governance *g,
				  const struct register_act *a,
				  uint32_t guardian)
{
	for (const struct register_act *r = last_replacement(g, guardian); r;
	     r = register_act_of(g, r->previous_replacement)) {
		const bool was_in_effect =
			r->state == REGISTER_DONE
				? r->due_ms <= a->due_ms
				: r->created_ms <= a->due_ms &&
					  r->due_ms >= a->created_ms;

		if (!r->is_own && was_in_effect)
			return false;
	}
	return true;
}

static bool is_trusted(const struct governance *g, const struct register_act *a)
{
	uint32_t count = 0;

	if (!rule_applies(g, PROTOCOL_TRUSTED_RECOVERY) ||
	    a->state != REGISTER_DONE || a->is_contested ||
	    a->guardians.threshold == 0)
		return false;
	for (uint32_t i = 0; i < a->approval_count; i++)
		count += guardians_contain(&a->guardians, a->approvals[i]) &&
			 approved_with_own_key(g, a, a->approvals[i]);
	return count >= a->guardians.threshold;
}

bool key_had_trusted_recovery(const struct governance *g, uint32_t account,
			      const struct public_key *key)
{
	for (const struct register_act *a = last_replacement(g, account); a;
	     a = register_act_of(g, a->previous_replacement))
		if (public_key_equal(&a->old_key, key) && is_trusted(g, a))
			return true;
	return false;
}

bool key_passes_seat(const struct governance *g, uint32_t account,
		     const struct public_key *key)
{
	const struct public_key *at = &g->accounts.list[account].key;

	while (!public_key_equal(at, key)) {
		const struct register_act *a = replacement_to(g, account, at);

		if (!a || !(a->is_own || is_trusted(g, a)))
			return false;
		at = &a->old_key;
	}
	return true;
}

static int compare_keys(const void *a, const void *b)
{
	return public_key_compare(a, b);
}

static void move_seat(struct governance *g, struct public_key *seat,
		      uint32_t account)
{
	/* A vote may have given the current key a seat of its own. */
	if (council_has_member(g, account))
		return;
	*seat = g->accounts.list[account].key;
	g->settings_pending = true;
	event_add(g, &(struct governance_event){.kind = EVENT_SETTING,
						.account = account,
						.from = ACTION_COUNCIL});
}

void council_follow_keys(struct governance *g)
{
	struct council *c = &g->settings.council;
	uint32_t account = NO_ACCOUNT;

	if (!rule_applies(g, PROTOCOL_TRUSTED_RECOVERY))
		return;
	for (uint32_t i = 0; i < c->count; i++)
		if (accounts_find(&g->accounts, &account, &c->members[i]) &&
		    key_passes_seat(g, account, &c->members[i]) &&
		    !key_leads_to_current(g, account, &c->members[i]))
			move_seat(g, &c->members[i], account);
	qsort(c->members, c->count, sizeof(c->members[0]), compare_keys);
}

void council_return_seat(struct governance *g,
			 const struct register_act *undone)
{
	struct council *c = &g->settings.council;

	if (!rule_applies(g, PROTOCOL_TRUSTED_RECOVERY))
		return;
	for (uint32_t i = 0; i < c->count; i++) {
		const struct register_act *a =
			replacement_to(g, undone->member, &c->members[i]);

		while (a && a != undone)
			a = replacement_to(g, undone->member, &a->old_key);
		if (a)
			move_seat(g, &c->members[i], undone->member);
	}
	qsort(c->members, c->count, sizeof(c->members[0]), compare_keys);
}
