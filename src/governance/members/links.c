#include "governance/members/links.h"

#include "governance/authority/protection.h"
#include "governance/delegation/delegate.h"
#include "governance/members/key_limits.h"

bool links_are_separate(const struct governance *g)
{
	return protection_applies(g) &&
	       rule_applies(g, PROTOCOL_LISTED_INVITATIONS);
}

bool act_gives_access(const struct register_act *a)
{
	return a->kind == REGISTER_INVITE || a->kind == REGISTER_LINK;
}

uint32_t access_account(const struct register_act *a, uint32_t position)
{
	return a->kind == REGISTER_LINK ? a->accounts[position]
					: a->first_account + position;
}

struct register_act *access_act(const struct governance *g, uint32_t account)
{
	const struct member_profile *p = governance_profile(g, account);

	return register_act_of(g, p->link_act ? p->link_act : p->invited_by);
}

uint64_t governance_link_expiry_ms(const struct governance *g, uint32_t account)
{
	const struct member_profile *p = governance_profile(g, account);

	return p->link_until_ms > 0
		       ? p->link_until_ms
		       : register_act_of(g, p->invited_by)->expires_ms;
}

/* Every former key that no link replaced follows an acceptance. */
bool access_was_removed(const struct governance *g, uint32_t account)
{
	return account != NO_ACCOUNT && member_is_invitation(g, account) &&
	       accounts_former_count(&g->accounts, account) >
		       governance_profile(g, account)->link_count;
}

/* ---- The end of access ---- */

void link_void(struct governance *g, uint32_t account, uint32_t act)
{
	const uint64_t now_ms = g->advance.time_ms;

	if (governance_link_expiry_ms(g, account) <= now_ms)
		return;
	member_profile(g, account)->link_until_ms = now_ms;
	accounts_mark(&g->accounts, account);
	if (g->accounts.list[account].standing != MEMBER_INVITED)
		return;
	member_set_standing(g, account, MEMBER_INVITED, 0);
	member_tell(g, account, MEMBER_STEP_ACCESS_ENDED, act);
}

/* Nothing that the holder of the key arranged may lead back to the account. */
static void end_arrangements(struct governance *g, uint32_t account)
{
	const struct member_profile *p = governance_profile(g, account);

	wallet_revoke(g, account);
	while (p->last_pending > 0) {
		struct register_act *a = register_act_of(g, p->last_pending);

		a->failure = ERR_NOT_MEMBER;
		register_become(g, a, REGISTER_FAILED, g->advance.time_ms);
	}
	if (p->guardians.count + p->former_guardians.count > 0)
		guardians_clear(g, account);
	roles_end_delegations(g, account);
}

void access_remove(struct governance *g, uint32_t account, uint32_t act)
{
	struct member_profile *p = member_profile(g, account);
	const struct register_act *removal = register_act_of(g, p->removed_by);

	if (member_is_invitation(g, account)) {
		link_void(g, account, act);
		return;
	}
	/* A vote has overturned the admission itself. */
	if (removal && removal->kind == REGISTER_INVITE)
		return;
	end_arrangements(g, account);
	p->link_until_ms = g->advance.time_ms;
	member_set_standing(g, account, MEMBER_INVITED, 0);
	accounts_freeze_roll_time(&g->accounts, account);
	joins_remove(&g->roll, p->joined_ms);
	p->joined_ms = 0;
	member_tell(g, account, MEMBER_STEP_ACCESS_ENDED, act);
}

/* ---- New links ---- */

/* An invitation that expired before protection began never became a member. */
static enum err check_account(const struct governance *g, uint32_t account,
			      struct err_text *text)
{
	char label[NODE_LABEL_BYTES];

	if (account >= g->accounts.count)
		return err_set(text, ERR_UNKNOWN_ACCOUNT, "account %u",
			       account);
	if (g->accounts.list[account].standing != MEMBER_INVITED)
		return err_set(text, ERR_INVITATION_VOID,
			       "%s has joined, or is not listed; only a member "
			       "without access can get a new link",
			       account_label(label, g, account));
	if (governance_profile(g, account)->standing_ms <=
	    g->accounts.listed_after_ms)
		return err_set(text, ERR_INVITATION_VOID,
			       "the invitation of %s expired before member "
			       "protection began; invite the person again",
			       account_label(label, g, account));
	if (member_check_rekey(g, account, LINKS_MAX, NULL))
		return err_set(text, ERR_KEY_FIXED,
			       "%s has had %u keys; withdraw the invitation "
			       "and invite the person again",
			       account_label(label, g, account), LINKS_MAX);
	return ERR_OK;
}

/* Once the act is proposed, one acceptance must not make it fail for the other
 * accounts. */
enum err link_act_check(const struct governance *g,
			const struct register_act *a, struct err_text *text)
{
	enum err err = ERR_OK;

	if (!links_are_separate(g))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "a new link needs members.protection; withdraw "
			       "the invitation and invite the person again");
	for (uint32_t i = 0; !err && a->number == 0 && i < a->count; i++)
		err = check_account(g, a->accounts[i], text);
	return err;
}

void link_act_carry_out(struct governance *g, struct register_act *a)
{
	for (uint32_t i = 0; i < a->count; i++) {
		const uint32_t account = a->accounts[i];

		if (check_account(g, account, NULL))
			continue;

		struct member_profile *p = member_profile(g, account);

		p->link_until_ms = a->expires_ms;
		member_set_standing(g, account, MEMBER_INVITED, 0);
		accounts_freeze_roll_time(&g->accounts, account);
		p->link_act = a->number;
		p->link_count++;
		member_set_key(g, account, &a->keys[i]);
		member_tell(g, account, MEMBER_STEP_LINK, a->number);
	}
}
