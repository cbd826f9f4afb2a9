/* What actions would change, and what executed ones have settled. */
#include "admin/json/action_json.h"
#include "admin/json/effects_json.h"
#include "admin/json/thresholds_json.h"
#include "admin/methods/hidden_texts.h"
#include "admin/server/server.h"

#include "admin/methods/retired_lookup.h"
#include "admin/methods/values.h"
#include "base/arena.h"
#include "base/hex.h"
#include "base/hidden_list.h"
#include "governance/offices/overlaps.h"
#include "governance/proposals/contents.h"
#include "governance/proposals/execute.h"
#include "governance/prose.h"
#include "ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

/* ---- Preview ---- */

/* False while the store still has an earlier version of a draft. */
static bool has_current_actions(const struct proposal *p,
				const struct admin_bytes *record)
{
	struct action room[ACTIONS_MAX];
	struct action_list list;
	struct hash hash;

	if (!actions_decode(&list, room,
			    (struct bytes){record->data, record->size}))
		return false;
	actions_hash(&hash, &list);
	return hash_equal(&hash, &p->actions_hash);
}

enum err stored_actions(struct rpc_call *call, uint32_t proposal,
			struct admin_bytes *out)
{
	const struct proposal *p =
		governance_proposal(call_governance(call), proposal);
	const enum err e = call_stored_record(
		call, out, (struct retired_id){RECORD_ACTIONS, proposal});

	if (!e && p && !has_current_actions(p, out) && call_await_store(call)) {
		free(out->data);
		*out = (struct admin_bytes){NULL, 0};
		return older_unstored(&call->text);
	}
	if (e != ERR_NOT_FOUND)
		return e;
	call_await_store(call);
	return older_unstored(&call->text);
}

/* The proposal's type, and its actions where none are given. */
static enum err take_proposal(struct rpc_call *call, struct preview *p,
			      struct bytes *layout)
{
	struct admin_bytes record = {NULL, 0};
	const struct proposal *proposal;
	enum err e = call_proposal(call, &proposal);

	if (e)
		return e;
	p->x.type = proposal->type;
	p->x.proposer = proposal->proposer;
	p->x.decided = proposal->state != STATE_DRAFT;
	if (call_text(call, "actions") || proposal->action_count == 0)
		return ERR_OK;
	e = stored_actions(call, proposal->number, &record);
	if (e)
		return e;
	p->layout = record.data;
	*layout = (struct bytes){record.data, record.size};
	return ERR_OK;
}

static enum err take_type(struct rpc_call *call, struct preview *p)
{
	const char *type = call_text(call, "type");
	uint32_t number = type ? proposal_type_from_name(type) : 0;

	p->x.type = (enum proposal_type)number;
	return number ? ERR_OK
		      : err_set(&call->text, ERR_RPC_PARAMS,
				"give either \"proposal\" or a valid proposal "
				"\"type\"");
}

static void take_winners(struct rpc_call *call, struct preview *p,
			 struct bytes layout)
{
	static const struct option_set NONE;
	const struct governance *g = call_governance(call);
	const struct proposal *proposal = governance_proposal(
		g, (uint32_t)json_get_number(call->params, "proposal"));

	p->enacted.actions = p->actions;
	if (proposal && !call_text(call, "actions") &&
	    memcmp(&proposal->election.winners, &NONE, sizeof(NONE)) != 0)
		p->failure = enactment_read(&p->enacted, g, proposal, layout);
}

enum err take_preview(struct rpc_call *call, struct preview *p)
{
	const char *digits = call_text(call, "actions");
	const struct ledger_block *last = ledger_last_block(call_ledger(call));
	struct bytes layout = {(const uint8_t *)"", 1}; /* none */
	enum err e = json_object_get(call->params, "proposal")
			     ? take_proposal(call, p, &layout)
			     : take_type(call, p);

	if (e)
		return e;
	p->x.height = last->height;
	p->x.time_ms = last->time_ms;
	if (digits) {
		layout.size = strlen(digits) / 2;
		p->layout = mem_alloc(layout.size + 1);
		layout.data = p->layout;
		if (!hex_decode(p->layout, layout.size, digits, strlen(digits)))
			layout.size = 0;
	}
	if (!actions_read(&p->actions, p->room, layout))
		return err_set(
			&call->text, ERR_RPC_PARAMS,
			"\"actions\" is not a valid encoding of actions");
	take_winners(call, p, layout);
	return ERR_OK;
}

static json_t *change_value(struct change *c)
{
	json_t *o = json_object();

	prose_fold(c->to);
	json_put(o, "what", json_text(c->what, strlen(c->what)));
	json_put(o, "from", json_text(c->from, strlen(c->from)));
	json_put(o, "to", json_text(c->to, strlen(c->to)));
	json_put(o, "when", json_string(c->when));
	return o;
}

/* Actions in the request are the client's own, and stay as they are. */
static void hide_resolutions(const struct rpc_call *call,
			     const struct preview *p, struct change *changes)
{
	const struct proposal *proposal =
		governance_proposal(call_governance(call),
				    (uint32_t)call_number(call, "proposal", 0));

	if (!proposal || call_text(call, "actions") ||
	    !call_hides_proposal(call, proposal))
		return;
	for (uint32_t i = 0; i < p->enacted.actions.count; i++)
		if (p->enacted.actions.list[i].kind == ACTION_TEXT)
			memcpy(changes[i].to, HIDDEN_TEXT, sizeof(HIDDEN_TEXT));
}

static json_t *refusal_value(enum err e, const struct err_text *text)
{
	json_t *o = json_object();

	if (!e) {
		json_decref(o);
		return json_null();
	}
	json_put(o, "code", json_integer(e));
	json_put(o, "name", json_string(error_name(e)));
	json_put(o, "message", json_text(text->text, strlen(text->text)));
	json_put(o, "hint",
		 json_string(text->hint ? text->hint : error_info(e)->hint));
	return o;
}

static json_t *overlap_value(struct rpc_call *call, const struct overlap *x)
{
	json_t *o = json_object();

	json_put(o, "proposal", json_count(x->proposal));
	put_title(call, o,
		  governance_proposal(call_governance(call), x->proposal));
	json_put(o, "action", json_count(x->place + 1));
	if (x->can_combine) {
		size_t size = 0;
		uint8_t *layout = contents_pack(
			&(struct action_list){&x->combined, 1}, &size);

		json_put(o, "combined", json_hex(layout, size));
		free(layout);
	}
	return o;
}

static void put_overlaps(struct rpc_call *call,
			 const struct action_list *actions)
{
	struct overlap *all = mem_alloc(OVERLAPS_MAX * sizeof(*all));
	const uint32_t count =
		overlaps_find(all, call_governance(call), actions);
	json_t *rows = count > 0 ? json_array() : NULL;

	for (uint32_t i = 0; i < count; i++)
		json_push(rows, overlap_value(call, &all[i]));
	if (rows)
		json_put(call->result, "undoes", rows);
	free(all);
}

enum err rpc_PROPOSAL_PREVIEW_handler(struct rpc_call *call)
{
	struct preview *p = mem_alloc(sizeof(*p));
	struct change *changes =
		mem_alloc(LIMIT_EXECUTED_ACTIONS * sizeof(*changes));
	struct err_text why = {""};
	json_t *list = json_array();
	enum err e = take_preview(call, p), refused = ERR_OK;

	if (!e)
		refused = actions_check(
			&p->actions, p->x.type,
			governance_protocol(call_governance(call), p->x.height),
			&why);

	/* Actions that cannot be executed now may be executable after the vote.
	 */
	const bool is_valid = !e && !refused;

	if (!e && !refused && !p->x.decided)
		refused = actions_admit(&p->actions, &why);
	if (!e && !refused && p->failure)
		refused = err_set(&why, p->failure,
				  "the winners cannot take office");
	if (!e && !refused)
		refused = execute_preview(call_governance(call), &p->x,
					  &p->enacted.actions, changes, &why);
	if (!e && !refused)
		hide_resolutions(call, p, changes);
	for (uint32_t i = 0; !e && !refused && i < p->enacted.actions.count;
	     i++)
		json_push(list, change_value(&changes[i]));
	if (!e) {
		call->result = json_object();
		json_put(call->result, "executable",
			 json_boolean(refused == ERR_OK));
		json_put(call->result, "error", refusal_value(refused, &why));
		json_put(call->result, "changes", list);
		json_put(call->result, "effects", effects_value(call, p));
		json_put(call->result, "validators",
			 refused ? json_null()
				 : outlook_value(call, &p->enacted.actions));
		json_put(call->result, "thresholds", json_array());
		json_put(call->result, "raised_types", json_array());
		if (!refused && !p->x.decided)
			thresholds_put_preview(call->result,
					       call_governance(call), p->x.type,
					       &p->actions);
		put_repeats(call, call->result, p);
		if (!refused && !p->x.decided)
			put_overlaps(call, &p->actions);
		if (is_valid)
			put_concentration(call, call->result,
					  &p->enacted.actions);
	} else {
		json_decref(list);
	}
	free(p->layout);
	free(changes);
	free(p);
	return e;
}
