/* Handlers of meeting.list and meeting.get. */
#include "admin/json/meeting_json.h"
#include "admin/methods/forecast_methods.h"
#include "admin/methods/values.h"
#include "admin/schema/unknown_name.h"
#include "governance/meetings/outlook.h"
#include "ledger/ledger.h"

#include <inttypes.h>
#include <string.h>

static void put_person(json_t *o, const char *field, void *call,
		       uint32_t account)
{
	put_account(o, field, call_governance(call), account);
}

static bool has_waiting_item(const struct governance *g,
			     const struct meeting *m)
{
	for (uint32_t i = 0; i < m->item_count; i++)
		if (governance_proposal(g, m->items[i])->state ==
		    STATE_SUBMITTED)
			return true;
	return false;
}

static json_t *row_value(struct rpc_call *call, const struct meeting *m)
{
	const struct governance *g = call_governance(call);
	const struct meeting *next = meeting_postponed_to(g, m);
	const struct meeting *before = meeting_postponed_from(g, m);
	json_t *o = meeting_value(m, put_person, call);

	if (next)
		json_put(o, "postponed_to", json_count(next->number));
	if (before)
		json_put(o, "postponed_from", json_count(before->number));
	if (before && m->state == MEETING_PLANNED &&
	    before->starts_ms < m->approve_by_ms && has_waiting_item(g, before))
		json_put(o, "replace_by_ms", json_u64(before->starts_ms));
	json_put_flag(o, "postponed",
		      next && next->announced_ms > 0 &&
			      m->state == MEETING_CANCELLED);
	json_put_flag(o, "elections_remain",
		      m->state == MEETING_CANCELLED && has_waiting_item(g, m));
	return o;
}

static void put_conveners(json_t *o, const struct governance *g)
{
	const struct conveners c = governance_conveners(g);
	json_t *list = json_array();

	for (uint32_t i = 0; i < c.count; i++) {
		json_t *row = json_object();

		put_account(row, "account", g, c.accounts[i]);
		json_push(list, row);
	}
	json_put(o, "conveners", list);
	json_put(o, "conveners_needed", json_count(c.needed));
	json_put(o, "notice_ms",
		 json_u64(governance_param_global(governance_params(g),
						  PARAM_MEETING_NOTICE_MS)));
}

/* *state stays unchanged without the parameter. */
static enum err take_state(struct rpc_call *call, uint32_t *state)
{
	const char *name = call_text(call, "state");

	if (!name)
		return ERR_OK;
	for (*state = MEETING_PLANNED; meeting_state_name(*state); ++*state)
		if (strcmp(meeting_state_name(*state), name) == 0)
			return ERR_OK;
	return unknown_name_error(&call->text, ERR_RPC_PARAMS, "meeting state",
				  name, meeting_state_name);
}

enum err rpc_MEETING_LIST_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	uint32_t limit = 0;
	uint32_t state = 0;
	uint64_t at = 0;
	enum err e = call_page(call, &limit, &at);

	if (!e)
		e = take_state(call, &state);
	if (e)
		return e;

	json_t *list = json_array();

	if (at == 0 || at > governance_meeting_count(g))
		at = governance_meeting_count(g);
	for (; at > 0 && json_array_size(list) < limit; at--) {
		const struct meeting *m = governance_meeting(g, (uint32_t)at);

		if (state == 0 || m->state == state)
			json_push(list, row_value(call, m));
	}
	call->result = json_pack("{soso}", "meetings", list, "cursor",
				 at > 0 ? json_u64(at) : json_null());
	put_conveners(call->result, g);
	return ERR_OK;
}

static json_t *lapsing_value(struct rpc_call *call, const struct meeting *m,
			     uint32_t account,
			     const struct lapsing_proxy *proxy)
{
	const struct governance *g = call_governance(call);
	const struct governance_context ctx = {
		.account = account,
		.height = ledger_last_block(call_ledger(call))->height + 1,
		.time_ms = call_now_ms(call),
	};
	const struct payload renewal = {
		PAYLOAD_DELEGATE,
		.delegate = {.kind = DELEGATION_CONDITIONAL,
			     .has_target = true,
			     .target =
				     governance_account(g, proxy->target)->key,
			     .types = proxy->types,
			     .expires_ms = m->ends_ms}};
	json_t *row = json_object();
	json_t *types = json_array();

	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++)
		if (proxy->types >> (t - 1) & 1)
			json_push(types, json_word(proposal_type_name(t)));
	put_account(row, "target", g, proxy->target);
	json_put(row, "types", types);
	json_put(row, "renewable",
		 json_boolean(governance_check(g, &ctx, &renewal, NULL) ==
			      ERR_OK));
	return row;
}

static void put_lapsing_proxies(struct rpc_call *call, const struct meeting *m,
				uint32_t account)
{
	struct lapsing_proxy proxies[PROPOSAL_TYPES];
	const uint32_t count = postponement_lapsing_proxies(
		proxies, call_governance(call), m, account);

	if (count == 0)
		return;

	json_t *rows = json_array();

	for (uint32_t i = 0; i < count; i++)
		json_push(rows, lapsing_value(call, m, account, &proxies[i]));
	json_put(call->result, "lapsing_proxies", rows);
}

enum err rpc_MEETING_GET_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const uint64_t number = call_number(call, "meeting", 0);
	uint32_t account = NO_ACCOUNT;
	bool has_account = false;

	if (number == 0 || number > governance_meeting_count(g))
		return err_set(&call->text, ERR_NOT_FOUND,
			       "there is no meeting %" PRIu64, number);

	const enum err e =
		call_account(call, "account", &account, &has_account);

	if (e)
		return e;

	const struct meeting *m = governance_meeting(g, (uint32_t)number);
	json_t *agenda = json_array();

	for (uint32_t i = 0; i < m->item_count; i++)
		json_push(agenda,
			  proposal_value(call,
					 governance_proposal(g, m->items[i])));
	call->result = row_value(call, m);
	json_put(call->result, "agenda", agenda);
	put_conveners(call->result, g);
	if (has_account) {
		json_put(call->result, "may_demand",
			 json_boolean(governance_may_demand(g, account)));
		put_lapsing_proxies(call, m, account);
	}
	meeting_put_terms(call->result, m);
	return ERR_OK;
}
