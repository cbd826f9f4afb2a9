/* Handler for election.get, and the lookup of an election's definition. */
#include "admin/methods/election_methods.h"

#include "admin/json/hidden_json.h"
#include "admin/methods/hidden_texts.h"
#include "admin/methods/retired_lookup.h"
#include "base/hidden_list.h"
#include "governance/members/register.h"

#include <stdlib.h>

struct stored_election {
	struct admin_bytes record; /* Owned, also after an error. */
	struct action room[ACTIONS_MAX];
	struct action_list actions;
	struct election_definition definition;
};

static bool decode(struct stored_election *s, const struct proposal *p)
{
	struct hash hash;

	if (!actions_decode(&s->actions, s->room,
			    (struct bytes){s->record.data, s->record.size}))
		return false;
	actions_hash(&hash, &s->actions);
	return hash_equal(&hash, &p->actions_hash) &&
	       election_of_actions(&s->definition, &s->actions);
}

static enum err await_record(struct rpc_call *call, const struct proposal *p)
{
	if (call_await_store(call))
		return older_unstored(&call->text);
	return err_set(&call->text, ERR_DATA_DAMAGED,
		       "a record of election %u is missing or corrupt",
		       p->number);
}

static enum err read_definition(struct rpc_call *call,
				struct stored_election *out,
				const struct proposal *p)
{
	enum err e;

	out->record = (struct admin_bytes){NULL, 0};
	e = stored_actions(call, p->number, &out->record);
	return e || decode(out, p) ? e : await_record(call, p);
}

static bool is_partly_paid(struct rpc_call *call, const struct proposal *p)
{
	const struct election_progress *progress =
		p->state == STATE_EXECUTION_FAILED
			? governance_election_progress(call_governance(call),
						       p->number)
			: NULL;

	for (uint32_t i = 0; progress && i < progress->options; i++)
		if (progress->payouts[i] == PAYOUT_PAID)
			return true;
	return false;
}

/* The labels of candidates are names, and stay. */
static void hide_labels(const json_t *summary)
{
	const json_t *winners = json_object_get(summary, "winners");
	json_t *labels = json_object_get(summary, "labels");

	for (size_t i = 0; i < json_array_size(labels); i++)
		json_array_set_new(
			labels, i,
			json_format(HIDDEN_TEXT " %" JSON_INTEGER_FORMAT,
				    json_integer_value(
					    json_array_get(winners, i))));
}

void call_put_election(struct rpc_call *call, json_t *o,
		       const struct proposal *p)
{
	const struct admin_server *s = call->server;
	struct stored_election stored;
	struct governance_key key;

	election_put_summary(o, p);
	if (!json_is_array(
		    json_object_get(json_object_get(o, "election"), "winners")))
		return;
	if (is_partly_paid(call, p))
		json_put(json_object_get(o, "election"), "partly_paid",
			 json_true());
	stored.record = (struct admin_bytes){NULL, 0};
	governance_key_actions(&key, p->number);
	if (!s->backend->state_record(s->ctx,
				      (struct bytes){key.data, key.size},
				      &stored.record) &&
	    decode(&stored, p))
		election_put_labels(o, p, &stored.definition);
	if (p->election.office == OFFICE_NONE && call_hides_proposal(call, p))
		hide_labels(json_object_get(o, "election"));
	free(stored.record.data);
}

static json_t *consents_value(const struct proposal *p)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < p->election.options; i++)
		json_push(list, election_consent_value(p, i));
	return list;
}

enum err call_put_candidacy(struct rpc_call *call, json_t *o,
			    const struct proposal *p, uint32_t account)
{
	struct stored_election stored;
	enum err e;

	if (p->election.office == OFFICE_NONE ||
	    (!proposal_is_open(p) && p->state != STATE_DRAFT))
		return ERR_OK;
	/* The field would shift the CSV columns of `voter power`. */
	if (call->method == rpc_method(RPC_VOTER_AGENDA) &&
	    json_object_get(call->params, "proposal"))
		json_put(o, "consents", consents_value(p));
	e = read_definition(call, &stored, p);
	for (uint32_t i = 0; !e && i < p->election.options; i++) {
		const struct governance *g = call_governance(call);
		const struct public_key *key =
			&stored.definition.options[i].account;
		uint32_t candidate;

		if (governance_find_account(g, &candidate, key) &&
		    candidate == account && key_passes_seat(g, account, key))
			json_put(o, "candidacy", election_consent_value(p, i));
	}
	free(stored.record.data);
	return e;
}

static enum err put_result(struct rpc_call *call,
			   struct election_records *records)
{
	const struct proposal *p = records->proposal;
	struct admin_bytes record = {NULL, 0};
	enum err e = call_stored_record(
		call, &record,
		(struct retired_id){RECORD_COUNT_RESULT, p->number});

	records->result = (struct bytes){record.data, record.size};
	if (e == ERR_NOT_FOUND ||
	    (!e && !election_put_result(call->result, records, call->params)))
		e = await_record(call, p);
	if (!e && json_get_flag(call->params, "proof"))
		json_put(call->result, "result_layout",
			 json_hex(record.data, record.size));
	free(record.data);
	return e;
}

static enum err respond(struct rpc_call *call, const struct proposal *p,
			const struct stored_election *stored, uint64_t offset)
{
	const struct governance *g = call_governance(call);
	struct election_records records = {
		.proposal = p,
		.progress = governance_election_progress(g, p->number),
		.definition = &stored->definition,
	};
	json_t *o = call->result = json_object();

	json_put(o, "proposal", json_count(p->number));
	json_put(o, "id", json_hash(&p->id));
	json_put(o, "type", json_word(proposal_type_name(p->type)));
	json_put(o, "state", json_word(proposal_state_name(p->state)));
	put_proposal_reason(call, o, p);
	put_title(call, o, p);
	if (offset == 0) {
		json_t *actions = named_actions_value(g, &stored->actions);

		if (call_hides_proposal(call, p))
			definition_hide_texts(json_array_get(actions, 0));
		json_put(o, "definition",
			 json_incref(json_array_get(actions, 0)));
		json_decref(actions);
	}
	if (offset == 0 || json_get_flag(call->params, "proof"))
		json_put(o, "actions_layout",
			 json_hex(stored->record.data, stored->record.size));
	election_put_progress(o, p, records.progress);
	json_put(o, "result", json_null());
	json_put(o, "offset", json_u64(offset));
	json_put(o, "cursor", json_null());
	hidden_put_privacy(o, p);
	return records.progress && records.progress->counted
		       ? put_result(call, &records)
		       : ERR_OK;
}

enum err rpc_ELECTION_GET_handler(struct rpc_call *call)
{
	struct stored_election stored;
	const struct proposal *p;
	uint64_t offset;
	uint32_t limit;
	enum err e = call_proposal(call, &p);

	if (!e)
		e = call_page(call, &limit, &offset);
	if (e)
		return e;
	call->hint =
		"`bcai-gov tally` shows the result of an ordinary proposal";
	if (!proposal_is_election(p))
		return err_set(&call->text, ERR_NOT_FOUND,
			       "proposal %u is not an election", p->number);
	e = read_definition(call, &stored, p);
	if (!e)
		e = respond(call, p, &stored, offset);
	if (!e)
		election_put_support(call->result,
				     governance_election_progress(
					     call_governance(call), p->number));
	free(stored.record.data);
	return e;
}
