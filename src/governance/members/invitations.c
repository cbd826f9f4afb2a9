/* Creation, acceptance and withdrawal of invitations, and the overturning of
 * the acts that issue their links. */
#include "base/span.h"
#include "governance/authority/roll.h"
#include "governance/internal.h"

/* ---- Inviting: SPEC members 4.1 ---- */

static enum err check_expiry(const struct governance *g,
			     const struct register_act *a, uint64_t time_ms,
			     struct err_text *text)
{
	uint64_t max =
		governance_param_global(&g->params, PARAM_INVITATION_EXPIRY_MS);
	char span[SPAN_BYTES];

	if (a->expires_ms <= time_ms)
		return err_set(
			text, ERR_BAD_DATES,
			"the expiry time of the invitations is in the past");
	if (a->number == 0 && a->expires_ms - time_ms > max)
		return err_set(text, ERR_BAD_DATES,
			       "an invitation can be valid for at most %s",
			       span_text(span, max));
	return ERR_OK;
}

static enum err check_invite(const struct governance *g,
			     const struct register_act *a, uint64_t time_ms,
			     struct err_text *text)
{
	enum err err = check_expiry(g, a, time_ms, text);

	if (!err)
		err = roles_check(g, a->author, "inviter", text);
	if (!err && a->kind == REGISTER_LINK)
		err = link_act_check(g, a, text);
	else if (!err && a->count > LIMIT_ACCOUNTS - g->accounts.count)
		return err_set(text, ERR_TOO_MANY_ACCOUNTS, "%u",
			       g->accounts.count);
	for (uint32_t i = 0; !err && i < a->count; i++)
		err = member_check_new_key(g, &a->keys[i], a->number > 0, text);
	return err;
}

static void invite(struct governance *g, struct register_act *a)
{
	a->first_account = g->accounts.count;
	for (uint32_t i = 0; i < a->count; i++) {
		uint32_t account = account_make(g, &a->keys[i],
						g->advance.height, NO_ACCOUNT);

		member_profile(g, account)->invited_by = a->number;
		member_profile(g, account)->invited_ms = a->created_ms;
		member_set_standing(g, account, MEMBER_INVITED, 0);
	}
	roll_note_invite(g);
}

/* ---- Overturning an invite or a new link: SPEC members 5.1, 5.3 ---- */

uint64_t invite_last_joined_ms(const struct governance *g,
			       const struct register_act *a)
{
	const bool has_accounts =
		a->kind == REGISTER_LINK || a->first_account != NO_ACCOUNT;
	uint64_t last_ms = 0;

	for (uint32_t i = 0; has_accounts && i < a->count; i++) {
		const uint32_t account = access_account(a, i);
		const uint64_t joined_ms =
			governance_profile(g, account)->joined_ms;

		if (joined_ms > last_ms && access_act(g, account) == a)
			last_ms = joined_ms;
	}
	return last_ms;
}

static const struct proposal *individual_appeal(const struct governance *g,
						const struct register_act *a)
{
	return governance_proposal(g, appeal_individual(g, a));
}

static uint64_t appealed_ms_of(const struct governance *g,
			       const struct proposal *appeal)
{
	return appeal ? appeal->submitted_ms : g->advance.time_ms;
}

/* The members had a whole appeal period to reject such an invite, so only the
 * person behind a link is still in doubt. An upgrade must not change the effect
 * of an appeal on which they have begun to vote. */
static bool concerns_access_only(const struct governance *g,
				 const struct register_act *a,
				 const struct proposal *appeal)
{
	if (a->kind == REGISTER_LINK)
		return true;
	if (appeal && proposal_was_opened(appeal) &&
	    governance_protocol(g, appeal->snapshot_height) <
		    PROTOCOL_LISTED_INVITATIONS)
		return false;
	return links_are_separate(g) &&
	       a->due_ms <=
		       roll_appeal_period_before(g, appealed_ms_of(g, appeal));
}

bool uninvite_reaches(const struct governance *g, const struct register_act *a,
		      uint32_t account, const struct proposal *appeal)
{
	return access_act(g, account) == a ||
	       !concerns_access_only(g, a, appeal);
}

/* Members who joined at or before this time are not affected by the appeal.
 * One late acceptance must not expose everybody whom the same act admitted. */
static uint64_t settled_until_ms(const struct governance *g,
				 const struct register_act *a)
{
	const uint64_t appealed_ms = appealed_ms_of(g, individual_appeal(g, a));
	const uint64_t last_ms = invite_last_joined_ms(g, a);
	const uint64_t end_ms = governance_appeal_end_ms(g, a);

	/* end_ms - last_ms is the appeal period of the last member to join,
	 * including halts. It is empty if that was before version 9. */
	if (!rule_applies(g, PROTOCOL_ELECTORATES) || end_ms <= last_ms ||
	    appealed_ms <= end_ms - last_ms)
		return 0;
	return appealed_ms - (end_ms - last_ms);
}

static bool is_affected(const struct governance *g,
			const struct register_act *a, uint32_t account,
			uint64_t settled_ms)
{
	return (member_is_invitation(g, account) || settled_ms == 0 ||
		governance_profile(g, account)->joined_ms > settled_ms) &&
	       uninvite_reaches(g, a, account, individual_appeal(g, a));
}

enum err uninvite_check(const struct governance *g,
			const struct register_act *a, struct err_text *text)
{
	const uint64_t settled_ms = settled_until_ms(g, a);
	uint32_t voters = 0;

	for (uint32_t i = 0; i < a->count; i++)
		voters += g->accounts.list[access_account(a, i)].eligible &&
			  is_affected(g, a, access_account(a, i), settled_ms);
	return removal_check_rest(g, voters, text);
}

/* An account that another act withdrew or removed is reassigned to this act, so
 * that undoing the other act does not restore it. */
void uninvite_account(struct governance *g, const struct register_act *a,
		      uint32_t account, const struct proposal *appeal)
{
	if (concerns_access_only(g, a, appeal)) {
		access_remove(g, account, a->number);
	} else if (member_is_invitation(g, account)) {
		member_set_standing(g, account, MEMBER_WITHDRAWN, a->number);
	} else if (g->accounts.list[account].standing == MEMBER_ACTIVE) {
		member_set_standing(g, account, MEMBER_EXCLUDED, a->number);
		member_tell(g, account, MEMBER_STEP_EXCLUDED, a->number);
	} else if (rule_applies(g, PROTOCOL_FULL_UNINVITE)) {
		member_set_standing(g, account, MEMBER_EXCLUDED, a->number);
	}
}

static void uninvite(struct governance *g, const struct register_act *a)
{
	const uint64_t settled_ms = settled_until_ms(g, a);

	for (uint32_t i = 0; i < a->count; i++)
		if (is_affected(g, a, access_account(a, i), settled_ms))
			uninvite_account(g, a, access_account(a, i),
					 individual_appeal(g, a));
}

const struct register_effect INVITE_EFFECT = {check_invite, invite, uninvite};
const struct register_effect LINK_EFFECT = {check_invite, link_act_carry_out,
					    uninvite};

/* ---- Accepting ---- */

static enum err check_open(const struct governance *g, uint32_t account,
			   struct err_text *text)
{
	enum member_state state = governance_member_state(g, account);

	if (state == MEMBER_INVITED)
		return ERR_OK;
	if (member_is_invitation(g, account))
		return err_set(text, ERR_INVITATION_VOID,
			       "the invitation is %s%s",
			       member_state_name(state),
			       state == MEMBER_EXPIRED && links_are_separate(g)
				       ? "; ask a registrar for a new link"
				       : "");
	return err_set(text, ERR_INVITATION_VOID,
		       "the key does not belong to an invitation");
}

enum err accept_check(const struct governance *g, uint32_t account,
		      const struct payload_accept *p, struct err_text *text)
{
	enum err err = check_open(g, account, text);

	if (!err)
		err = member_check_new_key(g, &p->key, false, text);
	if (!err && p->name.size > 0)
		err = naming_check_free(g, account, p->name, text);
	return err;
}

/* Registrars could otherwise let the appeal period pass before their accounts
 * join and raise an alert. */
static void restart_appeal_period(struct governance *g, struct register_act *a)
{
	uint64_t end_ms = later(
		g->advance.time_ms,
		governance_param_global(&g->params, PARAM_REGISTER_APPEAL_MS));

	if (!rule_applies(g, PROTOCOL_ELECTORATES) ||
	    end_ms <= governance_appeal_end_ms(g, a))
		return;
	a->appeal_until_ms = end_ms;
	pending_register(g, a->number);
}

void accept_apply(struct governance *g, uint32_t account,
		  const struct payload_accept *p)
{
	struct member_profile *profile = member_profile(g, account);

	profile->joined_ms = g->advance.time_ms;
	joins_add(&g->roll, profile->joined_ms);
	restart_appeal_period(g, access_act(g, account));
	member_set_key(g, account, &p->key);
	member_set_standing(g, account, MEMBER_ACTIVE, 0);
	member_tell(g, account, MEMBER_STEP_JOINED,
		    access_act(g, account)->number);
	if (p->name.size > 0)
		naming_apply(g, account, p->name);
	watch_joined(g, account);
}

/* ---- Withdrawing: SPEC members 4.2 ---- */

static bool find_invited(const struct governance *g, uint32_t *account,
			 const struct public_key *key)
{
	return accounts_find(&g->accounts, account, key) &&
	       g->accounts.list[*account].standing == MEMBER_INVITED;
}

/* Once the withdrawal is proposed, accepting one of its invitations must not
 * make it fail for the others. */
static enum err check_withdraw(const struct governance *g,
			       const struct register_act *a, uint64_t time_ms,
			       struct err_text *text)
{
	uint32_t account;

	(void)time_ms;
	for (uint32_t i = 0; a->number == 0 && i < a->count; i++)
		if (!find_invited(g, &account, &a->keys[i]))
			return err_set(text, ERR_INVITATION_VOID,
				       "key %u of %u is not an invitation, or "
				       "was already accepted or withdrawn",
				       i + 1, a->count);
	return ERR_OK;
}

static void withdraw(struct governance *g, struct register_act *a)
{
	uint32_t account;

	for (uint32_t i = 0; i < a->count; i++)
		if (find_invited(g, &account, &a->keys[i]))
			member_set_standing(g, account, MEMBER_WITHDRAWN,
					    a->number);
}

static void reinstate(struct governance *g, const struct register_act *a)
{
	uint32_t account;

	for (uint32_t i = 0; i < a->count; i++)
		if (accounts_find(&g->accounts, &account, &a->keys[i]) &&
		    governance_profile(g, account)->removed_by == a->number) {
			member_set_standing(g, account, MEMBER_INVITED, 0);
			roles_review(g, access_act(g, account)->author);
		}
}

const struct register_effect WITHDRAW_EFFECT = {check_withdraw, withdraw,
						reinstate};
