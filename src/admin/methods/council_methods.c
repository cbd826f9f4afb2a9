/* The emergency council and its acts. */
#include "admin/json/action_json.h"
#include "admin/server/server.h"

#include "admin/methods/values.h"
#include "governance/proposals/minutes.h"
#include "ledger/ledger.h"

/* Those among the accounts that sit in the council now: they alone count. */
static uint32_t members_among(const struct governance *g, const uint32_t *list,
			      uint32_t count)
{
	const struct council *c = &governance_settings(g)->council;
	uint32_t members = 0, seated;

	/* By account, since its key may have been replaced: SPEC members 6.5.
	 */
	for (uint32_t k = 0; k < c->count; k++) {
		if (!governance_find_account(g, &seated, &c->members[k]))
			continue;
		for (uint32_t i = 0; i < count; i++)
			members += list[i] == seated;
	}
	return members;
}

enum err rpc_COUNCIL_GET_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct council *c = &governance_settings(g)->council;
	json_t *members = json_array();

	for (uint32_t i = 0; i < c->count; i++)
		json_push(members, json_key(&c->members[i]));
	call->result = json_object();
	json_put(call->result, "members", members);
	put_name(call->result, "members", g);
	json_put(call->result, "threshold", json_count(c->threshold));
	json_put(call->result, "threshold_delayed",
		 json_count(c->threshold_delayed));
	json_put(call->result, "acts", json_count(governance_act_count(g)));
	return ERR_OK;
}

/* ---- Acts ---- */

/* What the voters said to it: null while there is no vote. */
static void put_ratification(json_t *o, const struct governance *g,
			     const struct governance_act *a)
{
	const struct proposal *p = governance_proposal(g, a->ratification);

	json_put(o, "ratification", p ? json_count(p->number) : json_null());
	json_put(o, "ratification_state",
		 p ? json_word(proposal_state_name(p->state)) : json_null());
	json_put(o, "revert_failure",
		 p && p->failure ? json_string(error_name(p->failure))
				 : json_null());
}

static json_t *act_value(const struct governance *g,
			 const struct governance_act *a)
{
	json_t *o = json_object();

	json_put(o, "act", json_count(a->number));
	json_put(o, "title", json_text(a->title, a->title_size));
	json_put(o, "state", json_word(act_state_name(a->state)));
	put_account(o, "author", g, a->author);
	json_put(o, "nonce", json_u64(a->nonce));
	json_put(o, "created_ms", json_time(a->created_ms));
	json_put(o, "due_ms", json_time(a->due_ms));
	put_accounts(o, "approvals", g, a->approvals, a->approval_count);
	json_put(o, "approvals_of_members",
		 json_count(members_among(g, a->approvals, a->approval_count)));
	json_put(o, "failure",
		 a->failure ? json_string(error_name(a->failure))
			    : json_null());
	put_ratification(o, g, a);
	return o;
}

enum err rpc_COUNCIL_ACTS_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	json_t *list = json_array();
	uint64_t at;
	uint32_t limit;
	enum err e = call_page(call, &limit, &at);

	if (e) {
		json_decref(list);
		return e;
	}
	if (at == 0 || at > governance_act_count(g))
		at = governance_act_count(g);
	for (; at > 0 && json_array_size(list) < limit; at--)
		json_push(list, act_value(g, governance_act(g, (uint32_t)at)));
	call->result = json_object();
	json_put(call->result, "acts", list);
	json_put(call->result, "cursor", at ? json_u64(at) : json_null());
	return ERR_OK;
}

enum err rpc_COUNCIL_ACT_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	uint64_t number = call_number(call, "act", 0);
	const struct governance_act *a =
		number <= UINT32_MAX ? governance_act(g, (uint32_t)number)
				     : NULL;
	struct action room[2 * ACTIONS_MAX];
	struct action_list actions, revert;

	if (!a)
		return err_set(&call->text, ERR_UNKNOWN_ACT, "council act %llu",
			       (unsigned long long)number);
	governance_act_actions(g, a->number, &actions, &revert, room);
	call->result = act_value(g, a);
	json_put(call->result, "actions", named_actions_value(g, &actions));
	json_put(call->result, "revert", named_actions_value(g, &revert));
	return ERR_OK;
}

/* ---- What the council has to do with a proposal ---- */

static json_t *veto_reason(struct rpc_call *call, uint32_t number,
			   uint32_t account)
{
	struct admin_bytes record = {NULL, 0};
	struct bytes said = {NULL, 0};
	struct governance_key key;
	uint8_t place;
	json_t *text;

	governance_key_veto(&key, number, account);
	if (call->server->backend->state_record(
		    call->server->ctx, (struct bytes){key.data, key.size},
		    &record) ||
	    veto_record_read(&place, &said,
			     (struct bytes){record.data, record.size})) {
		call_await_store(call);
		said.size = 0;
	}
	text = json_text(said.data, said.size);
	free(record.data);
	return text;
}

/* Without minutes, the council of an ended proposal is unknown. Every veto came
 * from a council member of its time. */
static void put_veto_counts(json_t *o, const struct governance *g,
			    const struct proposal *p)
{
	const struct minutes *m = governance_minutes(g, p->number);
	const uint32_t *accounts;
	uint32_t count = governance_vetoes(g, p->number, &accounts);
	uint32_t needed = governance_settings(g)->council.threshold_delayed;

	if (m && m->has_ended) {
		count = m->vetoes;
		needed = m->vetoes_needed;
	} else if (p->ended_ms == 0) {
		count = members_among(g, accounts, count);
	}
	json_put(o, "of_members", json_count(count));
	json_put(o, "needed", json_count(needed));
}

void put_council(struct rpc_call *call, json_t *o, const struct proposal *p)
{
	const struct governance *g = call_governance(call);
	const uint32_t *accounts;
	uint32_t count = governance_vetoes(g, p->number, &accounts);
	json_t *reasons = json_array();
	json_t *vetoes = json_object();

	for (uint32_t i = 0; i < count; i++)
		json_push(reasons, veto_reason(call, p->number, accounts[i]));
	put_accounts(vetoes, "accounts", g, accounts, count);
	put_veto_counts(vetoes, g, p);
	json_put(vetoes, "last_reason",
		 count > 0 ? json_incref(json_array_get(reasons, count - 1))
			   : json_null());
	json_put(vetoes, "reasons", reasons);
	json_put(vetoes, "cancelled_it",
		 json_boolean(p->state == STATE_CANCELLED &&
			      p->reason == REASON_VETOED));
	json_put(vetoes, "overridden", json_boolean(p->overridden));
	json_put(o, "vetoes", vetoes);
	json_put(o, "ratifies",
		 p->ratifies ? json_count(p->ratifies) : json_null());
}
