/* Handler of meeting.outlook. */
#include "admin/methods/forecast_methods.h"
#include "base/arena.h"
#include "governance/meetings/outlook.h"
#include "ledger/ledger.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* The call that repeats an agenda, without its descriptions, which no date
 * depends on. */
struct agenda_copy {
	struct payload_meeting call;
	struct payload_submit items[MEETING_AGENDA_MAX];
	struct item_memory {
		json_t *texts;
		struct admin_bytes layout;
		struct action actions[ACTIONS_MAX];
	} memory[MEETING_AGENDA_MAX];
	struct arena arena;
};

static json_t *titled_row(struct rpc_call *call, const struct proposal *p)
{
	json_t *row = json_object();

	json_put(row, "proposal", json_count(p->number));
	put_title(call, row, p);
	return row;
}

static enum err copy_item(struct rpc_call *call, struct agenda_copy *a,
			  const struct proposal *p)
{
	struct item_memory *memory = &a->memory[a->call.item_count];
	struct payload_submit *item = &a->items[a->call.item_count++];

	memory->texts = json_object();
	put_stored_title(call, memory->texts, p, false);

	const char *title = json_get_text(memory->texts, "title");

	*item = (struct payload_submit){
		.type = p->type,
		.title = {(const uint8_t *)title, strlen(title)},
		.privacy = p->privacy,
	};
	if (p->action_count == 0)
		return ERR_OK;

	const enum err err = stored_actions(call, p->number, &memory->layout);

	if (err)
		return err;
	if (!actions_read(
		    &item->actions, memory->actions,
		    (struct bytes){memory->layout.data, memory->layout.size}))
		return ERR_DATA_DAMAGED;
	return postponement_copy_actions(&item->actions, memory->actions,
					 &a->arena, call_governance(call), p,
					 call_now_ms(call));
}

static void copy_free(struct agenda_copy *a)
{
	for (uint32_t i = 0; i < a->call.item_count; i++) {
		json_decref(a->memory[i].texts);
		free(a->memory[i].layout.data);
	}
	arena_fini(&a->arena);
	free(a);
}

static enum err copy_agenda(struct rpc_call *call, struct agenda_copy *a,
			    const struct meeting *m)
{
	const struct governance *g = call_governance(call);
	const uint64_t starts_ms = call_number(call, "starts_ms", 0);
	enum err err = ERR_OK;

	a->call = (struct payload_meeting){
		.step = MEETING_CALL,
		.title = {(const uint8_t *)m->title, strlen(m->title)},
		.chair = governance_account(g, m->chair)->key,
		.starts_ms = starts_ms,
		.ends_ms = starts_ms + (m->ends_ms - m->starts_ms),
		.items = a->items,
	};
	for (uint32_t i = 0;
	     !err && i < m->item_count && i < MEETING_AGENDA_MAX; i++) {
		const struct proposal *p = governance_proposal(g, m->items[i]);

		if (!json_get_flag(call->params, "only_elections") ||
		    postponement_moves_candidates(g, p, call_now_ms(call)))
			err = copy_item(call, a, p);
	}
	if (!err && a->call.item_count == 0)
		return err_set(&call->text, ERR_WRONG_STATE,
			       "no election of meeting %u would survive its "
			       "cancellation",
			       m->number);
	return err;
}

static enum err check_date(struct rpc_call *call, const struct meeting *m,
			   const struct agenda_copy *a)
{
	struct governance_context ctx = {
		.height = ledger_last_block(call_ledger(call))->height + 1,
		.time_ms = call_now_ms(call),
	};
	bool has_account = false;
	const enum err err =
		call_account(call, "account", &ctx.account, &has_account);

	if (err)
		return err;
	if (!has_account)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"starts_ms\" needs \"account\"");
	return postponement_check(call_governance(call), &ctx, m, &a->call,
				  &call->text);
}

/* Sets `out` to null if the meeting cannot be postponed. */
static enum err find_postponement(json_t **out, struct rpc_call *call,
				  const struct meeting *m)
{
	const bool has_date = json_object_get(call->params, "starts_ms");
	struct postponement bounds;

	*out = json_null();
	if (!has_date && call_now_ms(call) >= m->starts_ms)
		return ERR_OK;

	struct agenda_copy *a = mem_alloc(sizeof(*a));

	arena_init(&a->arena, 2 * (size_t)LIMIT_ELECTION_BYTES);

	enum err err = copy_agenda(call, a, m);

	if (!err && has_date)
		err = check_date(call, m, a);
	if (!err && !postponement_bounds(&bounds, call_governance(call), m,
					 &a->call, call_now_ms(call), NULL))
		*out = json_pack("{sosososb}", "earliest_ms",
				 json_u64(bounds.earliest_ms), "latest_ms",
				 json_u64(bounds.latest_ms), "last_day_ms",
				 json_u64(bounds.last_day_ms),
				 "needs_cancellation",
				 bounds.needs_cancellation);
	copy_free(a);
	return has_date ? err : ERR_OK;
}

static json_t *items_value(struct rpc_call *call, const struct meeting *m)
{
	const struct governance *g = call_governance(call);
	struct meeting_outlook outlook;
	json_t *rows = json_array();

	meeting_outlook(&outlook, g, m, call_now_ms(call));
	for (uint32_t i = 0; i < outlook.count; i++) {
		const struct item_outlook *item = &outlook.items[i];
		const struct proposal *p =
			governance_proposal(g, item->proposal);
		json_t *row = titled_row(call, p);

		json_put(row, "fate", json_string(item_fate_name(item->fate)));
		json_put(row, "opens_ms", json_time(item->opens_ms));
		json_put(row, "ends_ms", json_time(item->ends_ms));
		json_put(row, "may_have_run_off",
			 json_boolean(item->may_have_run_off));
		json_put(row, "may_withdraw", json_boolean(item->may_withdraw));
		json_put(row, "moves_candidates",
			 json_boolean(postponement_moves_candidates(
				 g, p, call_now_ms(call))));
		json_push(rows, row);
	}
	return rows;
}

static json_t *missed_value(struct rpc_call *call, const struct meeting *m)
{
	const struct governance *g = call_governance(call);
	json_t *rows = json_array();

	for (uint32_t i = 0; i < m->item_count; i++) {
		const struct proposal *p = governance_proposal(g, m->items[i]);
		const uint64_t until_ms =
			item_repeatable_until_ms(g, p, call_now_ms(call));

		if (until_ms == 0)
			continue;

		json_t *row = titled_row(call, p);

		json_put(row, "until_ms", json_u64(until_ms));
		json_push(rows, row);
	}
	return rows;
}

enum err rpc_MEETING_OUTLOOK_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const uint64_t number = call_number(call, "meeting", 0);
	json_t *postponement = NULL;

	if (number == 0 || number > governance_meeting_count(g))
		return err_set(&call->text, ERR_NOT_FOUND,
			       "there is no meeting %" PRIu64, number);

	const struct meeting *m = governance_meeting(g, (uint32_t)number);
	const enum err err = find_postponement(&postponement, call, m);

	if (err)
		return err;
	call->result = json_pack("{sososo}", "items", items_value(call, m),
				 "missed_quorum", missed_value(call, m),
				 "postponement", postponement);
	return ERR_OK;
}
