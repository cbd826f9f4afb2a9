/* Authority to approve an act: the registrars and, for a key replacement, the
 * member's guardians. SPEC members 3.1. */
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

const struct registrars *governance_registrars(const struct governance *g)
{
	return &g->settings.registrars;
}

bool governance_is_registrar(const struct governance *g, uint32_t account)
{
	const struct registrars *all = &g->settings.registrars;

	for (uint32_t i = 0; i < all->count; i++)
		if (public_key_equal(&all->members[i],
				     &g->accounts.list[account].key))
			return true;
	return false;
}

void registrars_changed(struct governance *g)
{
	g->roll.begun = true;
	g->roll.registrars_pending = true;
	g->globals_pending = true;
}

/* Whether a replacement between the seat's key and the account's current key
 * holds the seat. Registrars could otherwise take a colleague's seat by
 * replacing its key. A replacement from before version 9 never moves a seat. */
static bool is_seat_held(const struct governance *g, uint32_t account,
			 const struct public_key *seat)
{
	const struct public_key *key = &g->accounts.list[account].key;
	bool held = false;

	while (!public_key_equal(key, seat)) {
		const struct register_act *a = replacement_to(g, account, key);

		if (!a)
			return false; /* A vote has revoked the seat's key. */
		held |= a->holds_seat || !a->has_guardians;
		key = &a->old_key;
	}
	return held;
}

static int compare_keys(const void *a, const void *b)
{
	return memcmp(a, b, sizeof(struct public_key));
}

void registrars_follow_keys(struct governance *g)
{
	struct registrars *all = &g->settings.registrars;
	bool moved = false;

	if (!rule_applies(g, PROTOCOL_SEATS_FOLLOW))
		return;
	for (uint32_t i = 0; i < all->count; i++) {
		if (office_key_is_vacancy(&all->members[i]))
			continue;

		uint32_t account =
			accounts_index(&g->accounts, &all->members[i]);
		const struct public_key *key = &g->accounts.list[account].key;

		if (public_key_equal(key, &all->members[i]) ||
		    is_seat_held(g, account, &all->members[i]))
			continue;
		all->members[i] = *key;
		moved = true;
		event_add(g, &(struct governance_event){
				     .kind = EVENT_SETTING,
				     .account = account,
				     .from = ACTION_REGISTRARS});
	}
	if (!moved)
		return;
	qsort(all->members, all->count, sizeof(all->members[0]), compare_keys);
	registrars_changed(g);
}

enum err governance_found_registrars(struct governance *g,
				     const struct registrars *registrars,
				     struct err_text *text)
{
	enum err err =
		registrars_check(registrars, text) ? ERR_GENESIS : ERR_OK;
	uint32_t account;

	for (uint32_t i = 0; !err && i < registrars->count; i++)
		if (!accounts_find(&g->accounts, &account,
				   &registrars->members[i]))
			err = governance_add_account(g, &registrars->members[i],
						     0, 0, text);
	if (err || registrars->count == 0)
		return err;
	g->settings.registrars = *registrars;
	registrars_changed(g);
	return ERR_OK;
}

enum err registrars_check_accounts(const struct governance *g,
				   const struct key_list *keys,
				   struct err_text *text)
{
	enum err err = ERR_OK;

	for (uint32_t i = 0; !err && i < keys->count; i++) {
		uint32_t account;

		err = member_find_signing(g, &account, &keys->list[i], text);
		if (!err)
			err = member_check_joined(g, account, text);
	}
	return err;
}

static bool is_guardian(const struct governance *g,
			const struct register_act *a, uint32_t account)
{
	return a->kind == REGISTER_REPLACE &&
	       g->accounts.list[account].standing == MEMBER_ACTIVE &&
	       guardians_contain(guardians_of_act(g, a), account);
}

/* A thief's guardian could otherwise complete the approval of a recovery, which
 * closes it to the registrars, and then resign to make it expire. */
static bool counts_as_guardian(const struct governance *g,
			       const struct register_act *a, uint32_t account)
{
	return is_guardian(g, a, account) ||
	       (a->has_guardians &&
		g->accounts.list[account].standing == MEMBER_LEFT &&
		guardians_contain(&a->guardians, account));
}

enum err register_check_say(const struct governance *g,
			    const struct register_act *a, uint32_t account,
			    struct err_text *text)
{
	if (a->is_own || governance_is_registrar(g, account) ||
	    is_guardian(g, a, account))
		return ERR_OK;
	if (a->kind == REGISTER_REPLACE &&
	    !guardians_contain(guardians_of_act(g, a), account) &&
	    guardians_contain(&governance_profile(g, a->member)->guardians,
			      account))
		return err_set(text, ERR_UNAUTHORISED,
			       "the member named this guardian recently, and "
			       "the previous guardians are still in charge "
			       "(register.replace_delay_ms)");
	return err_set(
		text, ERR_UNAUTHORISED, "only registrars%s can do this%s",
		a->kind == REGISTER_REPLACE ? " and the member's guardians"
					    : "",
		g->settings.registrars.count == 0
			? "; the network has no registrars"
			: "");
}

/* The role is recorded because a seat can move to the account later. */
void register_add_approval(const struct governance *g, struct register_act *a,
			   uint32_t account)
{
	if (rule_applies(g, PROTOCOL_SEATS_FOLLOW) &&
	    !governance_is_registrar(g, account))
		a->not_registrars |= UINT64_C(1) << a->approval_count;
	a->approvals[a->approval_count++] = account;
}

struct register_support
governance_register_support(const struct governance *g,
			    const struct register_act *a)
{
	const struct registrars *all = &g->settings.registrars;
	const struct key_list seats = {all->members, all->count};
	struct register_support s = {0};
	uint32_t by_registrars[REGISTER_APPROVALS], count = 0;

	if (a->kind == REGISTER_LEAVE || a->is_own || a->by_wallet)
		return s;
	for (uint32_t i = 0; i < a->approval_count; i++) {
		s.guardians += counts_as_guardian(g, a, a->approvals[i]);
		if (!(a->not_registrars >> i & 1))
			by_registrars[count++] = a->approvals[i];
	}
	s.registrars = member_count_seated(g, seats, by_registrars, count);
	s.registrars_needed = all->threshold;
	if (a->kind == REGISTER_REPLACE)
		s.guardians_needed = guardians_of_act(g, a)->threshold;
	return s;
}

bool register_support_has_registrars(const struct register_support *s)
{
	return s->registrars_needed > 0 &&
	       s->registrars >= s->registrars_needed;
}

bool register_support_has_guardians(const struct register_support *s)
{
	return s->guardians_needed > 0 && s->guardians >= s->guardians_needed;
}

bool register_is_approved(const struct governance *g,
			  const struct register_act *a)
{
	const struct register_support s = governance_register_support(g, a);

	return a->kind == REGISTER_LEAVE || a->is_own || a->by_wallet ||
	       register_support_has_registrars(&s) ||
	       register_support_has_guardians(&s);
}
