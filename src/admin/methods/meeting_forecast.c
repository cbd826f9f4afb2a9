/* Handler of meeting.forecast. */
#include "admin/json/meeting_json.h"
#include "admin/methods/values.h"
#include "base/arena.h"
#include "governance/authority/eligibility.h"

#include <stdlib.h>

#define REFUSED_MAX 32U

/* The members whom neither a link nor a registrar can admit to the vote. */
static json_t *refused_value(const struct governance *g,
			     const struct proposal *p, uint32_t count)
{
	json_t *rows = json_array();

	if (count > REFUSED_MAX)
		count = REFUSED_MAX;
	for (uint32_t i = 0;
	     i < governance_account_count(g) && json_array_size(rows) < count;
	     i++) {
		const enum voter_verdict verdict =
			eligibility_of(g, p, i, KEY_CURRENT).verdict;

		if (verdict != VOTER_KEY_TOO_NEW &&
		    (verdict != VOTER_ON_PROBATION ||
		     !eligibility_is_listed(g, i)))
			continue;

		json_t *row = json_object();

		put_account(row, "account", g, i);
		json_push(rows, row);
	}
	return rows;
}

static uint64_t highest_quorum(const struct rules *rules, uint32_t base)
{
	const struct power total = {.tokens = base};
	uint64_t highest = 0;

	for (uint32_t i = 0; i <= rules->further.count; i++) {
		const struct rules set = rules_of_set(rules, i);
		struct tally_result result;

		tally_evaluate(&result, &(struct tally){0}, &set, &total);
		if (result.quorum_required > highest)
			highest = (uint64_t)result.quorum_required;
	}
	return highest;
}

/* `item` is NULL unless it has been submitted. */
static json_t *forecast_value(const struct governance *g,
			      const struct item_plan *plan,
			      const struct proposal *item)
{
	struct item_terms planned_terms = {0};
	const struct item_terms *terms = NULL;
	struct proposal planned;

	if (!item) {
		planned_terms = item_plan_terms(g, plan);
		terms = &planned_terms;
		eligibility_plan(g, &planned, &plan->actions, plan->starts_ms);
		item = &planned;
	} else if (!item->conditions.is_from_floor) {
		terms = meeting_item_terms(g, item);
	}

	const struct vote_forecast f = eligibility_forecast(g, item);
	const struct rules rules = item_plan_rules(g, plan, terms);
	const char *kind = electorate_kind_name(f.kind);
	json_t *o = json_object();

	json_put(o, "vote_kind", kind ? json_string(kind) : json_null());
	json_put(o, "base", json_count(f.base));
	json_put(o, "quorum_required",
		 json_count(highest_quorum(&rules, f.base)));
	item_terms_put(o, terms ? terms : &planned_terms);
	json_put(o, "without_access", json_count(f.without_access));
	json_put(o, "on_probation", json_count(f.on_probation));
	json_put(o, "new_keys", json_count(f.new_keys));
	json_put(o, "refused",
		 refused_value(g, item, f.on_probation + f.new_keys));
	return o;
}

static enum err forecast(struct rpc_call *call, const struct preview *preview)
{
	const struct governance *g = call_governance(call);
	const struct proposal *item = governance_proposal(
		g, (uint32_t)call_number(call, "proposal", 0));
	struct item_plan plan = {
		.type = preview->x.type,
		.actions = preview->actions,
		.starts_ms = call_number(call, "starts_ms", preview->x.time_ms),
	};

	if (!item) {
		if (actions_check_form(&plan.actions, NULL))
			return err_set(&call->text, ERR_RPC_PARAMS,
				       "\"actions\" are not valid actions");
		if (call_text(call, "text_hash"))
			call_hash(call, "text_hash", &plan.text_hash);
	} else if (item->conditions.meeting == 0 ||
		   (item->state != STATE_DRAFT &&
		    item->state != STATE_SUBMITTED)) {
		return err_set(&call->text, ERR_WRONG_STATE,
			       "proposal %u is not an item that is yet to open",
			       item->number);
	} else {
		plan.text_hash = item->text_hash;
		plan.starts_ms = item->starts_ms;
	}
	call->result = forecast_value(
		g, &plan, item && item->state == STATE_SUBMITTED ? item : NULL);
	return ERR_OK;
}

enum err rpc_MEETING_FORECAST_handler(struct rpc_call *call)
{
	if (!governance_param_global(governance_params(call_governance(call)),
				     PARAM_MEMBERS_EQUAL))
		return err_set(&call->text, ERR_ACTION_NOT_ALLOWED,
			       "meetings need one vote for each member "
			       "(members.equal)");

	struct preview *preview = mem_alloc(sizeof(*preview));
	enum err err = take_preview(call, preview);

	if (!err)
		err = forecast(call, preview);
	free(preview->layout);
	free(preview);
	return err;
}
