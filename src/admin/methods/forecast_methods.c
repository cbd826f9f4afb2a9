/* Handlers of meeting.forecast and proposal.forecast, and the forecast in the
 * results of proposal.get and tally.get. */
#include "admin/json/early_end_json.h"
#include "admin/json/meeting_json.h"
#include "admin/methods/forecast_methods.h"
#include "base/arena.h"
#include "base/network_time.h"
#include "governance/authority/forecast.h"
#include "governance/authority/short_vote.h"
#include "ledger/ledger.h"

#include <stdlib.h>

uint64_t call_now_ms(const struct rpc_call *call)
{
	const uint64_t block_ms = ledger_last_block(call_ledger(call))->time_ms;
	const uint64_t clock_ms = network_time_ms();

	return clock_ms > block_ms ? clock_ms : block_ms;
}

static json_t *obstacle_value(const struct vote_forecast *f)
{
	if (!f->obstacle)
		return json_null();

	json_t *o = json_object();

	json_put(o, "cause", json_string(vote_obstacle_name(f->obstacle)));
	if (f->obstacle == VOTE_OBSTACLE_QUORUM) {
		json_put(o, "voters", json_count(f->voters));
		json_put(o, "quorum_required", json_count(f->quorum));
	}
	json_put(o, "retry_ms", json_time(f->retry_ms));
	return o;
}

static json_t *kind_value(const struct vote_forecast *f)
{
	const char *kind = electorate_kind_name(eligibility_kind(&f->vote));

	return kind ? json_string(kind) : json_null();
}

static void put_refusals(json_t *o, const struct vote_forecast *f)
{
	json_put(o, "without_access", json_count(f->without_access));
	json_put(o, "on_probation", json_count(f->on_probation));
	json_put(o, "new_keys", json_count(f->new_keys));
}

void put_end_outlook(json_t *o, const struct governance *g,
		     const struct proposal *p)
{
	const uint64_t end_ms =
		p->state == STATE_VOTING ? forecast_end_ms(g, p) : 0;

	if (end_ms > p->voting_end_ms)
		json_put(o, "expected_end_ms", json_u64(end_ms));
	json_put_early_end(o, p, governance_params(g), governance_settings(g));
}

/* Until voting opens, the tally refers to the members who have joined, because
 * only their number has a proof. */
void put_forecast(struct rpc_call *call, const struct proposal *p)
{
	const bool is_expected =
		p->state == STATE_SUBMITTED && p->conditions.is_protected;
	struct vote_forecast f;

	if (!is_expected && p->state != STATE_VOTING)
		return;
	forecast_proposal(&f, call_governance(call), p, call_now_ms(call));
	if (is_expected) {
		json_t *o = json_object();

		json_put(o, "vote_kind", kind_value(&f));
		put_refusals(o, &f);
		json_put(o, "tally", tally_value_of(&f.vote, &f.vote.total));
		json_put(call->result, "forecast", o);
	}
	if (f.obstacle)
		json_put(call->result, "cannot_pass", obstacle_value(&f));
}

/* ---- The methods ---- */

static json_t *refused_value(const struct governance *g,
			     const struct vote_forecast *f)
{
	json_t *rows = json_array();

	for (uint32_t i = 0; i < f->refused_count; i++) {
		json_t *row = json_object();

		put_account(row, "account", g, f->refused[i]);
		json_push(rows, row);
	}
	return rows;
}

static json_t *awaited_value(const struct proposal *p)
{
	return p ? json_pack("{soso}", "proposal", json_count(p->number),
			     "ends_ms", json_u64(p->voting_end_ms))
		 : json_null();
}

static json_t *forecast_value(const struct governance *g,
			      const struct vote_forecast *f)
{
	const bool is_short = short_vote_needs_attendance(&f->vote);
	json_t *o = json_object();

	json_put(o, "vote_kind", kind_value(f));
	json_put(o, "base", json_count(f->base));
	json_put(o, "quorum_required", json_count(f->quorum));
	item_terms_put(o, &f->terms);
	put_refusals(o, f);
	json_put(o, "refused", refused_value(g, f));
	json_put(o, "voters", json_count(f->voters));
	json_put(o, "opens_ms", json_u64(f->vote.voting_start_ms));
	json_put(o, "ends_ms", json_u64(f->vote.voting_end_ms));
	json_put(o, "attendance_required",
		 is_short ? json_count(f->attendance) : json_null());
	json_put(o, "continuation_ms",
		 is_short ? json_u64(f->vote.conditions.continuation_ms)
			  : json_null());
	json_put(o, "cannot_pass", obstacle_value(f));
	json_put(o, "awaits",
		 awaited_value(governance_proposal(g, f->awaited)));
	json_put(o, "lacks_candidates", json_boolean(f->lacks_candidates));
	json_put(o, "provisional", json_boolean(f->is_provisional));
	json_put(o, "blocked", json_boolean(f->is_blocked));
	return o;
}

static enum err read_plan(struct vote_plan *plan, struct rpc_call *call,
			  const struct preview *preview)
{
	const uint32_t protocol =
		governance_protocol(call_governance(call), preview->x.height);

	plan->type = preview->x.type;
	plan->actions = preview->actions;
	plan->starts_ms = call_number(call, "starts_ms",
				      plan->is_item ? call_now_ms(call) : 0);
	plan->ends_ms = call_number(call, "ends_ms", 0);
	if (call_text(call, "text_hash"))
		call_hash(call, "text_hash", &plan->text_hash);
	if (actions_check_form(&plan->actions, NULL))
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"actions\" are not valid actions");
	/* meeting.forecast is released with a result for any valid actions. */
	if (!plan->is_item &&
	    actions_check(&plan->actions, plan->type, protocol, &call->text))
		return ERR_ACTION_NOT_ALLOWED;
	return ERR_OK;
}

static enum err forecast(struct rpc_call *call, const struct preview *preview,
			 bool is_item)
{
	const struct governance *g = call_governance(call);
	const struct proposal *p = governance_proposal(
		g, (uint32_t)call_number(call, "proposal", 0));
	struct vote_plan plan = {.is_item = is_item};
	struct vote_forecast f;

	if (p && ((is_item && p->conditions.meeting == 0) ||
		  (p->state != STATE_DRAFT && p->state != STATE_SUBMITTED)))
		return err_set(&call->text, ERR_WRONG_STATE,
			       "proposal %u is not %s that is yet to open",
			       p->number, is_item ? "an item" : "a vote");

	const enum err err = p ? ERR_OK : read_plan(&plan, call, preview);

	if (err)
		return err;
	if (p)
		forecast_proposal(&f, g, p, call_now_ms(call));
	else
		forecast_plan(&f, g, &plan, call_now_ms(call));
	call->result = forecast_value(g, &f);
	return ERR_OK;
}

static enum err serve(struct rpc_call *call, bool is_item)
{
	if (!governance_param_global(governance_params(call_governance(call)),
				     PARAM_MEMBERS_EQUAL))
		return err_set(&call->text, ERR_ACTION_NOT_ALLOWED,
			       "%s need one vote for each member "
			       "(members.equal)",
			       is_item ? "meetings" : "forecasts");

	struct preview *preview = mem_alloc(sizeof(*preview));
	enum err err = take_preview(call, preview);

	if (!err)
		err = forecast(call, preview, is_item);
	free(preview->layout);
	free(preview);
	return err;
}

enum err rpc_MEETING_FORECAST_handler(struct rpc_call *call)
{
	return serve(call, true);
}

enum err rpc_PROPOSAL_FORECAST_handler(struct rpc_call *call)
{
	return serve(call, false);
}
