/* Handler for validator.history: the validator set of each consensus epoch and
 * its proof. */
#include "admin/methods/values.h"

#include <stdlib.h>

/* Size limit of a page, and the estimated size of one validator's row. */
#define PAGE_BYTES	(512u * 1024u)
#define VALIDATOR_BYTES 120u

static json_t *members_value(const struct validator_set *s)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < s->count; i++) {
		json_t *row = json_object();

		json_put(row, "node_id", json_key(&s->list[i].key));
		json_put(row, "weight", json_u64(s->list[i].weight));
		json_push(list, row);
	}
	return list;
}

static uint64_t weight_in(const struct validator_set *s,
			  const struct public_key *key)
{
	uint32_t at = validator_set_find(s, key);

	return at < s->count ? s->list[at].weight : 0;
}

static void push_change(json_t *list, const struct public_key *key,
			uint64_t from, uint64_t to)
{
	json_t *row;

	if (from == to)
		return;
	row = json_object();
	json_put(row, "node_id", json_key(key));
	json_put(row, "from", json_u64(from));
	json_put(row, "to", json_u64(to));
	json_push(list, row);
}

static json_t *changes_value(const struct validator_set *before,
			     const struct validator_set *s)
{
	json_t *list = json_array();

	for (uint32_t i = 0; before && i < s->count; i++)
		push_change(list, &s->list[i].key,
			    weight_in(before, &s->list[i].key),
			    s->list[i].weight);
	for (uint32_t i = 0; before && i < before->count; i++)
		if (weight_in(s, &before->list[i].key) == 0)
			push_change(list, &before->list[i].key,
				    before->list[i].weight, 0);
	return list;
}

static json_t *term_value(const struct governance *g,
			  const struct validator_term *t)
{
	const struct validator_set *s = &t->set;
	json_t *o = json_object();

	json_put(o, "epoch", json_u64(s->epoch));
	json_put(o, "first_height", json_u64(s->epoch ? t->first_height : 1));
	json_put(o, "decided_ms", json_time(t->made_ms));
	json_put(o, "validators", members_value(s));
	json_put(o, "changes",
		 changes_value(s->epoch ? governance_validators(g, s->epoch - 1)
					: NULL,
			       s));
	return o;
}

/* Epoch 0 has no proof because the genesis defines it. A future epoch has no
 * proof yet. */
static enum err put_proof(struct rpc_call *call, json_t *row, uint32_t epoch,
			  size_t *size)
{
	struct admin_server *s = call->server;
	struct admin_bytes proof = {NULL, 0};
	enum err e = s->backend->epoch_proof(s->ctx, epoch, &proof);

	json_put(row, "proof",
		 e ? json_null() : json_hex(proof.data, proof.size));
	*size += 2 * proof.size;
	free(proof.data);
	return e == ERR_NOT_FOUND ? ERR_OK : e;
}

enum err rpc_VALIDATOR_HISTORY_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	bool proofs = json_is_true(json_object_get(call->params, "proofs"));
	uint64_t left = (uint64_t)governance_running_epoch(g) + 2, most;
	json_t *list = json_array();
	uint32_t limit;
	size_t size = 0;
	enum err e = call_page(call, &limit, &most);

	if (most == 0)
		most = call_number(call, "epoch", UINT32_MAX) + 1;
	if (most > 0 && most < left)
		left = most;
	while (!e && left > 0 && json_array_size(list) < limit &&
	       size < PAGE_BYTES) {
		uint32_t epoch = (uint32_t)--left;
		const struct validator_term *t = governance_term(g, epoch);
		json_t *row;

		if (!t)
			continue; /* The next validator set is not fixed yet. */
		row = term_value(g, t);
		put_node_names(json_object_get(row, "changes"), "node_id",
			       call);
		size += (size_t)t->set.count * VALIDATOR_BYTES;
		if (proofs)
			e = put_proof(call, row, epoch, &size);
		json_push(list, row);
	}
	if (e) {
		json_decref(list);
		return e;
	}
	call->result = json_object();
	json_put(call->result, "epochs", list);
	json_put(call->result, "cursor", left ? json_u64(left) : json_null());
	return ERR_OK;
}
