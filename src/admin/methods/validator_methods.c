/* Handlers for validator.list and validator.can_stop, and previews of validator
 * set changes. */
#include "admin/server/server.h"

#include "admin/methods/control_values.h"
#include "admin/methods/values.h"
#include "base/arena.h"
#include "consensus/evidence.h"
#include "governance/authority/control.h"
#include "governance/governance.h"
#include "governance/validators/change_preview.h"
#include "ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

/* Anybody can declare a node, so only the most recent candidates are listed. */
#define CANDIDATES_MAX	   256u
#define DEFAULT_MAX_AGE_MS 10000u

json_t *linked_value(const struct governance *g, const struct public_key *key)
{
	const struct evm_address *address = NULL;
	uint32_t account;

	if (governance_find_account(g, &account, key))
		address = governance_address(g, account);
	return address ? json_address(address) : json_null();
}

/* Find the first epoch of the validator's uninterrupted membership up to epoch
 * `running`. Returns false if it is not in the validator set of that epoch. */
static bool find_since(const struct governance *g, const struct public_key *key,
		       uint32_t running, uint32_t *epoch)
{
	uint32_t from = running + 1;

	while (from > 0) {
		const struct validator_set *s =
			governance_validators(g, from - 1);

		if (!s || validator_set_find(s, key) == s->count)
			break;
		from--;
	}
	*epoch = from;
	return from <= running;
}

static const char *state_of(const struct admin_validator *v, bool sits)
{
	if (sits)
		return v->pending_weight > 0 ? "validator" : "leaving";
	return v->pending_weight > 0 ? "joining" : "candidate";
}

static void put_owner(json_t *o, const struct governance *g,
		      const struct candidate *x)
{
	static const struct public_key NOBODY;
	bool owned = x && !public_key_equal(&x->owner, &NOBODY);

	json_put(o, "owner", owned ? json_key(&x->owner) : json_null());
	json_put(
		o, "successor",
		x && x->successor > 0
			? json_key(
				  &governance_account(g, x->successor - 1)->key)
			: json_null());
}

static void put_member(json_t *o, const struct governance *g,
		       const struct admin_validator *v)
{
	const struct candidate *x = governance_candidate(g, &v->node_id);
	uint32_t epoch;
	bool sits = find_since(g, &v->node_id, v->epoch, &epoch);
	uint32_t version = governance_spoken(g, &v->node_id);

	json_put(o, "state", json_string(state_of(v, sits)));
	json_put(o, "protocol", version ? json_count(version) : json_null());
	json_put(o, "since_epoch", sits ? json_count(epoch) : json_null());
	json_put(o, "since_height",
		 sits ? json_u64(governance_term(g, epoch)->first_height)
		      : json_null());
	json_put(o, "declared_ms", json_time(x ? x->declared_ms : 0));
	put_owner(o, g, x);
}

static json_t *height_value(const struct rpc_call *call,
			    const struct public_key *node)
{
	const struct admin_server *s = call->server;
	uint64_t height;

	return s->backend->reaches(s->ctx, node, &height) ? json_u64(height)
							  : json_null();
}

static json_t *validator_value(const struct rpc_call *call,
			       const struct admin_validator *v)
{
	const struct governance *g = call_governance(call);
	json_t *o = json_object(), *height = height_value(call, &v->node_id);

	json_put(o, "node_id", json_key(&v->node_id));
	put_node_name(o, "node_id", call);
	json_put(o, "weight", json_u64(v->weight));
	json_put(o, "pending_weight", json_u64(v->pending_weight));
	/* A node outside the set cannot take part, so its connection counts. */
	json_put(o, "online",
		 json_boolean(v->weight > 0 ? !v->absence
					    : !json_is_null(height)));
	if (v->absence)
		json_put(o, "reason", json_word(v->absence));
	json_put(o, "last_signed_height", json_u64(v->last_signed_height));
	json_put(o, "eth_address", linked_value(g, &v->node_id));
	put_member(o, g, v);
	json_put(o, "height", height);
	return o;
}

/* --- Pending validators and candidates --- */

static bool is_listed(const struct admin_validator *rows, size_t n,
		      const struct public_key *key)
{
	for (size_t i = 0; i < n; i++)
		if (public_key_equal(&rows[i].node_id, key))
			return true;
	return false;
}

static void push_planned(json_t *list, const struct rpc_call *call,
			 const struct admin_validator *rows, size_t n)
{
	const struct validator_plan *plan =
		&governance_settings(call_governance(call))->validators;

	for (uint32_t i = 0; i < plan->count; i++) {
		const struct admin_validator planned = {
			.epoch = rows[0].epoch,
			.node_id = plan->list[i].key,
			.pending_weight = plan->list[i].weight,
		};

		if (!is_listed(rows, n, &planned.node_id))
			json_push(list, validator_value(call, &planned));
	}
}

static int latest_first(const void *a, const void *b)
{
	uint64_t x = (*(const struct candidate *const *)a)->declared_ms;
	uint64_t y = (*(const struct candidate *const *)b)->declared_ms;

	return (x < y) - (x > y);
}

static void push_candidates(json_t *list, const struct rpc_call *call,
			    const struct admin_validator *rows, size_t n)
{
	const struct governance *g = call_governance(call);
	const struct validator_plan *plan = &governance_settings(g)->validators;
	uint32_t count;
	const struct candidate *const *all = governance_candidates(g, &count);
	const struct candidate **sorted =
		mem_alloc((count + 1) * sizeof(void *));
	size_t pushed = 0;

	for (uint32_t i = 0; i < count; i++)
		sorted[i] = all[i];
	qsort(sorted, count, sizeof(void *), latest_first);
	for (uint32_t i = 0; i < count && pushed < CANDIDATES_MAX; i++) {
		const struct admin_validator row = {
			.epoch = rows[0].epoch,
			.node_id =
				governance_account(g, sorted[i]->account)->key,
		};

		if (is_listed(rows, n, &row.node_id) ||
		    validator_plan_weight(plan, &row.node_id) > 0)
			continue;
		json_push(list, validator_value(call, &row));
		pushed++;
	}
	free(sorted);
}

/* --- Validators with proven misbehaviour --- */

static json_t *offence_value(const struct governance *g,
			     const struct offence *x)
{
	json_t *o = json_object();

	json_put(o, "node_id",
		 json_key(&governance_account(g, x->account)->key));
	json_put(o, "kind",
		 json_word(evidence_kind_name(
			 (enum evidence_kind)x->charge.kind)));
	json_put(o, "epoch", json_count(x->charge.epoch));
	json_put(o, "view", json_u64(x->charge.view));
	json_put(o, "height", json_u64(x->height));
	json_put(o, "out_epoch", x->out ? json_count(x->out) : json_null());
	return o;
}

/* A removed offender that has been voted in again is not listed. */
static json_t *offences_value(const struct governance *g)
{
	const struct validator_plan *plan = &governance_settings(g)->validators;
	json_t *list = json_array();
	uint32_t count;
	const struct offence *all = governance_offences(g, &count);

	for (uint32_t i = 0; i < count; i++) {
		const struct public_key *key =
			&governance_account(g, all[i].account)->key;

		if (all[i].out == 0 || validator_plan_weight(plan, key) == 0)
			json_push(list, offence_value(g, &all[i]));
	}
	return list;
}

/* --- validator.list --- */

static json_t *wait_value(enum validators_wait wait, bool up)
{
	const char *name = up ? validators_wait_name(wait) : "up";

	return name ? json_string(name) : json_null();
}

static bool are_up(const struct rpc_call *call, const struct validator_set *s)
{
	return call->server->backend->are_up(call->server->ctx, s);
}

static void put_epoch(json_t *o, const struct rpc_call *call, uint32_t epoch)
{
	const struct governance *g = call_governance(call);
	const struct validator_set *next = governance_validators(g, epoch + 1);
	const struct validator_plan *plan = &governance_settings(g)->validators;
	struct hash digest;
	uint64_t height;
	bool is_there = governance_last_checkpoint(g, &height, &digest);

	json_put(o, "epoch", json_count(epoch));
	json_put(o, "next_epoch", next ? json_count(epoch + 1) : json_null());
	json_put(o, "may_fail_all_online",
		 json_count(
			 validator_set_spare(governance_validators(g, epoch))));
	json_put(o, "may_fail_next", json_count(validator_plan_spare(plan)));
	json_put(o, "waits_for",
		 wait_value(governance_validators_wait(g),
			    !next || are_up(call, next)));
	json_put(o, "checkpoint_height",
		 is_there ? json_u64(height) : json_null());
	json_put(o, "checkpoint", is_there ? json_hash(&digest) : json_null());
}

static void push_missing(json_t *o, const struct rpc_call *call,
			 const struct public_key *node, const char *absence)
{
	json_t *row = json_object();

	if (!json_object_get(o, "missing"))
		json_put(o, "missing", json_array());
	json_put(row, "node_id", json_key(node));
	put_node_name(row, "node_id", call);
	json_put(row, "reason", json_word(absence));
	json_push(json_object_get(o, "missing"), row);
}

static void put_quorum(json_t *o, const struct rpc_call *call,
		       const struct admin_quorum *quorum,
		       const struct admin_validator *rows, size_t n)
{
	const bool has_margin = quorum->is_verified && quorum->may_fail > 0;

	json_put(o, "may_fail",
		 json_integer(has_margin ? quorum->may_fail : 0));
	if (quorum->has_duplicate)
		json_put(o, "duplicate_key", json_true());
	if (!quorum->is_verified)
		return;
	json_put(o, "quorum", json_boolean(quorum->has_quorum));
	for (size_t i = 0; i < n; i++) {
		if (rows[i].absence)
			push_missing(o, call, &rows[i].node_id,
				     rows[i].absence);
	}
}

enum err rpc_VALIDATOR_CAN_STOP_handler(struct rpc_call *call)
{
	struct admin_stop *stop = mem_alloc(sizeof(*stop));
	json_t *o = call->result = json_object();

	call->server->backend->can_stop(
		call->server->ctx,
		call_number(call, "max_age_ms", DEFAULT_MAX_AGE_MS), stop);
	json_put(o, "can_stop", json_boolean(stop->can_stop));
	json_put(o, "unconfirmed", json_boolean(stop->is_unconfirmed));
	if (stop->is_observer)
		json_put(o, "observer", json_true());
	json_put(o, "text", json_text(stop->text, strlen(stop->text)));
	for (size_t i = 0; i < stop->missing_count; i++)
		push_missing(o, call, &stop->missing[i].node_id,
			     stop->missing[i].absence);
	if (stop->trustee[0]) {
		json_put(o, "trustee",
			 json_text(stop->trustee, strlen(stop->trustee)));
		json_put(o, "trustee_needed",
			 json_boolean(stop->is_needed_trustee));
		json_put_flag(o, "can_restart", stop->can_restart);
	}
	free(stop);
	return ERR_OK;
}

enum err rpc_VALIDATOR_LIST_handler(struct rpc_call *call)
{
	struct admin_quorum quorum = {0};
	struct admin_validator *rows =
		mem_alloc(LIMIT_VALIDATORS * sizeof(*rows));
	json_t *list = json_array();
	uint32_t epoch;
	size_t n = call->server->backend->validators(call->server->ctx, rows,
						     LIMIT_VALIDATORS, &quorum);

	n = n < LIMIT_VALIDATORS ? n : LIMIT_VALIDATORS;
	for (size_t i = 0; i < n; i++)
		json_push(list, validator_value(call, &rows[i]));
	if (json_is_true(json_object_get(call->params, "pending")))
		push_planned(list, call, rows, n);
	if (json_is_true(json_object_get(call->params, "candidates")))
		push_candidates(list, call, rows, n);
	epoch = rows[0].epoch;
	call->result = json_object();
	json_put(call->result, "validators", list);
	put_epoch(call->result, call, epoch);
	put_quorum(call->result, call, &quorum, rows, n);
	free(rows);
	json_put(call->result, "offences",
		 offences_value(call_governance(call)));
	put_node_names(json_object_get(call->result, "offences"), "node_id",
		       call);
	put_control_proposals(call->result, call);
	return ERR_OK;
}

/* --- Effects of a validator set change --- */

static void put_size(json_t *o, const char *count, const char *may_fail,
		     struct validators_size size)
{
	json_put(o, count, json_count(size.count));
	json_put(o, may_fail, json_count(size.spare));
}

static json_t *named_value(const struct rpc_call *call,
			   const struct public_key *key,
			   const struct validator_plan *plan)
{
	const struct governance *g = call_governance(call);
	const struct validator_set *now =
		governance_validators(g, governance_running_epoch(g));
	const struct candidate *x = governance_candidate(g, key);
	uint32_t at = validator_set_find(now, key);
	json_t *o = json_object();

	json_put(o, "node_id", json_key(key));
	put_node_name(o, "node_id", call);
	json_put(o, "weight",
		 json_u64(at < now->count ? now->list[at].weight : 0));
	json_put(o, "pending_weight",
		 json_u64(validator_plan_weight(plan, key)));
	json_put(o, "declared_ms", json_time(x ? x->declared_ms : 0));
	json_put(o, "height", height_value(call, key));
	return o;
}

/* Add the validators whose voting power the plan changes. */
static void push_changed(json_t *named, const struct rpc_call *call,
			 const struct validator_plan *plan)
{
	const struct governance *g = call_governance(call);
	const struct validator_set *now =
		governance_validators(g, governance_running_epoch(g));

	for (uint32_t i = 0; i < plan->count; i++) {
		uint32_t at = validator_set_find(now, &plan->list[i].key);

		if (at == now->count ||
		    now->list[at].weight != plan->list[i].weight)
			json_push(named,
				  named_value(call, &plan->list[i].key, plan));
	}
	for (uint32_t i = 0; i < now->count; i++)
		if (validator_plan_weight(plan, &now->list[i].key) == 0)
			json_push(named,
				  named_value(call, &now->list[i].key, plan));
}

json_t *outlook_value(struct rpc_call *call, const struct action_list *actions)
{
	const struct governance *g = call_governance(call);
	json_t *o = json_object(), *named = json_array();
	struct change_preview outlook;
	struct validator_plan plan;
	bool upgrades = governance_upgrade_preview(g, actions, &outlook);

	change_preview_plan(&plan, g, actions);
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind == ACTION_VALIDATORS)
			json_push(named,
				  named_value(call, &a->validators.key, &plan));
	}
	if (upgrades)
		push_changed(named, call, &plan);
	json_put(o, "named", named);
	json_put(o, "decided_before", json_boolean(upgrades));
	if (json_array_size(named) == 0 ||
	    (!upgrades && !governance_change_preview(g, &plan, &outlook))) {
		json_decref(o);
		return json_null();
	}
	json_put(o, "epoch", json_count(outlook.epoch));
	put_size(o, "count", "may_fail", outlook.now);
	put_size(o, "count_there", "may_fail_there", outlook.there);
	put_size(o, "count_next", "may_fail_next", outlook.all);
	json_put(o, "waits_for",
		 wait_value(outlook.wait, are_up(call, &outlook.next)));
	json_put(o, "height",
		 json_u64(ledger_last_block(call_ledger(call))->height));
	return o;
}

void put_concentration(struct rpc_call *call, json_t *o,
		       const struct action_list *actions)
{
	const struct concentration c =
		control_concentration(call_governance(call), actions);
	const enum concentration_level level = concentration_level(&c);

	if (level == CONCENTRATION_NONE)
		return;

	json_t *value = json_object();

	json_put(value, "node_id", json_key(&c.key));
	put_node_name(value, "node_id", call);
	json_put(value, "weight", json_u64(c.weight));
	json_put(value, "total", json_u64(c.total));
	json_put(value, "quorum",
		 json_boolean(level == CONCENTRATION_TWO_THIRDS));
	json_put(value, "interim", json_boolean(c.is_interim));
	json_put(value, "option", json_ordinal(c.option));
	json_put(o, "concentration", value);
}

/* Preview a proposal that has not been executed as if it were executed now. */
static bool look_ahead(const struct governance *g,
		       const struct action_list *actions,
		       struct change_result *out)
{
	struct change_preview outlook;
	struct validator_plan plan;
	uint32_t named = 0;

	for (uint32_t i = 0; i < actions->count; i++)
		named += actions->list[i].kind == ACTION_VALIDATORS;
	change_preview_plan(&plan, g, actions);
	if (named == 0 || !governance_change_preview(g, &plan, &outlook))
		return false;
	*out = (struct change_result){
		.is_made = true,
		.epoch = outlook.epoch,
		.before = outlook.now,
		.after = outlook.all,
		.wait = outlook.wait,
	};
	return true;
}

json_t *upshot_value(struct rpc_call *call, const struct proposal *p,
		     const struct action_list *actions)
{
	const struct governance *g = call_governance(call);
	struct change_result u;
	json_t *o;

	if (p->state == STATE_EXECUTED
		    ? !governance_change_result(g, actions, p->ended_ms, &u)
		    : p->ended_ms > 0 || !look_ahead(g, actions, &u))
		return json_null();
	o = json_object();
	json_put(o, "epoch", u.is_made ? json_count(u.epoch) : json_null());
	put_size(o, "count", "may_fail", u.before);
	put_size(o, "count_next", "may_fail_next", u.after);
	json_put(o, "waits_for", wait_value(u.wait, true));
	json_put(o, "overruled", json_boolean(u.overruled));
	return o;
}
