/* Loading of the membership register's records, with consistency checks against
 * accounts and proposals. */
#include "governance/internal.h"
#include "governance/members/records.h"

static bool is_appeal_against(const struct governance *g, uint32_t proposal,
			      uint32_t act)
{
	const struct entry *e = entry_of(g, proposal);

	return proposal == 0 || (e && e->p.appeals == act);
}

static bool made_its_accounts(const struct governance *g,
			      const struct register_act *a)
{
	for (uint32_t i = 0; a->first_account != NO_ACCOUNT && i < a->count;
	     i++) {
		uint32_t account = a->first_account + i;

		if (account >= g->accounts.count ||
		    governance_profile(g, account)->invited_by != a->number)
			return false;
	}
	return true;
}

static bool guardians_fit(const struct governance *g,
			  const struct guardian_set *set, uint32_t member)
{
	for (uint32_t i = 0; i < set->count; i++)
		if (set->accounts[i] >= g->accounts.count ||
		    set->accounts[i] == member)
			return false;
	return true;
}

/* Each key is introduced once, and after the key that it replaces. Walks along
 * an account's replacements rely on this to end. */
static bool replacement_fits(const struct governance *g,
			     const struct register_act *a)
{
	const struct public_key *key = &a->old_key;
	const struct register_act *before;

	if (a->state != REGISTER_DONE)
		return true;
	while (!public_key_equal(key, &a->new_key) &&
	       (before = replacement_to(g, a->member, key)))
		key = &before->old_key;
	return !public_key_equal(key, &a->new_key) &&
	       !replacement_to(g, a->member, &a->new_key);
}

static bool act_fits(const struct governance *g, const struct register_act *a)
{
	uint32_t holder;

	for (uint32_t i = 0; i < a->approval_count; i++)
		if (a->approvals[i] >= g->accounts.count)
			return false;
	for (uint32_t i = 0; a->accounts && i < a->count; i++)
		if (a->accounts[i] >= g->accounts.count)
			return false;
	if (a->member != NO_ACCOUNT && a->member >= g->accounts.count)
		return false;
	if (a->kind == REGISTER_REPLACE &&
	    (!accounts_find(&g->accounts, &holder, &a->old_key) ||
	     holder != a->member || !replacement_fits(g, a)))
		return false;
	return guardians_fit(g, &a->guardians, a->member) &&
	       made_its_accounts(g, a) &&
	       is_appeal_against(g, a->appeal, a->number) &&
	       is_appeal_against(g, a->own_appeal, a->number);
}

bool register_load_act(struct governance *g, struct bytes value)
{
	struct register_act a;

	if (register_act_record_read(&a, value))
		return false;
	a.number = g->roll.count + 1;
	if (!act_fits(g, &a)) {
		register_act_fini(&a);
		return false;
	}
	register_arm(g, register_add(g, &a));
	for (uint32_t i = 0; a.first_account != NO_ACCOUNT && i < a.count;
	     i++) {
		struct member_profile *p =
			member_profile(g, a.first_account + i);

		p->invited_ms = a.created_ms;
		if (p->joined_ms > 0)
			joins_add(&g->roll, p->joined_ms);
	}
	return true;
}

bool register_load_registrars(struct governance *g, struct bytes value)
{
	struct registrars *all = &g->settings.registrars;
	struct reader r;
	uint32_t account;

	g->roll.begun = true;
	joins_sort(&g->roll); /* This record follows all acts. */
	register_list_old_undone(g);
	reader_init(&r, value.data, value.size);
	if (!registrars_read(&r, all) || !reader_done(&r))
		return false;
	for (uint32_t i = 0; i < all->count; i++)
		if (!office_key_is_vacancy(&all->members[i]) &&
		    !accounts_find(&g->accounts, &account, &all->members[i]))
			return false;
	return true;
}

static bool profile_fits(const struct governance *g, uint32_t account)
{
	const struct member_profile *p = governance_profile(g, account);
	const struct register_act *in = register_act_of(g, p->invited_by);
	bool is_out = g->accounts.list[account].standing > MEMBER_INVITED;

	if (!guardians_fit(g, &p->guardians, account) ||
	    !guardians_fit(g, &p->former_guardians, account))
		return false;
	if (p->invited_by > 0 && (!in || account < in->first_account ||
				  account - in->first_account >= in->count))
		return false;
	if (p->link_act > 0 &&
	    (!in || p->link_act > g->roll.count ||
	     register_act_of(g, p->link_act)->kind != REGISTER_LINK))
		return false;
	return member_is_invitation(g, account) == (in && p->joined_ms == 0) &&
	       is_out == (p->removed_by > 0) &&
	       p->removed_by <= g->roll.count &&
	       p->quota_epoch <= g->accounts.epoch;
}

/* Only an old genesis gives one name to several. */
static bool name_fits(const struct accounts *a, uint32_t account)
{
	uint32_t namesake = directory_next(&a->names, account);

	return namesake == NO_ACCOUNT ||
	       (!a->list[account].named && !a->list[namesake].named);
}

/* An invite can have several appeals, and records only the latest. */
static bool appeal_fits(const struct governance *g, const struct proposal *p)
{
	const struct register_act *a = register_act_of(g, p->appeals);

	if (p->appeals == APPEAL_GENERAL)
		return general_appeal_fits(g, p);
	if (p->appeals == APPEAL_RESULT)
		return result_appeal_fits(g, p);
	return p->appeals == 0 ||
	       (a && (a->appeal == p->number || a->own_appeal == p->number ||
		      (act_gives_access(a) && a->appeal > p->number)));
}

bool register_is_whole(const struct governance *g)
{
	if (g->accounts.names.count > g->accounts.count)
		return false;
	for (uint32_t i = 0; i < g->accounts.count; i++)
		if (!profile_fits(g, i) || !name_fits(&g->accounts, i))
			return false;
	for (uint32_t i = 0; i < g->entry_count; i++)
		if (!appeal_fits(g, &g->entries[i].p))
			return false;
	return g->roll.begun || g->roll.count == 0;
}
