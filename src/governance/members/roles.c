/* The end of a former member's roles. SPEC members 4.8.
 *
 * The queue of accounts to review is derived data. A review changes nothing
 * when it is repeated, so a node that loads the state queues every former
 * member. */
#include "governance/authority/eligibility.h"
#include "governance/authority/protection.h"
#include "governance/delegation/delegate.h"

bool governance_is_former_member(const struct governance *g, uint32_t account)
{
	const uint8_t standing = g->accounts.list[account].standing;

	return standing == MEMBER_EXCLUDED || standing == MEMBER_LEFT;
}

bool member_key_was_disputed(const struct governance *g, uint32_t account,
			     uint64_t since_ms)
{
	for (const struct register_act *a = register_act_of(
		     g, governance_profile(g, account)->last_replacement);
	     a; a = register_act_of(g, a->previous_replacement))
		if (a->holds_seat ||
		    (a->state == REGISTER_OVERTURNED && a->due_ms >= since_ms))
			return true;
	return false;
}

bool roles_are_suspended(const struct governance *g, uint32_t account,
			 bool is_open_role)
{
	return !(is_open_role && protection_applies(g) &&
		 rule_applies(g, PROTOCOL_RECOVERED_ROLES)) &&
	       member_key_was_disputed(g, account, UINT64_MAX);
}

static const struct register_act *removal_of(const struct governance *g,
					     uint32_t account)
{
	return register_act_of(g, governance_profile(g, account)->removed_by);
}

uint64_t member_departure_ms(const struct governance *g, uint32_t account)
{
	if (account == NO_ACCOUNT || !governance_is_former_member(g, account))
		return UINT64_MAX;

	const struct register_act *a = removal_of(g, account);

	/* An overturned invitation is itself the result of an appeal.
	 * Registrars must not be able to end roles by replacing a key and
	 * resigning with it. */
	if (a->kind == REGISTER_INVITE ||
	    (a->kind == REGISTER_LEAVE &&
	     !member_key_was_disputed(g, account, a->due_ms)))
		return a->due_ms;
	/* The holder of a replaced key had no chance to object. */
	if (a->is_departure &&
	    !member_key_was_disputed(g, account, a->created_ms))
		return a->due_ms;
	return governance_open_appeal(g, a) > 0
		       ? UINT64_MAX
		       : governance_appeal_end_ms(g, a);
}

bool member_has_departed(const struct governance *g, uint32_t account)
{
	const uint64_t time_ms = member_departure_ms(g, account);

	return time_ms != UINT64_MAX && time_ms <= g->advance.time_ms &&
	       rule_applies(g, PROTOCOL_ROLES_END);
}

enum err roles_check(const struct governance *g, uint32_t account,
		     const char *role, struct err_text *text)
{
	if (member_has_departed(g, account))
		return err_set(text, ERR_NOT_MEMBER,
			       "the role of %s ended with the membership",
			       role);
	return ERR_OK;
}

void roles_review(struct governance *g, uint32_t account)
{
	if (governance_is_former_member(g, account))
		deadlines_set(&g->roll.reviews, account + 1, 1);
}

/* The times in the queue depend on when the node started, so they are ignored.
 */
bool roles_may_change_by(const struct governance *g, uint64_t until_ms)
{
	struct governance_delegation delegations[LIMIT_DELEGATIONS];

	for (uint32_t i = 0; i < g->roll.reviews.count; i++) {
		const uint32_t account = g->roll.reviews.heap[i].number - 1;
		const struct member_profile *p = governance_profile(g, account);
		const uint64_t time_ms = member_departure_ms(g, account);

		if (time_ms == UINT64_MAX || time_ms > until_ms)
			continue;
		if (!member_has_departed(g, account) ||
		    (eligibility_has_list(g) && p->standing_ms > 0 &&
		     !p->is_delisted) ||
		    governance_delegations(g, delegations, account) > 0)
			return true;
	}
	return false;
}

/* Earlier departures are recorded in the first block that has list votes. */
void roles_begin_block(struct governance *g)
{
	if (g->roll.delists || !eligibility_has_list(g))
		return;
	g->roll.delists = true;
	for (uint32_t i = 0; g->roll.count > 0 && i < g->accounts.count; i++)
		roles_review(g, i);
}

/* The time of a departure depends on appeals, so snapshots cannot derive it. */
static void delist(struct governance *g, uint32_t account)
{
	const struct governance_account *x = &g->accounts.list[account];

	if (!g->roll.delists || x->profile->standing_ms == 0 ||
	    x->profile->is_delisted)
		return;
	accounts_set(&g->accounts, account, g->advance.height + 1,
		     x->power.tokens, x->power.reputation);
	x->profile->is_delisted = true;
}

/* Votes that others delegate to the account then no longer pass through it. */
void roles_end_delegations(struct governance *g, uint32_t account)
{
	const struct governance_context ctx = {.account = account,
					       .height = g->advance.height,
					       .time_ms = g->advance.time_ms};
	const struct payload_undelegate all = {.count = 0};

	if (undelegate_check(g, &ctx, &all, NULL) == ERR_OK)
		undelegate_apply(g, &ctx, &all);
}

/* The author knows the keys, and could use them to join again. */
static void withdraw_invitations(struct governance *g,
				 const struct register_act *a)
{
	const uint32_t removal = governance_profile(g, a->author)->removed_by;
	const bool has_accounts =
		a->kind == REGISTER_LINK || a->first_account != NO_ACCOUNT;

	for (uint32_t i = 0; has_accounts && i < a->count; i++) {
		const uint32_t account = access_account(a, i);

		if (governance_member_state(g, account) != MEMBER_INVITED ||
		    access_act(g, account) != a)
			continue;
		if (links_are_separate(g)) {
			link_void(g, account, removal);
			continue;
		}
		member_set_standing(g, account, MEMBER_WITHDRAWN, removal);
		member_tell(g, account, MEMBER_STEP_WITHDRAWN, removal);
	}
}

static void review(struct governance *g, uint32_t account)
{
	const uint64_t time_ms = member_departure_ms(g, account);

	deadlines_clear(&g->roll.reviews, account + 1);
	if (member_has_departed(g, account)) {
		delist(g, account);
		roles_end_delegations(g, account);
		g->roll.withdrawing =
			governance_profile(g, account)->last_invite;
	} else if (time_ms != UINT64_MAX) {
		/* Before version 9 the end of the appeal period was not stored,
		 * so any block can move it. */
		const bool is_fixed =
			removal_of(g, account)->appeal_until_ms > 0;

		deadlines_set(&g->roll.reviews, account + 1,
			      is_fixed ? time_ms : g->advance.time_ms + 1);
	}
}

static bool find_due(const struct governance *g, struct deadline *due)
{
	return deadlines_first(&g->roll.reviews, due) &&
	       due->time_ms <= g->advance.time_ms &&
	       rule_applies(g, PROTOCOL_ROLES_END);
}

bool roles_end_some(struct governance *g, uint32_t budget)
{
	struct deadline due = {0};

	for (; g->roll.withdrawing > 0 || find_due(g, &due); budget--) {
		const struct register_act *a =
			register_act_of(g, g->roll.withdrawing);

		if (budget == 0)
			return false;
		if (a) {
			withdraw_invitations(g, a);
			g->roll.withdrawing = a->previous_invite;
			budget -= a->count < budget ? a->count : budget - 1;
		} else if (due.time_ms < g->advance.time_ms) {
			/* Loading can change the times in the queue, so due
			 * reviews must run in the order of their accounts. */
			deadlines_set(&g->roll.reviews, due.number,
				      g->advance.time_ms);
		} else {
			review(g, due.number - 1);
		}
	}
	return true;
}
