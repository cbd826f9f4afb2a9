/* Proposals, tallies and parameters: read from the ledger directly. */
#include "admin/json/action_json.h"
#include "admin/methods/hidden_texts.h"
#include "admin/methods/power_methods.h"
#include "admin/json/call_json.h"
#include "admin/server/server.h"

#include "admin/json/hidden_json.h"
#include "admin/json/review_json.h"
#include "admin/methods/election_methods.h"
#include "admin/methods/forecast_methods.h"
#include "admin/methods/retired_lookup.h"
#include "admin/methods/values.h"
#include "admin/proven/compare.h"
#include "admin/server/rows.h"
#include "base/arena.h"
#include "governance/authority/short_vote.h"
#include "governance/elections/enact.h"
#include "governance/governance.h"
#include "governance/hidden/privacy.h"
#include "governance/meetings/outlook.h"
#include "governance/power/thresholds.h"
#include "governance/proposals/slots.h"
#include "ledger/ledger.h"
#include "admin/methods/gap_values.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NOT_VOTED_ROWS	     5u
#define CARRIER_ROWS	     CLOSED_CARRIERS
#define NOT_VOTED_CANDIDATES 256u

const struct governance *call_governance(const struct rpc_call *call)
{
	return ledger_governance(call_ledger(call));
}

static const struct power_sum *total_of(const struct governance *g,
					const struct proposal *p)
{
	return proposal_was_opened(p) ? &p->total : governance_total(g);
}

/* --- Tallies --- */

static json_t *tally_choice(const struct tally_result *r,
			    const struct proposal *p, const struct power *total,
			    enum choice choice)
{
	const struct power_sum *own = &p->tally.choice[choice - 1];
	const struct power *carried = &p->tally.carried[choice - 1];
	json_t *o = json_object();

	json_put(o, "weight", json_u128(r->weight[choice - 1]));
	json_put(o, "direct",
		 json_u128(tally_weight(&p->rules, total, &own->power)));
	json_put(o, "delegated",
		 json_u128(tally_weight(&p->rules, total, carried)));
	json_put(o, "voters", json_count(own->voters));
	json_put(o, "stake", json_u64(own->power.tokens + carried->tokens));
	return o;
}

static json_t *sums_value(const struct proposal *p,
			  const struct power_sum *total)
{
	json_t *o = json_object(), *part;
	struct tally_result r;

	tally_evaluate(&r, &p->tally, &p->rules, &total->power);
	json_put(o, "proposal", json_count(p->number));
	json_put(o, "state", json_word(proposal_state_name(p->state)));
	json_put(o, "mechanism", json_word(mechanism_name(p->rules.mechanism)));
	part = json_object();
	for (enum choice c = CHOICE_FOR; c <= CHOICE_ABSTAIN; c++)
		json_put(part, choice_name(c),
			 tally_choice(&r, p, &total->power, c));
	json_put(o, "choices", part);
	part = json_object();
	json_put(part, "weight", json_u128(r.base));
	json_put(part, "voters", json_eligible(total));
	if (p->electorate_ms > 0)
		json_put(part, "members_before_ms", json_u64(p->electorate_ms));
	json_put_flag(part, "includes_invitations",
		      p->rules.invitations_vote && p->electorate_ms == 0);
	json_put(o, "eligible", part);
	part = json_object();
	json_put(part, "required", json_u128(r.quorum_required));
	json_put(part, "reached", json_u128(r.quorum_reached));
	json_put(part, "met", json_boolean(r.quorum_met));
	json_put(part, "bp", json_count(p->rules.quorum_bp));
	json_put(part, "counts_abstain",
		 json_boolean(p->rules.quorum_counts_abstain));
	json_put_flag(part, "counts_against", p->rules.quorum_counts_against);
	json_put(o, "quorum", part);
	part = json_object();
	json_put(part, "required", json_u64(r.floor_required));
	json_put(part, "reached", json_u64(r.floor_reached));
	json_put(part, "met", json_boolean(r.floor_met));
	json_put(o, "floor", part);
	part = json_object();
	json_put(part, "threshold_bp", json_count(r.approval_bp));
	json_put(part, "strict", json_boolean(r.approval_strict));
	json_put(part, "met", json_boolean(r.approval_met));
	if (p->rules.ballots_needed > 0)
		json_put(part, "ballots_needed",
			 json_count(p->rules.ballots_needed));
	json_put(o, "approval", part);
	json_put_flag(o, "fixed_end",
		      proposal_has_fixed_end(p) &&
			      !short_vote_needs_attendance(p));
	json_put(o, "would_pass", json_boolean(r.would_pass));
	election_put_summary(o, p);
	hidden_put_privacy(o, p);
	json_put_call(o, p);
	json_put_attendance(o, p, (uint64_t)r.base);
	json_put_scale(o, p->conditions.power_scale);
	return o;
}

static void put_unknown(json_t *rule)
{
	json_put(rule, "reached", json_null());
	json_put(rule, "met", json_null());
}

/* Evaluate all ballots as one choice, including those that have been opened,
 * and keep only the figures that do not depend on the choices. */
static json_t *concealed_value(const struct proposal *p,
			       const struct power_sum *total)
{
	struct proposal merged = *p;
	struct power_sum *own = &merged.tally.choice[CHOICE_FOR - 1];

	merged.tally = (struct tally){0};
	for (unsigned i = 0; i < RECORDED_CHOICES; i++) {
		own->voters += p->tally.choice[i].voters;
		power_add(&own->power, &p->tally.choice[i].power);
		power_add(&merged.tally.carried[CHOICE_FOR - 1],
			  &p->tally.carried[i]);
	}

	json_t *o = sums_value(&merged, total);
	json_t *sum = json_object_get(json_object_get(o, "choices"), "for");

	json_put(o, "choices", json_pack("{sO}", "hidden", sum));
	if (!p->rules.quorum_counts_against || !p->rules.quorum_counts_abstain)
		put_unknown(json_object_get(o, "quorum"));
	if (!p->rules.quorum_counts_against)
		put_unknown(json_object_get(o, "floor"));
	json_put(json_object_get(o, "approval"), "met", json_null());
	json_put(o, "would_pass", json_null());
	return o;
}

static json_t *first_set_value(const struct proposal *p,
			       const struct power_sum *total)
{
	return proposal_conceals_choices(p) ? concealed_value(p, total)
					    : sums_value(p, total);
}

static json_t *further_value(const struct proposal *p,
			     const struct power_sum *total, uint32_t index)
{
	static const char *const FIELDS[] = {
		"proposal", "state", "mechanism", "choices",	"eligible",
		"quorum",   "floor", "approval",  "would_pass", NULL};
	struct proposal alone = *p;

	alone.rules = rules_of_set(&p->rules, index);

	json_t *tally = first_set_value(&alone, total), *o = json_object();

	for (const char *const *name = FIELDS; *name; name++)
		json_object_set(o, *name, json_object_get(tally, *name));
	json_decref(tally);
	return o;
}

json_t *tally_value_of(const struct proposal *p, const struct power_sum *total)
{
	json_t *o = first_set_value(p, total);

	if (p->rules.further.count > 0)
		json_put(o, "further", json_array());
	for (uint32_t i = 1; i <= p->rules.further.count; i++)
		json_push(json_object_get(o, "further"),
			  further_value(p, total, i));
	return o;
}

static void put_trustees(struct rpc_call *call, const struct proposal *p)
{
	json_t *row;
	size_t i;

	hidden_put_trustees(
		call->result, p,
		governance_hidden_vote(call_governance(call), p->number));
	json_array_foreach (hidden_trustee_rows(call->result), i, row) {
		put_node_name(row, "key", call);
		json_object_set(row, "name", json_object_get(row, "key_name"));
		json_object_del(row, "key_name");
	}
}

void put_delegated(json_t *o, const struct proposal *p,
		   const struct power *delegated)
{
	struct power counted;
	unsigned __int128 weight;

	tally_counted(&counted, &p->rules, &p->total.power, delegated);
	weight = tally_weight(&p->rules, &p->total.power, &counted);
	if (weight > 0)
		json_put(o, "delegated", json_u128(weight));
}

/* A halt lengthens the stored voting period, so only a fixed end shows it. */
void put_extension(json_t *o, const struct proposal *p)
{
	const uint64_t regular_ms = p->voting_start_ms + p->rules.voting_ms;
	const uint64_t planned_ms =
		p->ends_ms + (p->conditions.is_continued
				      ? p->conditions.continuation_ms
				      : 0);

	if (!proposal_was_opened(p))
		return;
	if (p->voting_end_ms > regular_ms)
		json_put(o, "extended_ms",
			 json_u64(p->voting_end_ms - regular_ms));
	if (proposal_has_fixed_end(p) && p->ends_ms > p->voting_start_ms &&
	    regular_ms > planned_ms && p->conditions.restored_ms == 0)
		json_put(o, "halted_ms", json_u64(regular_ms - planned_ms));
}

json_t *tally_value(const struct governance *g, const struct proposal *p)
{
	return tally_value_of(p, total_of(g, p));
}

/* Read from the record: proposals that ended keep none in memory. */
static void put_actions(struct rpc_call *call, json_t *o,
			const struct proposal *p)
{
	struct admin_bytes record = {NULL, 0};
	struct action room[ACTIONS_MAX];
	struct action_list list = {NULL, 0};
	struct enactment enacted;

	if (p->action_count == 0 || stored_actions(call, p->number, &record) ||
	    !actions_read(&list, room,
			  (struct bytes){record.data, record.size}))
		list.count = 0;
	json_put(o, "actions",
		 named_actions_value(call_governance(call), &list));
	json_put(o, "actions_layout",
		 list.count > 0 ? json_hex(record.data, record.size)
				: json_string(""));
	if (list.count > 0 && proposal_is_election(p) &&
	    !enactment_read(&enacted, call_governance(call), p,
			    (struct bytes){record.data, record.size}))
		list = enacted.actions;
	json_put(o, "validators", upshot_value(call, p, &list));
	free(record.data);
}

/* A cancellation without words has no record of them, so only the proposal's
 * own tells whether they may be on their way. */
static bool is_stored_as_cancelled(const struct rpc_call *call, uint32_t number)
{
	const struct admin_server *s = call->server;
	struct admin_bytes record = {NULL, 0};
	struct governance_key key;
	struct proposal stored;
	bool is;

	governance_key_proposal(&key, number);
	is = !s->backend->state_record(
		     s->ctx, (struct bytes){key.data, key.size}, &record) &&
	     !proposal_record_read(&stored, number,
				   (struct bytes){record.data, record.size}) &&
	     stored.state == STATE_CANCELLED;
	free(record.data);
	return is;
}

/* Somebody's own words about a cancellation; NULL: none. */
static json_t *said_value(struct rpc_call *call, uint32_t number)
{
	struct admin_bytes record = {NULL, 0};
	struct bytes said;
	json_t *text = NULL;

	if (!is_stored_as_cancelled(call, number) && call_await_store(call))
		return NULL;
	if (!call_stored_record(call, &record,
				(struct retired_id){RECORD_REASON, number}) &&
	    !reason_record_read(&said,
				(struct bytes){record.data, record.size}))
		text = json_text(said.data, said.size);
	free(record.data);
	return text;
}

/* The reason names the failed payments, because a list row has no others. */
static json_t *payouts_failure(const struct election_progress *p,
			       uint32_t option, const char *refusal)
{
	char missed[COUNT_OPTIONS_MAX * sizeof(", 256")] = "";
	size_t size = 0;
	uint32_t all = 0, paid = 0;

	for (uint32_t i = 0; i < p->options; i++) {
		all += p->payouts[i] != PAYOUT_NONE;
		paid += p->payouts[i] == PAYOUT_PAID;
		if (p->payouts[i] != PAYOUT_NONE &&
		    p->payouts[i] != PAYOUT_PAID)
			size += (size_t)snprintf(missed + size,
						 sizeof(missed) - size, "%s%u",
						 size ? ", " : "", i + 1);
	}
	if (all - paid > 1)
		return json_format(
			"paid %u of %u winners separately; the payments of "
			"options %s are not complete; option %u: %s",
			paid, all, missed, option,
			*refusal ? refusal : "not executed");
	return json_format("paid %u of %u winner%s separately; the payment of "
			   "option %u is not complete%s%s",
			   paid, all, all == 1 ? "" : "s", option,
			   *refusal ? ": " : "", refusal);
}

/* The error, and what the chain said where it was one there. */
static json_t *failure_value(struct rpc_call *call, const struct proposal *p)
{
	const struct chain_batch *b =
		governance_batch_of(call_governance(call), p->number);
	char words[ERR_TEXT_BYTES] = "", text[2 * ERR_TEXT_BYTES];

	if (b)
		refusal_words(call, words, b);
	/* The state records only the error, not its details. */
	if (p->failure == ERR_UPGRADE)
		snprintf(words, sizeof(words),
			 "its height was reached before the execution, or "
			 "another upgrade had ruled out its version; submit a "
			 "new proposal");
	if (b && b->option)
		return payouts_failure(
			governance_election_progress(call_governance(call),
						     p->number),
			b->option, words);
	snprintf(text, sizeof(text), "%s: %s%s%s",
		 proposal_reason_text(p->reason),
		 error_info(p->failure)->sentence, words[0] ? ": " : "", words);
	return json_text(text, strlen(text));
}

/* The reason of a cancellation is somebody's own words, if any; that of a
 * failure names the error. */
void put_proposal_reason(struct rpc_call *call, json_t *o,
			 const struct proposal *p)
{
	const char *text = proposal_reason_text(p->reason);
	json_t *said = p->state == STATE_CANCELLED ? said_value(call, p->number)
						   : NULL;

	if (said && call_hides_proposal(call, p))
		json_string_set(said, HIDDEN_TEXT);
	if (said)
		json_put(o, "reason", said);
	else if (p->state == STATE_EXECUTION_FAILED)
		json_put(o, "reason", failure_value(call, p));
	else
		json_put(o, "reason", json_string(text ? text : ""));
}

/* A reason that the node has yet to fetch, or to fetch again because its copy
 * is corrupt, must not fail the other rows of a list. */
static void put_row_reason(struct rpc_call *call, json_t *o,
			   const struct proposal *p)
{
	const bool had_failed = call->unread != ERR_OK;

	put_proposal_reason(call, o, p);
	if (had_failed ||
	    (call->unread != ERR_NOT_READY && call->unread != ERR_DATA_DAMAGED))
		return;
	call_forget_unread(call);
	json_put(o, "reason", json_string(UNAVAILABLE_REASON));
	json_put_flag(o, "reason_unavailable", true);
}

/* SPEC governance 7. */
static void put_waiting(struct rpc_call *call, json_t *o,
			const struct proposal *p)
{
	json_put_flag(
		o, "waits_for_slot",
		slots_keep_waiting(call_governance(call), p) &&
			p->voting_start_ms <=
				ledger_last_block(call_ledger(call))->time_ms);
}

static json_t *summary_value(struct rpc_call *call, const struct proposal *p,
			     bool is_row)
{
	const struct governance *g = call_governance(call);
	json_t *o = json_object();

	json_put(o, "proposal", json_count(p->number));
	json_put(o, "id", json_hash(&p->id));
	json_put(o, "type", json_word(proposal_type_name(p->type)));
	json_put(o, "mechanism", json_word(mechanism_name(p->rules.mechanism)));
	json_put(o, "state", json_word(proposal_state_name(p->state)));
	if (is_row)
		put_row_reason(call, o, p);
	else
		put_proposal_reason(call, o, p);
	put_title(call, o, p);
	put_account(o, "proposer", g, p->proposer);
	json_put(o, "submitted_ms", json_time(p->submitted_ms));
	json_put(o, "voting_start_ms", json_time(p->voting_start_ms));
	json_put(o, "voting_end_ms", json_time(p->voting_end_ms));
	json_put(o, "execute_after_ms", json_time(p->execute_after_ms));
	json_put(o, "expires_ms", json_time(p->expires_ms));
	json_put(o, "ended_ms", json_time(p->ended_ms));
	json_put(o, "deposit", json_u64(p->deposit));
	json_put(o, "snapshot_height", json_u64(p->snapshot_height));
	json_put(o, "turnout_ppm",
		 proposal_was_opened(p)
			 ? json_count(index_turnout(governance_index(g),
						    p->number))
			 : json_null());
	json_put(o, "action_count", json_count(p->action_count));
	put_waiting(call, o, p);
	call_put_election(call, o, p);
	hidden_put_privacy(o, p);
	json_put_call(o, p);
	put_reported_loss(call, o, p);
	if (is_row)
		json_put_review_in_row(o, governance_review(g, p->number), p);
	else
		json_put_review(o, governance_review(g, p->number), p);
	put_end_outlook(o, g, p);
	return o;
}

json_t *proposal_value(struct rpc_call *call, const struct proposal *p)
{
	json_t *o = summary_value(call, p, true);

	if (json_get_flag(call->params, "tallies") && proposal_was_opened(p))
		json_put(o, "tally", tally_value(call_governance(call), p));
	return o;
}

enum err call_proposal(struct rpc_call *call, const struct proposal **out)
{
	uint64_t number = call_number(call, "proposal", 0);

	*out = number <= UINT32_MAX ? governance_proposal(call_governance(call),
							  (uint32_t)number)
				    : NULL;
	return *out ? ERR_OK : call_unknown_proposal(call, number);
}

enum err rpc_PROPOSAL_GET_handler(struct rpc_call *call)
{
	const struct proposal *p;
	enum err e = call_proposal(call, &p);

	if (e)
		return e;
	call->result = summary_value(call, p, false);
	json_put(call->result, "proposer_key",
		 json_key(governance_proposer_key(call_governance(call), p)));
	json_put(call->result, "nonce", json_u64(p->nonce));
	json_put(call->result, "starts_ms", json_time(p->starts_ms));
	json_put(call->result, "ends_ms", json_time(p->ends_ms));
	json_put(call->result, "appeals", json_appealed_act(p));
	put_extension(call->result, p);
	put_council(call, call->result, p);
	put_stored_title(call, call->result, p, true);
	put_actions(call, call->result, p);
	json_put(call->result, "tally", tally_value(call_governance(call), p));
	put_minutes(call->result, call_governance(call), p);
	put_trustees(call, p);
	put_forecast(call, p);
	json_put_flag(call->result, "text_hidden",
		      proposal_text_is_hidden(call, p));

	const uint32_t postponed_to =
		item_postponed_to(call_governance(call), p);

	if (postponed_to > 0)
		json_put(call->result, "postponed_to",
			 json_count(postponed_to));
	return ERR_OK;
}

/* --- Who has not voted --- */

struct absent {
	unsigned __int128 weight;
	uint32_t account;
};

struct absents {
	struct absent best[NOT_VOTED_ROWS];
	uint32_t count;
};

static void keep_absent(struct absents *a, struct absent one)
{
	uint32_t at = a->count;

	for (uint32_t i = 0; i < a->count; i++) {
		if (a->best[i].account == one.account)
			return;
	}
	while (at > 0 && a->best[at - 1].weight < one.weight)
		at--;
	if (at == NOT_VOTED_ROWS)
		return;
	if (a->count < NOT_VOTED_ROWS)
		a->count++;
	memmove(&a->best[at + 1], &a->best[at],
		(a->count - 1 - at) * sizeof(a->best[0]));
	a->best[at] = one;
}

/* From the largest down, until enough have not voted. */
static void find_absent(struct absents *out, const struct governance *g,
			const struct proposal *p, enum governance_unit unit)
{
	struct largest_walk *w = mem_alloc(sizeof(*w));
	struct absent one;
	uint32_t found = 0;

	governance_largest(g, w, unit);
	while (found < NOT_VOTED_CANDIDATES && largest_next(w, &one.account)) {
		one.weight = governance_left_weight(g, p, one.account);
		if (one.weight == 0)
			continue;
		found++;
		keep_absent(out, one);
	}
	free(w);
}

/* Those of the accounts with most stake or reputation for whom nobody votes,
 * the heaviest first. In a hybrid vote an account that is among neither may
 * weigh more than the last one named. */
static json_t *not_voted(const struct governance *g, const struct proposal *p)
{
	struct absents absents = {.count = 0};
	json_t *list = json_array();

	if (p->rules.mechanism != MECHANISM_REPUTATION)
		find_absent(&absents, g, p, UNIT_STAKE);
	if (p->rules.mechanism == MECHANISM_REPUTATION ||
	    p->rules.mechanism == MECHANISM_HYBRID)
		find_absent(&absents, g, p, UNIT_REPUTATION);
	for (uint32_t i = 0; i < absents.count; i++) {
		const struct absent *one = &absents.best[i];
		json_t *row = json_object();

		put_account(row, "account", g, one->account);
		json_put(row, "weight", json_u128(one->weight));
		json_push(list, row);
	}
	return list;
}

/* Who carries most, and what of it counts. */
static json_t *carriers_value(const struct governance *g,
			      const struct proposal *p)
{
	struct governance_carrier list[CARRIER_ROWS];
	uint32_t count = governance_carriers(g, p->number, list, CARRIER_ROWS);
	const struct power *total = &p->total.power;
	json_t *rows = json_array();

	for (uint32_t i = 0; i < count; i++) {
		unsigned __int128 carried =
			tally_weight(&p->rules, total, &list[i].power);
		struct power counted;
		json_t *row;

		if (carried == 0)
			break;
		tally_counted(&counted, &p->rules, total, &list[i].power);
		row = json_object();
		put_account(row, "account", g, list[i].account);
		json_put(row, "choice",
			 json_word(recorded_choice_name(list[i].choice)));
		json_put(row, "carried", json_u128(carried));
		json_put(row, "counted",
			 json_u128(tally_weight(&p->rules, total, &counted)));
		json_push(rows, row);
	}
	return rows;
}

enum err rpc_TALLY_GET_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct proposal *p;
	enum err e = call_proposal(call, &p);

	if (e)
		return e;
	call->result = tally_value(call_governance(call), p);
	json_put(call->result, "type", json_word(proposal_type_name(p->type)));
	put_title(call, call->result, p);
	put_proposal_reason(call, call->result, p);
	json_put(call->result, "voting_start_ms",
		 json_time(p->voting_start_ms));
	json_put(call->result, "voting_end_ms", json_time(p->voting_end_ms));
	json_put(call->result, "ended_ms", json_time(p->ended_ms));
	json_put(call->result, "snapshot_height", json_u64(p->snapshot_height));
	put_waiting(call, call->result, p);
	call_put_election(call, call->result, p);
	put_extension(call->result, p);
	put_reported_loss(call, call->result, p);
	json_put_review(call->result, governance_review(g, p->number), p);
	if (p->state == STATE_VOTING)
		json_put(call->result, "not_voted", not_voted(g, p));
	json_put(call->result, "carriers", carriers_value(g, p));
	put_trustees(call, p);
	put_forecast(call, p);
	put_end_outlook(call->result, g, p);
	return ERR_OK;
}

/* --- Parameters --- */

static json_t *param_value(const struct governance_param_info *info,
			   uint64_t value)
{
	json_t *o = json_object();

	json_put(o, "name", json_string(info->name));
	json_put(o, "value", json_u64(value));
	json_put(o, "unit", json_string(param_unit_name(info->unit)));
	json_put(o, "default", json_u64(info->value_default));
	json_put(o, "min", json_u64(info->min));
	json_put(o, "max", json_u64(info->max));
	json_put(o, "step", info->step ? json_u64(info->step) : json_null());
	json_put(o, "class",
		 json_string(governance_param_class_name(info->class)));
	json_put(o, "pending", json_null());
	json_put(o, "pending_from_ms", json_null());
	json_put(o, "changed_ms", json_null());
	json_put(o, "doc", json_string(info->sentence));
	return o;
}

/* What proposals have decided of it, and when that comes. */
static void put_change(json_t *o, const struct param_change *c,
		       uint64_t next_epoch_ms)
{
	if (c->changed_ms > 0)
		json_put(o, "changed_ms", json_time(c->changed_ms));
	if (!c->pending)
		return;
	json_put(o, "pending", json_u64(c->next));
	json_put(o, "pending_from_ms", json_time(next_epoch_ms));
}

enum err rpc_PARAMS_LIST_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct governance_params *p = governance_params(g);
	const struct settings *settings = governance_settings(g);
	const uint32_t protocol = governance_protocol(
		g, ledger_last_block(call_ledger(call))->height);
	struct governance_param_info info;
	uint64_t next_epoch_ms;
	json_t *list;

	rows_begin();
	list = json_array();
	governance_epoch(g, &next_epoch_ms);
	for (size_t i = 0; i < PARAM_COUNT; i++) {
		json_t *row;

		governance_param_info_in(&info, i, protocol);
		/* An optional rule appears with its protocol version. */
		if (info.since > protocol &&
		    info.since > PROTOCOL_VERSION_ADVISED)
			continue;
		power_adapt_step(&info, g, i);
		row = param_value(&info, p->value[i]);
		put_change(row, &settings->change[i], next_epoch_ms);
		json_push(list, row);
	}
	for (size_t i = 0; i < NETWORK_PARAM_COUNT; i++) {
		json_t *row;

		network_param_info_in(&info, i, protocol);
		row = param_value(&info, settings->network.value[i]);
		put_change(row, &settings->network_change[i], 0);
		json_push(list, row);
	}
	rows_end();
	call->result = json_object();
	json_put(call->result, "params", list);
	return ERR_OK;
}
