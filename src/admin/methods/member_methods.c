/* Handlers for member.list and member.get. */
#include "admin/methods/values.h"
#include "admin/schema/unknown_name.h"
#include "admin/server/rows.h"
#include "base/fold.h"
#include "governance/authority/roll.h"
#include "governance/bridge/mainchain.h"
#include "governance/members/departure.h"
#include "governance/members/register.h"
#include "governance/query/old_key.h"
#include "governance/query/voter_power.h"
#include "ledger/ledger.h"

#include <string.h>

/* Reading the clock costs more than skipping an account. */
#define CLOCK_EVERY 64u

static const struct register_act *invitation_act(const struct governance *g,
						 uint32_t account)
{
	return governance_register_act(
		g, governance_profile(g, account)->invited_by);
}

json_t *invitation_key_value(const struct governance *g, uint32_t account)
{
	return invitation_act(g, account)
		       ? json_key(governance_key_at(g, account, 0))
		       : json_null();
}

static json_t *member_value(const struct governance *g, uint32_t account)
{
	const struct member_profile *profile = governance_profile(g, account);
	const struct register_act *act = invitation_act(g, account);
	json_t *o = json_object();

	put_account(o, "account", g, account);
	json_put(o, "index", json_count(account));
	json_put(o, "state",
		 json_word(member_state_name(
			 governance_member_state(g, account))));
	json_put(o, "eligible",
		 json_boolean(governance_holding(g, account).is_eligible));
	json_put(o, "invitation", invitation_key_value(g, account));
	put_account(o, "invited_by", g, act ? act->author : NO_ACCOUNT);
	json_put(o, "invited_act", json_ordinal(profile->invited_by));
	json_put(o, "expires_ms",
		 json_time(act && !profile->joined_ms ? act->expires_ms : 0));
	json_put(o, "joined_ms", json_time(profile->joined_ms));
	json_put(o, "removed_act", json_ordinal(profile->removed_by));
	return o;
}

void put_member_link(json_t *o, const struct member_profile *p)
{
	if (p->link_act > 0)
		json_put(o, "link_act", json_count(p->link_act));
	if (p->link_until_ms > 0 && p->joined_ms == 0)
		json_put(o, "link_expires_ms", json_u64(p->link_until_ms));
}

static json_t *member_row(const struct governance *g, uint32_t account)
{
	json_t *o = member_value(g, account);

	put_member_link(o, governance_profile(g, account));
	return o;
}

/* --- All --- */

struct filter {
	uint32_t states; /* bit mask of enum member_state */
	const struct proposal *not_voted;
	uint32_t inviter, guardian;
	bool by_inviter, by_guardian;
	char prefix[NAME_FOLDED_BYTES], part[NAME_FOLDED_BYTES];
};

static struct bytes text_bytes(const char *text)
{
	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

static enum err take_states(struct rpc_call *call, uint32_t *states)
{
	const char *name = call_text(call, "state");

	*states = ~(1u << MEMBER_OUTSIDE);
	if (!name)
		return ERR_OK;
	for (uint32_t s = 0; member_state_name(s); s++) {
		*states = 1u << s;
		if (strcmp(member_state_name(s), name) == 0)
			return ERR_OK;
	}
	return unknown_name_error(&call->text, ERR_RPC_PARAMS, "state", name,
				  member_state_name);
}

static bool search_form(char out[NAME_FOLDED_BYTES], const char *name)
{
	if (!name_fold(out, text_bytes(name)))
		return false;
	fold_accents(out);
	return true;
}

static enum err take_folded(struct rpc_call *call, const char *name,
			    char out[NAME_FOLDED_BYTES])
{
	const char *given = call_text(call, name);

	if (!given || search_form(out, given))
		return ERR_OK;
	return err_set(&call->text, ERR_RPC_PARAMS,
		       "\"%s\" is not a valid part of a member name", name);
}

/* The state does not retain eligibility after voting has ended. */
static enum err take_vote(struct rpc_call *call, const struct proposal **out)
{
	uint64_t number = call_number(call, "not_voted", 0);

	if (!json_object_get(call->params, "not_voted"))
		return ERR_OK;
	if (number <= UINT32_MAX)
		*out = governance_proposal(call_governance(call),
					   (uint32_t)number);
	if (!*out)
		return call_unknown_proposal(call, number);
	if ((*out)->state != STATE_VOTING)
		return err_set(&call->text, ERR_NOT_VOTING,
			       "members who have not voted can be listed only "
			       "while voting is open");
	return ERR_OK;
}

static enum err take_filter(struct rpc_call *call, struct filter *f)
{
	enum err e = take_states(call, &f->states);

	if (!e)
		e = take_folded(call, "prefix", f->prefix);
	if (!e)
		e = take_folded(call, "search", f->part);
	if (!e)
		e = take_vote(call, &f->not_voted);
	if (!e)
		e = call_account(call, "invited_by", &f->inviter,
				 &f->by_inviter);
	if (!e)
		e = call_account(call, "guarded_by", &f->guardian,
				 &f->by_guardian);
	return e;
}

static bool is_among(uint32_t account, const uint32_t *list, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		if (list[i] == account)
			return true;
	}
	return false;
}

static bool fits_name(const struct filter *f, const char *name)
{
	char folded[NAME_FOLDED_BYTES];

	if (!f->prefix[0] && !f->part[0])
		return true;
	return search_form(folded, name) &&
	       strncmp(folded, f->prefix, strlen(f->prefix)) == 0 &&
	       strstr(folded, f->part);
}

static bool fits(const struct filter *f, const struct governance *g,
		 uint32_t account)
{
	const struct member_profile *profile = governance_profile(g, account);
	const struct register_act *act = invitation_act(g, account);

	if (!(f->states >> governance_member_state(g, account) & 1))
		return false;
	if (f->not_voted &&
	    (!governance_can_still_vote(g, f->not_voted, account) ||
	     departure_is_reported(g, account) ||
	     governance_is_represented(g, f->not_voted, account)))
		return false;
	if (f->by_inviter && (!act || !is_among(f->inviter, act->approvals,
						act->approval_count)))
		return false;
	if (f->by_guardian &&
	    !is_among(f->guardian, profile->guardians.accounts,
		      profile->guardians.count))
		return false;
	return fits_name(f, governance_name(g, account));
}

/* The cursor is the next account's index, which never changes. */
enum err rpc_MEMBER_LIST_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const uint32_t count = governance_account_count(g);
	struct filter f = {.not_voted = NULL};
	uint32_t limit;
	uint64_t at;
	json_t *list;
	enum err e = call_page(call, &limit, &at);

	if (!e)
		e = take_filter(call, &f);
	if (e)
		return e;
	rows_begin();
	list = json_array();
	while (at < count && json_array_size(list) < limit) {
		if (fits(&f, g, (uint32_t)at))
			json_push(list, member_row(g, (uint32_t)at));
		if (++at % CLOCK_EVERY == 0 && call_is_late(call))
			break;
	}
	rows_end();
	call->result = json_object();
	json_put(call->result, "members", list);
	json_put(call->result, "cursor",
		 at < count ? json_u64(at) : json_null());
	return ERR_OK;
}

/* --- One --- */

static enum err take_linked(struct rpc_call *call, uint32_t *account,
			    const char *text)
{
	struct evm_address address;

	if (!evm_address_parse(&address, text))
		return err_set(
			&call->text, ERR_RPC_PARAMS,
			"\"address\" must be 0x and 40 hex digits, either with "
			"a valid checksum or all in one case");
	*account = governance_linked_account(call_governance(call), &address);
	if (*account == NO_ACCOUNT)
		return err_set(&call->text, ERR_UNKNOWN_ACCOUNT,
			       "no account has linked the address %s", text);
	return ERR_OK;
}

static enum err take_pending(struct rpc_call *call, uint32_t *account)
{
	struct public_key key;

	call_key(call, "pending_key", &key);
	if (governance_find_pending_key(call_governance(call), account, &key))
		return ERR_OK;
	return err_set(&call->text, ERR_UNKNOWN_ACCOUNT,
		       "no approved replacement with this key is pending");
}

static enum err take_member(struct rpc_call *call, uint32_t *account)
{
	const char *name = call_text(call, "name");
	const char *address = call_text(call, "address");
	const bool by_pending = json_object_get(call->params, "pending_key");
	bool by_key;
	enum err e = call_account(call, "account", account, &by_key);

	if (by_key + by_pending + (name != NULL) + (address != NULL) != 1)
		return err_set(
			&call->text, ERR_RPC_PARAMS,
			"give either \"account\" or \"name\" or \"address\"");
	if (by_pending)
		return take_pending(call, account);
	if (address)
		return take_linked(call, account, address);
	if (!name)
		return e;
	e = governance_find_name(call_governance(call), account,
				 text_bytes(name));
	if (e == ERR_UNKNOWN_ACCOUNT && strlen(name) <= LIMIT_NAME_BYTES)
		return err_set(&call->text, e, "no member is named \"%s\"",
			       name);
	return e;
}

static bool asks_by_former_key(const struct rpc_call *call, uint32_t account)
{
	struct public_key key;

	return json_get_key(json_object_get(call->params, "account"), &key) &&
	       !public_key_equal(
		       &key, &governance_account(call_governance(call), account)
				      ->key);
}

static json_t *guardians_value(const struct governance *g,
			       const struct guardian_set *set)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < set->count; i++) {
		json_t *row = json_object();

		put_account(row, "account", g, set->accounts[i]);
		json_push(list, row);
	}
	return list;
}

static json_t *pending_value(const struct governance *g,
			     const struct member_profile *profile)
{
	const struct register_act *a =
		governance_register_act(g, profile->last_pending);
	json_t *list = json_array();

	for (; a; a = governance_register_act(g, a->previous_pending))
		json_push(list, register_act_value(g, a));
	return list;
}

static bool has_probation(const struct rpc_call *call)
{
	return governance_protocol(
		       call_governance(call),
		       ledger_last_block(call_ledger(call))->height) >=
	       PROTOCOL_ELECTORATES;
}

static bool is_on_probation(const struct rpc_call *call, uint32_t account)
{
	const struct governance *g = call_governance(call);

	return has_probation(call) &&
	       governance_member_state(g, account) == MEMBER_ACTIVE &&
	       member_is_new(g, account);
}

static void put_key_wait(json_t *o, const struct rpc_call *call,
			 uint32_t account)
{
	const struct governance *g = call_governance(call);
	const struct ledger_block *last = ledger_last_block(call_ledger(call));
	const struct register_act *a = latest_recovery(g, account);
	const uint64_t end_ms = a ? roll_entry_ms(g, a->due_ms) : 0;

	if (end_ms > last->time_ms && has_probation(call))
		json_put(o, "key_wait_end_ms", json_u64(end_ms));
}

enum err rpc_MEMBER_GET_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct member_profile *profile;
	uint32_t account;
	json_t *o;
	enum err e = take_member(call, &account);

	if (e)
		return e;
	profile = governance_profile(g, account);
	o = member_value(g, account);
	json_put(o, "former_key",
		 json_boolean(asks_by_former_key(call, account)));
	json_put(o, "registrar",
		 json_boolean(governance_is_registrar(g, account)));
	json_put(o, "guardians", guardians_value(g, &profile->guardians));
	json_put(o, "guardians_threshold",
		 json_count(profile->guardians.threshold));
	if (profile->former_guardians_until_ms > 0)
		json_put(o, "guardians_from_ms",
			 json_u64(profile->former_guardians_until_ms));
	json_put(o, "acts", pending_value(g, profile));
	put_ended_roles(call, o, account);
	if (json_get_flag(call->params, "probation") &&
	    is_on_probation(call, account))
		json_put(o, "probation_end_ms",
			 json_u64(governance_probation_end_ms(g, account)));
	if (json_get_flag(call->params, "probation"))
		put_key_wait(o, call, account);
	if (profile->former_guardians_until_ms > 0) {
		json_put(o, "previous_guardians",
			 guardians_value(g, &profile->former_guardians));
		json_put(o, "previous_threshold",
			 json_count(profile->former_guardians.threshold));
	}
	put_member_link(o, profile);
	if (json_get_flag(call->params, "old_key"))
		json_put_flag(o, "has_old_key", old_key_is_watched(g, account));
	call->result = o;
	return ERR_OK;
}
