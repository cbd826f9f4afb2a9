/* Handlers for the registrars and the acts of the membership register. */
#include "admin/json/action_json.h"
#include "admin/methods/values.h"
#include "admin/server/rows.h"
#include "governance/members/general_appeal.h"

#include <string.h>

/* Minimum number of acts that a page scans before its time limit applies. */
#define LOOK_MIN 32u

enum err rpc_REGISTRARS_GET_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct registrars *r = governance_registrars(g);
	json_t *o = json_object();

	json_put(o, "members",
		 keys_value((struct key_list){r->members, r->count}));
	put_name(o, "members", g);
	json_put(o, "threshold", json_count(r->threshold));
	json_put(o, "acts", json_count(governance_register_count(g)));
	json_put(o, "one_member_one_vote",
		 json_boolean(governance_counts_heads(g)));
	call->result = o;
	return ERR_OK;
}

/* --- An act --- */

static uint32_t latest_appeal(const struct register_act *a)
{
	return a->appeal > a->own_appeal ? a->appeal : a->own_appeal;
}

void put_act_status(json_t *o, const struct register_act *a)
{
	json_put(o, "act", json_count(a->number));
	json_put(o, "kind", json_word(register_kind_name(a->kind)));
	json_put(o, "state", json_word(register_state_name(a->state)));
	json_put(o, "pending", json_boolean(register_act_is_pending(a)));
}

void put_act_terms(json_t *o, const struct register_act *a)
{
	const bool replaces = a->kind == REGISTER_REPLACE;

	json_put(o, "count", json_count(a->count));
	json_put(o, "expires_ms", json_time(a->expires_ms));
	json_put(o, "old_key", replaces ? json_key(&a->old_key) : json_null());
	json_put(o, "new_key", replaces ? json_key(&a->new_key) : json_null());
	json_put(o, "ground", json_text(a->ground, strlen(a->ground)));
	json_put_flag(o, "own", a->is_own);
	json_put_flag(o, "contested", a->is_contested);
	json_put_flag(o, "wallet", a->by_wallet);
	json_put_flag(o, "holds_seat", a->holds_seat);
	json_put_flag(o, "departure", a->is_departure);
}

void put_act_timing(json_t *o, const struct register_act *a)
{
	json_put(o, "nonce", json_u64(a->nonce));
	json_put(o, "created_ms", json_u64(a->created_ms));
	json_put(o, "due_ms", json_u64(a->due_ms));
	if (a->state == REGISTER_DONE && a->appeal_until_ms > 0)
		json_put(o, "appeal_until_ms", json_u64(a->appeal_until_ms));
}

void put_act_outcome(json_t *o, const struct register_act *a)
{
	json_put(o, "failure",
		 a->failure ? json_string(error_name(a->failure))
			    : json_null());
	json_put(o, "appeal", json_ordinal(latest_appeal(a)));
}

static json_t *support_value(uint32_t approved, uint32_t needed)
{
	json_t *o = json_object();

	json_put(o, "approved", json_count(approved));
	json_put(o, "needed", json_count(needed));
	return o;
}

static void put_appeal(json_t *o, const struct governance *g,
		       const struct register_act *a)
{
	const struct proposal *p = governance_proposal(g, latest_appeal(a));
	const uint32_t general = general_appeal_against(g, a);

	json_put(o, "appeal_state",
		 p ? json_word(proposal_state_name(p->state)) : json_null());
	json_put(o, "may_appeal",
		 json_boolean(governance_may_appeal(g, a, false)));
	json_put(o, "member_may_appeal",
		 json_boolean(a->member != NO_ACCOUNT &&
			      governance_may_appeal(g, a, true)));
	if (general > 0)
		json_put(o, "general_appeal", json_count(general));
}

json_t *register_act_value(const struct governance *g,
			   const struct register_act *a)
{
	const struct register_support s = governance_register_support(g, a);
	json_t *o = json_object();

	put_act_status(o, a);
	put_account(o, "account", g, a->member);
	put_act_terms(o, a);
	put_account(o, "author", g, a->author);
	put_act_timing(o, a);
	put_accounts(o, "approvals", g, a->approvals, a->approval_count);
	json_put(o, "registrars",
		 support_value(s.registrars, s.registrars_needed));
	json_put(o, "guardians",
		 support_value(s.guardians, s.guardians_needed));
	put_act_outcome(o, a);
	put_appeal(o, g, a);
	return o;
}

static json_t *invitation_value(const struct governance *g,
				const struct register_act *a, uint32_t place)
{
	json_t *o = json_object();
	uint32_t account;

	if (!a->keys)
		account = a->first_account + place;
	else if (!governance_find_account(g, &account, &a->keys[place]))
		account = NO_ACCOUNT;
	json_put(o, "invitation",
		 a->keys ? json_key(&a->keys[place])
			 : invitation_key_value(g, account));
	put_account(o, "account", g, account);
	json_put(o, "state",
		 account == NO_ACCOUNT
			 ? json_null()
			 : json_word(member_state_name(
				   governance_member_state(g, account))));
	return o;
}

enum err rpc_REGISTER_ACT_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	uint64_t number = call_number(call, "act", 0);
	const struct register_act *a =
		number <= UINT32_MAX
			? governance_register_act(g, (uint32_t)number)
			: NULL;
	uint32_t count;
	json_t *list;

	if (!a)
		return err_set(&call->text, ERR_UNKNOWN_ACT,
			       "act %llu of the membership register",
			       (unsigned long long)number);
	/* An invite act that ended without being executed no longer stores its
	 * keys. */
	count = a->keys || a->first_account != NO_ACCOUNT ? a->count : 0;
	rows_begin();
	list = json_array();
	for (uint32_t i = 0; i < count; i++)
		json_push(list, invitation_value(g, a, i));
	rows_end();
	call->result = register_act_value(g, a);
	json_put(call->result, "invitations", list);
	return ERR_OK;
}

/* --- Lists --- */

struct filter {
	const struct governance *g;
	uint32_t member, approver;
	bool by_member, by_approver, is_pending;
};

static enum err take_filter(struct rpc_call *call, struct filter *f)
{
	enum err e = call_account(call, "account", &f->member, &f->by_member);

	if (!e)
		e = call_account(call, "approver", &f->approver,
				 &f->by_approver);
	f->is_pending =
		f->by_approver || json_get_flag(call->params, "pending");
	return e;
}

/* Acts about a single member form a linked list. Acts about several members are
 * not in that list; the member's profile refers to them directly. */
static uint32_t member_act_before(const struct filter *f,
				  const struct register_act *a)
{
	const struct member_profile *p = governance_profile(f->g, f->member);
	const uint32_t chained = !a			  ? p->last_act
				 : a->member == f->member ? a->previous
							  : 0;
	const uint32_t below = a ? a->number : UINT32_MAX;

	if (chained)
		return chained;
	if (p->removed_by > p->link_act && p->removed_by < below)
		return p->removed_by;
	if (p->link_act && p->link_act < below)
		return p->link_act;
	return p->invited_by < below ? p->invited_by : 0;
}

/* Return the number of the act to scan after `a`, or of the first act if `a` is
 * NULL. Returns 0 at the end. */
static uint32_t act_before(const struct filter *f, const struct register_act *a)
{
	if (f->by_member)
		return member_act_before(f, a);
	if (!a)
		return f->is_pending ? governance_register_pending(f->g)
				     : governance_register_count(f->g);
	/* The cursor's act may have ended and left the list of pending acts. */
	return f->is_pending && register_act_is_pending(a) ? a->older
							   : a->number - 1;
}

static bool fits(const struct filter *f, const struct register_act *a)
{
	return (!f->is_pending || register_act_is_pending(a)) &&
	       (!f->by_approver ||
		governance_may_approve(f->g, a, f->approver));
}

/* The cursor is the number of the last act that was scanned. */
enum err rpc_REGISTER_ACTS_handler(struct rpc_call *call)
{
	struct filter f = {.g = call_governance(call)};
	const struct register_act *a;
	uint32_t limit, next, looked = 0;
	uint64_t last;
	json_t *list;
	enum err e = call_page(call, &limit, &last);

	if (!e)
		e = take_filter(call, &f);
	if (!e && last > governance_register_count(f.g))
		e = err_set(&call->text, ERR_RPC_PARAMS,
			    "invalid \"cursor\"; use the value from the "
			    "previous page");
	if (e)
		return e;
	a = governance_register_act(f.g, (uint32_t)last);
	rows_begin();
	list = json_array();
	while ((next = act_before(&f, a)) && json_array_size(list) < limit &&
	       (looked++ < LOOK_MIN || !call_is_late(call))) {
		last = next;
		a = governance_register_act(f.g, next);
		if (fits(&f, a))
			json_push(list, register_act_value(f.g, a));
	}
	rows_end();
	call->result = json_object();
	json_put(call->result, "acts", list);
	json_put(call->result, "cursor", next ? json_u64(last) : json_null());
	return ERR_OK;
}
