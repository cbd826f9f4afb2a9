/* Authority to approve an act: the registrars and, for a key replacement, the
 * member's guardians. SPEC members 3.1. */
#include "governance/internal.h"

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
	const struct member_profile *p;

	if (a->kind != REGISTER_REPLACE ||
	    g->accounts.list[account].standing != MEMBER_ACTIVE)
		return false;
	p = governance_profile(g, a->member);
	for (uint32_t i = 0; i < p->guardian_count; i++)
		if (p->guardians[i] == account)
			return true;
	return false;
}

enum err register_check_say(const struct governance *g,
			    const struct register_act *a, uint32_t account,
			    struct err_text *text)
{
	if (governance_is_registrar(g, account) || is_guardian(g, a, account))
		return ERR_OK;
	return err_set(
		text, ERR_UNAUTHORISED, "only registrars%s can do this%s",
		a->kind == REGISTER_REPLACE ? " and the member's guardians"
					    : "",
		g->settings.registrars.count == 0
			? "; the network has no registrars"
			: "");
}

struct register_support
governance_register_support(const struct governance *g,
			    const struct register_act *a)
{
	const struct registrars *all = &g->settings.registrars;
	const struct key_list seats = {all->members, all->count};
	struct register_support s = {0};

	if (a->kind == REGISTER_LEAVE)
		return s;
	s.registrars =
		member_count_seated(g, seats, a->approvals, a->approval_count);
	s.registrars_needed = all->threshold;
	if (a->kind == REGISTER_REPLACE)
		s.guardians_needed =
			governance_profile(g, a->member)->guardian_threshold;
	for (uint32_t i = 0; i < a->approval_count; i++)
		s.guardians += is_guardian(g, a, a->approvals[i]);
	return s;
}

bool register_is_approved(const struct governance *g,
			  const struct register_act *a)
{
	const struct register_support s = governance_register_support(g, a);

	return a->kind == REGISTER_LEAVE ||
	       (s.registrars_needed > 0 &&
		s.registrars >= s.registrars_needed) ||
	       (s.guardians_needed > 0 && s.guardians >= s.guardians_needed);
}
